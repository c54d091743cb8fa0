using System.Globalization;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>An operation's cost on one build, at the usual size and with ten times the history.</summary>
internal sealed record OperationCost(string Name, Sample Usual, Sample Large)
{
    /// <summary>How many times more the time grows than the response.</summary>
    public double Growth =>
        Large.Milliseconds / Usual.Milliseconds / Math.Max(1, (Large.Bytes + 1.0) / (Usual.Bytes + 1));

    public static List<OperationCost> List(RequestTimer usual, RequestTimer large)
    {
        var largeMedians = large.GetMedians();
        var inBoth = usual.GetMedians().Where(it => largeMedians.ContainsKey(it.Key));
        return [.. inBoth.Select(it => new OperationCost(it.Key, it.Value, largeMedians[it.Key]))];
    }
}

/// <summary>Prints one build's rows for the table of <c>deploy/bench.sh</c>.</summary>
/// <param name="suffix">Added to the first column, to name the build.</param>
internal sealed class SweepReport(List<OperationCost> costs, string suffix)
{
    private const int ListedOperations = 10;
    private const double MaxMilliseconds = 40;
    private const double MaxGrowth = 2;

    /// <summary>Below this, the growth is mostly noise.</summary>
    private const double MinMillisecondsForGrowth = 5;

    public void Print()
    {
        foreach (var cost in costs.OrderByDescending(it => it.Large.Milliseconds).Take(ListedOperations))
        {
            PrintOperation("slowest", cost);
        }

        var growing = costs.Where(it => it.Large.Milliseconds >= MinMillisecondsForGrowth).ToList();
        foreach (var cost in growing.OrderByDescending(it => it.Growth).Take(ListedOperations))
        {
            PrintOperation("grows most", cost);
        }

        PrintPercentile("median", 0.5);
        PrintPercentile("95th percentile", 0.95);
        var fast = costs.Count(it => it.Large.Milliseconds < MaxMilliseconds);
        Write(
            $"| operations under {MaxMilliseconds} ms{suffix} | {fast} | all: {costs.Count} | {100.0 * fast / costs.Count:0.0} % |"
        );
        var overBudget = growing.Count(it => it.Growth > MaxGrowth);
        Write(
            $"| operations that grow over {MaxGrowth} × their output{suffix} | {overBudget} | all: {costs.Count} | |"
        );
    }

    /// <summary>Every operation, separated by tabs.</summary>
    public IEnumerable<string> ListLines() =>
        costs.Select(it =>
            FormattableString.Invariant(
                $"{it.Name}{suffix}\t{it.Usual.Milliseconds:0.0}\t{it.Large.Milliseconds:0.0}\t{it.Usual.Bytes}\t{it.Large.Bytes}"
            )
        );

    private void PrintOperation(string list, OperationCost cost)
    {
        var (name, usual, large) = cost;
        Write(
            $"| {list}{suffix}: `{name}` | {large.Milliseconds:0} ms, {large.Bytes / 1000} kB | usual size: {usual.Milliseconds:0} ms, {usual.Bytes / 1000} kB | {cost.Growth:0.0} × its output's growth |"
        );
    }

    private void PrintPercentile(string name, double share)
    {
        var usual = Comparison.Percentile([.. costs.Select(it => it.Usual.Milliseconds)], share);
        var large = Comparison.Percentile([.. costs.Select(it => it.Large.Milliseconds)], share);
        Write(
            $"| {name} of all operations{suffix} | {large:0.0} ms | usual size: {usual:0.0} ms | {large / usual:0.00} × the time |"
        );
    }

    private static void Write(FormattableString row) => Console.WriteLine(row.ToString(CultureInfo.InvariantCulture));
}
