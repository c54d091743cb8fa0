using System.Text.RegularExpressions;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Silo;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.DeclaredTexts;

/// <summary>
/// A new public text, also a link, fails here until a leader can find it and remove it in every state of its item.
/// <see cref="ErasingEveryMarker"/> checks that the database forgets those that can be erased.
/// </summary>
[Trait("Size", "rest")]
public class TakingPublicTextsOffTheSite
{
    /// <summary>The texts that a leader cannot find or remove, by a pattern for their places, and why.</summary>
    private static readonly Dictionary<string, string> exceptions = new()
    {
        ["SourceDraft.label"] = "Only the centre's staff see it, and they rename or remove the source.",
        ["OfferingPlace.town"] = "It takes only the name of a town.",
        [@"ConsultationProfile.\w+ \((closed|past its deadline|submitted)\)"] =
            "These are the authority's words, and are final with the consultation. Its links can still be removed.",
        ["PlannedQuestion."] = "Answers refer to it, so it cannot change afterwards. The manual warns against names.",
    };

    /// <summary>The organisations for which the stories write.</summary>
    private static readonly OrganisationId[] authors = [new("sagatun"), new("merket"), new("merket-kommune")];

    [Fact]
    public async Task a_leader_finds_each_public_marker_and_removes_it_by_following_the_hits()
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite);
        Markers markers = new() { FillsStayingTexts = true };
        SetClock clock = new(TestClock.Now);
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        await new MarkedStory(markers, clock).Write(silo);
        await new PublicItems(silo.Grains, markers, clock).Write();
        HitFollower[] leaders = [.. authors.Select(it => new HitFollower(silo.Grains, it))];

        // The usual run has only the links.
        var declared = Markers.Declared.Where(it => it.Field.IsPublic).ToList();
        var checkedPlaces = declared
            .Where(it => Trials.AreLong || it.Field.Kind == TextKind.Url)
            .Select(it => it.Place)
            .ToHashSet();
        var written = markers.Places.Select(FieldOf);
        List<string> failures = [.. declared.Select(it => it.Place).Except(written).Select(it => $"{it}: not written")];
        List<(string Place, string Word, HitFollower Leader)> found = [];
        foreach (var (place, word) in markers.All.Where(it => checkedPlaces.Contains(FieldOf(it.Place))))
        {
            var finder = await leaders
                .ToAsyncEnumerable()
                .FirstOrDefaultAsync(async (it, _) => await it.SeesInAHit(word));
            if (finder is null)
            {
                failures.Add($"{place}: not found");
            }
            else
            {
                found.Add((place, word, finder));
            }
        }

        foreach (var (place, word, leader) in found)
        {
            var refusal = await Record.ExceptionAsync(() => leader.EraseAllHits(word));
            if (await leader.SeesInAHit(word))
            {
                failures.Add($"{place}: not removed. {refusal?.Message}");
            }
        }

        var unexpected = failures.Where(failure => !exceptions.Keys.Any(it => Concerns(failure, it)));
        Assert.True(!unexpected.Any(), string.Join('\n', unexpected));
        if (Trials.AreLong)
        {
            Assert.All(exceptions.Keys, place => Assert.Contains(failures, it => Concerns(it, place)));
        }
    }

    private static bool Concerns(string failure, string place) => Regex.IsMatch(failure, $"^{place}");

    /// <summary>A place can have the state of its item after its field.</summary>
    private static string FieldOf(string place) => place.Split(' ')[0];
}
