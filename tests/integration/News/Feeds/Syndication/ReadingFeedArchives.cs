using System.Globalization;
using System.Text;
using System.Xml.Linq;
using NetworkBackend.Tests.Faults;
using static NetworkBackend.Tests.Feeds.Syndication.FeedRules;

namespace NetworkBackend.Tests.Feeds.Syndication;

/// <summary>Feeds with more history than one document has.</summary>
[Collection("gateway")]
[Trait("Size", "rest")]
public class ReadingFeedArchives(RunningGateway gateway)
{
    private const string Id = "tag:recoveryknutepunkt.no,2018:updates/";

    public static TheoryData<int> Seeds => [.. Enumerable.Range(1, Trials.Size(1, 2, 2))];

    private string Site => gateway.Public.Http.BaseAddress!.GetLeftPart(UriPartial.Authority);

    /// <summary>
    /// RFC 5005, section 4: the document and its archives, from the newest to the oldest; what a newer one says of an
    /// entry holds.
    /// </summary>
    [Theory, MemberData(nameof(Seeds))]
    public async Task the_atom_feed_and_its_archives_together_hold_every_current_entry(int seed)
    {
        var random = new Random(seed);
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        Dictionary<string, string> model = [];
        Dictionary<string, string> tags = [];
        for (var step = 0; step < 330; step++)
        {
            var pick = model.Count == 0 ? null : model.Keys.ElementAt(random.Next(model.Count));
            if (pick is null || random.Next(3) > 0)
            {
                var made = await RunningGateway.PublishUpdate(editor, centre, $"Nr {step}");
                (model[made.Text("id")], tags[made.Text("id")]) = ($"Nr {step}", made.Tag!);
            }
            else if (random.Next(3) > 0)
            {
                var revised = await editor.Patch(
                    $"/v1/updates/{pick}",
                    new { texts = ExampleItems.InBokmal($"Ny {step}", "") },
                    ("If-Match", tags[pick])
                );
                (model[pick], tags[pick]) = ($"Ny {step}", revised.Tag!);
            }
            else
            {
                Assert.Equal(
                    200,
                    (
                        await editor.Post(
                            $"/v1/updates/{pick}/withdraw",
                            new { reason = "r" },
                            ("If-Match", tags[pick])
                        )
                    ).Status
                );
                model.Remove(pick);
            }
        }

        var (known, archives) = await Walk($"/feeds/centres/{centre}.atom");
        Assert.Equal(model.OrderBy(it => it.Key), known.OrderBy(it => it.Key));
        Assert.True(archives.Count >= 3);
        Assert.All(archives, it =>
            Assert.Empty(BrokenByAtom(it.Body, Site + it.Path, "application/atom+xml; charset=utf-8"))
        );
    }

    [Fact]
    public async Task an_archive_changes_at_the_same_url_only_by_losing_a_replaced_revision()
    {
        var (centre, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var draft = await gateway.Operator.Post(
            "/v1/updates",
            RunningGateway.DraftBody(centre, "Den første", [other], ["hope"])
        );
        var first = await gateway.Operator.Post(
            $"/v1/updates/{draft.Text("id")}/publish",
            null,
            ("If-Match", draft.Tag!)
        );
        List<Reply> others = [];
        for (var i = 0; i < 101; i++)
        {
            others.Add(await RunningGateway.PublishUpdate(editor, centre, $"Nr {i}"));
        }

        var there = Previous(await Got($"/feeds/centres/{centre}.atom"))!;
        var before = await Got(there);
        Assert.Equal("public, max-age=300", before.Header("Cache-Control"));
        Assert.Equal(304, (await gateway.Public.Get(there, ("If-None-Match", before.Tag!))).Status);
        Assert.Equal($"{Site}/feeds/centres/{centre}/archives/2.atom", LinkOf(Parse(before.Body), "next-archive"));

        await gateway.Operator.Post($"/v1/updates/{draft.Text("id")}/consents/{other}", new { answer = "accept" });
        await RunningGateway.PublishUpdate(editor, centre, "Sist");
        await gateway.Operator.Post(
            $"/v1/updates/{others[^1].Text("id")}/withdraw",
            new { reason = "r" },
            ("If-Match", others[^1].Tag!)
        );
        Assert.Equal(there, Previous(await Got($"/feeds/centres/{centre}.atom")));
        Assert.Equal(before.Body, (await Got(there)).Body);

        var revised = new { texts = ExampleItems.InBokmal("Helt ny", "") };
        await gateway.Operator.Patch($"/v1/updates/{first.Text("id")}", revised, IfMatch.Any).IsStatus(200);

        Assert.Contains("Den første", TitlesIn(before));
        Assert.Equal(TitlesIn(before).Except(["Den første"]), TitlesIn(await Got(there)));

        static IEnumerable<string> TitlesIn(Reply archive) =>
            Parse(archive.Body).Descendants(Atom + "entry").Select(it => it.Element(Atom + "title")!.Value);
    }

    [Fact]
    public async Task an_archive_number_redirects_to_the_archive_or_to_the_current_feed_if_incomplete()
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        for (var i = 0; i < 101; i++)
        {
            await RunningGateway.PublishUpdate(editor, centre, $"Nr {i}");
        }

        var path = $"/feeds/centres/{centre}";
        var first = await gateway.Public.Get($"{path}/archives/1.atom?lang=nn");
        Assert.Equal((302, $"{path}/archives/1-0.atom?lang=nn"), (first.Status, first.Header("Location")));
        var next = await gateway.Public.Get($"{path}/archives/2.atom");
        Assert.Equal((302, $"{path}.atom"), (next.Status, next.Header("Location")));
        await gateway.Public.Get($"{path}/archives/3.atom").IsProblem(404, "feed.archive_not_found");
    }

    [Fact]
    public async Task a_withdrawn_update_leaves_every_archive_and_gets_a_tombstone()
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var first = await RunningGateway.PublishUpdate(editor, centre, "Hemmelig");
        for (var i = 0; i < 205; i++)
        {
            await RunningGateway.PublishUpdate(editor, centre, $"Nr {i}");
        }

        var (_, before) = await Walk($"/feeds/centres/{centre}.atom");
        Assert.Equal(2, before.Count);
        var last = (await RunningGateway.PublishUpdate(editor, centre, "Sist"))
            .Json.GetProperty("published")
            .GetDateTimeOffset();
        Assert.Equal(
            200,
            (
                await editor.Post(
                    $"/v1/updates/{first.Text("id")}/withdraw",
                    new { reason = "r" },
                    ("If-Match", first.Tag!)
                )
            ).Status
        );
        foreach (var (path, _) in before)
        {
            await gateway.Public.Get(path).IsProblem(410, "feed.archive_cleared");
        }

        var (known, after) = await Walk($"/feeds/centres/{centre}.atom");
        Assert.Equal(206, known.Count);
        Assert.All(after, it => Assert.DoesNotContain("Hemmelig", Encoding.UTF8.GetString(it.Body)));
        var tombstone = Parse(after[^1].Body)
            .Descendants(Tombstones + "deleted-entry")
            .Single(it => it.Attribute("ref")!.Value == Id + first.Text("id"));
        Assert.True(
            DateTimeOffset.Parse(tombstone.Attribute("when")!.Value, CultureInfo.InvariantCulture) >= last,
            "It went when it was withdrawn, not when it came."
        );
    }

    private static string? LinkOf(XDocument document, string relation) =>
        document
            .Root!.Elements(Atom + "link")
            .SingleOrDefault(it => it.Attribute("rel")!.Value == relation)
            ?.Attribute("href")!
            .Value;

    private string? Previous(Reply reply) => LinkOf(Parse(reply.Body), "prev-archive")?[Site.Length..];

    /// <summary>As a subscriber comes to know a feed that it has never read: titles by update.</summary>
    private async Task<(Dictionary<string, string> Known, List<(string Path, byte[] Body)> Archives)> Walk(string path)
    {
        HashSet<string> said = [];
        Dictionary<string, string> known = [];
        List<(string, byte[])> archives = [];
        for (string? next = path; next is not null; )
        {
            var reply = await Got(next);
            var document = Parse(reply.Body);
            if (next != path)
            {
                archives.Add((next, reply.Body));
                Assert.Equal(Site + path, LinkOf(document, "current"));
            }

            foreach (var gone in document.Root!.Elements(Tombstones + "deleted-entry"))
            {
                said.Add(gone.Attribute("ref")!.Value[Id.Length..]);
            }

            foreach (var entry in document.Root!.Elements(Atom + "entry"))
            {
                var update = entry.Element(Atom + "id")!.Value[Id.Length..];
                if (said.Add(update))
                {
                    known[update] = entry.Element(Atom + "title")!.Value;
                }
            }

            next = Previous(reply);
        }

        return (known, archives);
    }

    private async Task<Reply> Got(string path)
    {
        var reply = await gateway.Public.Get(path);
        Assert.True(reply.Status == 200, $"{path}: {reply.Status} {Encoding.UTF8.GetString(reply.Body)}");
        return reply;
    }
}
