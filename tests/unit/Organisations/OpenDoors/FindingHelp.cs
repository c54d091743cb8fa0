using NetworkBackend.OpenDoors;
using NetworkBackend.OpenDoors.HelpWords;

namespace NetworkBackend.Tests.OpenDoors;

public class FindingHelp
{
    [Theory]
    [InlineData("krise", "113")]
    [InlineData("selvmord", "113")]
    [InlineData("Selvmordstanker", "113")]
    [InlineData("selvmodr", "113")]
    [InlineData("sjolvmord", "113")]
    [InlineData("jeg vil ikke leve lenger", "113")]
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
    public void gives_help_or_a_place_first(string typed, string target) =>
        Assert.Equal(target, HelpWordMatches.FindTargets(typed, DefaultHelpWords.All).FirstOrDefault()?.Target);

    [Theory]
    [InlineData("årsmøte")]
    [InlineData("høringssvar 2026")]
    [InlineData("kurs")]
    [InlineData("annual report"), InlineData("rapport"), InlineData("referat"), InlineData("walking group")]
    [InlineData("brukermedvirkning")]
    [InlineData("")]
    [InlineData("*")]
    public void leaves_other_searches_alone(string typed) =>
        Assert.Empty(HelpWordMatches.FindTargets(typed, DefaultHelpWords.All));

    [Fact]
    public void follows_the_centres_own_words()
    {
        HelpEntry own = new(["kaffe"], [new(HelpKind.Centre, "sagatun", "")]);
        Assert.Equal("sagatun", Assert.Single(HelpWordMatches.FindTargets("kaffe", [own])).Target);
        Assert.Empty(HelpWordMatches.FindTargets("alkohol", [own]));
    }

    /// <summary>Nobody can take the help numbers away from somebody in a crisis, not by mistake either.</summary>
    [Fact]
    public void keeps_the_help_numbers_for_words_of_crisis() =>
        Assert.Equal(["113", "116 117", "116 123"], HelpWordMatches.FindTargets("selvmord", []).Select(it => it.Target));

    [Fact]
    public void says_everything_in_both_languages() =>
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
    public void translates_standard_help_that_was_stored_without_english_but_no_other()
    {
        var stored = DefaultHelpWords.Crisis.LeadsTo[2] with { TitleInEnglish = null, TextInEnglish = null };

        Assert.Equal("Someone to talk to", DefaultHelpWords.WithEnglishTexts(stored).TitleInEnglish);
        Assert.Null(DefaultHelpWords.WithEnglishTexts(stored with { Text = "Bare på hverdager." }).TextInEnglish);
    }
}
