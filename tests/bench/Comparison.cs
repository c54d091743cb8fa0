using System.Diagnostics;
using System.Globalization;

namespace NetworkBackend.Bench;

/// <summary>Times calls and their references alternately, so that other load on the machine affects both.</summary>
internal static class Comparison
{
    private const int MaxWarmUps = 10;

    /// <summary>The warm-up ends when neither side gets faster than this share of its time before.</summary>
    private const double Level = 0.95;

    /// <summary>Prints the turn with the median ratio, and the lowest and highest ratio.</summary>
    public static async Task Print(string what, string reference, int turns, IReadOnlyList<Pair> calls)
    {
        if (!Scale.IsTiny)
        {
            await WarmUp(calls);
        }

        List<Turn> measured = [];
        while (measured.Count < turns)
        {
            measured.Add(await Measure(calls));
        }

        var sorted = measured.OrderBy(it => it.Ratio).ToArray();
        var median = sorted[sorted.Length / 2];
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| {what} | {median.Subject:0.00} ms | {reference}: {median.Reference:0.00} ms "
                    + $"| {median.Ratio:0.00} × the time ({sorted[0].Ratio:0.00} to {sorted[^1].Ratio:0.00}) |"
            )
        );
    }

    public static async Task<double> MeasureMilliseconds(Func<Task> call)
    {
        var began = Stopwatch.GetTimestamp();
        await call();
        return Stopwatch.GetElapsedTime(began).TotalMilliseconds;
    }

    public static double Percentile(List<double> times, double share) =>
        times.Order().ElementAt((int)(share * (times.Count - 1)));

    private static async Task WarmUp(IReadOnlyList<Pair> calls)
    {
        var before = await Measure(calls);
        for (var round = 1; round < MaxWarmUps; round++)
        {
            var next = await Measure(calls);
            if (next.Subject >= Level * before.Subject && next.Reference >= Level * before.Reference)
            {
                return;
            }

            before = next;
        }
    }

    private static async Task<Turn> Measure(IReadOnlyList<Pair> calls)
    {
        List<double> subjects = [];
        List<double> references = [];
        foreach (var pair in calls)
        {
            subjects.Add(await MeasureMilliseconds(pair.Subject));
            references.Add(await MeasureMilliseconds(pair.Reference));
        }

        return new(Percentile(subjects, 0.5), Percentile(references, 0.5));
    }

    internal sealed record Pair(Func<Task> Subject, Func<Task> Reference);

    /// <summary>The median times of one pass over the calls, in milliseconds.</summary>
    private sealed record Turn(double Subject, double Reference)
    {
        public double Ratio => Subject / Reference;
    }
}
