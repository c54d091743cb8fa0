using System.Globalization;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Faults;

/// <summary>Chance that can be had again, and a record of what was tried: deploy/test.sh shows it.</summary>
internal static class Trials
{
    private static readonly Lock writing = new();
    private static readonly bool isSoak = Environment.GetEnvironmentVariable("NETWORK_TEST_SOAK") == "1";

    /// <summary>True for <c>--long</c> and <c>--soak</c>, which run the long forms.</summary>
    public static bool AreLong { get; } = isSoak || Environment.GetEnvironmentVariable("NETWORK_TEST_LONG") == "1";

    /// <summary>
    /// The seed of this run: always the same, so that a run fails because of a change and not by chance. The long run
    /// draws a new one, and <c>NETWORK_TEST_SEED</c> repeats it.
    /// </summary>
    public static int Seed { get; } =
        int.TryParse(
            Environment.GetEnvironmentVariable("NETWORK_TEST_SEED"),
            CultureInfo.InvariantCulture,
            out var given
        )
            ? given
        : AreLong ? Environment.TickCount & 0xFFFFFF
        : 1;

    /// <summary>
    /// How much a test does: in the run for every change, with <c>--long</c>, and with <c>--soak</c>.
    /// </summary>
    public static T Size<T>(T usual, T atLong, T atSoak) =>
        (AreLong, isSoak) switch
        {
            (_, true) => atSoak,
            (true, _) => atLong,
            _ => usual,
        };

    /// <summary>
    /// What those who write and read all the time wait after each of their rounds, as people do: what is stopped and
    /// started meanwhile, and the tests beside this one, have their share of the processor. In long runs they don't.
    /// </summary>
    public static Task Pause() => AreLong ? Task.CompletedTask : Task.Delay(100);

    /// <summary>Notes what a test has tried.</summary>
    public static void Note(string what)
    {
        var file = Path.Combine(Repository.Root, "artifacts", "trials.txt");
        lock (writing)
        {
            Directory.CreateDirectory(Path.GetDirectoryName(file)!);
            File.AppendAllText(file, $"{what}\n");
        }
    }
}
