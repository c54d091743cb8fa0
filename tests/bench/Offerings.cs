using System.Collections.Immutable;
using System.Diagnostics;
using System.Runtime;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Bench;

/// <summary>
/// Measures the week of one town, first with the town's own offerings alone, then with those of the whole country.
/// </summary>
internal static class Offerings
{
    private const int Here = 20;
    private const int QuietRounds = 5;
    private static readonly int everywhere = Scale.Of(2000, tiny: 40);
    private static readonly int calls = Scale.Of(400, tiny: 3);
    private static readonly int maxRounds = Scale.Of(100, tiny: 1);

    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly DateOnly today = Oslo.DayOf(ProcessClock.Current.GetUtcNow());

    /// <summary>That of next week. No week has holidays on both Monday and Thursday.</summary>
    private static readonly DateOnly monday = today.AddDays(8 - (int)today.DayOfWeek);

    private static readonly string[] farAway =
    [
        "Bergen",
        "Stavanger",
        "Kristiansand",
        "Trondheim",
        "Bodø",
        "Tromsø",
        "Alta",
        "Molde",
    ];

    public static async Task<int> Run(string folder, string database)
    {
        using var silo = await RunningSilo.Start(folder, database);
        _ = (
            await silo
                .Grains.Centre(new("kbt"))
                .SaveProfile(
                    new(Caller.System, "bench-centre", ""),
                    new(CentreKind.Regional, "KBT", null, null, null, null, [], [], null),
                    none
                )
        ).Value
            ?? throw new InvalidOperationException("the centre was refused");
        await Create(silo.Grains, 0, Here, _ => "Hamar");
        var alone = await MeasureWhenCompiled(silo.Grains);
        await Create(silo.Grains, Here, everywhere, number => farAway[number % farAway.Length]);
        var among = await MeasureWhenCompiled(silo.Grains);
        var name = database == "sqlite" ? "SQLite" : "PostgreSQL";
        Console.WriteLine(
            FormattableString.Invariant(
                $"| week of one town among {everywhere:N0} offerings, {name} | {among:0.00} ms | among {Here}: {alone:0.00} ms | {among / alone:0.00} × the time |"
            )
        );
        return 0;
    }

    private static async Task Create(IGrainFactory grains, int from, int until, Func<int, string> town)
    {
        foreach (var some in Enumerable.Range(from, until - from).Chunk(32))
        {
            await Task.WhenAll(
                some.Select(async number =>
                {
                    OfferingFacts facts = new(
                        OfferingKind.DropIn,
                        [new("nb", $"Kafé {number}", "Kom innom når det passer. Noen møter deg i døra.")],
                        [],
                        [],
                        [],
                        null,
                        new([new([DayOfWeek.Monday, DayOfWeek.Thursday], new(10, 0), new(14, 0))], []),
                        OfferingAccess.WalkIn,
                        new(town(number), "Senteret", "Storgata 1", []),
                        "Noen møter deg i døra."
                    );
                    var made = await grains
                        .Offering(new(FormattableString.Invariant($"off-{number:00000000}")))
                        .Create(new(Caller.System, $"offering-{number}", ""), new("kbt"), facts, publish: true, none);
                    if (!made.Succeeded)
                    {
                        throw new InvalidOperationException(made.Refusal.Detail);
                    }
                })
            );
        }
    }

    /// <summary>The compiler pauses between its stages, so one round without new code is not enough.</summary>
    private static async Task<double> MeasureWhenCompiled(IGrainFactory grains)
    {
        var quiet = 0;
        for (var round = 0; round < maxRounds && quiet < QuietRounds; round++)
        {
            var compiled = JitInfo.GetCompiledMethodCount();
            await Measure(grains);
            quiet = JitInfo.GetCompiledMethodCount() == compiled ? quiet + 1 : 0;
        }

        return await Measure(grains);
    }

    /// <summary>The median time of a call in milliseconds.</summary>
    private static async Task<double> Measure(IGrainFactory grains)
    {
        var times = ImmutableArray.CreateBuilder<double>(calls);
        for (var call = 0; call < calls; call++)
        {
            var begun = Stopwatch.GetTimestamp();
            if (
                (
                    await grains.AgendaQueries.ListOccurrences(
                        new(monday, monday.AddDays(6)) { Place = "Hamar" },
                        null,
                        100,
                        none
                    )
                )
                    .Items
                    .Length < Here
            )
            {
                throw new InvalidOperationException("the week has too few dates");
            }

            times.Add(Stopwatch.GetElapsedTime(begun).TotalMilliseconds);
        }

        return times.Order().ElementAt(calls / 2);
    }
}
