using System.Text.Json;
using NetworkBackend.Tests.Feeds.Syndication;
using static NetworkBackend.Tests.Feeds.Syndication.OtherFeedReaders;

namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
public class ReadingFeedsInOtherPrograms(RunningGateway gateway)
{
    private const string Id = "tag:recoveryknutepunkt.no,2018:updates/";

    private string Site => gateway.Public.Http.BaseAddress!.GetLeftPart(UriPartial.Authority);

    [OtherFeedReadersFact]
    public async Task feedparser_reads_every_atom_and_rss_entry_correctly()
    {
        var (centre, updates) = await Posted(30);
        foreach (var format in new[] { "atom", "rss" })
        {
            var read = await Feedparser($"{Site}/feeds/centres/{centre}.{format}?limit=100");
            Assert.True(!read.GetProperty("bozo").GetBoolean(), read.GetProperty("why").GetString());
            Assert.Equal(
                (format == "atom" ? "atom10" : "rss20", "utf-8", centre),
                (
                    read.GetProperty("version").GetString(),
                    read.GetProperty("encoding").GetString(),
                    read.GetProperty("title").GetString()
                )
            );
            Assert.Equal(
                Enumerable
                    .Reverse(updates)
                    .Select(reply =>
                        (
                            Id + reply.Text("id"),
                            Title(reply),
                            centre,
                            reply.Json.GetProperty("published").GetDateTimeOffset().ToUnixTimeSeconds()
                        )
                    ),
                read.GetProperty("entries")
                    .EnumerateArray()
                    .Select(json =>
                        (
                            Text(json, "id"),
                            Text(json, "title"),
                            json.GetProperty("authors")[0].GetString()!,
                            Time(json.GetProperty("published"))
                        )
                    )
            );
            Assert.All(read.GetProperty("entries").EnumerateArray(), it =>
                Assert.Contains("<p>Tekst.</p>", it.GetProperty("content")[0].GetString())
            );
        }
    }

    [OtherFeedReadersFact]
    public async Task feedparser_sees_a_revision_as_an_updated_entry_and_no_withdrawn_entry()
    {
        var (centre, updates) = await Posted(3);
        await Change(updates);
        var atom = (await Feedparser($"{Site}/feeds/centres/{centre}.atom"))
            .GetProperty("entries")
            .EnumerateArray()
            .ToList();
        Assert.Equal(
            [(updates[2].Text("id"), "Ny tittel"), (updates[0].Text("id"), Title(updates[0]))],
            atom.Select(it => (Text(it, "id")[Id.Length..], Text(it, "title")))
        );
        Assert.True(Time(atom[0].GetProperty("updated")) >= Time(atom[0].GetProperty("published")));
        var rss = (await Feedparser($"{Site}/feeds/centres/{centre}.rss"))
            .GetProperty("entries")
            .EnumerateArray()
            .ToList();
        Assert.Equal(["Ny tittel", Title(updates[0])], rss.Select(it => Text(it, "title")));
    }

    [OtherFeedReadersFact]
    public async Task newsboat_reads_every_entry_correctly_and_picks_up_a_revision()
    {
        var (centre, updates) = await Posted(5);
        foreach (var format in new[] { "atom", "rss" })
        {
            using NewsboatUser user = new($"{Site}/feeds/centres/{centre}.{format}");
            Assert.Equal(
                updates.Select(it => (Id + it.Text("id"), Title(it), centre)).Order(),
                (await user.Reload()).Select(it => (it.Id, it.Title, it.Author)).Order()
            );
            Assert.Equal(5, (await user.Reload()).Count);
        }

        using NewsboatUser subscriber = new($"{Site}/feeds/centres/{centre}.rss");
        await subscriber.Reload();
        await Change(updates);
        var items = await subscriber.Reload();
        Assert.Equal(5, items.Count);
        Assert.Equal("Ny tittel", items.Single(it => it.Id == Id + updates[2].Text("id")).Title);
        Assert.Equal(Title(updates[1]), items.Single(it => it.Id == Id + updates[1].Text("id")).Title); // its own copy, and no news of the withdrawal
    }

    private static string Text(JsonElement of, string member) => of.GetProperty(member).GetString()!;

    private static string Title(Reply update) => update.Json.GetProperty("texts")[0].GetProperty("title").GetString()!;

    private static long Time(JsonElement parts)
    {
        var numbers = parts.EnumerateArray().Select(part => part.GetInt32()).ToArray();
        return new DateTimeOffset(
            numbers[0],
            numbers[1],
            numbers[2],
            numbers[3],
            numbers[4],
            numbers[5],
            TimeSpan.Zero
        ).ToUnixTimeSeconds();
    }

    private async Task<(string Centre, List<Reply> Updates)> Posted(int count)
    {
        var centre = await gateway.CreateCentre();
        List<Reply> updates = [];
        for (var i = 0; i < count; i++)
        {
            updates.Add(await RunningGateway.PublishUpdate(gateway.Operator, centre, $"Nr {i}: «æøå» <b> & 👩‍⚕️"));
        }

        return (centre, updates);
    }

    /// <summary>Withdraws the second and revises the third.</summary>
    private async Task Change(List<Reply> updates)
    {
        Assert.Equal(
            200,
            (
                await gateway.Operator.Post(
                    $"/v1/updates/{updates[1].Text("id")}/withdraw",
                    new { reason = "Feil" },
                    ("If-Match", updates[1].Tag!)
                )
            ).Status
        );
        Assert.Equal(
            200,
            (
                await gateway.Operator.Patch(
                    $"/v1/updates/{updates[2].Text("id")}",
                    new { texts = ExampleItems.InBokmal("Ny tittel", "Ny.") },
                    ("If-Match", updates[2].Tag!)
                )
            ).Status
        );
    }
}
