using System.Globalization;
using System.Text;
using AngleSharp.Dom;
using AngleSharp.Html.Dom;
using AngleSharp.Html.Parser;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Site;

/// <summary>The week as somebody meets it who needs somewhere to go.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class FindingWhatIsOnThisWeek(RunningGateway gateway)
{
    private static readonly string[] everyDay = ["mon", "tue", "wed", "thu", "fri", "sat", "sun"];

    private static DateTime Tomorrow => NorwegianDates.ToLocal(TestClock.Now).Date.AddDays(1);

    [Fact]
    public async Task offerings_and_activities_appear_in_one_list_grouped_by_day()
    {
        var centre = await Centre("Hamar");
        var (coffee, soup) = (gateway.UniqueName("Kaffe"), gateway.UniqueName("Suppe"));
        await Offering(centre, coffee);
        await Activity(centre, soup);

        foreach (var address in new[] { "/tilbud", "/tilbud?sted=Hamar" })
        {
            var rows = (await DaysOnAllPages(address))
                .Where(it => it.QuerySelector("h3")!.TextContent.StartsWith("I morgen", StringComparison.Ordinal))
                .SelectMany(it => it.QuerySelectorAll("li"));
            Assert.Equal(
                [(coffee, "Bare kom"), (soup, "Meld deg på, 4 plasser igjen")],
                rows.Where(it => Title(it) == coffee || Title(it) == soup)
                    .Select(it => (Title(it), it.QuerySelector("b")!.TextContent))
            );
        }

        // A centre's own page names a daily offering once, with all its days.
        var own = (await Page($"/sentre/{centre}")).QuerySelectorAll(".days li");
        var daily = Assert.Single(own, it => Title(it) == coffee);
        var dinner = Assert.Single(own, it => Title(it) == soup);
        Assert.Equal("Bare kom", daily.QuerySelector("b")!.TextContent);
        Assert.Contains(Tomorrow, DaysOf(daily));
        Assert.Equal("Meld deg på, 4 plasser igjen", dinner.QuerySelector("b")!.TextContent);
        Assert.Equal([Tomorrow], DaysOf(dinner));

        static IEnumerable<DateTime> DaysOf(IElement row) =>
            row.QuerySelectorAll("time")
                .Select(it => DateTimeOffset.Parse(it.GetAttribute("datetime")!, CultureInfo.InvariantCulture))
                .Select(it => NorwegianDates.ToLocal(it).Date);
    }

    [Fact]
    public async Task a_cancelled_occurrence_shows_its_reason_only_in_its_own_week()
    {
        var title = gateway.UniqueName("Tur");
        var walk = await Offering(await Centre("Hamar"), title);
        var day = Tomorrow.ToString("yyyy-MM-dd", CultureInfo.InvariantCulture);
        await gateway
            .Operator.Put(
                $"/v1/offerings/{walk.Text("id")}/dates/{day}",
                new { reason = "Isen er ikke trygg.", reasonIsPublic = true },
                IfMatch.Any
            )
            .IsStatus(200);

        var rows = (await Page("/tilbud?sted=Hamar"))
            .QuerySelectorAll(".days li")
            .Where(it => Title(it) == title)
            .ToArray();

        var off = Assert.Single(rows, it => it.ClassList.Contains("off"));
        Assert.Contains("Isen er ikke trygg.", off.TextContent, StringComparison.Ordinal);
        Assert.Equal("Avlyst", off.QuerySelector("b")!.TextContent);
        Assert.DoesNotContain(
            "Isen",
            (await Page($"/tilbud?uke={Week(14)}&sted=Hamar")).QuerySelector("main")!.TextContent,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public async Task a_place_search_shows_nearby_offerings_then_online_ones_and_no_distant_ones()
    {
        var (near, far, online) = (gateway.UniqueName("Nær"), gateway.UniqueName("Fjern"), gateway.UniqueName("Video"));
        await Activity(await Centre("Tromsø"), far);
        await Offering(await Centre("Elverum"), near, "Elverum");
        await Offering(await Centre("Tromsø"), far, "Tromsø");
        await Offering(await Centre("Tromsø"), online, null);

        var page = await Page("/tilbud?sted=hamr"); // Hamar is 25 kilometres from Elverum

        Assert.EndsWith("nær Hamar", page.QuerySelector("h1")!.TextContent, StringComparison.Ordinal);
        Assert.Contains("Vi fant ikke «hamr»", page.QuerySelector("main")!.TextContent, StringComparison.Ordinal);
        var sections = page.QuerySelectorAll("main section");
        Assert.Contains(near, sections[0].TextContent, StringComparison.Ordinal);
        Assert.DoesNotContain(online, sections[0].TextContent, StringComparison.Ordinal);
        Assert.Contains(sections.Skip(1), it => it.TextContent.Contains(online, StringComparison.Ordinal));
        Assert.DoesNotContain(far, page.QuerySelector("main")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task the_kind_filter_separates_drop_ins_from_groups_and_sign_up_activities()
    {
        var (coffee, soup) = (gateway.UniqueName("Kaffe"), gateway.UniqueName("Suppe"));
        var centre = await Centre("Hamar");
        await Offering(centre, coffee);
        await Activity(centre, soup);

        var found = (await Page("/tilbud?sted=Hamar&hva=bare-kom")).QuerySelector("main")!.TextContent;
        Assert.Contains(coffee, found, StringComparison.Ordinal);
        Assert.DoesNotContain(soup, found, StringComparison.Ordinal);

        // The doors below the list name a café whatever somebody looks for.
        var groups = await Page("/tilbud?sted=Hamar&hva=grupper");
        groups.QuerySelector("main .doors")?.Remove();
        Assert.DoesNotContain(coffee, groups.QuerySelector("main")!.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task an_ambiguous_place_name_offers_a_choice_of_places()
    {
        var links = (await Page("/tilbud?sted=V%C3%A5ler"))
            .QuerySelectorAll("main .choices a[href*='sted=']")
            .Select(it => it.GetAttribute("href")!);
        Assert.Contains(links, it => it.StartsWith("/tilbud?sted=V%C3%A5ler%2C%20", StringComparison.Ordinal));
    }

    [Fact]
    public async Task a_crisis_word_in_the_place_field_redirects_to_the_help_search()
    {
        var reply = await gateway.Public.Get("/tilbud?sted=selvmord");
        Assert.Equal((302, "/sok?q=selvmord"), (reply.Status, reply.Header("Location")));
    }

    [Fact]
    public async Task week_links_lead_forward_and_back_and_an_invalid_week_shows_the_current_week()
    {
        // Other tests can fill the week beyond one page, whose link to its rest is then the next one.
        var next = (await Page("/tilbud?sted=Hamar")).QuerySelector(".head .choices a")!.GetAttribute("href")!;
        Assert.Equal(
            $"/tilbud?sted=Hamar&uke={PageQuery.FormatWeekStart(DateOnly.FromDateTime(Tomorrow.AddDays(6)))}",
            next
        );
        Assert.Equal("/tilbud?sted=Hamar", (await Page(next)).QuerySelector("a[rel~=prev]")!.GetAttribute("href"));
        Assert.Equal("De neste 7 dagene", (await Page("/tilbud?uke=2027-W60")).QuerySelector("h1")!.TextContent);
        Assert.Equal("7 dager fra 20. januar", (await Page("/tilbud?uke=2027-01-20")).QuerySelector("h1")!.TextContent);
        Assert.Equal("Veke 3", (await Page("/nn/tilbud?uke=2027-W03")).QuerySelector("h1")!.TextContent);
    }

    [Fact]
    public async Task an_empty_week_shows_centres_to_visit_and_a_helpline()
    {
        var page = await Page("/tilbud?sted=Vard%C3%B8&uke=2199-W10");
        Assert.NotEmpty(page.QuerySelectorAll("main .doors li"));
        Assert.NotNull(page.QuerySelector("main a[href='tel:116123']"));
    }

    /// <summary>A Monday so many days from now at most, as in the address.</summary>
    private static string Week(int days) => PageQuery.ToQueryValue(DateOnly.FromDateTime(Tomorrow.AddDays(days - 1)));

    private static string Title(IElement row) => row.QuerySelector("a")!.TextContent;

    private async Task<string> Centre(string town)
    {
        var id = gateway.UniqueName("senter");
        await gateway
            .Operator.Put(
                $"/v1/centres/{id}",
                new
                {
                    kind = "local",
                    name = id,
                    place = town,
                },
                ("If-None-Match", "*")
            )
            .IsStatus(201);
        return id;
    }

    /// <summary>An activity of tomorrow evening with four seats.</summary>
    private async Task Activity(string owner, string title)
    {
        var starts = NorwegianDates.StartOfDay(Tomorrow.AddHours(20));
        var planned = await gateway.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(owner, starts, starts.AddHours(1), title, kind: "gathering", seats: 4)
        );
        await gateway
            .Operator.Post($"/v1/activities/{planned.Text("id")}/confirm", new { }, ("If-Match", planned.Tag!))
            .IsStatus(200);
        await gateway.Operator.Post($"/v1/activities/{planned.Text("id")}/open", new { }, IfMatch.Any).IsStatus(200);
    }

    private async Task<Reply> Offering(string owner, string title, string? town = "Hamar") =>
        await gateway
            .Operator.Post(
                "/v1/offerings",
                new
                {
                    owner,
                    kind = "drop-in",
                    access = "walk-in",
                    town,
                    publish = true,
                    holidays = "open",
                    texts = ExampleItems.InBokmal(title, "Kom innom."),
                    times = new[]
                    {
                        new
                        {
                            days = everyDay,
                            starts = "10:00",
                            ends = "12:00",
                        },
                    },
                }
            )
            .IsStatus(201);

    /// <summary>
    /// Reads a page at an address of its own: the gateway remembers others for up to a second after a change.
    /// </summary>
    private async Task<IHtmlDocument> Page(string address)
    {
        var first = address.Contains('?', StringComparison.Ordinal) ? '&' : '?';
        var reply = await gateway.Public.Get($"{address}{first}q={gateway.UniqueName("ny")}", ("Accept", "text/html"));
        return new HtmlParser().ParseDocument(Encoding.UTF8.GetString(reply.IsStatus(200).Body));
    }

    /// <summary>The other tests of this gateway can fill more than the first page of the week.</summary>
    private async Task<List<IElement>> DaysOnAllPages(string firstAddress)
    {
        List<IElement> days = [];
        var address = firstAddress;
        while (address is not null)
        {
            var page = await Page(address);
            days.AddRange(page.QuerySelectorAll(".days > div"));
            address = page.QuerySelector("a.more[rel=next]")?.GetAttribute("href");
        }

        return days;
    }
}
