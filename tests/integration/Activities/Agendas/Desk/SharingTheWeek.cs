using System.Xml.Linq;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Tests.Agendas.Desk;

[Collection("staged days")]
[Trait("Size", "rest")]
public sealed class SharingTheWeek(FailingCommands gateway) : IAsyncLifetime
{
    private StagedDay _day = null!;

    private Visitor Staff => _day.Staff;

    private string SharedText => Staff.Page.QuerySelector(".sharing textarea")!.TextContent;

    public async Task InitializeAsync() => _day = await StagedDay.Create(gateway, gateway.Clock);

    public Task DisposeAsync()
    {
        _day.Dispose();
        return Task.CompletedTask;
    }

    [Fact]
    public async Task the_week_has_seven_days_with_prices_and_cancellations()
    {
        await _day.AddGroup("Turgruppe", 11);
        await Change(await _day.AddGroup("Middag", 13), new { price = "50 kr" });
        await Cancel(await _day.AddGroup("Kvinnegruppe", 16), daysLater: 0);
        await _day.AddActivity("Kino", 18);

        await _day.FollowFromFirstPage("Uka");

        Assert.Equal(7, Staff.Page.QuerySelectorAll(".week h2").Length);
        Assert.StartsWith("Mandag", Staff.Page.QuerySelector(".week h2")!.TextContent.Trim(), StringComparison.Ordinal);
        string[] rows =
        [
            "11–13 Turgruppe, gratis",
            "13–15 Middag, 50 kr",
            $"AVLYST: 16–18 Kvinnegruppe. Sykdom. Neste gang er {DateOf(7)}",
            "18–20 Kino. Meld deg på",
        ];
        Assert.Contains(string.Join('\n', rows) + "\n", SharedText, StringComparison.Ordinal);
        Assert.Contains("Åpent: Mandag–søndag 10–15", SharedText, StringComparison.Ordinal);
        Assert.EndsWith(
            $"/uke/{_day.Centre}?uke={PageQuery.ToQueryValue(_day.Today)}",
            SharedText,
            StringComparison.Ordinal
        );
        Assert.EndsWith(Preview("url"), SharedText, StringComparison.Ordinal);
        Assert.Contains(": Kvinnegruppe. Turgruppe, Middag, Kino.", Preview("description"), StringComparison.Ordinal);
        Staff.Shows("20 plasser igjen");
    }

    [Fact]
    public async Task the_week_strikes_the_dates_of_a_paused_group()
    {
        var paused = await _day.AddGroup("Pausegruppe", 11);
        await gateway.Operator.Post($"/v1/offerings/{paused}/pause", null, IfMatch.Any).IsStatus(200);

        await _day.FollowFromFirstPage("Uka");

        Assert.Contains("AVLYST: 11–13 Pausegruppe", SharedText, StringComparison.Ordinal);
    }

    [Fact]
    public async Task an_unlisted_activity_is_neither_in_the_week_nor_offered_for_sharing()
    {
        var unlisted = await _day.AddActivity("Lukketmøte", 18);
        await gateway.Operator.Patch($"/v1/activities/{unlisted}", new { listed = false }, IfMatch.Any).IsStatus(200);

        await _day.FollowFromFirstPage("Uka");
        Staff.ShowsNo("Lukketmøte");

        await _day.FollowFromFirstPage("Avlys i dag");
        await Staff.Press("Avlys");
        Staff.Shows("Avlyst.");
        Assert.Null(Staff.Page.QuerySelector(".sharing"));
    }

    [Fact]
    public async Task a_cancellation_is_shared_with_a_link_whose_preview_names_its_date()
    {
        await _day.AddGroup("Turgruppe", 11);
        await _day.FollowFromFirstPage("Avlys i dag");
        await Staff.Press("Avlys");

        var lines = SharedText.Split('\n');
        Assert.Matches($@"^Avlyst \w+ {DateOf(0)} hos ", lines[0]);
        Assert.Contains($"{DateOf(0)}, AVLYST: 11–13 Turgruppe", lines[1], StringComparison.Ordinal);
        var link = lines[^1].Split(' ')[^1];
        Assert.Contains($"?dager={_day.Today:O}&v=", link, StringComparison.Ordinal);

        await Staff.Open(link);
        Assert.Equal((lines[0], $"{lines[1]}.", link), (Preview("title"), Preview("description"), Preview("url")));
    }

    [Fact]
    public async Task a_cancelled_course_is_shared_without_the_other_changes_of_its_weeks()
    {
        await Cancel(await _day.AddGroup("Kvinnegruppe", 11), daysLater: 7);
        var course = await _day.AddActivity("Malekurs", 18, days: [1, 8]);
        await Staff.Open($"{_day.Home}/aktiviteter/{course}");
        await Staff.Press("Avlys");
        await Staff.Press("Gå videre", ("avlyst-dag", "alle"));
        await Staff.PressEnter(("grunn", "Sykdom"));

        var lines = SharedText.Split('\n');
        Assert.Equal(2, lines.Count(it => it.Contains("AVLYST: 18–20 Malekurs", StringComparison.Ordinal)));
        Assert.DoesNotContain("Kvinnegruppe", SharedText, StringComparison.Ordinal);
        await Staff.Open(lines[^1].Split(' ')[^1]);
        Assert.DoesNotContain("Kvinnegruppe", Preview("description"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_closing_is_shared_as_closed()
    {
        await _day.AddGroup("Turgruppe", 11);
        await _day.FollowFromFirstPage("Steng i dag");
        await Staff.Press("Steng");

        Assert.Matches($@"^Stengt \w+ {DateOf(0)} hos ", SharedText);
        Assert.Contains("AVLYST: 11–13 Turgruppe", SharedText, StringComparison.Ordinal);
    }

    [Fact]
    public async Task closing_early_does_not_announce_what_is_over_and_still_asks_for_visits()
    {
        await _day.AddGroup("Morgenkaffe", 10);
        await _day.SetClockTo(14);
        await _day.FollowFromFirstPage("Steng i dag");
        await Staff.Press("Steng");

        Assert.DoesNotContain("går likevel", SharedText, StringComparison.Ordinal);
        Staff.Shows("Hvor mange var innom");
    }

    [Fact]
    public async Task a_groups_preview_names_a_cancelled_date_and_never_says_tomorrow()
    {
        var group = await _day.AddGroup("Turgruppe", 11);
        await Cancel(group, daysLater: 7);
        await _day.SetClockTo(8, daysLater: 6);

        await Staff.Open($"/tilbud/{group}");

        Assert.Matches(
            $@"^Turgruppe\. Avlyst: \w+ {DateOf(7)} kl\. 11\. \w+ {DateOf(14)} kl\. 11–13",
            Preview("description")
        );
    }

    [Theory]
    [InlineData("/tilbud?senter={0}", true)]
    [InlineData("/aktiviteter?senter={0}", true)]
    [InlineData("/nyheter?senter={0}", true)]
    [InlineData("/en/nyheter?tema=hope", true)]
    [InlineData("/ressurser?slag=booklet", true)]
    [InlineData("/sentre?sted=Elverum", true)]
    [InlineData("/sok?q=tur", true)]
    [InlineData("/del?list=activities&days=7", true)]
    [InlineData("/sentre/{0}?tema=hope", false)]
    [InlineData("/om?sted=Hamar", false)]
    [InlineData("/nn?senter={0}", false)]
    public async Task a_canonical_address_has_the_query_only_if_it_narrows_the_page(string pattern, bool keepsQuery)
    {
        var address = pattern.Replace("{0}", _day.Centre, StringComparison.Ordinal);

        await Staff.Open($"{address}&fbclid=abc");

        Assert.Equal(Staff.Origin + (keepsQuery ? address : address.Split('?')[0]), Preview("url"));
        Assert.Equal(Preview("url"), Staff.Page.QuerySelector("link[rel=canonical]")!.GetAttribute("href"));
    }

    [Fact]
    public async Task an_old_link_leads_to_the_current_week()
    {
        await Staff.Open($"/uke/{_day.Centre}?uke={_day.Today.AddDays(-7):O}");
        Staff.Shows("Denne uka er over.");

        await Staff.Open($"/uke/{_day.Centre}?dager={_day.Today.AddDays(-60):O}");
        Assert.Equal($"/uke/{_day.Centre}", Staff.Address);

        await Staff.Open("/uke/finnes-ikke");
        Assert.Equal(404, Staff.Status);
    }

    [Theory]
    [InlineData("", new[] { 0, 14 })]
    [InlineData("&days=1", new[] { 0 })]
    [InlineData("&days=7", new[] { 0 })]
    [InlineData("&days=8", new[] { 0, 7 })]
    [InlineData("&days=22", new[] { 0, 7, 14, 21 })]
    public async Task a_feed_has_every_date_of_its_days_or_else_the_next_one_that_takes_place(string query, int[] days)
    {
        var group = await _day.AddGroup("Kafé", 11);
        await Cancel(group, daysLater: 0);
        await Cancel(group, daysLater: 7);

        var ids = await ReadFeed($"centre={_day.Centre}{query}");

        Assert.Equal(days.Select(it => FormattableString.Invariant($"{group}-{_day.Today.AddDays(it):yyyyMMdd}")), ids);
    }

    [Theory, InlineData("", true), InlineData("&radius=15", false), InlineData("&radius=40", true)]
    public async Task a_radius_decides_whether_hamar_is_near_elverum(string radius, bool isNear)
    {
        await _day.AddGroup("Kafé", 11);

        var ids = await ReadFeed($"centre={_day.Centre}&days=1&place=Elverum{radius}");

        Assert.Equal(isNear, ids.Any(it => it.StartsWith("off-", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData("activities.rss?days=0")]
    [InlineData("activities.rss?days=101")]
    [InlineData("activities.rss?days=uke")]
    [InlineData("activities.rss?days=7&to=2099-01-01")]
    [InlineData("activities.rss?radius=10")]
    [InlineData("activities.rss?place=Hamar&radius=-1")]
    [InlineData("all.rss?days=7")]
    public async Task an_impossible_number_of_days_or_radius_is_refused(string feed) =>
        await gateway.Public.Get($"/feeds/{feed}").IsStatus(400);

    private string Preview(string name) =>
        Staff.Page.QuerySelector($"[property='og:{name}']")!.GetAttribute("content")!;

    private string DateOf(int daysLater)
    {
        var day = _day.Today.AddDays(daysLater);
        return NorwegianDates.FormatDateRange(day, day, SiteWords.Bokmal);
    }

    private Task<Reply> Change(string group, object fields) =>
        gateway.Operator.Patch($"/v1/offerings/{group}", fields, IfMatch.Any).IsStatus(200);

    private Task<Reply> Cancel(string group, int daysLater) =>
        gateway
            .Operator.Put(
                $"/v1/offerings/{group}/dates/{_day.Today.AddDays(daysLater):O}",
                new { reason = "Sykdom", reasonIsPublic = true }
            )
            .IsStatus(200);

    private async Task<string[]> ReadFeed(string query)
    {
        var feed = await gateway.Public.Get($"/feeds/activities.rss?{query}").IsStatus(200);
        using MemoryStream content = new(feed.Body);
        return [.. XDocument.Load(content).Descendants("guid").Select(it => it.Value.Split('/')[^1])];
    }
}
