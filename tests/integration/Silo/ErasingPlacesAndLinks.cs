using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Consultations;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Silo;

/// <summary>An activity's place can be somebody's home, and a hearing's link can hold an e-mail address.</summary>
[Trait("Size", "rest")]
public class ErasingPlacesAndLinks
{
    private const string Name = "Tordenskiold";
    private const string Library = "Biblioteket, Hamar";

    private static readonly ActivityId course = new("act-pppppppppppp");
    private static readonly ConsultationId hearing = new("con-pppppppppppp");

    [Theory, OnDatabases]
    public async Task an_erased_place_leaves_the_held_days_and_a_replay_gives_the_same_course(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        SetClock clock = new(TestClock.Now);
        string shown;
        await using (var silo = await SiloHost.Start(database, with: clock.Set))
        {
            var activity = silo.Grains.Activity(course);
            await activity.Propose(By(), WeeklyCourse(clock.Now), default).Succeeds();
            await Edit(activity, it => it with { Place = $"Hjemme hos {Name}, Hamar" });
            clock.Now += TimeSpan.FromDays(2);
            await Edit(activity, it => it with { Place = Library });
            clock.Now += TimeSpan.FromDays(7);
            await Edit(activity, it => it with { Summary = "Tre kvelder." });
            Assert.Contains("activity_row", await EveryTable.FindContaining(silo.Get<IDatabase>(), Name));

            await activity.RedactEarlierTexts(By(), "Et hjem", default).Succeeds();

            await Waiting.Until(() => activity.DispatchOutbox(default));
            var view = (await activity.Get(Caller.Public, default)).Value!;
            Assert.Equal([null, Library], view.History!.Held.Select(it => it.Place));
            shown = JournalJson.Write(view);
            await AssertErasedAndRebuiltTheSame(silo, "activity_row");
        }

        await using var next = await SiloHost.Start(database, with: clock.Set);
        Assert.Equal(shown, JournalJson.Write((await next.Grains.Activity(course).Get(Caller.Public, default)).Value));
    }

    [Theory, OnDatabases]
    public async Task a_removed_link_is_erased_at_once_and_the_others_stay(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        ConsultationDocument kept = new("Høringsnotat", "https://example.org/notat");
        await using (var silo = await SiloHost.Start(database))
        {
            var grain = silo.Grains.Consultation(hearing);
            ConsultationDocument wrong = new($"Fra {Name}", $"https://example.org/{Name}");
            ConsultationProfile profile = new("NOU", "Departementet", Reference: null, [wrong], Questions: []);
            NewConsultation added = new(Sagatun, profile, new(TestClock.Now.AddDays(90), null), PlanRule.Usual);
            await grain.Create(By(), added, default).Succeeds();
            await grain
                .Edit(By(), null, ConsultationChange.None with { Documents = [wrong, kept] }, default)
                .Succeeds();
            await grain.Edit(By(), null, ConsultationChange.None with { Reference = "26/1" }, default).Succeeds();
            Assert.DoesNotContain("journal", await EveryTable.FindContaining(silo.Get<IDatabase>(), Name));
            Assert.Contains(Name, await AuditOf(silo), StringComparison.Ordinal);

            await grain.Edit(By(), null, ConsultationChange.None with { Documents = [kept] }, default).Succeeds();

            Assert.DoesNotContain(Name, await AuditOf(silo), StringComparison.Ordinal);
            await AssertErasedAndRebuiltTheSame(silo, "consultation_row");
        }

        await using var next = await SiloHost.Start(database);
        var replayed = await next.Grains.Consultation(hearing).Get(Caller.Public, default);
        Assert.Equal(kept, Assert.Single(replayed.Value!.Profile.Documents));
    }

    private static Command By() => new(Editor(Sagatun), Guid.NewGuid().ToString(), "");

    /// <summary>Three evenings, from tomorrow.</summary>
    private static NewActivity WeeklyCourse(DateTimeOffset now)
    {
        var starts = Enumerable.Range(0, 3).Select(week => now.AddDays(1 + (7 * week)));
        ImmutableArray<ProgrammeSession> days =
        [
            .. starts.Select(it => new ProgrammeSession(
                new(it, null),
                new(it.AddHours(1), null),
                "Samling",
                null,
                null,
                []
            )),
        ];
        return Conference with
        {
            Profile = Profile with { Kind = ActivityKind.Course, Location = Location.Elsewhere },
            Organisers = [],
            Time = new(days[0].Starts, days[^1].Ends, null),
            Programme = days,
            Then = ActivityStep.Open,
        };
    }

    private static async Task Edit(IActivityGrain activity, Func<ActivityProfile, ActivityProfile> edit)
    {
        var stored = (await activity.Get(Editor(Sagatun), default)).Value!.Profile;
        await activity.Edit(By(), null, ActivityChange.None with { Profile = edit(stored) }, default).Succeeds();
        await Waiting.Until(() => activity.DispatchOutbox(default));
    }

    private static async Task AssertErasedAndRebuiltTheSame(SiloHost silo, string table)
    {
        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), Name));
        Assert.Null((await silo.Get<JournalVerifier>().Verify(default)).Break);
        var before = await Rows();

        await silo.Get<ReadModelRebuild>().Rebuild(default);

        Assert.Equal(before, await Rows());

        async Task<string[]> Rows()
        {
            var tables = await EveryTable.ReadContents(silo.Get<IDatabase>());
            return [.. tables.Where(it => it.Name == table).SelectMany(it => it.Text.Split('\n')).Order()];
        }
    }

    private static async Task<string> AuditOf(SiloHost silo)
    {
        var audit = await silo.Grains.AuditQueries.List(
            Caller.System,
            new($"consultation/{hearing}", null, null, null, null, null),
            long.MaxValue,
            100,
            default
        );
        return string.Join('\n', audit.Value!.Entries.Select(it => it.Data));
    }
}
