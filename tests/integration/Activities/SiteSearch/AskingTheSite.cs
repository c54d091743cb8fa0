using static NetworkBackend.Tests.SiteSearch.SearchedSite;

namespace NetworkBackend.Tests.SiteSearch;

/// <summary>Each kind of question that visitors bring to the site.</summary>
[Trait("Size", "rest")]
public partial class AskingTheSite(SearchedSites sites) : IClassFixture<SearchedSites>
{
    [Theory, OnDatabases]
    public async Task a_town_or_postcode_keeps_the_hits_near_it_nearest_first(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await site.Finds("yoga hamar", "Yoga og pust", "Yoga i skogen");
        await site.Finds("Elverum: yoga", "Yoga i skogen", "Yoga og pust");
        await site.Finds("yoga 5015", "Rolig yoga");
        await site.Finds("yoga near Bergen", "Rolig yoga");
        Assert.Matches(
            @"^I morgen kl. 10 · Elverum, 2\d km$",
            TextsIn(await site.Ask("yoga hamar"), ".found h3 + p")[1]
        );
    }

    [Theory, OnDatabases]
    public async Task a_day_puts_the_hits_that_are_on_then_first(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await site.FindsFirst("yoga tirsdag", "Yoga og pust");
        await site.FindsFirst("yoga i morgon", "Yoga i skogen");
        await site.FindsFirst("yoga on Mondays", "Rolig yoga");
        await site.FindsFirst("yoga hamar onsdag", "Yoga i skogen");
        await site.FindsFirst("yoga 18. november", "Yoga i skogen");
        await site.FindsFirst("yoga bergen neste uke", "Rolig yoga");
    }

    [Theory, OnDatabases]
    public async Task a_date_alone_also_finds_the_news_about_it(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await site.AddNews("regnbyen", "Samefolkets dag", "Vi feirer 6. februar.");
        await site.Finds("6. februar", "Samefolkets dag");
    }

    [Theory, OnDatabases]
    public async Task a_day_with_an_open_house_is_not_called_empty(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        var times = new[]
        {
            new
            {
                days = (string[])["fri"],
                starts = "10:00",
                ends = "14:00",
            },
        };
        var hours = new
        {
            visits = "walk-in",
            @checked = "2026-11-02",
            times,
        };
        await site.Operator.Put("/v1/centres/kompasset/hours", hours, ("If-None-Match", "*")).IsStatus(201);

        Assert.Equal("Det som skjer", HeadingsIn(await site.Ask("tønsberg fredag"))[0]);
    }

    [Theory, OnDatabases]
    public async Task hits_in_other_places_or_on_other_days_have_their_own_headings(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        var id = await site.AddOffering("kompasset", "Bowling", "wed");
        await site
            .Operator.Put($"/v1/offerings/{id}/dates/2026-11-04", new { reason = "Sykdom" }, IfMatch.Any)
            .IsStatus(200);

        var far = await site.Ask("kurs bergen");
        var cancelled = await site.Ask("bowling i morgen");

        Assert.Equal(["Dette finnes nær Bergen", "Andre steder"], HeadingsIn(far));
        Assert.Matches(@"Tønsberg, \d{3} km$", Assert.Single(TextsIn(far, ".found h3 + p")));
        Assert.Equal("Til andre tider", HeadingsIn(cancelled)[0]);
        Assert.Contains("11. november", Assert.Single(TextsIn(cancelled, ".found li")), StringComparison.Ordinal);
    }

    [Theory, OnDatabases]
    public async Task filters_hide_no_online_offering_and_no_news(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await site.Finds("sorg hamar mandag", "Sorg og savn", "Sorg på video", "Nytt hefte om sorg");
    }

    [Theory, OnDatabases]
    public async Task a_place_alone_shows_centres_and_a_day_alone_its_agenda(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        foreach (var question in new[] { "Løten", "2317", "åpningstider hamar", "Storgata 1, 2317 Hamar", "elvrum" })
        {
            var centres = TextsIn(await site.Ask(question), ".doors h3 + p:not(.small)");
            Assert.Equal(["Skogstua", "Solsiden"], centres.Take(2).Order(StringComparer.Ordinal));
        }

        await site.Finds("hva skjer i dag?", "Lesesirkel", "Svømming", "Sosial angst");
        await site.Finds("hamar i kveld", "Sosial angst", "Svømming");
        Assert.Equal(["Dette finnes nær Bergen"], HeadingsIn(await site.Ask("bergen i kveld")));
    }

    [Theory, OnDatabases]
    public async Task an_everyday_word_or_a_year_is_a_place_only_without_hits(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await site.Finds("ski", "Tur på ski");
        await site.Finds("ski hamar", "Tur på ski");
        await site.Finds("2030", "Planen for 2030");
        await site.Finds("lesesirkel 2030");
        await site.Finds("yoga stange", "Yoga og pust", "Yoga i skogen");
    }

    [Theory, OnDatabases]
    public async Task words_of_asking_are_dropped_and_unknown_words_are_not(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await site.Finds("Skogstua åpningstider", "Skogstua");
        await site.Finds("skogstua åpningstidre", "Skogstua");
        await site.Finds("er skogstua åpent på lørdag", "Skogstua");
        await site.Finds("hvor kan jeg få hjelp med angst?", "Sosial angst");
        await site.Finds("kvar finn eg noko om svevn", "Bedre søvn");
        await site.Finds("where can I find a self-help group", "Sosial angst");
        await site.Finds("kontakt", "Kontakt");
        await site.Finds("lesesirkel keramikk");
        await site.Finds("dansekurs");
    }

    [Theory, OnDatabases]
    public async Task a_word_without_hits_is_tried_as_parts_as_a_prefix_and_with_one_other_letter(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await site.Finds("pårørendegrupper", "Når noen ruser seg");
        await site.Finds("yogakurs bergen", "Rolig yoga");
        await site.Finds("turgruppe hamar", "Tur på ski");
        await site.Finds("svømme", "Svømming");
        Assert.Equal("Waffles and a walk", TitlesIn(await site.Ask("waffle walking"))[0]);
        await site.Finds("sosail angts", "Sosial angst");
        await site.Finds("joga bergn", "Rolig yoga");
        await site.Finds("rolgi joga bergn");
    }

    [Theory, OnDatabases]
    public async Task cafe_is_found_with_c_or_k(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await site.AddOffering("kompasset", "Mandagskafé", "sun");
        foreach (var question in new[] { "café tønsberg", "cafe", "kafe", "mandagscafé" })
        {
            await site.Finds(question, "Mandagskafé");
        }

        await site.AddOffering("regnbyen", "Café Regn", "sun");
        await site.FindsFirst("café tønsberg", "Mandagskafé");
        await site.FindsFirst("kafé bergen", "Café Regn");
        await site.Finds("en kaffe i tønsberg", "Mandagskafé");
    }

    [Theory, OnDatabases]
    public async Task corrections_come_only_from_titles_that_are_public_now(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await site.AddNews("regnbyen", "Takk", "Vi takker Gunnhild.");
        await site.AddNews("regnbyen", "Gunnhild slutter", publish: false);
        await site.Finds("gunhild");

        var id = await site.AddNews("regnbyen", "Gunnhild forteller");
        await site.Finds("gunhild", "Gunnhild forteller", "Takk");

        await site
            .Operator.Post($"/v1/updates/{id}/withdraw", new { reason = "Hun angrer" }, IfMatch.Any)
            .IsStatus(200);
        Assert.DoesNotContain("gunnhild", (await site.Ask("gunhild")).TextContent, StringComparison.OrdinalIgnoreCase);
    }

    [Theory, OnDatabases]
    public async Task the_page_names_its_search_and_links_to_the_literal_one(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        var page = await site.Ask("joga hamar tomorrow", "/en");
        var literal = await site.Open(page.QuerySelector(".searched a")!.GetAttribute("href")!);

        Assert.Equal("Results for ‘yoga’", HeadingsIn(page)[0]);
        Assert.Empty(TitlesIn(literal));
        await site.Finds("yoga «hamar»");
    }

    [Theory, OnDatabases]
    public async Task every_question_gets_the_same_card_first_and_is_never_told_that_nothing_fits(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        string[] questions = ["", "***", "yoga", "selvmord hamar", "tauet henger klart", "kurs bergen", "engstelig"];
        foreach (var question in questions)
        {
            var page = await site.Ask(question);
            var links = page.QuerySelectorAll("a").Select(it => it.GetAttribute("href"));

            Assert.Equal(["#hjelpetelefoner", "tel:113", "tel:112", "tel:116117", "tel:116123"], links.Take(5));
            Assert.Equal(["116 006", "116 111"], TextsIn(page, "#hjelpetelefoner a").Take(2));
            Assert.DoesNotMatch("(?i)ingen (treff|tilbud)|fant (ikke|ingen)", page.TextContent);
        }
    }

    [Theory, OnDatabases]
    public async Task a_crisis_lists_no_centre_twice(DatabaseKind kind)
    {
        var site = await sites.On(kind);

        var page = await site.Ask("selvmord hamar");

        var centres = page.QuerySelectorAll(".snow a[href^='/sentre/']").Select(it => it.GetAttribute("href")).ToList();
        Assert.NotEmpty(centres);
        Assert.Equal(centres.Distinct(), centres);
    }

    [Theory, OnDatabases]
    public async Task the_surroundings_name_a_missing_word_but_no_sentence_or_word_of_danger(DatabaseKind kind)
    {
        const string Sentence = ".around h2 + p";
        var site = await sites.On(kind);
        var sentence = Assert.Single(TextsIn(await site.Ask("padel bergen"), Sentence));
        Assert.Contains("kan hete noe annet", sentence, StringComparison.Ordinal);

        string[] others =
        [
            "bergen",
            "yoga bergen",
            "lesesirkel bergen",
            "selvmord bergen",
            "vold bergen",
            "tauet henger klart bergen",
        ];
        foreach (var question in others)
        {
            Assert.Empty(TextsIn(await site.Ask(question), Sentence));
        }
    }

    [Theory, OnDatabases]
    public async Task the_place_has_a_field_to_which_a_town_in_the_question_moves(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        var moved = await site.Open("/sok?q=yoga+i+bergen&sted=Hamar");
        var unknown = await site.Open("/sok?q=lesesirkel&sted=Xyzzyplugh");

        Assert.Equal(["Yoga i skogen", "Yoga og pust"], TitlesIn(await site.Open("/sok?q=joga&sted=2406")));
        Assert.Equal(["Tur på ski"], TitlesIn(await site.Open("/sok?q=ski&sted=Hamar")));
        Assert.Equal(["Rolig yoga"], TitlesIn(moved));
        Assert.Equal(["yoga", "Bergen"], moved.QuerySelectorAll("input").Select(it => it.GetAttribute("value")));
        Assert.StartsWith("Hvilket sted mener du?", TextsIn(unknown, "[role=status]")[0], StringComparison.Ordinal);
        Assert.Equal(["I dag kl. 13 · Hamar"], TextsIn(unknown, ".found h3 + p"));
    }

    [Theory, OnDatabases]
    public async Task everything_else_near_the_place_follows_the_hits_or_else_the_remote_offerings(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        var near = await site.Ask("svømming elverum");
        var far = await site.Open("/sok?sted=Kirkenes");

        Assert.Equal(["Treff på «svømming»", "Dette finnes nær Elverum"], HeadingsIn(near));
        Assert.Equal(
            ["Yoga i skogen", "Lesesirkel", "Sosial angst", "Tur på ski", "Sorg og savn", "Yoga og pust"],
            TextsIn(near, ".around .hits h3")
        );
        Assert.Equal(["Nærmest Kirkenes"], HeadingsIn(far));
        Assert.Equal(["Sorg på video"], TextsIn(far, ".around .hits h3"));
        Assert.Equal(3, TextsIn(far, ".doors li").Length);
    }

    [Theory, OnDatabases]
    public async Task the_api_gains_kinds_and_audiences_and_reads_no_question(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        foreach (var words in new[] { "sjølvhjelpsgruppe", "pårørende", "course" })
        {
            Assert.Single((await site.Public.Get($"/v1/search?q={words}")).Items);
        }

        foreach (var words in new[] { "yoga hamar", "yoga tirsdag", "joga", "pårørendegruppe", "solsiden telefon" })
        {
            Assert.Empty((await site.Public.Get($"/v1/search?q={words}")).Items);
        }
    }

    [Theory, OnDatabases]
    public async Task both_lists_continue_without_gaps_or_repeats(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        await Task.WhenAll(Enumerable.Range(0, 21).Select(it => site.AddOffering("kompasset", $"Bingo {it}", "sun")));
        await Task.WhenAll(Enumerable.Range(21, 31).Select(it => site.AddNews("kompasset", $"Bingo {it}")));

        var first = await site.Ask("bingo tønsberg");
        var later = await Task.WhenAll(
            first.QuerySelectorAll("a[rel=next]").Select(it => site.Open(it.GetAttribute("href")!))
        );

        Assert.Equal(2, later.Length);
        Assert.Equal(
            Enumerable.Range(0, 52).Select(it => $"Bingo {it}").Order(StringComparer.Ordinal),
            later.Prepend(first).SelectMany(TitlesIn).Order(StringComparer.Ordinal)
        );
    }

    [Theory, OnDatabases]
    public async Task the_longest_and_the_hardest_questions_need_at_most_five_times_the_searches_of_an_ordinary_one(
        DatabaseKind kind
    )
    {
        var site = await sites.On(kind);
        var ordinary = await site.CountIndexSearches("lesesirkel i hamar");
        string[] questions =
        [
            string.Join(' ', Enumerable.Range(1950, 40)),
            string.Concat(Enumerable.Repeat("joga ski ", 22)),
            new string('a', 200),
            "velkommen åpen gruppe sosail angts stange mandag tirsdag onsdag torsdag fredag",
            "angst sorg pårørende svømme joga hamar",
            "mannen sønnen mamma broren drikker gjeld søvnløs trist unge eldre kvinner online hamar",
        ];

        foreach (var question in questions)
        {
            Assert.InRange(await site.CountIndexSearches(question), 1, 5 * ordinary);
        }
    }

    [Theory, OnDatabases]
    public async Task a_closed_day_on_the_centres_page_names_a_listed_activity_in_the_house(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        foreach (var listed in new[] { true, false })
        {
            var market = new
            {
                owner = "solsiden",
                kind = "gathering",
                format = "physical",
                access = "walk-in",
                title = listed ? "Loppemarked" : "Privat",
                starts = "2026-11-07T12:00",
                ends = "2026-11-07T15:00",
                location = new { kind = "house", centre = "solsiden" },
                publish = true,
                listed,
            };
            await site.Operator.Post("/v1/activities", market).IsStatus(201);
        }

        var days = (await site.Open("/sentre/solsiden")).QuerySelectorAll("#fram dd");

        Assert.StartsWith("Stengt", days[4].TextContent, StringComparison.Ordinal);
        Assert.Equal(["Loppemarked, 12–15. Bare kom"], TextsIn(days[4], "p"));
        Assert.Equal("Stengt", days[5].TextContent);
    }

    [Theory, OnDatabases]
    public async Task a_filtered_week_omits_its_empty_days(DatabaseKind kind)
    {
        var site = await sites.On(kind);
        Assert.Equal(["Mandag 9. november"], TextsIn(await site.Open("/tilbud?hva=parorende"), ".days h3"));
    }
}
