using NetworkBackend.Activities;
using NetworkBackend.Minutes;
using NetworkBackend.Persons;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Minutes;

/// <summary>Group work and minutes, from before the activity until it is reported, through the silo.</summary>
[Trait("Size", "long")]
public class ReadingWhatCameOfIt
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly ActivityId id = new("act-bbbbbbbbbbbb");
    private static readonly Caller kari = new(
        new PersonId("per-kkkkkkkkkkkk"),
        Bikuben,
        Role.Reader,
        [],
        new("key-kkkkkkkkkkkk")
    );
    private static readonly Caller per = kari with
    {
        Person = new PersonId("per-pppppppppppp"),
        Key = new("key-pppppppppppp"),
    };

    [Theory, OnDatabases]
    public async Task minutes_are_visible_to_organisers_and_become_public_with_the_report(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon.AddSeconds(30));
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var (activity, proceedings) = (await Opened(silo), silo.Grains.Minutes(id));
        await activity.RegisterParticipant(new(kari, "register", ""), SeatRequest(), none).Succeeds();
        Caller[] others = [per, Caller.Public, Editor(Bikuben), Editor(Varres)]; // varres is asked, and has not accepted

        Assert.All(await Minutes(proceedings, [Editor(Sagatun), kari, .. others]), it =>
            Assert.Equal("proceedings.not_found", it.Refusal?.Code)
        );
        await Write(proceedings, PartId.OfQuestion(1), 0, "Hva er mulig hos oss?", "");
        await Write(proceedings, PartId.OfTable(1, 2), 0, "Bord 2", "Mer enn vi tror.");
        await Write(proceedings, PartId.Minutes, 0, "Referat", "Vi var enige om mye.");
        Assert.All(await Minutes(proceedings, [kari, .. others]), it =>
            Assert.Equal("proceedings.not_found", it.Refusal?.Code)
        );
        clock.Now = Starts.AddHours(1);
        Assert.All(await Minutes(proceedings, [kari, .. others]), it =>
            Assert.Equal("proceedings.not_found", it.Refusal?.Code)
        );
        Assert.Equal(
            "Vi var enige om mye.\n",
            (await proceedings.GetMinutes(Editor(Sagatun), none)).Value!.Minutes.Text
        );
        Assert.Equal(2, (await proceedings.ListGroupWork(Editor(Sagatun), none)).Value.Length);
        Assert.Empty((await proceedings.ListGroupWork(kari, none)).Value);

        clock.Now = Ends.AddHours(1);
        await activity
            .MarkAsHeld(new(Editor(Sagatun), "hold", ""), new ActivityCompletion(BasedOn: null), none)
            .Succeeds();
        await activity.MarkAsReported(new(Editor(Sagatun), "report", ""), null, [], none).Succeeds();
        Assert.All(await Minutes(proceedings, [Editor(Sagatun), kari, .. others]), it => Assert.True(it.Succeeded));
        Assert.Equal(
            "Mer enn vi tror.\n",
            (await proceedings.GetPart(Caller.Public, PartId.OfTable(1, 2), null, none)).Value!.Text
        );
        Assert.Equal(
            "activity.not_organiser",
            (await proceedings.WritePart(new(kari, "k", ""), PartId.Minutes, 1, new("Mitt", "Mitt"), none))
                .Refusal
                ?.Code
        );
    }

    [Theory, OnDatabases]
    public async Task every_version_of_the_minutes_is_kept_with_its_authors_organisation(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        await using var silo = await SiloHost.Start(database, with: new SetClock(Noon.AddSeconds(30)).Set);
        await Opened(silo);
        var proceedings = silo.Grains.Minutes(id);
        await Write(proceedings, PartId.Minutes, 0, "Referat", "En.");
        await Write(proceedings, PartId.Minutes, 1, "Referat", "To.");
        Assert.Equal(
            "precondition.failed",
            (
                await proceedings.WritePart(
                    new(Editor(Kbt), "late", ""),
                    PartId.Minutes,
                    1,
                    new("Referat", "Sent."),
                    none
                )
            )
                .Refusal
                ?.Code
        );

        Assert.Equal("En.\n", (await proceedings.GetPart(Editor(Kbt), PartId.Minutes, 1, none)).Value!.Text);
        Assert.Equal("To.\n", (await proceedings.GetPart(Editor(Kbt), PartId.Minutes, 2, none)).Value!.Text);
        Assert.Equal(
            "proceedings.no_version",
            (await proceedings.GetPart(Editor(Kbt), PartId.Minutes, 3, none)).Refusal?.Code
        );
        Assert.Equal(
            [1, 2],
            (await proceedings.ListPartVersions(Editor(Kbt), PartId.Minutes, 0, 10, none)).Value.Select(it =>
                it.Organisation == Sagatun ? it.Number : 0
            )
        );
        Assert.Equal(
            [2],
            (await proceedings.ListPartVersions(Editor(Kbt), PartId.Minutes, 1, 10, none)).Value.Select(it => it.Number)
        );
        Assert.Equal(
            "proceedings.not_found",
            (await proceedings.ListPartVersions(per, PartId.Minutes, 0, 10, none)).Refusal?.Code
        );
    }

    [Theory, OnDatabases]
    public async Task agreeing_to_the_minutes_stores_the_participants_id_only_in_the_registrant_table(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon.AddSeconds(30));
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var (activity, proceedings) = (await Opened(silo), silo.Grains.Minutes(id));
        await activity.RegisterParticipant(new(kari, "register", ""), SeatRequest(), none).Succeeds();
        await Write(proceedings, PartId.Minutes, 0, "Referat", "Vi var enige om mye.");
        clock.Now = Ends.AddHours(1);
        await activity
            .MarkAsHeld(new(Editor(Sagatun), "hold", ""), new ActivityCompletion(BasedOn: null), none)
            .Succeeds();
        await activity.MarkAsReported(new(Editor(Sagatun), "report", ""), null, [], none).Succeeds();
        var read = (await proceedings.GetMinutes(kari, none)).Value!;
        Assert.False(read.YouAgreed);

        var agreed = await proceedings.ApproveMinutes(new(kari, "agree", "a"), read.Minutes.Part.Hash, none);
        Assert.Equal((1, true), (agreed.Value!.Agreed, agreed.Value.YouAgreed));
        Assert.True((await proceedings.ApproveMinutes(new(kari, "agree", "a"), read.Minutes.Part.Hash, none)).Replayed);
        Assert.Equal(
            "minutes.not_participant",
            (await proceedings.ApproveMinutes(new(per, "agree-per", "a"), read.Minutes.Part.Hash, none)).Refusal?.Code
        );
        Assert.Null((await proceedings.GetMinutes(Editor(Sagatun), none)).Value!.YouAgreed);
        Assert.Equal(["registrant"], await EveryTable.FindContaining(silo.Get<IDatabase>(), kari.Person!.Value.Value));
        Assert.Equal(["registrant"], await EveryTable.FindContaining(silo.Get<IDatabase>(), kari.Key!.Value.Value));
    }

    private static async Task<IActivityGrain> Opened(SiloHost silo)
    {
        var activity = silo.Grains.Activity(id);
        await activity.Propose(new(Editor(Sagatun), "propose", ""), Conference, none).Succeeds();
        await activity.AnswerInvitation(new(Editor(Kbt), "accept", ""), Kbt, accepts: true, none).Succeeds();
        await activity
            .ConfirmAndPublish(new(Editor(Sagatun), "confirm", ""), new ActivityConfirmation(BasedOn: null), none)
            .Succeeds();
        await activity.OpenRegistration(new(Editor(Sagatun), "open", ""), null, none).Succeeds();
        return activity;
    }

    private static async Task Write(IMinutesGrain proceedings, PartId part, int basedOn, string title, string text) =>
        await proceedings
            .WritePart(new(Editor(Sagatun), $"{part}@{basedOn}", ""), part, basedOn, new(title, text), none)
            .Succeeds();

    private static async Task<List<Outcome<MinutesView>>> Minutes(IMinutesGrain proceedings, IEnumerable<Caller> all)
    {
        List<Outcome<MinutesView>> seen = [];
        foreach (var by in all)
        {
            seen.Add(await proceedings.GetMinutes(by, none));
        }

        return seen;
    }
}
