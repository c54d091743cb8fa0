using NetworkBackend.Places;
using NetworkBackend.SiteSearch;

namespace NetworkBackend.Tests.SiteSearch;

public class ReadingNeeds
{
    [Theory]
    [InlineData("flashbacks", "trauma")]
    [InlineData("eg søv ikkje", "sleep")]
    [InlineData("sovnlos", "sleep")]
    [InlineData("ingen steder å sove i natt", "housing")]
    [InlineData("nowhere to sleep", "housing")]
    [InlineData("I have debts", "money and debt")]
    [InlineData("spillegjeld", "gambling | money and debt")]
    [InlineData("drikke kaffe", "coffee and cafés")]
    [InlineData("et lite og enkelt lokale", "")]
    [InlineData("mistet lommeboka og fant ikke mannen", "family and friends")]
    [InlineData("women", "women")]
    [InlineData("angst hos unge", "anxiety")]
    [InlineData("sosialangst og gjeld", "anxiety | money and debt")]
    [InlineData("jeg sprakk", "drugs and addiction")]
    [InlineData("noe som skjer", "")]
    [InlineData("slutte med hasj", "cannabis | drugs and addiction")]
    [InlineData("broren min tok livet sitt", "grief")]
    public void a_question_names_the_needs_whose_offerings_are_listed(string question, string needs) =>
        Assert.Equal(needs, string.Join(" | ", Read(question).Sought.Select(it => it.Name.English)));

    [Theory]
    [InlineData("samboeren ruser seg", true)]
    [InlineData("min gamle far er deprimert", true)]
    [InlineData("worried about my daughter", true)]
    [InlineData("kafé for pårørende", true)]
    [InlineData("mannen min er død", false)]
    [InlineData("kjæresten er voldelig", false)]
    [InlineData("faren min misbrukte meg", false)]
    [InlineData("my husband threatens me", false)]
    [InlineData("fotball med broren min", false)]
    [InlineData("jeg er mamma og har angst", false)]
    [InlineData("is it far to walk", false)]
    public void only_a_question_about_another_persons_trouble_is_a_relatives(string question, bool isRelative) =>
        Assert.Equal(isRelative, Read(question).IsRelativeAsking);

    [Theory]
    [InlineData("han blir sint og jeg er redd", "violence and abuse")]
    [InlineData("redd for mannen min", "violence and abuse")]
    [InlineData("eksen står utenfor og sier han skal drepe meg", "violence and abuse")]
    [InlineData("pappa er sint og slår mamma", "violence and abuse")]
    [InlineData("my boyfriend is angry and I am scared", "violence and abuse")]
    [InlineData("samboeren drikker og blir voldelig", "violence and abuse")]
    [InlineData("jeg er redd når han drikker", "family and friends | violence and abuse")]
    [InlineData("jeg er redd for datteren min", "family and friends | violence and abuse")]
    [InlineData("my boyfriend hit me", "violence and abuse")]
    [InlineData("my husband is angry and it scares me", "violence and abuse")]
    [InlineData("my wife hurt her knee", "family and friends")]
    [InlineData("sønnen min truer med selvmord", "family and friends")]
    [InlineData("jeg er redd hele tiden", "anxiety")]
    [InlineData("redd for mitt eget sinne", "anxiety | anger")]
    [InlineData("datteren min er redd", "family and friends | anxiety")]
    [InlineData("sønnen min vil drepe seg", "family and friends")]
    [InlineData("kjæresten slo opp", "separation and divorce")]
    public void violence_or_fear_of_somebody_gives_only_the_needs_of_the_exposed(string question, string needs) =>
        Assert.Equal(needs, string.Join(" | ", Read(question).Sought.Select(it => it.Name.English)));

    /// <summary>A word of a need is never taken for a place.</summary>
    [Fact]
    public void no_need_hides_a_place()
    {
        var names = PlaceList.Instance.Places.Select(it => it.Name);

        Assert.All(names, name => Assert.Empty(Read(name).Mentions));
    }

    [Fact]
    public void every_typed_word_is_spelt_as_questions_are_split()
    {
        var words = Need.All.SelectMany(it => it.Typed).SelectMany(it => it.Spellings).Select(it => it[0].Trim('*'));

        Assert.All(words, word => Assert.Equal(word, Assert.Single(QuestionWord.Split(word)).Key));
    }

    private static AskedNeeds Read(string question) => AskedNeeds.Read(QuestionWord.Split(question));
}
