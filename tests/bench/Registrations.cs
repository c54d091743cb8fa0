using System.Diagnostics;
using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Persons;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Bench;

/// <summary>
/// Measures registrations for an activity with many participants compared with a small one, alternately, and the
/// opening of registration with thousands of requests in the first seconds. Calls the grains without HTTP.
/// </summary>
internal static class Registrations
{
    private static readonly int many = Scale.Of(50_000, tiny: 60);
    private const int Few = 50;
    private static readonly int roundCount = Scale.Of(400, tiny: 10);
    private const int AtOnce = 64;
    private static readonly int rush = Scale.Of(5_000, tiny: 260);
    private static readonly TimeSpan rushed = TimeSpan.FromSeconds(Scale.Of(2, tiny: 0.1));
    private static readonly OrganisationId owner = new("kbt");
    private static readonly Caller editor = new(null, owner, Role.Editor, [], null);
    private static readonly CancellationToken none = CancellationToken.None;
    private static int people;

    public static async Task<int> Run(string folder, string database)
    {
        var kind = database is "sqlite" ? "sqlite" : "postgres";
        using var silo = await RunningSilo.Start(folder, database);
        Done(
            await silo
                .Grains.Centre(owner)
                .SaveProfile(
                    new(Caller.System, "bench-centre", ""),
                    new(CentreKind.Regional, "KBT", null, null, null, null, [], [], null),
                    none
                )
        );
        await Next(silo, kind);
        await Opening(silo, kind);
        return 0;
    }

    /// <summary>Measures the next registration for a large and for a small activity.</summary>
    private static async Task Next(RunningSilo silo, string kind)
    {
        var (large, small) = (await Open(silo, "act-largelarge", null), await Open(silo, "act-smallsmall", null));
        var watch = Stopwatch.StartNew();
        await Fill(large, many);
        await Fill(small, Few);
        Console.Error.WriteLine($"{many} registrations in {watch.Elapsed.TotalSeconds:0} s");
        await Turns(large, small, roundCount / 10);
        var (one, other) = await Turns(large, small, roundCount);
        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| one more registration among {many}, {kind} | {one:0.00} ms | among {Few}: {other:0.00} ms | {one / other:0.00} × the time |"
            )
        );
    }

    /// <summary>Sends each request at its planned time, whether earlier ones have completed or not.</summary>
    private static async Task Opening(RunningSilo silo, string kind)
    {
        var plain = await PlainCommits(silo.Store);
        var activity = await Open(silo, "act-rushrushrush", 250);
        var clock = Stopwatch.StartNew();
        List<Task<Asked>> asked = [];
        while (asked.Count < rush)
        {
            for (var due = Math.Min(rush, (int)(rush * (clock.Elapsed / rushed)) + 1); asked.Count < due; )
            {
                asked.Add(Ask(activity));
            }

            await Task.Delay(1);
        }

        var answers = await Task.WhenAll(asked);
        var rate = rush / clock.Elapsed.TotalSeconds;
        double[] took =
        [
            .. answers.Select(it => Stopwatch.GetElapsedTime(it.Began, it.Ended).TotalMilliseconds).Order(),
        ];
        var pool = Done(await activity.Get(Caller.Public, none)).Pools[0];
        if (
            pool.Taken != 250
            || pool.Waiting != rush - 250
            || answers.DistinctBy(it => it.View.Id).Count() != rush
            || NotInOrder(answers) != 0
        )
        {
            throw new InvalidOperationException(
                $"{pool.Taken} taken, {pool.Waiting} waiting, {NotInOrder(answers)} not in the order of arrival"
            );
        }

        Console.WriteLine(
            string.Create(
                CultureInfo.InvariantCulture,
                $"| {rush} register in the first {rushed.TotalSeconds:0} s, none lost, in the order of arrival, {kind} | {rate:0} a second (median {took[rush / 2]:0.0} ms, 99th {took[rush * 99 / 100]:0.0} ms) | plain commits, one at a time: {plain:0} | {rate / plain:0.00} |"
            )
        );
    }

    private static async Task<(double One, double Other)> Turns(IActivityGrain one, IActivityGrain other, int rounds)
    {
        List<double> ones = [],
            others = [];
        for (var round = 0; round < rounds; round++)
        {
            // The order alternates in each round.
            foreach (
                var (activity, times) in round % 2 == 0
                    ? [(one, ones), (other, others)]
                    : new[] { (other, others), (one, ones) }
            )
            {
                var asked = await Ask(activity);
                times.Add(Stopwatch.GetElapsedTime(asked.Began, asked.Ended).TotalMilliseconds);
            }
        }

        return (Median(ones), Median(others));
    }

    private static async Task Fill(IActivityGrain activity, int number)
    {
        var left = number;
        await Task.WhenAll(
            Enumerable
                .Range(0, AtOnce)
                .Select(async _ =>
                {
                    while (Interlocked.Decrement(ref left) >= 0)
                    {
                        await Ask(activity);
                    }
                })
        );
    }

    private static async Task<Asked> Ask(IActivityGrain activity)
    {
        var person = Interlocked.Increment(ref people);
        Caller by = new(new PersonId($"per-{person:d12}"), owner, Role.Reader, [], null);
        var began = Stopwatch.GetTimestamp();
        var view = Done(
            await activity.RegisterParticipant(
                new(by, $"register-{person}", ""),
                new(AttendanceMode.Physical, 1, null, null, null),
                none
            )
        );
        return new(began, Stopwatch.GetTimestamp(), view);
    }

    /// <summary>
    /// The number of people who got a later position than somebody who registered only after their response.
    /// </summary>
    private static int NotInOrder(Asked[] answers)
    {
        var ended = answers.OrderBy(it => it.Ended).ToArray();
        var (newest, next, wrong) = (0L, 0, 0);
        foreach (var asked in answers.OrderBy(it => it.Began))
        {
            for (; next < ended.Length && ended[next].Ended < asked.Began; next++)
            {
                newest = Math.Max(newest, ended[next].View.Version);
            }

            wrong += asked.View.Version < newest ? 1 : 0;
        }

        return wrong;
    }

    private static async Task<double> PlainCommits(IEventStore store)
    {
        var (stream, version, clock) = ($"bench/b:{Guid.NewGuid():N}", 0L, Stopwatch.StartNew());
        while (clock.Elapsed < rushed)
        {
            AppendRequest request = new(
                stream,
                version++,
                [new("bench.happened", "{}", [])],
                [],
                [],
                null,
                new(Guid.NewGuid().ToString("N"), ""),
                Caller.System,
                ProcessClock.Current.Now()
            );
            Store.EnsureAppended(await store.Append(request, none));
        }

        return version / clock.Elapsed.TotalSeconds;
    }

    private static async Task<IActivityGrain> Open(RunningSilo silo, string id, int? capacity)
    {
        var (activity, starts) = (silo.Grains.Activity(new(id)), ProcessClock.Current.GetUtcNow().AddDays(300));
        ActivityProfile profile = new(
            Activities.ActivityKind.Conference,
            "Konferanse",
            "nb",
            null,
            null,
            null,
            "Gardermoen",
            null,
            FundingStatus.NotNeeded,
            [],
            []
        );
        Done(
            await activity.Propose(
                new(editor, $"propose {id}", ""),
                new(
                    owner,
                    profile,
                    ActivityFormat.Physical,
                    new(new(starts, null), new(starts.AddHours(7), null), null),
                    [],
                    [],
                    new(new(capacity, []), null, null),
                    SeatRules.Usual
                ),
                none
            )
        );
        Done(
            await activity.ConfirmAndPublish(
                new(editor, $"confirm {id}", ""),
                new ActivityConfirmation(BasedOn: null),
                none
            )
        );
        Done(await activity.OpenRegistration(new(editor, $"open {id}", ""), null, none));
        return activity;
    }

    private static T Done<T>(Outcomes.Outcome<T> outcome) =>
        outcome.Succeeded ? outcome.Value : throw new InvalidOperationException(outcome.Refusal.Code);

    private static double Median(List<double> of)
    {
        var sorted = of.Order().ToArray();
        return (sorted[(sorted.Length - 1) / 2] + sorted[sorted.Length / 2]) / 2;
    }

    private sealed record Asked(long Began, long Ended, RegistrationView View);
}
