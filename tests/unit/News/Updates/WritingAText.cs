using System.Globalization;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Tests.Updates;

public class WritingAText
{
    [Fact]
    public void the_hash_of_a_title_and_body_has_the_known_value() =>
        Assert.Equal(
            "11f3d4a3bc802e8384068f7910ad33bb3f32d2e9d423cf5c0c3480a29dfe75ec",
            StoredTextFactory.Hash("Tittel", "Tekst")
        );

    [Fact]
    public void composed_and_decomposed_letters_give_different_hashes() =>
        Assert.NotEqual(StoredTextFactory.Hash("\u00c5pen", ""), StoredTextFactory.Hash("A\u030apen", ""));

    [Fact]
    public void moving_the_boundary_between_title_and_body_changes_the_hash() =>
        Assert.Equal(
            4,
            new[] { ("", "a\nb\nc"), ("a", "\nb\nc"), ("a\nb", "c"), ("a\nb\nc", "") }
                .Select(it => StoredTextFactory.Hash(it.Item1, it.Item2))
                .Distinct()
                .Count()
        );

    [Fact]
    public void the_title_and_body_keep_their_markdown_unchanged() =>
        Assert.Equal(
            ("*Tittel*", "**Tekst**"),
            (
                StoredTextFactory.ToStored("*Tittel*", "**Tekst**").Title,
                StoredTextFactory.ToStored("*Tittel*", "**Tekst**").Body
            )
        );

    [Theory]
    [InlineData("", "")]
    [InlineData("Velkommen!", "Velkommen!")]
    [InlineData(
        "# Overskrift\n\nFørste **avsnitt** med [lenke](https://example.org).",
        "Overskrift. Første avsnitt med lenke."
    )]
    [InlineData("- en\n- to\n", "en. to")]
    [InlineData("Bilde: ![katt](katt.png)", "Bilde: katt")]
    [InlineData("a\n\n\n  b\t c", "a b c")]
    [InlineData("Før <b>midt</b> etter", "Før midt etter")]
    [InlineData("<script>alert(1)</script>", "")]
    [InlineData("1 &lt; 2 &amp; 3", "1 < 2 & 3")]
    [InlineData("`kode`", "kode")]
    public void the_summary_is_the_body_as_plain_text(string body, string summary) =>
        Assert.Equal(summary, StoredTextFactory.Summarise(body));

    [Theory]
    [InlineData("- 5. januar: Kafé\n- ~~12. januar: Bowling~~ AVLYST\n- 19. januar: Kino", "5. januar: Kafé. …")]
    [InlineData("Velkommen!\n\nVi møtes ~~ikke~~ på tirsdag.", "Velkommen! …")]
    [InlineData("1. Kafé\n\n2. ~~Bowling~~ avlyst\n\n3. Kino", "1. Kafé …")]
    [InlineData("| Mandag | Kafé |\n|---|---|\n| Tirsdag | ~~Tur~~ |\n| Onsdag | Kino |", "Mandag Kafé …")]
    [InlineData("<p>Kafé<br><S>Tur</S> utsatt</p>", "Kafé …")]
    [InlineData("~~Tur på fredag~~ AVLYST\n\nKafé som vanlig.", "")]
    [InlineData("Det kom ~20 stykker. Skriv `~~slik~~`.", "Det kom ~20 stykker. Skriv ~~slik~~.")]
    public void a_summary_ends_before_the_first_line_with_struck_out_words(string body, string summary)
    {
        Assert.Equal(summary, StoredTextFactory.Summarise(body));
        Assert.Equal(summary, StoredTextFactory.ToSearchable("Program", body).Summary);
    }

    [Fact]
    public void a_summary_omits_a_struck_out_passage_that_ends_after_4000_characters()
    {
        var passage = string.Join(' ', Enumerable.Repeat("avlyst", 700));

        Assert.Equal("Velkommen! …", StoredTextFactory.Summarise($"Velkommen!\n\n~~{passage}~~"));
    }

    [Fact]
    public void a_summary_of_280_characters_is_not_cut() =>
        Assert.Equal(280, StoredTextFactory.Summarise(new string('a', 280)).Length);

    [Fact]
    public void a_summary_above_280_characters_is_cut_with_an_ellipsis() =>
        Assert.Equal(new string('a', 279) + "…", StoredTextFactory.Summarise(new string('a', 281)));

    [Fact]
    public void a_long_summary_is_cut_between_words()
    {
        var summary = StoredTextFactory.Summarise(string.Join(' ', Enumerable.Repeat("senter", 100)));
        Assert.EndsWith(" senter…", summary, StringComparison.Ordinal);
    }

    [Fact]
    public void a_summary_is_cut_inside_a_word_longer_than_half_the_limit()
    {
        var summary = StoredTextFactory.Summarise("kort " + new string('a', 400));
        Assert.Equal(280, summary.Length);
    }

    [Theory]
    [InlineData("👩‍👩‍👧‍👦")]
    [InlineData("🇳🇴")]
    [InlineData("e\u0301")]
    [InlineData("𝔸")]
    public void a_summary_is_never_cut_inside_a_character(string character)
    {
        for (var before = 0; before < 12; before++)
        {
            var summary = StoredTextFactory.Summarise(
                new string('x', before) + string.Concat(Enumerable.Repeat(character, 300))
            );
            var characters = StringInfo.ParseCombiningCharacters(summary).Length;
            Assert.Equal(before + ((summary.Length - before - 1) / character.Length) + 1, characters);
            Assert.True(summary.Length <= 280);
        }
    }

    [Fact]
    public void a_very_long_body_gets_a_summary_from_its_beginning() =>
        Assert.StartsWith(
            "ord ord",
            StoredTextFactory.Summarise(string.Concat(Enumerable.Repeat("ord ", 50_000))),
            StringComparison.Ordinal
        );

    [Theory]
    [InlineData(">")]
    [InlineData("- ")]
    [InlineData("[")]
    [InlineData("*a ")]
    [InlineData("<b>")]
    public void a_deeply_nested_body_still_gets_a_summary(string nesting) =>
        Assert.True(
            StoredTextFactory.ToStored("Tittel", string.Concat(Enumerable.Repeat(nesting, 20_000))).Summary.Length
                <= 280
        );
}
