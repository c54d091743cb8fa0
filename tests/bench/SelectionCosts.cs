using System.Diagnostics;
using System.Globalization;
using NetworkBackend.Feeds;
using NetworkBackend.Selections;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Bench;

/// <summary>
/// Measures the first page of selections among many updates, in turns with a database that has a tenth as many.
/// </summary>
internal static class SelectionCosts
{
    private const int Page = 20;
    private static readonly int rounds = Scale.Of(61, tiny: 1);

    private static readonly (string What, string Query)[] selections =
    [
        ("a common tag", "tag=rus"),
        ("a tag and a region", "tag=rus&region=Innlandet"),
        ("two topics near a place", "topic=hope,empowerment&place=hamar"),
        ("a tag of five updates", "tag=sjelden"),
        ("a common tag and a common topic that five share", "tag=rus&topic=meaning"),
        ("a day long ago", "to=2020-01-01"),
        ("a common word", "q=kaffe"),
        ("a word of one in fifty", "q=gitar"),
        ("a word of five updates", "q=trekkspill"),
        ("a common tag and a common word that five share", "tag=rus&q=sykkel"),
    ];

    public static async Task<int> Run(string folder, string smallDatabase, string largeDatabase, string updates)
    {
        var (count, name) = (
            int.Parse(updates, CultureInfo.InvariantCulture),
            largeDatabase is "sqlite" ? "SQLite" : "PostgreSQL"
        );
        using var small = await RunningSilo.Start($"{folder}-small", smallDatabase);
        using var large = await RunningSilo.Start($"{folder}-large", largeDatabase);
        await LabelledUpdates.Fill(small.Get<IDatabase>(), count / 10);
        await LabelledUpdates.Fill(large.Get<IDatabase>(), count);

        await Time(small, "tag=rus");
        var before = GC.GetTotalMemory(forceFullCollection: true);
        var first = await Time(large, "tag=rus");
        var loaded = GC.GetTotalMemory(forceFullCollection: true);
        Print(
            $"| first selection among {count} updates, {name} | {first:0} ms | its index: {(loaded - before) / 1e6:0} MB | |"
        );
        foreach (var (what, query) in selections)
        {
            List<(double Small, double Large)> times = [];
            while (times.Count < rounds)
            {
                times.Add((await Time(small, query), await Time(large, query)));
            }

            var (few, many) = (Median(times.Select(it => it.Small)), Median(times.Select(it => it.Large)));
            Print(
                $"| selection of {what}, {name} | {many:0.0} ms | among {count / 10}: {few:0.0} ms | {many / few:0.00} × the time |"
            );
        }

        var (different, warm) = (rounds * 50, GC.GetTotalMemory(forceFullCollection: true));
        for (var i = 0; i < different; i++)
        {
            await Time(large, $"tag=sjelden&tag=emne{i}");
        }

        Print(
            $"| added memory after {different} different selections, {name} | {(GC.GetTotalMemory(forceFullCollection: true) - warm) / 1e6:0.0} MB | | |"
        );
        return 0;
    }

    private static async Task<double> Time(RunningSilo silo, string query)
    {
        var selection = SelectedList.Read($"/feeds/all.rss?{query}").List!.Selection;
        var began = Stopwatch.GetTimestamp();
        FeedQuery firstPage = new(FeedId.All, selection, After: null, Page);
        var page = await silo.Grains.SyndicationQueries.GetPage(firstPage, FeedExtras.None, CancellationToken.None);
        return page.Entries.IsEmpty
            ? throw new InvalidOperationException($"nothing has {query}")
            : Stopwatch.GetElapsedTime(began).TotalMilliseconds;
    }

    private static double Median(IEnumerable<double> times) => times.Order().ElementAt(rounds / 2);

    private static void Print(FormattableString row) => Console.WriteLine(FormattableString.Invariant(row));
}
