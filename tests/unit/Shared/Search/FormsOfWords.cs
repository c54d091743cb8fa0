using NetworkBackend.Formats.WordForms;

namespace NetworkBackend.Tests.Search;

/// <summary>Which words of a text fit a word that is looked for.</summary>
public class FormsOfWords
{
    [Theory]
    [InlineData("høringssvaret", "høringssvar")]
    [InlineData("høringssvar", "høringssvarene")]
    [InlineData("høringssvar", "høyringssvara")]
    [InlineData("brukermedverknad", "brukermedvirkning")]
    [InlineData("brukarmedverknad", "brukermedvirkningen")]
    [InlineData("brukermedvirkning", "brukarmedverknaden")]
    [InlineData("styrt", "brukerstyrte")]
    [InlineData("brukarstyrt", "brukerstyrte")]
    [InlineData("svar", "høringssvarene")]
    [InlineData("medvirkning", "brukermedvirkning")]
    [InlineData("brukermedvirkning", "brukermedvirkningsutvalget")]
    [InlineData("senteret", "recoverysenter")]
    [InlineData("bruker", "brukerne")]
    [InlineData("brukere", "bruker")]
    [InlineData("kvinner", "kvinna")]
    [InlineData("bøker", "boken")]
    [InlineData("artikler", "artikkelen")]
    [InlineData("kunstneren", "kunstnere")]
    [InlineData("digitalt", "digitale")]
    [InlineData("arrangerte", "arrangerer")]
    [InlineData("opplevelser", "opplevinga")]
    [InlineData("horing", "høringen")]
    [InlineData("hoyring", "høring")]
    [InlineData("sjoen", "sjøen")]
    [InlineData("aarsmoete", "årsmøte")]
    [InlineData("arsmote", "årsmøte")]
    [InlineData("høring", "horingen")]
    [InlineData("horingssvar", "høringssvar")]
    [InlineData("horingssvaret", "høringssvarene")]
    [InlineData("hoeringssvar", "høringssvar")]
    [InlineData("hoyringssvar", "høringssvar")]
    [InlineData("ungdomsrad", "ungdomsrådet")]
    [InlineData("arsmotepapirer", "årsmøtepapirene")]
    [InlineData("konferansar", "konferanse")]
    [InlineData("konferanse", "konferansane")]
    [InlineData("samtalar", "samtalen")]
    [InlineData("avtalar", "samarbeidsavtale")]
    [InlineData("dearvvasvuohta", "dearvvašvuohta")]
    public void a_query_matches_inflections_compounds_and_nynorsk_forms_of_a_word(string query, string text) =>
        Assert.True(Fits(query, text));

    [Theory]
    [InlineData("brukerstyrt", "bruker")]
    [InlineData("brukerråd", "råd")]
    [InlineData("råd", "rad")]
    [InlineData("hår", "har")]
    [InlineData("brukerrad", "råd")]
    [InlineData("barnemat", "barnemåte")]
    [InlineData("styre", "styrte")]
    [InlineData("leder", "leddet")]
    [InlineData("rus", "russ")]
    [InlineData("ro", "rom")]
    [InlineData("møter", "motet")]
    [InlineData("mat", "matros")]
    [InlineData("rest", "restaurant")]
    [InlineData("for", "forening")]
    [InlineData("søster", "øst")]
    [InlineData("rus", "rusten")]
    [InlineData("tale", "avtalen")]
    [InlineData("hage", "hagle")]
    [InlineData("kvinne", "kvinnelig")]
    [InlineData("dag", "dagmar")]
    [InlineData("tur", "turist")]
    [InlineData("978", "1797813225")]
    [InlineData("123", "48123456")]
    [InlineData("123", "0123")]
    public void a_query_does_not_match_a_similar_but_unrelated_word(string query, string text) =>
        Assert.False(Fits(query, text));

    [Theory]
    [InlineData("brukermedvirkningsutvalget", "bruker medvirkning utvalg")]
    [InlineData("høringssvarene", "høring svar")]
    [InlineData("barnehageplass", "barnehage plass")]
    [InlineData("høyringsfrist", "høring frist")]
    [InlineData("restaurant", "")]
    [InlineData("matros", "")]
    [InlineData("forening", "")]
    [InlineData("senterleder", "senter leder")]
    [InlineData("rusomsorg", "rus omsorg")]
    public void a_compound_is_split_only_where_every_part_is_a_word(string word, string parts) =>
        Assert.Equal(parts, string.Join(' ', Compounds.SplitIntoKnownWords(word)));

    [Theory]
    [InlineData("")]
    [InlineData("a")]
    [InlineData("1234567890")]
    [InlineData("中文字符中文字符")]
    public void every_word_matches_itself(string word) => Assert.True(Fits(word, word));

    private static bool Fits(string query, string text) =>
        WordForms.ForQueryWord(query).Intersect(WordForms.ForTextWord(text)).Any()
        || WordForms.PlainSpellings(query).Contains(text);
}
