using NetworkBackend.CrisisHelp;

namespace NetworkBackend.Tests.CrisisHelp;

public class FindingHelp
{
    [Theory]
    [InlineData("krise", "113")]
    [InlineData("selvmord", "113")]
    [InlineData("Selvmordstanker", "113")]
    [InlineData("selvmodr", "113")]
    [InlineData("sjolvmord", "113")]
    [InlineData("jeg vil ikke leve lenger", "113")]
    [InlineData("alle hadde hatt det bedre uten meg", "113")]
    [InlineData("jeg vil bare sovne og ikke våkne igjen", "113")]
    [InlineData("har spilt bort alt og ser ingen utvei", "113")]
    [InlineData("eg vil gjere slutt på alt", "113")]
    [InlineData("det er ingen vits i å leve", "113")]
    [InlineData("they would be better off without me", "113")]
    [InlineData("116 123", "113")]
    [InlineData("rus", "/sentre")]
    [InlineData("rusproblemer", "/sentre")]
    [InlineData("alkohol", "/sentre")]
    [InlineData("alkoholproblem", "/sentre")]
    [InlineData("henvisning", "/sentre")]
    [InlineData("tilvising", "/sentre")]
    [InlineData("pårørende", "/sentre")]
    [InlineData("parorende", "/sentre")]
    [InlineData("angst", "116 123")]
    [InlineData("depresjonen", "116 123")]
    [InlineData("einsam", "116 123")]
    [InlineData("legevakt", "116 117")]
    [
        InlineData("crisis", "113"),
        InlineData("suicidal thoughts", "113"),
        InlineData("I want to die", "113"),
        InlineData("self-harm", "113")
    ]
    [
        InlineData("I don't want to live", "113"),
        InlineData("I can’t go on", "113"),
        InlineData("sucide", "113"),
        InlineData("overdosed", "113")
    ]
    [
        InlineData("drugs", "/sentre"),
        InlineData("addiction", "/sentre"),
        InlineData("alcoholic", "/sentre"),
        InlineData("I feel lonely", "116 123")
    ]
    [InlineData("someone to talk to", "116 123"), InlineData("hearing voices", "116 117")]
    public void a_help_word_gives_its_help_line_or_page_first(string typed, string target) =>
        Assert.Equal(
            target,
            HelpWordMatches.FindHelpForSearchText(typed, DefaultHelpWords.All).FirstOrDefault()?.Target
        );

    [Theory]
    [InlineData("årsmøte")]
    [InlineData("høringssvar 2026")]
    [InlineData("kurs")]
    [InlineData("annual report"), InlineData("rapport"), InlineData("referat"), InlineData("walking group")]
    [InlineData("brukermedvirkning")]
    [InlineData("")]
    [InlineData("*")]
    public void an_ordinary_search_gives_no_help_results(string typed) =>
        Assert.Empty(HelpWordMatches.FindHelpForSearchText(typed, DefaultHelpWords.All));

    [Theory]
    [InlineData("dattera mi kutter seg", true)]
    [InlineData("han truer henne", true)]
    [InlineData("pappa slår mamma", true)]
    [InlineData("my friend wants to kill herself", true)]
    [InlineData("he talks about ending, will take his life", true)]
    [InlineData("hun vakner ikke, får ikke liv i henne", true)]
    [InlineData("kompisen min har tatt for mye og svarer ikke", true)]
    [InlineData("mannen min slår barnet vårt", true)]
    [InlineData("faren min truer mora mi", true)]
    [InlineData("my husband hits the kids", true)]
    [InlineData("hjertet slår fort", false)]
    [InlineData("mannen min drikker for mye", false)]
    [InlineData("våkner om natta og får ikke sove", false)]
    [InlineData("broren min ruser seg", false)]
    [InlineData("et sted å henge", false)]
    public void a_crisis_can_be_somebody_elses(string typed, bool isCrisis) =>
        Assert.Equal(isCrisis, HelpWordMatches.IsCrisis(typed));

    [Theory]
    [InlineData("har tatt alle pillene mine", true)]
    [InlineData("barnet mitt har spist tablettene mine", true)]
    [InlineData("I took all my pills", true)]
    [InlineData("venninna mi sier hun skal hoppe fra brua", true)]
    [InlineData("har skrevet avskjedsbrev", true)]
    [InlineData("je vil itte leva lenger", true)]
    [InlineData("æ orker itj meir", true)]
    [InlineData("mann slå meg", true)]
    [InlineData("vil slutte med piller", false)]
    [InlineData("hoppe tau", false)]
    [InlineData("et sted å slå seg ned", false)]
    [InlineData("æ får itj sove", false)]
    public void a_crisis_is_recognised_in_dialect_and_by_what_was_done(string typed, bool isCrisis) =>
        Assert.Equal(isCrisis, HelpWordMatches.IsCrisis(typed));

    [Fact]
    public void a_custom_list_of_help_words_replaces_the_default_list()
    {
        HelpEntry own = new(["kaffe"], [new(HelpKind.Centre, "sagatun", "")]);
        Assert.Equal("sagatun", Assert.Single(HelpWordMatches.FindHelpForSearchText("kaffe", [own])).Target);
        Assert.Empty(HelpWordMatches.FindHelpForSearchText("alkohol", [own]));
    }

    /// <summary>Nobody can take the help numbers away from somebody in a crisis, not by mistake either.</summary>
    [Fact]
    public void crisis_words_give_the_emergency_numbers_even_with_an_empty_list() =>
        Assert.Equal(
            ["113", "116 117", "116 123"],
            HelpWordMatches.FindHelpForSearchText("selvmord", []).Select(it => it.Target)
        );

    [Fact]
    public void default_help_texts_with_bokmal_only_words_have_a_nynorsk_version() =>
        Assert.All(
            DefaultHelpWords
                .All.SelectMany(it => it.LeadsTo)
                .Where(target =>
                    target.Text.Contains("ikke", StringComparison.Ordinal)
                    || target.Text.Contains("Hele", StringComparison.Ordinal)
                ),
            it => Assert.NotNull(it.TextInNynorsk)
        );

    [Fact]
    public void stored_default_help_gets_its_english_translation_but_edited_help_does_not()
    {
        var storedTarget = DefaultHelpWords.Crisis.LeadsTo[2] with { TitleInEnglish = null, TextInEnglish = null };

        Assert.Equal("Someone to talk to", DefaultHelpWords.WithEnglishTexts(storedTarget).TitleInEnglish);
        Assert.Null(DefaultHelpWords.WithEnglishTexts(storedTarget with { Text = "Bare på hverdager." }).TextInEnglish);
    }
}
