using System.Text.Json;
using NetworkBackend.Centres;
using NetworkBackend.Feeds;
using NetworkBackend.Networks;
using NetworkBackend.Pages;
using NetworkBackend.Pictures;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Silo;

/// <summary>Snapshots and the read model can be lost: the journal is the truth.</summary>
[Trait("Size", "rest")]
public sealed class WhatIsDerived
{
    private const int Seed = 20230829;
    private static readonly int steps = Trials.Size(300, 450, 900);
    private const int EventsBetweenSnapshots = 100;

    [Theory, OnDatabases]
    public async Task deleting_all_snapshots_changes_no_query_result(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        string[] before;
        RandomStory story;
        await using (var silo = await SiloHost.Start(database))
        {
            story = new(silo.Grains, Seed);
            await story.Go(steps);
            for (var i = 0; i <= EventsBetweenSnapshots; i++)
            {
                CentreProfile profile = new(CentreKind.Regional, $"KBT {i}", null, null, null, null, [], [], null);
                await silo
                    .Grains.Centre(new("kbt"))
                    .SaveProfile(new(Caller.System, $"renamed-{i}", ""), profile, CancellationToken.None)
                    .Succeeds();
            }

            before = await Answers(silo, story);
        }

        await using (var storage = await OpenStorage.Open(database))
        {
            var snapshots = await storage.Rows.Query(
                $"SELECT COUNT(*) AS n FROM grain_state",
                row => row.Long("n"),
                CancellationToken.None
            );
            Assert.True(
                snapshots[0] > 0,
                "a centre that was renamed so often has a snapshot, or this test shows nothing"
            );
            await storage.Database.RunInTransaction(async session =>
            {
                await session.RunScript("DELETE FROM grain_state");
                await session.Commit();
                return true;
            });
        }

        await using (var silo = await SiloHost.Start(database))
        {
            Assert.Equal(before, await Answers(silo, story));
        }
    }

    [Theory, OnDatabases]
    public async Task rebuilding_the_read_model_from_the_event_log_gives_the_same_rows(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        await new RandomStory(silo.Grains, Seed).Go(steps);
        await new RandomResponse(silo.Grains, Seed).Go(steps);
        await new RandomActivity(silo.Grains, Seed).Go(steps);
        await new RandomIntake(silo.Grains, Seed).Go(steps / 4);
        await silo
            .Grains.Webhook(new("whk-aaaaaaaaaaaa"))
            .Register(
                new(Caller.System, "webhook", ""),
                new(new("kbt"), "http://127.0.0.1:9999/", [], "https://example.org/v1/changes"),
                CancellationToken.None
            )
            .Succeeds();
        await silo
            .Grains.Page(new("om"))
            .Revise(
                new(Caller.System, "page", ""),
                new PageChange([new("nb", "Om oss", "Tekst.")], ErasesEarlier: true),
                CancellationToken.None
            )
            .Succeeds();
        await MirrorAndRenameARegion(silo.Grains);
        await RemoveAnOfferingFromANetwork(silo.Grains);
        Assert.True(await silo.Grains.Installation.HasReachedPosition(Caller.System, 0, CancellationToken.None));
        var before = await Rows(silo);

        var events = await silo.Get<ReadModelRebuild>().Rebuild(CancellationToken.None);

        Assert.True(events > steps / 2);
        Assert.All(before, it => Assert.NotEqual("", it.Value));
        Assert.Equal(before, await Rows(silo));
    }

    [Theory, OnDatabases]
    public async Task the_hash_chain_verifies_after_many_random_commands(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        await new RandomStory(silo.Grains, Seed + 1).Go(steps / 4);

        Assert.Null((await silo.Get<JournalVerifier>().Verify(CancellationToken.None)).Break);
    }

    private static async Task<string[]> Answers(SiloHost silo, RandomStory story)
    {
        var answers = new List<string>();
        foreach (var id in story.Updates)
        {
            answers.Add(
                JsonSerializer.Serialize(await silo.Grains.Update(id).Get(Caller.System, CancellationToken.None))
            );
        }

        foreach (
            var feed in (FeedId[])
                [
                    FeedId.Joint,
                    FeedId.All,
                    FeedId.OfCentre(new("kbt")),
                    FeedId.OfNetwork(new("knutepunkt")),
                    FeedId.OfMembers(new("knutepunkt")),
                    FeedId.OfTopic("hope"),
                ]
        )
        {
            answers.Add(
                JsonSerializer.Serialize(await silo.Grains.Feed(feed).GetNewestEntries(CancellationToken.None))
            );
        }

        return [.. answers];
    }

    private static async Task MirrorAndRenameARegion(IGrainFactory grains)
    {
        PictureId picture = new("pic-mirrored");
        var stored = await grains
            .Picture(picture)
            .Store(new(Caller.System, "picture", ""), new("kbt"), new("Et bål"), [new(1, 1, [0])], default);
        Assert.True(stored.Succeeded);

        UpdateContent content = new([new("nb", "Speilet", "Tekst.")], [], [], []);
        UpdateDraft draft = new(
            new("kbt"),
            content.WithPictures([new(picture, "Fra turen")]),
            Invite: [],
            Publish: true
        );
        ExternalPost post = new("17", draft, UpdateChangeKind.Correction, ErasesEarlier: false);
        await grains
            .Update(new("upd-mirrored"))
            .MirrorExternalPost(new(Caller.System, "mirror", ""), post, default)
            .Succeeds();

        var profile = (await grains.CentreQueries.GetForDisplay(draft.Owner, default))!.Profile;
        foreach (var region in new[] { "Sør-Trøndelag", "Trøndelag" })
        {
            await grains
                .Centre(draft.Owner)
                .SaveProfile(new(Caller.System, region, ""), profile with { Region = region }, default)
                .Succeeds();
        }
    }

    private static async Task RemoveAnOfferingFromANetwork(IGrainFactory grains)
    {
        NetworkId network = new("knutepunkt");
        var facts = (await grains.OfferingQueries.List(Caller.Public, centre: null, after: null, limit: 1, default))[
            0
        ].Facts;
        var offering = grains.Offering(new("off-removed00000"));
        var created = await offering.Create(
            new(Caller.System, "offering", ""),
            new("kbt"),
            facts with
            {
                ShownIn = [network],
            },
            true,
            default
        );
        Assert.Null(created.Refusal);

        var removed = await offering.RemoveNetwork(
            new(Caller.System, "removal", ""),
            new(network, "Feil region."),
            default
        );
        Assert.Null(removed.Refusal);
    }

    /// <summary>Every row of every table of the read model, as text in a fixed order.</summary>
    private static async Task<SortedDictionary<string, string>> Rows(SiloHost silo)
    {
        var rows = new SortedDictionary<string, string>(StringComparer.Ordinal);
        var database = silo.Get<IDatabase>();
        foreach (var table in silo.Get<IEnumerable<IReplay>>().SelectMany(it => it.Tables).Distinct())
        {
            if (table is "organisation_number" or "authority_row" or "webhook_notice")
            {
                continue; // nothing that happens here leads to any
            }

            var lines = await database.Read(
                new Statement($"SELECT * FROM {table}", []),
                row => string.Join('|', row.Values()),
                CancellationToken.None
            );
            rows[table] = string.Join('\n', lines.Order(StringComparer.Ordinal));
        }

        return rows;
    }
}
