using NetworkBackend.Formats.WordForms;
using NetworkBackend.Shared.Search;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Search;

/// <summary>What the words of a text are, and where.</summary>
public class TakingATextApart
{
    [Theory]
    [InlineData("Åpent HUS i Hamar!", "åpent hus i hamar")]
    [InlineData("A\u030Apent", "åpent")]
    [InlineData("e-post og E‑POST", "e post epost og e post epost")]
    [InlineData("RBS-ene", "rbs ene rbsene")]
    [InlineData("rus- og psykiatri", "rus og psykiatri")]
    [InlineData("og/eller", "og eller")]
    [InlineData("Dean's l’Oréal 'sitat'", "deans loréal sitat")]
    [InlineData("bruker\u00ADmed\u200Bvirkning", "brukermedvirkning")]
    [InlineData("ﬁlm ｆｉｌｍ 𝐟𝐢𝐥𝐦", "film film film")]
    [InlineData("👩‍⚕️kurs🎶", "kurs")]
    [InlineData("2026-03-01 kl. 9.30", "2026 03 01 20260301 kl 9 30")]
    [InlineData("č đ ŋ š ž á ŧ", "č đ ŋ š ž á ŧ")]
    [InlineData("\uD83D alene \uDE00", "alene")]
    [InlineData("--- *** ...", "")]
    public void a_text_is_split_into_normalised_search_words(string text, string words) =>
        Assert.Equal(words, string.Join(' ', SearchWords.Split(text).Select(it => it.Word)));

    [Fact]
    public void each_search_word_has_its_position_in_the_text()
    {
        const string text = "Les e-posten: «Åpent\u00AD hus» i dag.";
        Assert.Equal(
            ["Les", "e", "posten", "e-posten", "Åpent", "hus", "i", "dag"],
            SearchWords.Split(text).Select(it => text.Substring(it.Start, it.Length).TrimEnd('\u00AD'))
        );
    }

    [Fact]
    public void an_overlong_word_is_truncated_to_the_maximum_length() =>
        Assert.Equal(
            new string('a', SearchWords.MaxWordLength),
            Assert.Single(SearchWords.Split(new string('a', 1_000_000))).Word
        );

    [Fact]
    public void random_text_gives_lower_case_words_with_valid_positions_and_lengths()
    {
        Random random = new(20261123);
        string[] pieces =
        [
            "a",
            "Å",
            "\u030A",
            "-",
            "'",
            "\u00AD",
            " ",
            "😀",
            "\uD83D",
            "ﬁ",
            "9",
            "中",
            "\n",
            "x",
            "İ",
            "ß",
            "ǅ",
            "\u200D",
        ];
        for (var i = 0; i < 20_000; i++)
        {
            var text = string.Concat(
                Enumerable.Range(0, random.Next(12)).Select(_ => pieces[random.Next(pieces.Length)])
            );
            foreach (var word in SearchWords.Split(text))
            {
                Assert.InRange(word.Start + word.Length, word.Start + 1, text.Length);
                Assert.True(word.Word.Length is > 0 and <= SearchWords.MaxWordLength, text);
                Assert.Equal(word.Word, word.Word.ToLowerInvariant());
            }
        }
    }

    [Theory]
    [InlineData("t", "høring", "thxf8xring")]
    [InlineData("b", "xyz9", "bx78xyz9")]
    public void search_terms_are_encoded_in_ascii_letters_and_digits(string what, string word, string term) =>
        Assert.Equal(term, SearchTerms.EncodeTerm(what[0], word));

    [Fact, Trait("Size", "rest")]
    public void the_terms_of_a_huge_text_stay_within_the_databases_size_limit()
    {
        var count = Trials.Size(8_000, 40_000, 40_000);
        var words = string.Join(' ', Enumerable.Range(0, count).Select(i => $"中{i:x}文字"));
        Assert.InRange(
            SearchTerms.TermsOfTitleAndText("Tittel", words).Split(' ').Distinct().Sum(it => it.Length + 8),
            100_000,
            180_100
        );
    }
}
