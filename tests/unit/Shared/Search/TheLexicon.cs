using NetworkBackend.Formats.WordForms;

namespace NetworkBackend.Tests.Search;

/// <summary>The files of words: each word and each form of it has one meaning.</summary>
public class TheLexicon
{
    [Fact]
    public void each_word_form_appears_on_only_one_line()
    {
        var twice = Lexicon
            .ReadLines("lexicon.txt")
            .SelectMany(line =>
                Lexicon.ParseEntries(line).SelectMany(it => it.Forms).Distinct().Select(form => (form, line))
            )
            .GroupBy(it => it.form)
            .Where(it => it.Count() > 1);
        Assert.Empty(twice.Select(it => $"{it.Key}: {string.Join(", ", it.Select(one => one.line))}"));
    }

    [Fact]
    public void every_lexicon_entry_and_stop_word_is_a_single_normalised_word() =>
        Assert.All(Lexicon.CanonicalWordsByForm.Keys.Concat(Lexicon.StopWords), it =>
            Assert.Equal(it, Assert.Single(SearchWords.Split(it)).Word)
        );

    [Fact]
    public void no_lexicon_word_is_also_a_stop_word() =>
        Assert.Empty(Lexicon.CanonicalWordsByForm.Keys.Intersect(Lexicon.StopWords));
}
