using AngleSharp.Dom;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Agendas;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Demo;

/// <summary>The public site of the English demo, on an ordinary Tuesday morning.</summary>
[Trait("Size", "rest")]
public sealed class ReadingTheDemoSite(ReadingTheDemoSite.EnglishDemo gateway)
    : IClassFixture<ReadingTheDemoSite.EnglishDemo>
{
    private readonly AgendaOutputs _site = new(gateway);

    [Fact]
    public async Task the_front_page_omits_centres_without_hours_or_telephone_but_the_list_of_centres_has_them()
    {
        const string Bikuben = ".doors a[href$='/bikuben']";
        var front = await _site.ReadPage("/en");

        Assert.Equal(5, front.QuerySelectorAll(".doors li").Length);
        Assert.Null(front.QuerySelector(Bikuben));
        Assert.NotNull((await _site.ReadPage("/en/sentre")).QuerySelector(Bikuben));
    }

    [Fact]
    public async Task the_demo_is_exempt_from_the_operators_duties()
    {
        var facts = await gateway.Services.GetRequiredService<IDatabaseProbe>().ReadDatabaseFacts(default);

        Assert.True(facts.Duties!.IsExempt);
    }

    [Fact]
    public async Task the_front_page_has_three_days_and_begins_its_responses_with_the_newest_sent_one()
    {
        var front = await _site.ReadPage("/en");

        Assert.Equal(3, front.QuerySelectorAll(".days > div").Length);
        Assert.Equal(
            "The first week home from hospital",
            front.QuerySelector("[aria-labelledby=svar] h3")!.TextContent
        );
    }

    [Fact]
    public async Task a_regional_centres_newest_post_stands_with_its_owner_and_not_with_a_co_publisher()
    {
        var row = (await _site.ReadPage("/en")).QuerySelector(".regional a[href$='/kbt']")!.Closest("li")!;

        Assert.Contains("Arendalsuka", row.TextContent, StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_centres_page_names_a_daily_offering_once_and_explains_subscriptions_once()
    {
        var page = await _site.ReadPage("/en/sentre/eksempel-mjosa");

        var coffee = Assert.Single(page.QuerySelectorAll(".days li"), it =>
            it.QuerySelector("a")!.TextContent == "Morning coffee"
        );
        Assert.EndsWith(
            "Thursday, Friday and Monday",
            coffee.QuerySelector(".also")!.TextContent,
            StringComparison.Ordinal
        );
        Assert.Single(page.QuerySelectorAll("details.calendar"));
        Assert.Equal(2, page.QuerySelectorAll("a[href^='webcal:']").Length);
    }

    [Theory]
    [InlineData("/sentre/eksempel-mjosa", ".lead")]
    [InlineData("/sentre/eksempel-mjosa", ".steps")]
    [InlineData("/sentre/eksempel-mjosa", "img.thumb, img.photo")]
    [InlineData("/organisasjoner/eksempel-kommune", ".lead")]
    [InlineData("/nettverk/eksempelnettverket", ".lead")]
    [InlineData("/horingssvar", ".card h2")]
    public async Task an_english_text_without_a_stored_language_is_marked_as_english(string path, string selector)
    {
        foreach (var prefix in (string[])["/en", ""])
        {
            var text = (await _site.ReadPage(prefix + path)).QuerySelector($"main :is({selector})")!;

            Assert.Equal("en", text.Closest("[lang]")!.GetAttribute("lang"));
        }
    }

    [Fact]
    public async Task an_open_consultation_says_until_when_it_takes_responses() =>
        Assert.StartsWith(
            "Open for responses until ",
            (await _site.ReadPage("/en/horingssvar")).QuerySelector("h2 + div .card .small")!.TextContent.Trim(),
            StringComparison.Ordinal
        );

    [Theory, InlineData("eksempelnettverket", 1), InlineData("laeringsnettverk-rogaland", 0)]
    public async Task a_network_offers_its_calendar_until_it_has_ended(string network, int links) =>
        Assert.Equal(
            links,
            (await _site.ReadPage($"/en/nettverk/{network}")).QuerySelectorAll("a[href^='webcal:']").Length
        );

    [Fact]
    public async Task the_news_page_has_a_story_before_its_filters() =>
        Assert.Equal(
            "article",
            (await _site.ReadPage("/en/nyheter")).QuerySelector("main article, main nav")!.LocalName
        );

    [Theory, InlineData("nothing+about+us"), InlineData("ingenting")]
    public async Task search_results_for_a_series_have_their_periods_and_not_its_key(string words)
    {
        var results = (await _site.ReadPage($"/en/sok?q={words}")).QuerySelectorAll(".found li");

        Assert.Equal(
            ["2023", "February 2022", "September 2022"],
            results.Select(it => it.QuerySelector(".small")!.TextContent.Split(", ")[1]).Order(StringComparer.Ordinal)
        );
        Assert.DoesNotContain(results, it => it.TextContent.Contains("ingenting-om", StringComparison.Ordinal));
    }

    [Fact]
    public async Task past_activities_have_each_heading_once_and_a_year_without_a_month_as_such()
    {
        var page = await _site.ReadPage("/en/aktiviteter?tidligere=ja");
        string[] headings = [.. page.QuerySelectorAll(".month :is(h2, h3)").Select(it => it.Text().Trim())];

        Assert.Equal(headings.Distinct(), headings);
        Assert.Contains("2023", headings);
        Assert.DoesNotContain("January 2023", headings);
    }

    [Fact]
    public async Task the_front_page_counts_omitted_centres_names_a_later_activity_and_introduces_the_network()
    {
        var front = await _site.ReadPage("/en");
        var all = (await _site.ReadPage("/en/sentre")).QuerySelector(".doors")!.ChildElementCount;

        Assert.Equal($"There are {all - 3} more centres.", front.QuerySelector(".omitted.on-phones")!.TextContent);
        Assert.StartsWith("Later: ", front.QuerySelector(".later")!.TextContent, StringComparison.Ordinal);
        Assert.NotNull(front.QuerySelector(".introduction p + a[href='/en/om']"));
    }

    [Fact]
    public async Task a_search_for_conference_finds_the_three_national_conferences()
    {
        var titles = (await _site.ReadPage("/en/sok?q=conference")).QuerySelectorAll(".found h3");

        Assert.Equal(3, titles.Count(it => it.TextContent.Trim() == "Nothing about us without us"));
    }

    [Fact]
    public async Task the_sign_in_page_says_how_to_get_a_new_link_and_names_no_real_centre()
    {
        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open("/logg-inn?sprak=en");

        visitor.Shows("terminal");
        visitor.ShowsNo("Sagatun");
    }

    [Fact]
    public async Task an_offerings_form_names_the_language_of_each_written_title()
    {
        using var editor = await Visitor.SignInAt(gateway, "eksempel-mjosa");
        await editor.Open("/desk/eksempel-mjosa/aktiviteter?sprak=en");
        await editor.Follow("Morning coffee");

        Assert.Equal(
            ["What is it called? (Norwegian Bokmål)", "What is it called? (English)"],
            editor.Page.QuerySelectorAll("form > label > [name^=tittel-]").Select(it => it.Parent!.TextContent)
        );
    }

    public sealed class EnglishDemo : RunningGateway
    {
        internal override string DemoFile => SiloHost.WholeDemoFile;

        protected override SiloSettings Settings(SiloSettings usual) => usual with { DemoLanguage = "en" };

        protected override void Add(IServiceCollection services) =>
            services.Replace(ServiceDescriptor.Singleton(ProcessClock.StartingAt(TestClock.OrdinaryDay)));
    }
}
