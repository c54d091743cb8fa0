using System.Text;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Site;

/// <summary>The site as somebody meets it who needs a place to go, or somebody to talk to.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class LookingForHelp(RunningGateway gateway)
{
    [Fact]
    public async Task the_search_has_the_card_instead_of_the_help_bar_and_the_foot_has_the_police()
    {
        var page = await Page("/sok?q=xyzzyplugh");
        string[] numbers = ["tel:113", "tel:112", "tel:116117", "tel:116123"];

        Assert.Null(page.QuerySelector(".help-bar"));
        Assert.Equal(numbers, page.QuerySelectorAll(".urgent li a").Select(it => it.GetAttribute("href")));
        Assert.Equal(numbers, page.QuerySelectorAll("footer .numbers a").Select(it => it.GetAttribute("href")));
    }

    [Fact]
    public async Task a_misspelled_place_name_or_a_postcode_finds_the_place()
    {
        Assert.Equal("Nærmest Elverum", (await Page("/sentre?sted=elvrum")).QuerySelector("main h2")!.TextContent);
        Assert.Equal("Nærmest Elverum", (await Page("/sentre?sted=2406")).QuerySelector("main h2")!.TextContent);
    }

    [Fact]
    public async Task a_crisis_word_in_the_place_field_redirects_to_the_help_search()
    {
        var reply = await gateway.Public.Get("/sentre?sted=selvmord");
        Assert.Equal((302, "/sok?q=selvmord"), (reply.Status, reply.Header("Location")));
    }

    [Fact]
    public async Task a_crisis_word_together_with_a_place_redirects_to_the_help_search() =>
        Assert.Equal(
            "/sok?q=selvmord%20i%20Hamar",
            (await gateway.Public.Get("/sentre?sted=selvmord+i+Hamar")).Header("Location")
        );

    [Fact]
    public async Task far_from_every_centre_phone_and_online_help_come_before_the_list_of_centres()
    {
        await gateway.Operator.Put(
            $"/v1/centres/{gateway.UniqueName("hamar")}",
            new
            {
                kind = "local",
                name = "Huset",
                place = "Hamar",
            },
            ("If-None-Match", "*")
        );

        var far = (await Page("/sentre?sted=Longyearbyen")).QuerySelector("main .far:has(~ .doors)")!;
        Assert.Contains("Det er langt til nærmeste senter", far.TextContent, StringComparison.Ordinal);
        Assert.Equal(
            ["/tilbud?sted=Longyearbyen", "tel:116123"],
            far.QuerySelectorAll("a").Select(it => it.GetAttribute("href"))
        );
        Assert.Null((await Page("/sentre?sted=Hamar")).QuerySelector("main .far"));
    }

    [Fact]
    public async Task a_county_search_uses_one_of_its_towns_and_names_the_town() =>
        Assert.Equal(
            "«Innlandet» er stort. Her er det som er nærmest Hamar.",
            (await Page("/sentre?sted=Innlandet")).QuerySelector("main [role=status]")!.TextContent
        );

    [Fact]
    public async Task the_page_of_a_centre_without_a_phone_number_does_not_ask_visitors_to_call()
    {
        var centre = await gateway.CreateCentre();
        var page = await Page($"/sentre/{centre}");
        Assert.DoesNotContain("Ring oss", page.QuerySelector("main")!.TextContent, StringComparison.Ordinal);
        Assert.DoesNotContain("ringe først", page.QuerySelector("main")!.TextContent, StringComparison.Ordinal);
        Assert.NotNull(page.QuerySelector("#fram a[href^='tel:']"));
    }

    [Fact]
    public async Task the_footer_links_to_a_northern_sami_page_with_helpline_numbers()
    {
        var link = (await Page("/nyheter")).QuerySelector("footer [hreflang=se]")!;
        var page = await Page(link.GetAttribute("href")!);
        Assert.Equal("se", page.QuerySelector("article")!.GetAttribute("lang"));
        Assert.Equal(3, page.QuerySelectorAll("article a[href^='tel:']").Length);
    }

    [Fact]
    public async Task the_feeds_page_offers_one_rss_url_and_collapses_the_other_feeds()
    {
        var page = await Page("/feeds.html");
        Assert.StartsWith(
            "webcal://",
            page.QuerySelector("a[href$='all.ics']")!.GetAttribute("href"),
            StringComparison.Ordinal
        );
        Assert.EndsWith(
            "/feeds/all.rss",
            page.QuerySelector("main input")!.GetAttribute("value"),
            StringComparison.Ordinal
        );
        Assert.DoesNotContain(page.QuerySelectorAll("main a[href*='/feeds/']"), it => it.Closest("details") is null);
    }

    [Fact]
    public async Task tomorrows_activity_is_listed_with_a_full_date_and_the_centres_name()
    {
        var centre = await gateway.CreateCentre();
        var starts = NorwegianDates.StartOfDay(NorwegianDates.ToLocal(TestClock.Now).Date.AddDays(1).AddHours(12));
        var planned = await gateway.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(centre, starts, starts.AddHours(1), "Kaffe", kind: "gathering")
        );
        Assert.Equal(
            200,
            (
                await gateway.Operator.Post(
                    $"/v1/activities/{planned.Text("id")}/confirm",
                    new { },
                    ("If-Match", planned.Tag!)
                )
            ).Status
        );

        var day = (await Page($"/sentre/{centre}")).QuerySelector(".days h3")!.TextContent.Trim();
        Assert.Matches(@"^I morgen, \w+dag \d+\. \w+$", day);
        Assert.Equal(centre, (await Page($"/aktiviteter?senter={centre}")).QuerySelector(".days li p")!.TextContent);
    }

    private async Task<IHtmlDocument> Page(string address)
    {
        var reply = await gateway.Public.Get(address, ("Accept", "text/html"));
        Assert.Equal(200, reply.Status);
        return new HtmlParser().ParseDocument(Encoding.UTF8.GetString(reply.Body));
    }
}
