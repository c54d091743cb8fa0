using System.Text.RegularExpressions;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Access.TakenOut;

/// <summary>
/// Staff and programs edit, replace, remove and erase marked texts, photos and files of each public kind.
/// </summary>
/// <remarks>
/// These texts are left out, since they belong to the current version until they are erased:
/// <list type="bullet">
/// <item>Observations on a recommendation, and reasons for earlier changes in a report. Each adds to the others.</item>
/// <item>Submitted joint texts and the answers in an evaluation, which nobody can edit.</item>
/// <item>An update that was made from minutes. It is a text of its own, and is edited as an update.</item>
/// </list>
/// </remarks>
[Trait("Size", "rest")]
public sealed partial class TakingContentOut(CrawledGateway gateway) : IClassFixture<CrawledGateway>
{
    /// <summary>No kind has more than six removals, so the long run tries them all.</summary>
    public static TheoryData<int> Rounds => [.. Enumerable.Range(0, Trials.Size(1, 3, 36))];

    [Theory, MemberData(nameof(Rounds))]
    public async Task no_address_that_was_public_gives_a_removed_marker_without_a_key(int round)
    {
        using var authors = await Authors.Start(gateway);
        var removals = await PublishAndChooseRemovals(authors, round);
        await FillAnArchive(authors);
        var before = await ReadPublicAddresses(authors, saved: []);
        Assert.Empty(authors.Markers.MissingIn(before));
        Assert.Equal(authors.MarkedPhotos.Count, PhotosIn(before, authors).Count());
        var places = authors.Markers.FoundIn(before).ToArray();
        string[] histories = ["/archives/", "/v1/export/", "/revisions/2", "/versions/1", "versjon=1"];
        Assert.All(histories, path => Assert.Contains(places, it => it.Contains(path, StringComparison.Ordinal)));

        foreach (var removal in removals)
        {
            await removal.Run();
        }

        var after = await ReadPublicAddresses(authors, before.Select(it => it.Address));
        var left = string.Join('\n', authors.Markers.FoundIn(after).Concat(PhotosIn(after, authors)));
        var steps = string.Join(", ", removals.Select(it => it.Name));
        Trials.Note($"content taken out: seed {Trials.Seed}, round {round}, {after.Length} addresses");
        Assert.True(left.Length == 0, $"{left}\nSeed {Trials.Seed}: {steps}");
    }

    [Fact]
    public async Task only_the_owner_and_invited_centres_read_earlier_revisions()
    {
        using var authors = await Authors.Start(gateway);
        var invited = await gateway.CreateCentre();
        var update = ExampleItems.Update(authors.Centre, inviteCentres: [invited], publish: true);
        var id = await authors.Create("updates", update);
        await authors.Save($"saker/{id}", "Lagre endringen", ("tekst-nb", "Andre."));
        await authors.Revise(id, "Tredje.");

        var path = $"/v1/updates/{id}/revisions";
        Assert.Equal("3", await NumbersAt(path, gateway.Public));
        Assert.Equal("3", await NumbersAt(path, authors.Network.Municipality));
        Assert.Equal("1 2 3", await NumbersAt(path, authors.Program));
        Assert.Equal("1 2 3", await NumbersAt(path, await gateway.IssueKeyFor(invited, "reader")));
        await gateway.Public.Get($"{path}/2").IsProblem(404, "update.no_revision");
    }

    [Fact]
    public async Task a_centre_keeps_its_earlier_minutes_and_recommendations()
    {
        using var authors = await Authors.Start(gateway);
        string[] kept = ["Recommendation", "Answer", "Minutes", "GroupWork"];
        foreach (var publish in KindsOf(authors).Where(it => kept.Contains(it.Method.Name)))
        {
            var removals = await publish();
            await removals[1].Run();
        }

        string[] endings = ["/recommendations", "/versions/{version}"];
        var addresses = authors.Routes.AddressesOf(route =>
            endings.Any(it => route.EndsWith(it, StringComparison.Ordinal))
        );
        var bodies = await RouteReader.Read(authors.Program, addresses);
        Assert.Equal(6, authors.Markers.Places.Count());
        Assert.Empty(authors.Markers.MissingIn(bodies.Select(it => (it.Key, it.Value))));
    }

    [Fact]
    public async Task an_archive_drops_the_name_of_a_centre_that_no_longer_co_publishes()
    {
        using var authors = await Authors.Start(gateway);
        var other = await gateway.CreateCentre();
        var update = ExampleItems.Update(authors.Centre, inviteCentres: [other], publish: true);
        var consent = $"/v1/updates/{await authors.Create("updates", update)}/consents/{other}";
        await gateway.Operator.Post(consent, new { answer = "accept" }).IsStatus(200);
        await FillAnArchive(authors);
        string[] archive = [$"/feeds/centres/{authors.Centre}/archives/1.atom"];
        var before = await RouteReader.Read(gateway.Public, archive);

        await gateway.Operator.Post(consent, new { answer = "withdraw" }).IsStatus(200);

        var after = await RouteReader.Read(gateway.Public, archive);
        Assert.Contains(before.Values, it => it.Contains(other, StringComparison.Ordinal));
        Assert.DoesNotContain(after.Values, it => it.Contains(other, StringComparison.Ordinal));
    }

    private static Func<Task<Removal[]>>[] KindsOf(Authors authors) =>
        [
            .. new MarkedNews(authors).Kinds,
            .. new MarkedActivities(authors).Kinds,
            .. new MarkedOrganisations(authors).Kinds,
        ];

    /// <summary>The seed chooses each kind's first removal, and each round takes the next.</summary>
    private static async Task<Removal[]> PublishAndChooseRemovals(Authors authors, int round)
    {
        Random chance = new(Trials.Seed);
        List<Removal> chosen = [];
        foreach (var publish in KindsOf(authors))
        {
            var removals = await publish();
            chosen.Add(removals[(chance.Next(removals.Length) + round) % removals.Length]);
        }

        Removal[] shuffled = [.. chosen];
        new Random(Trials.Seed + round).Shuffle(shuffled);
        return shuffled;
    }

    /// <summary>An archive covers a hundred changes of its feed.</summary>
    private static async Task FillAnArchive(Authors authors)
    {
        var id = await authors.Create("updates", ExampleItems.Update(authors.Centre, publish: true));
        for (var number = 0; number < 100; number++)
        {
            await authors.Revise(id, $"Nummer {number}.");
        }
    }

    private static IEnumerable<string> PhotosIn((string Address, string Body)[] answers, Authors authors) =>
        from photo in authors.MarkedPhotos
        where answers.Any(it => it.Address == photo.Address && it.Body.Contains("JFIF", StringComparison.Ordinal))
        select $"{photo.Place} at {photo.Address}";

    private static async Task<string> NumbersAt(string address, Client reader)
    {
        var revisions = await reader.Get(address).IsStatus(200);
        return string.Join(' ', revisions.Items.Select(it => it.GetProperty("number")));
    }

    [GeneratedRegex(@"/filer/fil-[\w/.-]+(\?versjon=\d+)?")]
    private static partial Regex FileLinkPattern();

    private async Task<(string Address, string Body)[]> ReadPublicAddresses(Authors authors, IEnumerable<string> saved)
    {
        var export = await gateway.Public.Get("/v1/export?limit=100").IsStatus(200);
        string[] addresses =
        [
            .. saved,
            .. authors.Routes.AddressesOf(it => !it.StartsWith("/desk/", StringComparison.Ordinal)),
            .. authors.MediaAddresses,
            .. authors.MarkedPhotos.Select(it => it.Address),
            .. export.Items.Select(it => it.GetProperty("address").GetString()!),
            $"/v1/search?q={Authors.Clean}",
            $"/sok?q={Authors.Clean}",
        ];
        var bodies = await RouteReader.Read(gateway.Public, addresses);
        var links = bodies.Values.SelectMany(it => FileLinkPattern().Matches(it)).Select(it => it.Value);
        var files = await RouteReader.Read(gateway.Public, links);
        return [.. bodies.Concat(files).Select(it => (it.Key, WithoutAddress(it.Value, it.Key)))];

        // A file's address has its name, and a refusal repeats the address.
        static string WithoutAddress(string body, string address) =>
            body.Replace(address.Split('?')[0], "", StringComparison.Ordinal);
    }
}
