namespace NetworkBackend.Bench;

/// <summary>
/// The sizes of measurements. <c>deploy/bench.sh --tiny</c> only shows that they run, and its figures mean nothing.
/// </summary>
internal static class Scale
{
    public static bool IsTiny { get; } = Environment.GetEnvironmentVariable("BENCH_TINY") is { Length: > 0 };

    public static T Of<T>(T full, T tiny) => IsTiny ? tiny : full;
}
