using System.Text;
using NetworkBackend.StaffTasks;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Sources.WordPress;

namespace NetworkBackend.Tests.Sources.Desk;

/// <summary>An editor pastes an address of the centre's website under "Kilder".</summary>
[Trait("Size", "rest")]
public sealed class FindingAFeed(RunningGateway gateway) : NewsFromWordPress(gateway)
{
    private const string Confirm = "Ja, hent disse sakene";

    [Theory]
    [InlineData("/", "/feed/"), InlineData("/feed/", "/feed/"), InlineData("/feed", "/feed/")]
    [InlineData("/category/huset/", "/category/huset/feed/")]
    [InlineData("/category/huset/page/2/", "/category/huset/feed/")]
    [InlineData("/?cat=3", "/?cat=3&feed=rss2")]
    public async Task a_feed_a_front_page_or_a_category_is_added_at_once(string pasted, string feed)
    {
        using var staff = await Add(pasted);

        staff.Shows("Kilden er lagt til");
        Assert.Equal([feed], await ReadSourcePaths());
    }

    [Theory, InlineData("/tur/"), InlineData("/tur/feed/")]
    public async Task another_page_shows_the_newest_titles_and_asks_first(string pasted)
    {
        using var staff = await Add(pasted);
        staff.Shows("Ledig stilling");
        Assert.Empty(await ReadSourcePaths());

        await staff.Press(Confirm);

        Assert.Equal(["/feed/"], await ReadSourcePaths());
    }

    [Theory, InlineData("/category/tom/"), InlineData("/category/tom/feed/")]
    public async Task an_empty_feed_is_asked_about_and_works_only_once_it_has_a_post(string pasted)
    {
        const string Advice = "Bruk heller adressen til siden der de står";
        ServePage("/category/tom/", "/category/tom/feed/");
        Serve(Feed(""), "/category/tom/feed/");
        using var staff = await Add(pasted);
        staff.Shows(Advice);
        Assert.Empty(await ReadSourcePaths());

        await staff.Press("Bruk denne adressen");
        await staff.Press("Les nå");
        staff.Shows(Advice);
        staff.ShowsNo("Virker");
        var source = Assert.Single((await Editor.Get($"/v1/centres/{Centre}/sources")).Items);
        Assert.Equal(("silent", "feed.no_items"), (TextOf(source, "state"), TextOf(source, "reason")));
        Assert.Equal([TaskTypes.Silent], await ReadTaskTypes());

        Serve(Feed(Item("tur", "Tur", Story)), "/category/tom/feed/");
        await staff.Press("Les nå");
        staff.Shows("Virker");
        Assert.Empty(await ReadTaskTypes());
    }

    [Theory, InlineData("/gammel/"), InlineData("/gammel.rss")]
    public async Task a_feed_whose_letters_would_be_garbled_is_refused_with_that_reason(string pasted)
    {
        var feed = Encoding.Latin1.GetBytes(GivenFeeds.Rss(GivenFeeds.Item("Blåtur", "Vi går.")));
        Elsewhere.SetAnswer("/gammel.rss", "200 OK\nContent-Type: text/xml; charset=utf-8", feed);
        const string Page =
            "<html><head><link rel='alternate' type='application/rss+xml' href='/gammel.rss'></head></html>";
        Elsewhere.SetAnswer("/gammel/", "200 OK\nContent-Type: text/html", Encoding.UTF8.GetBytes(Page));

        using var staff = await Add(pasted);

        staff.Shows("sende nyhetene som UTF-8");
        Assert.Empty(await ReadSourcePaths());
    }

    [Fact]
    public async Task a_confirmation_does_not_count_for_another_feed()
    {
        ServePage("/annet/", "/category/huset/feed/");
        using var staff = await Add("/tur/");

        await staff.Press(Confirm, ("adresse", Elsewhere.At("/annet/").AbsoluteUri));

        staff.Shows("Turgruppa");
        Assert.Empty(await ReadSourcePaths());
    }

    [Theory]
    [InlineData("/borte/", "ingen side med denne adressen")]
    [InlineData("/uten/", "ingen nyheter å hente")]
    [InlineData("/category/tom/", "ingen nyheter å hente")]
    [InlineData("/kommentarer", "kommentarer fra lesere")]
    [InlineData("/nede/", "Nettsiden svarer ikke")]
    [InlineData("/rar/", "Vi får ikke lest nettsiden")]
    public async Task an_address_that_cannot_work_is_refused_in_the_language_of_the_desk(string pasted, string message)
    {
        ServePage("/uten/");
        ServePage("/category/tom/", "/feed/");
        Serve(Feed(Comment), "/kommentarer");
        Elsewhere.SetAnswer("/nede/", "503 Service Unavailable", []).SetAnswer("/rar/", "418 Teapot", []);

        using var staff = await Add(pasted);

        staff.Shows(message);
        Assert.Empty(await ReadSourcePaths());
    }

    [Fact]
    public async Task a_source_of_comments_stops_and_its_task_withdraws_only_the_comments()
    {
        ServeSite();
        var source = await RegisterSource(Feed(Item("tur", "Tur", Story) + Comment));
        await PollSource(source);
        Serve(Feed(Comment));

        await PollSource(source);
        Assert.Equal([TaskTypes.OnlyComments], await ReadTaskTypes());
        using var staff = await OpenSources();
        await staff.Press("Trekk tilbake");
        await AssertPublic("Tur");

        await staff.Press("Lagre adressen", ("ny-adresse", Elsewhere.At("/").AbsoluteUri));
        await staff.Press("Les nå");
        await AssertPublic("Tur", "Ledig stilling");
        Assert.Empty(await ReadTaskTypes());
    }

    private static string Comment =>
        GivenFeeds.Item("Av: Tordis Prøve", "Takk for sist.", "<link>https://example.org/tur/#comment-41</link>");

    private async Task<Visitor> Add(string path)
    {
        ServeSite();
        var staff = await OpenSources();
        await staff.Press("Legg til", ("adresse", Elsewhere.At(path).AbsoluteUri), ("navn", "Nettsiden vår"));
        return staff;
    }

    private void ServeSite()
    {
        Elsewhere.SetDefaultAnswer(
            (stream, _, cancellation) =>
                stream
                    .WriteAsync("HTTP/1.1 404 Not Found\r\nContent-Length: 0\r\n\r\n"u8.ToArray(), cancellation)
                    .AsTask()
        );
        var ofCategory = Feed(Item("turgruppa", "Turgruppa", "Vi går på tirsdag."));
        Serve(Feed(Item("stilling", "Ledig stilling", "Stiftelsen søker.")), "/feed/");
        Serve(ofCategory, "/category/huset/feed/");
        Serve(ofCategory, "/?cat=3&feed=rss2");
        Serve(Feed(Comment), "/tur/feed/");
        ServePage("/", "/comments/feed/", "/feed/");
        ServePage("/tur/", "/feed/", "/comments/feed/", "/tur/feed/");
        ServePage("/category/huset/", "/feed/", "/comments/feed/", "/category/huset/feed/");
        ServePage("/category/huset/page/2/", "/feed/", "/category/huset/feed/");
        ServePage("/?cat=3");
    }

    private void ServePage(string path, params string[] feeds)
    {
        var links = feeds.Select(it => $"<link rel='alternate' type='application/rss+xml' href='{it}'>");
        Elsewhere.SetAnswer(
            path,
            "200 OK\nContent-Type: text/html\nLink: </wp-json/>; rel=\"https://api.w.org/\"",
            Encoding.UTF8.GetBytes($"<html><head>{string.Concat(links)}</head><body>Velkommen</body></html>")
        );
    }

    private async Task<List<string>> ReadSourcePaths()
    {
        var sources = await Editor.Get($"/v1/centres/{Centre}/sources");
        return [.. sources.Items.Select(it => new Uri(TextOf(it, "address")).PathAndQuery)];
    }
}
