using static NetworkBackend.Tests.SiteSearch.SearchedSite;

namespace NetworkBackend.Tests.SiteSearch;

/// <summary>Questions whose words no offering has. A part of the class, so that they share its servers.</summary>
public partial class AskingTheSite
{
    [Theory, OnDatabases]
    public async Task a_need_finds_its_offerings_in_the_visitors_words(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await site.AddOffering("kompasset", "Mot lysere tider", "sun", body: "For deg med depresjon.");

        await site.Finds("deprimert", "Mot lysere tider");
        await site.Finds("eg er så engsteleg", "Sosial angst");
        await site.Finds("I have insomnia", "Bedre søvn");
        await site.Finds("ligg vaken kvar natt", "Bedre søvn");
        await site.Finds("kona mi døde i fjor, hamar", "Sorg og savn", "Sorg på video");
        await site.Finds("trist og redd i helga", "Mot lysere tider", "Sosial angst");
        Assert.Contains("Andre steder", TextsIn(await site.Ask("angst bergn"), "h2"));
        await site.Finds("seiling for unge");
        await site.Finds("«insomnia»");
    }

    [Theory, OnDatabases]
    public async Task a_repeated_need_follows_each_change_of_its_offerings(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await site.Finds("crochet");

        var id = await site.AddOffering("kompasset", "Hekling med Kari", "sun");
        await site.Finds("crochet", "Hekling med Kari");

        var texts = ExampleItems.InBokmal("Hekling", "Velkommen.");
        await site.Operator.Patch($"/v1/offerings/{id}", new { texts }, IfMatch.Any).IsStatus(200);
        await site.Finds("crochet", "Hekling");

        await site.EndOfferings(id);
        await site.Finds("crochet");
    }

    [Theory, OnDatabases]
    public async Task the_page_names_the_need_and_the_api_reads_no_need(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        var page = await site.Ask("nervous hamar", "/en");

        Assert.Equal(["Sosial angst"], TitlesIn(page));
        Assert.Equal("About anxiety", HeadingsIn(page)[0]);
        Assert.Empty(TitlesIn(await site.Open("/sok?q=nervous&ordrett=ja")));
        Assert.Empty((await site.Public.Get("/v1/search?q=nervous")).Items);
    }

    [Theory, OnDatabases]
    public async Task news_with_the_words_stays_below_the_offerings_of_their_need(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await site.AddNews("regnbyen", "Utredning om fobier");

        await site.Finds("fobier", "Sosial angst", "Utredning om fobier");
        await site.Finds("utredning fobier", "Utredning om fobier", "Sosial angst");
    }

    [Theory, OnDatabases]
    public async Task news_with_a_word_of_degree_hides_no_offering_of_the_need(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await site.AddNews("regnbyen", "Ofte hjertebank");

        await site.Finds("har ofte hjertebank", "Sosial angst", "Ofte hjertebank");
    }

    [Theory, OnDatabases]
    public async Task a_relative_gets_the_offerings_for_her_kind_of_relative_first(DatabaseKind kind)
    {
        const string General = "Når noen ruser seg";
        var site = await sites.On(kind);
        string[] added =
        [
            await site.AddOffering("kompasset", "Barnegruppa", "sun", forWhom: "relatives", body: "Når mamma drikker."),
            await site.AddOffering(
                "kompasset",
                "To i båten",
                "sun",
                forWhom: "relatives",
                body: "Ektefeller. Alkohol."
            ),
            await site.AddOffering("kompasset", "Hvit måned", "sun", body: "Uten alkohol."),
        ];

        await site.Finds("mannen min drikker", "To i båten", General, "Barnegruppa", "Hvit måned");
        await site.Finds("my dad drinks", "Barnegruppa", General, "To i båten", "Hvit måned");
        await site.Finds("help for my wife in Bergen", General);
        Assert.Equal("Hvit måned", TitlesIn(await site.Ask("I drink too much"))[0]);
        await site.EndOfferings(added);
    }

    [Theory, OnDatabases]
    public async Task in_a_crisis_centres_stand_before_the_offerings_of_the_need(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        var page = await site.Ask("mistet broren min i selvmord i fjor");

        Assert.Equal(["Steder å gå", "Tilbud"], HeadingsIn(page));
        Assert.Equal(["Sorg på video", "Sorg og savn"], TitlesIn(page));
        Assert.Equal("Steder å gå", HeadingsIn(await site.Open("/sok?q=yoga&sted=selvmord"))[0]);
    }

    [Theory, OnDatabases]
    public async Task a_victim_gets_the_helplines_and_no_course_for_those_who_frighten_others(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        string[] added =
        [
            await site.AddOffering("kompasset", "Ta ansvar", "sun", body: "Når du blir sint, slår og gjør andre redd."),
            await site.AddOffering("kompasset", "Trygg igjen", "sun", body: "For deg som er utsatt for vold."),
        ];

        foreach (var question in new[] { "han blir sint og jeg er redd", "han slår", "pappa er sint og slår mamma" })
        {
            await site.Finds(question, "Trygg igjen");
            Assert.Equal(["116 006", "116 111"], TextsIn(await site.Ask(question), ".urgent + .urgent strong"));
        }

        Assert.NotEmpty(TextsIn(await site.Open("/sok?sted=han+truer"), ".urgent + .urgent"));
        await site.Finds("jeg blir så sint", "Ta ansvar");
        Assert.Empty(TextsIn(await site.Ask("jeg blir så sint"), ".urgent + .urgent"));
        await site.EndOfferings(added);
    }

    [Theory, OnDatabases]
    public async Task a_chance_hit_hides_no_offering_of_the_need(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        string[] added =
        [
            await site.AddOffering("kompasset", "Filmklubb", "sun", body: "Vi ser en film om insomnia og mareritt."),
            await site.AddOffering("kompasset", "Søvnskolen", "sun"),
            await site.AddOffering("kompasset", "Angstringen", "sun"),
        ];

        await site.Finds("insomnia tønsberg", "Filmklubb", "Søvnskolen", "Bedre søvn");
        await site.FindsFirst("angst tønsberg", "Angstringen");
        await site.FindsFirst("angst tønsbreg", "Angstringen");
        await site.EndOfferings(added);
    }

    [Theory, OnDatabases]
    public async Task the_offering_with_her_own_word_for_a_need_comes_first(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        string[] added =
        [
            await site.AddOffering("kompasset", "Pappagruppe", "fri"),
            await site.AddOffering("kompasset", "Den første tiden", "sun", body: "Babyen blir med."),
        ];

        await site.Finds("klarer ikke glede meg over babyen", "Den første tiden", "Pappagruppe");
        await site.EndOfferings(added);
    }

    [Theory, OnDatabases]
    public async Task a_question_of_how_gets_the_text_with_its_title_first(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await site.AddNews("regnbyen", "Slik blir du erfaringskonsulent");
        var talk = await site.AddOffering("kompasset", "Torsdagstimen", "sun", body: "Møt en erfaringskonsulent.");

        await site.Finds("hvordan blir man erfaringskonsulent", "Slik blir du erfaringskonsulent", "Torsdagstimen");
        await site.Finds("erfaringskonsulent", "Torsdagstimen", "Slik blir du erfaringskonsulent");
        await site.EndOfferings(talk);
    }

    [Theory, OnDatabases]
    public async Task a_word_of_a_need_is_no_village(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        var meeting = await site.AddOffering("kompasset", "AA-møte", "sun");

        foreach (var question in new[] { "aa", "aa møte", "med i AA", "min son bruke narkotika" })
        {
            var page = await site.Ask(question);
            Assert.NotEmpty(TitlesIn(page));
            Assert.DoesNotMatch("nær (Å|Son)", page.TextContent);
        }

        await site.EndOfferings(meeting);
    }

    [Theory, OnDatabases]
    public async Task the_site_and_the_api_find_an_offering_by_its_languages(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await site.AddOffering("kompasset", "Verdensrommet", "sun", languages: ["ti", "se", "nsl"]);

        foreach (var words in new[] { "tigrinja", "Tigrinya", "nordsamisk", "teiknspråk" })
        {
            await site.Finds(words, "Verdensrommet");
            Assert.Single((await site.Public.Get($"/v1/search?q={words}")).Items);
        }
    }

    [Theory, OnDatabases]
    public async Task the_week_near_a_town_gives_distances_and_keeps_its_order(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        var tuesday = (await site.Open("/tilbud?sted=Elverum")).QuerySelector(".days > div")!;

        Assert.Equal(["Lesesirkel", "Svømming", "Sosial angst"], TextsIn(tuesday, "li a"));
        Assert.Equal(
            [true, false, true],
            TextsIn(tuesday, "li .small").Select(it => it.EndsWith(" km", StringComparison.Ordinal))
        );
        Assert.DoesNotContain(" km", TextsIn(await site.Open("/tilbud"), ".days")[0], StringComparison.Ordinal);
    }
}
