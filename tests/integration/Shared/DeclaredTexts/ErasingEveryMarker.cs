using System.Text;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Requests;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Start;
using static NetworkBackend.Tests.Requests.ErasedStory;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.DeclaredTexts;

/// <summary>
/// A new text fails here until the search for a person finds it and it can be erased, or "What stays" lists it.
/// </summary>
[Trait("Size", "rest")]
public class ErasingEveryMarker
{
    /// <summary>
    /// The words of "What stays" in docs/privacy/erasure.md, and the declared texts that they stand for.
    /// </summary>
    private static readonly Dictionary<string, string[]> staying = new()
    {
        ["towns of offerings"] = ["OfferingPlace.town"],
        ["regions"] = ["CentreProfile.region"],
        ["series keys"] = ["ActivityProfile.series"],
        ["titles, issuers, references and questions of hearings, names and goals of networks"] =
        [
            "ConsultationProfile.title",
            "ConsultationProfile.issuer",
            "ConsultationProfile.reference",
            "ConsultationProfile.questions",
            "NetworkProfile.name",
            "NetworkProfile.goals",
        ],
        ["names of organisations and sources"] = ["MemberProfile.name", "SourceDraft.label"],
        ["questions of evaluations"] = ["PlannedQuestion.text", "PlannedQuestion.options"],
        ["URLs of sources, webhooks and published responses"] =
        [
            "SourceDraft.address",
            "WebhookDraft.address",
            "WebhookDraft.selection",
            "SubmissionChange.publishedUrl",
        ],
        ["reasons for erasures"] = ["CommandText.redactionReason"],
    };

    /// <summary>
    /// The erasable texts that the search among texts leaves out, by how their places begin, and why.
    /// </summary>
    private static readonly Dictionary<string, string> unsearched = new()
    {
        ["RegistrantDetails.name"] = "A sign-up is found and erased as a person's data.",
        ["RegistrantDetails.email"] = "It belongs to a sign-up.",
        ["RegistrantDetails.externalId"] = "It belongs to a sign-up.",
        ["PersonDetails."] = "A colleague is found and erased as a person's data.",
        ["KeyRequest.label"] = "It is shown and erased with the key's holder.",
        ["address for tasks"] = "It is shown and erased with the colleague.",
        ["unsaved text"] = "It is private to the colleague, and is shown and erased with them.",
        ["addition to an erased update"] = "It is unsaved text, which goes with the update.",
        [MarkedStory.HiddenAnswer] = "Nobody may read it. Erasing all answers of the evaluation erases it.",
    };

    /// <summary>The organisations for which the story writes.</summary>
    private static readonly OrganisationId[] authors = [new("sagatun"), new("merket"), new("merket-kommune")];

    [Fact]
    public void the_fields_exempt_from_erasure_are_exactly_those_listed_in_the_manual()
    {
        var manual = File.ReadAllText(Path.Combine(Repository.Root, "docs", "privacy", "erasure.md"))
            .Split("## What stays")[1]
            .Split("\n## ")[0];
        Assert.All(staying.Keys, it => Assert.Contains(it, manual, StringComparison.Ordinal));
        Assert.Equal(
            staying.Values.SelectMany(it => it).Order(),
            Markers.Declared.Where(it => it.Field.ErasedBy == ErasedBy.Nothing).Select(it => it.Place).Order()
        );
    }

    [Theory, OnDatabases]
    public async Task erased_texts_leave_no_marker_in_the_database_even_after_a_restore(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        Markers markers = new();
        SetClock clock = new(TestClock.Now);
        MarkedStory story = new(markers, clock);
        await using (var silo = await SiloHost.Start(database, with: clock.Set))
        {
            await story.Write(silo);
            var erasable = Markers.Declared.Where(it => it.Field.ErasedBy != ErasedBy.Nothing).Select(it => it.Place);
            AssertEmpty("Not written by MarkedStory", erasable.Except(markers.Places));
            AssertEmpty("Not stored", markers.MissingIn(await EveryTable.ReadContents(silo.Get<IDatabase>())));
        }

        var restore = await Copy(database);
        await AssertErasedAfter("the erasure", await SiloHost.Start(database, with: clock.Set), story.Erase);
        await restore();
        await AssertErasedAfter("the restore", await StartRestored(database, clock), MarkedStory.AssertPlaceholders);

        async Task AssertErasedAfter(string what, SiloHost silo, Func<SiloHost, Task> step)
        {
            await using (silo)
            {
                await step(silo);
                await silo.Get<ErasureLog>().WriteMissingEntries(default);
                AssertEmpty(
                    $"In tables after {what}",
                    markers.FoundIn(await EveryTable.ReadContents(silo.Get<IDatabase>()))
                );
                Assert.Null((await silo.Get<JournalVerifier>().Verify(default)).Break);
                await ErasingFromPostgresFiles.RewriteAtNight(silo.Get<PostgresErasurePurger>());
            }

            var files = await FilesOf(database);
            AssertEmpty(
                $"In files after {what}",
                markers.FoundIn(files.Select(it => (it, File.ReadAllText(it, Encoding.Latin1))))
            );
        }
    }

    [Theory, OnDatabases]
    public async Task the_search_finds_every_marker_and_following_its_hits_erases_it(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        Markers markers = new();
        SetClock clock = new(TestClock.Now);
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        await new MarkedStory(markers, clock).Write(silo);
        HitFollower[] leaders = [.. authors.Select(it => new HitFollower(silo.Grains, it))];

        List<(string Place, string Word, HitFollower Leader)> found = [];
        foreach (var (place, word) in markers.All)
        {
            foreach (var leader in leaders)
            {
                if (await leader.SeesInAHit(word))
                {
                    found.Add((place, word, leader));
                    break;
                }
            }
        }

        var missed = markers.All.Except(found.Select(it => (it.Place, it.Word))).Select(it => it.Place);
        AssertEmpty("Missed by the search", missed.Where(it => !IsUnsearched(it)));
        AssertEmpty("Found, but listed as an exception", found.Select(it => it.Place).Where(IsUnsearched));
        foreach (var (_, word, leader) in found)
        {
            await leader.EraseAllHits(word);
        }

        var left = markers.FoundIn(await EveryTable.ReadContents(silo.Get<IDatabase>()));
        AssertEmpty("In tables after following every hit", left.Where(it => !IsUnsearched(it)));

        static bool IsUnsearched(string place) =>
            unsearched.Keys.Any(it => place.StartsWith(it, StringComparison.Ordinal));
    }

    /// <summary>Without the backup, and without the files of a PostgreSQL server that is somebody else's.</summary>
    private static async Task<IEnumerable<string>> FilesOf(FreshDatabase database)
    {
        var own = Directory.GetFiles(database.Folder).Where(it => !it.EndsWith(".older", StringComparison.Ordinal));
        if (database.Kind == DatabaseKind.Sqlite)
        {
            return own;
        }

        var superuser = await Databases.AsSuperuser(database.Options.PostgresConnectionString!);
        await Databases.Administer(superuser, "CHECKPOINT");
        var folder = await ErasingFromPostgresFiles.Folder(superuser);
        return ErasingFromPostgresFiles.CanRead(folder) ? own.Concat(Directory.GetFiles(folder)) : own;
    }

    private static void AssertEmpty(string what, IEnumerable<string> places)
    {
        var all = string.Join('\n', places);
        Assert.True(all.Length == 0, $"{what}:\n{all}");
    }
}
