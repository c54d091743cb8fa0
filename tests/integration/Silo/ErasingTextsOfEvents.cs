using System.Text;
using NetworkBackend.Activities;
using NetworkBackend.Centres;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Tests.Silo;

/// <summary>
/// Titles, summaries, programmes and profiles: corrected ones can be erased, and the event log stays valid.
/// </summary>
[Trait("Size", "rest")]
public sealed class ErasingTextsOfEvents
{
    private const string Name = "Tordenskiold";

    private static readonly ActivityId id = new("act-aaaaaaaaaaaa");
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly ActivityProfile named = new(
        ActivityKind.Course,
        $"{Name} forteller",
        "nb",
        $"Om {Name}",
        "kurs",
        null,
        "Trondheim",
        null,
        FundingStatus.NotNeeded,
        [],
        []
    );

    private static readonly CentreProfile centre = new(
        CentreKind.Regional,
        "KBT",
        null,
        "Trondheim",
        "Midt-Norge",
        null,
        [],
        ["egenmakt"],
        null
    );

    [Theory, OnDatabases]
    public async Task redacting_an_activity_erases_earlier_texts_and_keeps_the_current_ones(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        var activity = silo.Grains.Activity(id);
        var (starts, ends) = (TestClock.Now.AddDays(10), TestClock.Now.AddDays(11));
        ProgrammeSession session = new(
            new(starts, null),
            new(ends, null),
            $"Spør {Name}",
            null,
            null,
            [new($"{Name} selv", null)]
        );
        Done(
            await activity.Propose(
                Asks("propose"),
                new(
                    kbt,
                    named,
                    ActivityFormat.Physical,
                    new(new(starts, null), new(ends, null), null),
                    [session],
                    [],
                    new(new(9, []), null, null),
                    SeatRules.Usual
                ),
                none
            )
        );
        Done(await activity.ConfirmAndPublish(Asks("confirm"), new ActivityConfirmation(BasedOn: null), none));
        Assert.DoesNotContain(Name, await Payloads(silo, $"activity/a:{id}"), StringComparison.Ordinal);
        var corrected = Done(
            await activity.Edit(
                Asks("correct"),
                null,
                new(
                    Profile: named with
                    {
                        Title = "En forteller",
                        Summary = null,
                    },
                    Time: null,
                    Programme: [session with { Title = "Spør", Speakers = [] }],
                    Organisers: null,
                    Pools: null,
                    Rules: null
                ),
                none
            )
        );
        Assert.Contains("content", await EveryTable.FindContaining(silo.Get<IDatabase>(), Name));

        var redacted = Done(await activity.RedactEarlierTexts(Asks("redact"), "Et navn", none));

        Assert.Equal((corrected.Profile, corrected.Revision), (redacted.Profile, redacted.Revision));
        Assert.Equal("Spør", redacted.Programme.Single().Title);
        await OnlyInUpdates(silo);
        Assert.Null((await silo.Get<JournalVerifier>().Verify(none)).Break);
        Assert.True(
            Done(await activity.RedactEarlierTexts(Asks("again"), "Et navn", none)).Revision == redacted.Revision
        );
        var audit = Done(
            await silo.Grains.AuditQueries.List(
                Caller.System,
                new($"activity/{id}", null, null, null, null, null),
                long.MaxValue,
                100,
                none
            )
        );
        Assert.Contains(
            "\"reason\":\"Et navn\"",
            audit.Entries.Single(it => it.Type == "activity.redacted").Data,
            StringComparison.Ordinal
        );

        await silo.Get<ReadModelRebuild>().Rebuild(none);
        await OnlyInUpdates(silo);
        var listed = await silo.Grains.ActivityQueries.List(
            TestCaller.Editor(kbt),
            new(kbt, null, null, null, null, null),
            null,
            100,
            none
        );
        Assert.Equal("En forteller", listed.Single(it => it.Id == id).Profile.Title);
    }

    [Theory, OnDatabases]
    public async Task redacting_a_centre_erases_earlier_texts_from_its_snapshot(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using (var silo = await SiloHost.Start(database))
        {
            var centreGrain = silo.Grains.Centre(kbt);
            for (var i = 0; i < 99; i++)
            {
                Done(await centreGrain.SaveProfile(Asks($"put-{i}"), centre with { Summary = $"{Name} {i}" }, none));
            }

            Done(await centreGrain.SaveProfile(Asks("correct"), centre, none));
            Assert.Equal(["content", "grain_state"], await EveryTable.FindContaining(silo.Get<IDatabase>(), Name));

            Assert.Equal(
                "centre.not_leader",
                (await centreGrain.RedactEarlierProfiles(new(Caller.Public, "other", ""), "Nei", none)).Refusal?.Code
            );
            Assert.Equal(
                centre,
                Done(await centreGrain.RedactEarlierProfiles(Asks("redact"), "Et navn", none)).Profile with
                {
                    Departments = [],
                    Values = centre.Values,
                }
            );

            Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), Name));
            Assert.Null((await silo.Get<JournalVerifier>().Verify(none)).Break);
            for (var i = 0; i < 101; i++)
            {
                Done(await centreGrain.SaveProfile(Asks($"later-{i}"), centre with { Summary = $"Nr. {i}" }, none));
            }

            await Waiting.Until(async () =>
                (await EveryTable.FindContaining(silo.Get<IDatabase>(), "Nr. ")).Contains("grain_state")
            );
        }

        await using var next = await SiloHost.Start(database);
        Assert.Equal("Nr. 100", Done(await next.Grains.Centre(kbt).Get(none)).Profile.Summary);
    }

    /// <summary>Its bytes too, also those of a snapshot that is longer than a page.</summary>
    [Fact]
    public async Task redacting_a_centre_leaves_no_bytes_of_earlier_texts_in_the_sqlite_file()
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite);
        await using var silo = await SiloHost.Start(database);
        var centreGrain = silo.Grains.Centre(kbt);
        for (var i = 0; i < 205; i++)
        {
            Done(
                await centreGrain.SaveProfile(
                    Asks($"put-{i}"),
                    centre with
                    {
                        Summary = $"{i} {string.Join('\n', Enumerable.Repeat(Name, 300))}",
                    },
                    none
                )
            );
        }

        Done(await centreGrain.SaveProfile(Asks("correct"), centre, none));
        Assert.True(InFiles(database));

        Done(await centreGrain.RedactEarlierProfiles(Asks("redact"), "Et navn", none));

        await Waiting.Until(() => !InFiles(database));
    }

    [Fact]
    public async Task an_export_at_an_earlier_position_has_the_current_profile_of_a_redacted_centre()
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite);
        await using var silo = await SiloHost.Start(database);
        var centreGrain = silo.Grains.Centre(kbt);
        Done(await centreGrain.SaveProfile(Asks("name"), centre with { Name = Name }, none));
        var then = await silo.Grains.ChangeQueries.GetLastPosition(none);
        Done(await centreGrain.SaveProfile(Asks("correct"), centre, none));

        Done(await centreGrain.RedactEarlierProfiles(Asks("redact"), "Et navn", none));

        Assert.Equal("KBT", (await Exported(then)).Single().Profile.Name);

        async Task<IEnumerable<CentreView>> Exported(long position) =>
            (await silo.Grains.ExportQueries.ListResources<CentreView>(new(position, "", null), none)).Items.Where(it =>
                it.Id == kbt
            );
    }

    [Theory, OnDatabases]
    public async Task verification_detects_texts_removed_without_a_redaction_event(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        var verifier = silo.Get<JournalVerifier>();
        Assert.Null((await verifier.Verify(none)).Break);

        await Run("UPDATE content SET title = '', body = '', redacted = TRUE WHERE stream = 'centre/o:kbt'");
        Assert.Equal(("centre/o:kbt", true), await Broken("was removed without a redaction."));
        await Run("DELETE FROM content WHERE stream = 'centre/o:kbt'");
        Assert.Equal(("centre/o:kbt", true), await Broken("texts are missing."));

        async Task<(string?, bool?)> Broken(string end) =>
            (await verifier.Verify(none)).Break is { } journalBreak
                ? (journalBreak.Stream, journalBreak.Problem.EndsWith(end, StringComparison.Ordinal))
                : (null, null);

        Task Run(string sql) =>
            silo.Get<IDatabase>()
                .RunInTransaction(async session =>
                {
                    await session.RunScript(sql);
                    await session.Commit();
                    return true;
                });
    }

    /// <summary>The announcement is an update, whose earlier revisions are erased there.</summary>
    private static async Task OnlyInUpdates(SiloHost silo)
    {
        var left = await silo.Get<IReadModel>()
            .Query(
                $"SELECT stream, title, body FROM content",
                row => (Stream: row.Text("stream"), Text: row.Text("title") + row.Text("body")),
                none
            );
        Assert.All(left.Where(it => it.Text.Contains(Name, StringComparison.Ordinal)), it =>
            Assert.StartsWith("update/", it.Stream, StringComparison.Ordinal)
        );
        Assert.Empty((await EveryTable.FindContaining(silo.Get<IDatabase>(), Name)).Except(["content"]));
    }

    private static async Task<string> Payloads(SiloHost silo, string stream) =>
        string.Join(
            '\n',
            await silo.Get<IReadModel>()
                .Query($"SELECT payload FROM journal WHERE stream = {stream}", row => row.Text("payload"), none)
        );

    private static bool InFiles(FreshDatabase database) =>
        Directory
            .GetFiles(database.Folder, "*", SearchOption.AllDirectories)
            .Any(file =>
            {
                using var stream = new FileStream(
                    file,
                    FileMode.Open,
                    FileAccess.Read,
                    FileShare.ReadWrite | FileShare.Delete
                );
                using var reader = new StreamReader(stream, Encoding.Latin1);
                return reader.ReadToEnd().Contains(Name, StringComparison.Ordinal);
            });

    private static Command Asks(string what) => new(TestCaller.Editor(kbt), what, what);

    private static T Done<T>(Outcome<T> outcome) =>
        outcome.Succeeded ? outcome.Value : throw new InvalidOperationException(outcome.Refusal.Code);
}
