using System.Text;
using NetworkBackend.Activities;
using NetworkBackend.Minutes;
using NetworkBackend.Persons;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Minutes;

/// <summary>Minutes and notes name a participant. Somebody corrects them, and then the report is published.</summary>
[Trait("Size", "long")]
public class CorrectingMinutes
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly ActivityId id = new("act-cccccccccccc");
    private static readonly PartId table = PartId.OfTable(1, 1);
    private static readonly Caller kari = new(
        new PersonId("per-kkkkkkkkkkkk"),
        Bikuben,
        Role.Reader,
        [],
        new("key-kkkkkkkkkkkk")
    );

    [Theory, OnDatabases]
    public async Task earlier_versions_of_corrected_minutes_are_visible_only_to_organisers(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon.AddSeconds(30));
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var proceedings = await Corrected(silo, clock);
        Assert.Equal("proceedings.not_found", (await proceedings.GetPart(kari, PartId.Minutes, 1, none)).Refusal?.Code);

        await Report(silo);
        await Write(proceedings, PartId.Minutes, 2, "Referat", "Ti deltakere fortalte.");

        foreach (var by in new[] { Caller.Public, kari, Editor(Bikuben) })
        {
            Assert.Equal([3], await Numbers(proceedings, by, PartId.Minutes));
            Assert.Equal([2], await Numbers(proceedings, by, table));
            Assert.Equal(
                "proceedings.no_version",
                (await proceedings.GetPart(by, PartId.Minutes, 1, none)).Refusal?.Code
            );
            Assert.Equal("proceedings.no_version", (await proceedings.GetPart(by, table, 1, none)).Refusal?.Code);
            Assert.Equal(
                "proceedings.no_version",
                (await proceedings.GetPartForQuoting(by, PartId.Minutes, 1, none)).Refusal?.Code
            );
        }

        Assert.Equal(
            "Kari Navngitt fortalte.\n",
            (await proceedings.GetPart(Editor(Sagatun), PartId.Minutes, 1, none)).Value!.Text
        );
    }

    [Theory, OnDatabases]
    public async Task redacting_an_earlier_version_of_the_minutes_erases_the_text_from_every_table(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon.AddSeconds(30));
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var proceedings = await Corrected(silo, clock);
        Assert.Equal(["content"], await EveryTable.FindContaining(silo.Get<IDatabase>(), "Navngitt"));

        foreach (var part in new[] { PartId.Minutes, table })
        {
            var erased = await proceedings.RedactPart(
                new(Editor(Sagatun), $"erase-{part}", ""),
                new(part, 1, "Et fullt navn"),
                none
            );
            Assert.True(erased.Succeeded, erased.Refusal?.Detail);
        }

        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), "Navngitt"));
        Assert.Equal(
            "proceedings.redacted",
            (await proceedings.GetPart(Editor(Sagatun), PartId.Minutes, 1, none)).Refusal?.Code
        );
        Assert.Equal(
            "proceedings.redacted",
            (await proceedings.GetPartForQuoting(Editor(Sagatun), PartId.Minutes, 1, none)).Refusal?.Code
        );
        var versions = (await proceedings.ListPartVersions(Editor(Sagatun), PartId.Minutes, 0, 10, none)).Value;
        Assert.Equal(["Et fullt navn", null], versions.Select(it => it.Redacted?.Reason));
        var report = Encoding.UTF8.GetString(
            (
                await proceedings.GetReportFile(Editor(Sagatun), ActivityFileFormat.Markdown, none)
            ).Value!.Content.AsSpan()
        );
        Assert.Contains("En deltaker fortalte.", report, StringComparison.Ordinal);
        Assert.Contains("## Referat", report, StringComparison.Ordinal);
        Assert.Null((await silo.Get<JournalVerifier>().Verify(none)).Break);
    }

    private static async Task<IEnumerable<int>> Numbers(IMinutesGrain proceedings, Caller by, PartId part) =>
        (await proceedings.ListPartVersions(by, part, 0, 10, none)).Value.Select(it => it.Number);

    /// <summary>
    /// A conference that was held, with a participant, and a second version of the minutes and of a table's notes.
    /// </summary>
    private static async Task<IMinutesGrain> Corrected(SiloHost silo, SetClock clock)
    {
        var (activity, proceedings) = (silo.Grains.Activity(id), silo.Grains.Minutes(id));
        await activity
            .Propose(new(Editor(Sagatun), "propose", ""), Conference with { Organisers = [] }, none)
            .Succeeds();
        await activity
            .ConfirmAndPublish(new(Editor(Sagatun), "confirm", ""), new ActivityConfirmation(BasedOn: null), none)
            .Succeeds();
        await activity.OpenRegistration(new(Editor(Sagatun), "open", ""), null, none).Succeeds();
        await activity.RegisterParticipant(new(kari, "register", ""), SeatRequest(), none).Succeeds();
        clock.Now = Ends.AddHours(1);
        await activity
            .MarkAsHeld(new(Editor(Sagatun), "hold", ""), new ActivityCompletion(BasedOn: null), none)
            .Succeeds();
        await Write(proceedings, PartId.Minutes, 0, "Referat om Kari Navngitt", "Kari Navngitt fortalte.");
        await Write(proceedings, PartId.Minutes, 1, "Referat", "En deltaker fortalte.");
        await Write(proceedings, PartId.OfQuestion(1), 0, "Hva gir håp?", "");
        await Write(proceedings, table, 0, "Bord 1", "Per Navngitt sa noe.");
        await Write(proceedings, table, 1, "Bord 1", "Å bli trodd på.");
        return proceedings;
    }

    private static async Task Report(SiloHost silo) =>
        await silo.Grains.Activity(id).MarkAsReported(new(Editor(Sagatun), "report", ""), null, [], none).Succeeds();

    private static async Task Write(IMinutesGrain proceedings, PartId part, int basedOn, string title, string text) =>
        await proceedings
            .WritePart(new(Editor(Sagatun), $"{part}@{basedOn}", ""), part, basedOn, new(title, text), none)
            .Succeeds();
}
