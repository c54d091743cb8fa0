using System.Globalization;
using System.Text;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Site;

/// <summary>The page of a group or drop-in, for somebody who thinks about going there.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class ReadingAboutAnOffering(RunningGateway gateway)
{
    private const string Mobile = "90 00 00 00";

    [Fact]
    public async Task the_offering_page_shows_time_place_access_and_contact_details()
    {
        var (centre, id) = await Offering("Malegruppe");
        var page = await Page($"/tilbud/hva-som-helst-{id}");

        var text = page.QuerySelector("main")!.TextContent;
        Assert.Equal("Malegruppe", page.QuerySelector("h1")!.TextContent);
        Assert.All(
            ["Bare kom", "Hver mandag kl. 18–20", "Noen møter deg ved døra.", "Uten trapper", "Pårørende", "Gratis"],
            it => Assert.Contains(it, text, StringComparison.Ordinal)
        );
        Assert.Contains("Du får adressen når du tar kontakt.", text, StringComparison.Ordinal);
        Assert.Equal("tel:+4790000000", page.QuerySelector(".night a[href^='tel:']")!.GetAttribute("href"));
        Assert.Equal("sms:+4790000000", page.QuerySelector(".night a[href^='sms:']")!.GetAttribute("href"));
        Assert.Contains(
            $"/tilbud/{centre}-{id}",
            Encoding.UTF8.GetString((await gateway.Public.Get("/sitemap-sider.xml")).Body),
            StringComparison.Ordinal
        );
    }

    /// <summary>Others may use the same computer.</summary>
    [Fact]
    public async Task the_url_and_page_title_do_not_reveal_the_subject_of_an_offering()
    {
        var (centre, id) = await Offering("Selvhjelpsgruppe for angst");
        var found = (await Page($"/sentre/{centre}")).QuerySelector(".days li a")!.GetAttribute("href")!;
        var page = await Page(found);

        Assert.Equal($"/tilbud/{centre}-{id}", found);
        Assert.StartsWith($"{centre}, hver mandag kl. 18–20", page.Title, StringComparison.Ordinal);
        Assert.EndsWith(
            found,
            page.QuerySelector("link[rel=canonical]")!.GetAttribute("href"),
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task an_offering_unconfirmed_for_half_a_year_asks_visitors_to_call_first()
    {
        var (centre, id) = await Offering("Kor", TestClock.Now.UtcDateTime.AddDays(-182));
        var page = await Page($"/tilbud/{id}");

        Assert.Equal("Ring først", page.QuerySelector(".night .unlit")!.TextContent);
        Assert.Null(page.QuerySelector("script"));
        Assert.DoesNotContain(
            id,
            (await Page($"/sentre/{centre}")).DocumentElement.OuterHtml,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task a_paused_offering_is_marked_as_paused()
    {
        var (_, id) = await Offering("Fjelltur");
        await gateway.Operator.Post($"/v1/offerings/{id}/pause", null, IfMatch.Any).IsStatus(200);
        Assert.Equal("Tar en pause", (await Page($"/tilbud/pause-{id}")).QuerySelector(".night .unlit")!.TextContent);
    }

    [Fact]
    public async Task an_offering_past_its_last_day_shows_no_more_dates_unless_without_fixed_times()
    {
        var (centre, id) = await Offering("Turgruppe");
        using var staff = await Visitor.SignInAt(gateway, centre);
        await staff.Open($"/desk/{centre}/tilbud/{id}");

        await staff.PressEnter(("siste-dag", "2020-06-18"));
        await staff.Press("Lagre, og ta dem bort");

        var page = await Page($"/tilbud/{id}");
        staff.Shows("Ingen flere datoer");
        Assert.Equal("Ingen flere datoer", page.QuerySelector(".night .unlit")!.TextContent);
        Assert.Contains("Til og med 18. juni 2020", page.Body!.TextContent, StringComparison.Ordinal);
        await Change(id, new { times = Array.Empty<object>() });
        Assert.Equal("Bare kom", (await Page($"/tilbud/{id}")).QuerySelector(".night .lit")!.TextContent);
    }

    [Fact]
    public async Task price_and_audience_appear_in_partner_outputs_but_not_in_the_offerings_own_calendar()
    {
        var (centre, id) = await Offering("Middag");
        await Change(id, new { price = "150 kr." });
        var selection = $"centre={centre}&from=2099-03-01&to=2099-03-08";

        Assert.Contains("\"price\":\"150 kr.\",\"forWhom\":[\"relatives\"]", await Text($"/v1/agenda?{selection}"));
        Assert.Contains("Bare kom. For pårørende. Pris: 150 kr", await Text($"/feeds/activities.rss?{selection}"));
        Assert.Contains(@"For pårørende\nPris: 150 kr", await Text($"/calendars/agenda.ics?{selection}"));
        Assert.DoesNotMatch("rørende|150 kr", await Text($"/calendars/offerings/{id}.ics"));
    }

    [Theory, InlineData(true, 200), InlineData(false, 404)]
    public async Task an_ended_offering_has_an_empty_calendar_only_if_previously_published(bool publish, int status)
    {
        var (_, id) = await Offering("Sorggruppe", publish: publish);
        await gateway.Operator.Post($"/v1/offerings/{id}/end", null, IfMatch.Any).IsStatus(200);

        var calendar = await gateway.Public.Get($"/calendars/offerings/{id}.ics").IsStatus(status);

        Assert.DoesNotContain("VEVENT", Encoding.UTF8.GetString(calendar.Body), StringComparison.Ordinal);
    }

    [Fact]
    public async Task html_in_an_offering_title_is_escaped()
    {
        const string Title = "<script>alert('1')</script> & \"to\" <b>tre</b>";
        var (_, id) = await Offering(Title);
        var page = await Page($"/tilbud/{id}");
        Assert.Equal(Title, page.QuerySelector("h1")!.TextContent);
        Assert.Empty(page.QuerySelectorAll("script:not([type='application/ld+json']), main b:not(.tag)"));
    }

    [Fact]
    public async Task the_site_search_finds_an_offering_by_title()
    {
        var title = gateway.UniqueName("Tinnsoldatverksted");
        var (centre, id) = await Offering(title);
        var found = (await Page($"/sok?q={title}")).QuerySelector(".found .card")!;
        Assert.Equal($"/tilbud/{centre}-{id}", found.QuerySelector("a")!.GetAttribute("href"));
        Assert.Contains(" kl. ", found.QuerySelector("p")!.TextContent, StringComparison.Ordinal);
    }

    private async Task<(string Centre, string Id)> Offering(
        string title,
        DateTime? isChecked = null,
        bool publish = true
    )
    {
        var owner = gateway.UniqueName("senter");
        var centre = new
        {
            kind = "local",
            name = owner,
            place = "Moss",
            contact = new { telephone = Mobile },
        };
        await gateway.Operator.Put($"/v1/centres/{owner}", centre, ("If-None-Match", "*")).IsStatus(201);
        var made = await gateway
            .Operator.Post(
                "/v1/offerings",
                new
                {
                    owner,
                    kind = "open-group",
                    access = "walk-in",
                    town = "Moss",
                    publish,
                    holidays = "open",
                    facilities = new[] { "step-free" },
                    forWhom = new[] { "relatives" },
                    firstTime = "Noen møter deg ved døra.",
                    texts = ExampleItems.InBokmal(title, ""),
                    times = new[]
                    {
                        new
                        {
                            days = new[] { "mon" },
                            starts = "18:00",
                            ends = "20:00",
                        },
                    },
                    @checked = isChecked?.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture),
                }
            )
            .IsStatus(201);
        return (owner, made.Text("id"));
    }

    private async Task Change(string id, object fields) =>
        await gateway.Operator.Patch($"/v1/offerings/{id}", fields, IfMatch.Any).IsStatus(200);

    private async Task<string> Text(string address) =>
        Encoding.UTF8.GetString((await gateway.Public.Get(address)).IsStatus(200).Body).Replace("\r\n ", "");

    private async Task<IHtmlDocument> Page(string address) =>
        new HtmlParser().ParseDocument(
            Encoding.UTF8.GetString((await gateway.Public.Get(address, ("Accept", "text/html"))).IsStatus(200).Body)
        );
}
