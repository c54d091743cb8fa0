using System.Globalization;
using System.Text;
using NetworkBackend.Api.CalendarFeeds;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.CalendarFeeds.Files;

[Trait("Size", "rest")]
public class WritingLines
{
    private const int MaxOctets = 75;

    // csharpier-ignore
    private static readonly string[] pieces =
    [
        "a", "b", "n", "N", " ", "  ", "\\", "\\n", ",", ";", ":", "\"", "\r\n", "\n", "\r", "\t", "\0", "\u0007", "\u007F", "\u0085", "\u2028", "å", "ŋ",
        "e\u0301",
        "\u0301", "\u200D", "👩‍⚕️", "🇳🇴", "👍🏽", "\uFFFF", "\uFEFF", "BEGIN:VEVENT", "xxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxxx",
    ];

    /// <summary>What a reader gets back, and every way in which a text could break a line or be broken by it.</summary>
    [Theory]
    [InlineData("a, b; c\\d: \"e\"", "a\\, b\\; c\\\\d: \"e\"")]
    [InlineData("C:\\new\\,", "C:\\\\new\\\\\\,")]
    [InlineData("1\r\n2\r3\n\n4", "1\\n2\\n3\\n\\n4")]
    [InlineData("1\u20282\u20293\u00854\f5", "1\\n2\\n3\\n4\\n5")]
    [InlineData("a\0b\u0007c\u001Bd\u007Fe\u0090f\u000Bg\tx", "abcdefg\tx")]
    [InlineData("a\r\nEND:VEVENT", "a\\nEND:VEVENT")]
    [InlineData("", "")]
    public void special_characters_in_a_text_value_are_escaped(string text, string written) =>
        Assert.Equal(written, Example.Value(Example.Entry with { Title = text }, "SUMMARY;LANGUAGE=nb"));

    [Fact]
    public void a_lone_surrogate_becomes_the_replacement_character() =>
        Assert.Equal("\uFFFD!", Example.Value(Example.Entry with { Title = "\uD83D!" }, "SUMMARY;LANGUAGE=nb"));

    [Fact]
    public void a_folded_line_is_filled_to_75_octets()
    {
        var title = new string('x', 200);
        var lines = Octets
            .Folded(Example.File(Example.Entry with { Title = title }))
            .SkipWhile(it => !it.StartsWith("SUMMARY", StringComparison.Ordinal))
            .Take(3);

        Assert.Equal([75, 75, 72], lines.Select(it => it.Length));
    }

    [Theory, InlineData(54, 1), InlineData(55, 1), InlineData(56, 2)]
    public void only_a_line_longer_than_75_octets_is_folded(int length, int lines) =>
        Assert.Equal(lines, LinesOf(new string('x', length)).Length);

    [
        Theory,
        InlineData("é", 2),
        InlineData("e\u0301", 3),
        InlineData("👩‍⚕️", 13),
        InlineData("🇳🇴", 8),
        InlineData("👍🏽", 8),
        InlineData("č", 2)
    ]
    public void folding_never_splits_a_multi_byte_character(string character, int octets)
    {
        Assert.Equal(octets, Encoding.UTF8.GetByteCount(character));
        for (var before = 0; before <= 55; before++)
        {
            var lines = LinesOf(new string('x', before) + string.Concat(Enumerable.Repeat(character, 30)));
            Assert.All(lines.Skip(1), it =>
                Assert.StartsWith(" " + StringInfo.GetNextTextElement(character), it, StringComparison.Ordinal)
            );
        }
    }

    [Fact]
    public void a_grapheme_longer_than_a_line_is_folded_without_loss()
    {
        var title =
            "a"
            + string.Concat(Enumerable.Repeat("\u0301", 5_000))
            + string.Concat(Enumerable.Repeat("👩\u200D", 2_000));

        Assert.Equal(title, Octets.Text(Example.Value(Example.Entry with { Title = title }, "SUMMARY;LANGUAGE=nb")));
        Assert.All(LinesOf(title), it => Assert.InRange(Encoding.UTF8.GetByteCount(it), 1, MaxOctets));
    }

    [Fact]
    public void random_texts_survive_escaping_and_folding_in_a_round_trip()
    {
        Random random = new(Trials.Seed);
        for (var trial = 0; trial < Trials.Size(500, 3_000, 20_000); trial++)
        {
            var (title, place, name) = (RandomText(random), RandomText(random), RandomText(random));
            var file = CalendarFile.Write(
                Example.Head with
                {
                    Name = name,
                },
                [Example.Entry with { Title = title, Place = "S" + place, Uid = "u" + title }]
            );
            var values = Octets.Lines(file).ToLookup(it => it.Name, it => it.Value);
            var texts = new[] { "SUMMARY;LANGUAGE=nb", "LOCATION;LANGUAGE=nb", "UID", "NAME;LANGUAGE=nb" }.Select(it =>
                Octets.Text(values[it].Single())
            );

            Assert.True(
                texts.SequenceEqual([Kept(title), "S" + Kept(place), "u" + Kept(title), Kept(name)]),
                $"seed {Trials.Seed}, trial {trial}"
            );
            Assert.All(Octets.Folded(file), it => Assert.True(IsFit(it), $"seed {Trials.Seed}, trial {trial}: {it}"));
        }
    }

    private static bool IsFit(string line) =>
        Encoding.UTF8.GetByteCount(line) <= MaxOctets && !line.Any(it => char.IsControl(it) && it != '\t');

    private static string[] LinesOf(string title)
    {
        var lines = Octets
            .Folded(Example.File(Example.Entry with { Title = title, Description = null }))
            .SkipWhile(it => !it.StartsWith("SUMMARY", StringComparison.Ordinal))
            .ToList();
        return [lines[0], .. lines.Skip(1).TakeWhile(it => it[0] == ' ')];
    }

    private static string RandomText(Random random) =>
        string.Concat(Enumerable.Range(0, random.Next(40)).Select(_ => pieces[random.Next(pieces.Length)]));

    private static string Kept(string text) =>
        string.Concat(text.ReplaceLineEndings("\n").Where(it => it is '\n' or '\t' || !char.IsControl(it)));
}
