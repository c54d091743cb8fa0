using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Sources;

[Trait("Size", "rest")]
public sealed class MovingOrRemovingASource(RunningGateway gateway) : NewsFromSources(gateway)
{
    private const string Personal = "Gunnvor Prøve forteller om årene med rus.";

    [Theory]
    [InlineData("old", false, Personal, Personal)]
    [InlineData("new", false, Personal, Personal)]
    [InlineData("new", true, Personal, Personal)]
    [InlineData(null, true, Personal, Personal)]
    [InlineData("new", true, "Takk, Gunnvor!", "Takk, Gunnvor!")]
    [InlineData("new", true, Personal, $"<p><b>{Personal}</b></p>")]
    [InlineData("new", false, $"{Personal} Fra Gamlehuset.", $"{Personal} Fra Nyhuset.")]
    [InlineData(null, true, Personal, "Les intervjuet med Gunnvor på nettsiden.")]
    public async Task moving_a_source_neither_reimports_an_erased_post_nor_duplicates_others(
        string? newIds,
        bool isEmptyAtFirst,
        string before,
        string after
    )
    {
        var erased = Post("old", "old", "Veien", before);
        var source = await RegisterSource(Feed(erased));
        await PollSource(source);
        var path = $"/v1/updates/{Assert.Single(await ReadFeedUpdateIds())}";
        await Editor.Post($"{path}/withdraw", new { reason = "Etter ønske" }, IfMatch.Any).IsStatus(200);
        await Editor.Post($"{path}/redactions", new { revision = 1, reason = "Navn" }).IsStatus(200);
        Serve(Feed(erased + Post("old", "old", "Musikk", Story)));
        await PollSource(source);
        var moved = Feed(
            Post(newIds, "new", "Veien", after)
                + Post(newIds, "new", "Musikk", Story)
                + Post(newIds, "new", "Flyttet", "Ny nettside.")
        );
        Serve(isEmptyAtFirst ? Feed("") : moved, "/moved");

        using var staff = await OpenSources();
        await staff.Press("Lagre adressen", ("ny-adresse", Elsewhere.At("/moved").AbsoluteUri));
        if (isEmptyAtFirst)
        {
            await staff.Press("Bruk denne adressen");
        }

        await staff.Press("Les nå");
        staff.Shows("Statusen til kilden er oppdatert.");
        Serve(moved, "/moved");
        await staff.Press("Les nå");

        await AssertShownOnce("Musikk", "Flyttet");
    }

    [Theory]
    [InlineData("withdrawn", 0, false), InlineData("erased", 0, false), InlineData("deleted draft", 0, false)]
    [InlineData("withdrawn", 1, true), InlineData("corrected", 0, true)]
    public async Task after_a_move_a_new_post_is_skipped_only_if_its_time_matches_a_removed_post(
        string fate,
        int daysEarlier,
        bool isImported
    )
    {
        var source = await RegisterSource(Feed(Post("old", "old", "Veien", Personal)), held: fate == "deleted draft");
        await PollSource(source);
        var listPath = $"/v1/updates?centre={Centre}";
        var path = $"/v1/updates/{Assert.Single((await Editor.Get(listPath)).Items).GetProperty("id")}";
        var correction = new { texts = ExampleItems.InBokmal("Veien", "Uten navn."), eraseEarlier = true };
        var reply = fate switch
        {
            "withdrawn" => await Editor.Post($"{path}/withdraw", new { reason = "Etter ønske" }, IfMatch.Any),
            "erased" => await Editor.Post($"{path}/redactions", new { revision = 1, reason = "Navn" }),
            "corrected" => await Editor.Patch(path, correction, IfMatch.Any),
            _ => await Editor.Delete(path, IfMatch.Any),
        };
        Assert.InRange(reply.Status, 200, 204);
        Serve(Feed(Post("new", "new", "Håpet", Story, daysEarlier)), "/moved");

        using var staff = await OpenSources();
        staff.Shows("kan likevel komme tilbake");
        staff.Shows("med navn eller annet dere slettet");
        await staff.Press("Lagre adressen", ("ny-adresse", Elsewhere.At("/moved").AbsoluteUri));
        await staff.Press("Les nå");

        await staff.Open($"/desk/{Centre}/saker");
        Assert.Equal(isImported, staff.Text.Contains("Håpet", StringComparison.Ordinal));
    }

    [Fact]
    public async Task a_post_with_a_new_text_is_known_by_its_title_and_time_after_a_move()
    {
        await PollSource(await RegisterSource(Feed(Post("old", "old", "Musikk", $"{Story} Fra Gamlehuset."))));
        var before = await ReadFeedUpdateIds();
        Serve(Feed(Post("new", "new", "Musikk", $"{Story} Fra Nyhuset.")), "/moved");

        using var staff = await OpenSources();
        await staff.Press("Lagre adressen", ("ny-adresse", Elsewhere.At("/moved").AbsoluteUri));
        await staff.Press("Les nå");

        Assert.Equal(before, await ReadFeedUpdateIds());
    }

    [Fact]
    public async Task the_same_invitation_of_another_week_is_imported_after_a_move()
    {
        var lastWeek = Post("old", "old", "Musikk", Story, daysEarlier: 7);
        var source = await RegisterSource(Feed(lastWeek));
        await PollSource(source);
        Serve(Feed(Post("new", "new", "Musikk", Story)), "/moved");

        using var staff = await OpenSources();
        await staff.Press("Lagre adressen", ("ny-adresse", Elsewhere.At("/moved").AbsoluteUri));
        await staff.Press("Les nå");

        await AssertShownOnce("Musikk", "Musikk");
    }

    [Theory]
    [InlineData("ftp://example.org/feed", "Skriv hele adressen")]
    [InlineData("", "Skriv hele adressen")]
    [InlineData("https://kari:hemmelig@example.org/feed", "passord")]
    public async Task a_refused_source_url_stays_in_that_sources_open_form(string address, string message)
    {
        await RegisterSource(Feed(""));
        await RegisterSource(Feed(""), "/other");
        using var staff = await OpenSources();

        await staff.Press("Lagre adressen", ("ny-adresse", address));

        staff.Shows(message);
        var typed = Assert.Single(staff.Page.QuerySelectorAll("[name=ny-adresse]"), it =>
            (it.GetAttribute("value") ?? "") == address
        );
        Assert.Equal(typed.Closest("details"), Assert.Single(staff.Page.QuerySelectorAll(".tasks details[open]")));
    }

    [Fact]
    public async Task a_source_that_a_program_moved_to_an_html_page_is_not_shown_as_working()
    {
        var source = await RegisterSource(Feed(Post("old", "old", "Musikk", Story)));
        await PollSource(source);
        Elsewhere.SetAnswer(
            "/home",
            "200 OK\nContent-Type: text/html",
            "<!doctype html><html><body>Hei</body></html>"u8.ToArray()
        );
        using var staff = await OpenSources();

        var change = new { address = Elsewhere.At("/home").AbsoluteUri };
        await Editor.Patch($"/v1/sources/{source}", change, IfMatch.Any).IsStatus(200);
        await staff.Press("Les nå");

        staff.ShowsNo("Virker");
        staff.Shows("Lagre den på nytt");
    }

    [Fact]
    public async Task removing_a_source_lists_all_its_posts_and_says_that_the_posts_remain()
    {
        var adverts = Enumerable.Range(0, 21).Select(it => Named($"{it}", $"{it}", $"Casino {it}", $"Bonus {it}"));
        await PollSource(await RegisterSource(Feed(string.Concat(adverts))));
        await PublishOwnUpdate("Vår egen sak", Story);
        using var staff = await OpenSources();

        await staff.Press("Fjern");

        staff.Shows("blir stående");
        staff.Shows("kan komme tilbake med en ny kilde");
        var firstPage = Titles(staff);
        await staff.Follow("Eldre saker");
        Assert.Equal(
            Enumerable.Range(0, 21).Select(it => $"Casino {it}").Order(),
            firstPage.Concat(Titles(staff)).Order()
        );
        Assert.Empty((await Editor.Get($"/v1/centres/{Centre}/sources")).Items);
    }

    private static string[] Titles(Visitor staff) =>
        [.. staff.Page.QuerySelectorAll("ul.found a").Select(it => it.TextContent)];

    /// <summary>Each post has its own time, because a feed whose items share one counts as undated.</summary>
    private static string Post(string? ids, string site, string title, string text, int daysEarlier = 0)
    {
        var guid = ids is null ? "" : $"<guid isPermaLink=\"false\">{ids}-{title}</guid>";
        var published = yesterday.AddDays(-daysEarlier).AddHours(-title.Length);
        return GivenFeeds.Item(
            title,
            text,
            $"{guid}<link>https://{site}.example/{title}</link><pubDate>{published:R}</pubDate>"
        );
    }

    private async Task<Visitor> OpenSources()
    {
        var staff = await Visitor.SignInAt(Gateway, Centre);
        await staff.Open($"/desk/{Centre}/kilder");
        return staff;
    }
}
