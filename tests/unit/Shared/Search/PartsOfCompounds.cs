using System.Globalization;
using NetworkBackend.Formats.WordForms;
using NetworkBackend.Tests.Faults;
using Xunit.Abstractions;

namespace NetworkBackend.Tests.Search;

/// <summary>
/// Compounds that no list has are found by their parts, and words that only look like compounds are not.
/// </summary>
public class PartsOfCompounds(ITestOutputHelper output)
{
    private const double MinRecall = 0.92;

    /// <summary>Of the look-alikes, which were chosen because they mislead.</summary>
    private const double MaxWrongShare = 0.10;

    [Fact]
    public void recall_for_parts_of_everyday_compounds_meets_its_threshold()
    {
        var asked = Corpus.Compounds.SelectMany(it => it.Parts.Select(part => (it.Word, Part: part))).ToArray();
        var missed = asked.Where(it => !Fits(it.Part, it.Word)).Select(it => $"{it.Word}:{it.Part}").ToArray();
        var recall = 1 - ((double)missed.Length / asked.Length);
        Say(
            $"{Corpus.Compounds.Length} everyday compounds, {asked.Length} parts: recall {recall.ToString("P1", CultureInfo.InvariantCulture)}; misses {string.Join(' ', missed)}"
        );
        Assert.True(Corpus.Compounds.Length >= 200);
        Assert.True(recall >= MinRecall, $"recall {recall}");
    }

    [Fact]
    public void look_alike_substrings_rarely_match_as_compound_parts()
    {
        var asked = Corpus.LookAlikes.SelectMany(it => it.Parts.Select(part => (it.Word, Part: part))).ToArray();
        var wrong = asked.Where(it => Fits(it.Part, it.Word)).Select(it => $"{it.Word}:{it.Part}").ToArray();
        Say($"{asked.Length} look-alikes: {wrong.Length} found by mistake: {string.Join(' ', wrong)}");
        Assert.True(wrong.Length <= MaxWrongShare * asked.Length, $"{wrong.Length} of {asked.Length}");
    }

    [Fact]
    public void no_test_compound_is_in_the_lexicon() =>
        Assert.All(Corpus.Compounds, it => Assert.DoesNotContain(it.Word, Lexicon.CanonicalWordsByForm.Keys));

    [Theory]
    [InlineData("møte", "årsmøtet")]
    [InlineData("turer", "fjellturene")]
    [InlineData("kake", "eplekaker")]
    [InlineData("kaker", "eplekake")]
    [InlineData("kveld", "strikkekvelden")]
    [InlineData("dugnad", "dugnadsgjengen")]
    [InlineData("båt", "båtturen")]
    [InlineData("bat", "båtturen")]
    [InlineData("kaker", "kake")]
    [InlineData("rom", "rommet")]
    [InlineData("möte", "møtet")]
    [InlineData("ide", "idé")]
    [InlineData("idé", "ide")]
    [InlineData("årsmote", "årsmøte")]
    [InlineData("blåbærtur", "blaabaertur")]
    [InlineData("blåbærtur", "blabaertur")]
    [InlineData("blaabaertur", "blåbærturen")]
    [InlineData("groet", "julegrøt")]
    [InlineData("aaker", "potetåker")]
    public void a_compound_part_matches_in_any_inflection_and_spelling(string query, string text) =>
        Assert.True(Fits(query, text));

    [Theory]
    [InlineData("")]
    [InlineData("a")]
    [InlineData("abcd")]
    [InlineData("aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa")]
    [InlineData("中文字符中文字符")]
    [InlineData("2027mars")]
    public void the_parts_of_a_split_word_concatenate_to_the_word(string word) =>
        Assert.Equal(word, string.Concat(CompoundSplitter.Split(word)));

    private static bool Fits(string query, string text) =>
        WordForms.ForQueryWord(query).Intersect(WordForms.ForTextWord(text)).Any()
        || WordForms.PlainSpellings(query).Contains(text);

    private void Say(string line)
    {
        output.WriteLine(line);
        Trials.Note($"search: {line}");
    }
}
