using NetworkBackend.Formats.Diff;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Texts;

/// <summary>In the examples, a slash stands for the empty line between two paragraphs.</summary>
[Trait("Size", "rest")]
public class SplittingAnEditIntoAmendments
{
    private const string A = "Vi støtter forslaget om åpne hus.";
    private const string B = "Døra må stå åpen for alle. Ingen trenger henvisning.";
    private const string C = "Kommunene bør få to år på seg.";
    private const string A2 = "Vi støtter forslaget om varme hus.";
    private const string C2 = "Kommunene bør få ett år på seg.";
    private const string New = "Søndager er travlest.";

    [Theory]
    [InlineData($"{A}/{B}/{C}", $"{A}/{B}/{C}", 0)]
    [InlineData($"{A}/{B}/{C}", $"{A}//{B}/{C}\n\n", 0)]
    [InlineData($"{A}/{B}/{C}", $"{A2}/{B}/{C2}", 2)]
    [InlineData($"{A}/{C}", $"{A2}/{C2}", 2)]
    [InlineData($"{A}/{C}", $"{A2}/{New}/{C2}", 3)]
    [InlineData($"{A}/{B}/{C}", $"{A2}/{C2}", 3)]
    [InlineData($"{A}/{B}/{C}", $"{New}/{A}/{B}", 2)]
    [InlineData($"{A}/{B}", $"{A2}/{B}/{New}", 2)]
    [InlineData($"## Tid/{C}", $"## Frister/{C2}", 2)]
    [InlineData("", $"{A}/{B}", 1)]
    [InlineData($"{A}/{B}", "", 1)]
    [InlineData("Bra 😀/Takk 😀", "Bra 😁/Takk 😁", 2)]
    public void each_changed_added_or_removed_paragraph_is_one_amendment(string before, string after, int count) =>
        Assert.Equal(count, Split(Text(before), Text(after)).Length);

    [Theory]
    [InlineData($"{A}/{B}/{C}", $"{B}/{C}/{A}")]
    [InlineData($"{A}/{B}/{C}", $"{B}/{C}/{A2}")]
    [InlineData($"{A}/{B}/{C}", $"{A}/Døra må stå åpen for alle./{C} Ingen trenger henvisning.")]
    [InlineData($"{A}/{B}", $"{A}/Døra må stå åpen for alle./Ingen trenger henvisning.")]
    [InlineData($"{A}/{C}", $"{A} {C}")]
    [InlineData("Vi vil ha:/- tvang\n- tid", "Vi vil ikke ha:/- tvang\n- kø")]
    [InlineData("Vi vil ha:/1. bolig/2. arbeid", "Vi vil ha:/1. hus/2. jobb")]
    [InlineData($"{A}/{C}", $"{A} {New}/{C} {New}")]
    public void a_move_or_a_list_with_its_introduction_stays_one_amendment(string before, string after)
    {
        var amendment = Assert.Single(Split(Text(before), Text(after)));

        Assert.Equal(Text(after), Replacements.Apply(Text(before), amendment));
    }

    [Fact]
    public void a_change_between_the_ends_of_a_move_is_an_amendment_of_its_own()
    {
        var before = Text($"{A}/{B}/{C}/{New}");

        var proposals = Split(before, Text($"{B}/{C2}/{New}/{A}")).Select(it => Replacements.Apply(before, it));

        Assert.Equal([Text($"{B}/{C}/{New}/{A}"), Text($"{A}/{B}/{C2}/{New}")], proposals);
    }

    [Theory, InlineData(61, 0, 61), InlineData(110, 1, 111), InlineData(201, 0, 1)]
    public void an_edit_of_every_paragraph_is_split_into_at_most_200_amendments(int changed, int added, int count)
    {
        var paragraphs = Enumerable.Range(0, changed).Select(it => $"Nr{it} er ord{it}").ToArray();
        var edited = paragraphs.Select(it => $"{it} nå").Concat(Enumerable.Repeat(New, added));

        Assert.Equal(count, Split(Text(string.Join('/', paragraphs)), Text(string.Join('/', edited))).Length);
    }

    [Fact]
    public void accepting_all_amendments_of_a_random_edit_in_any_order_gives_the_typed_text()
    {
        foreach (var seed in Enumerable.Range(Trials.Seed, Trials.Size(200, 2000, 10_000)))
        {
            Random random = new(seed);
            var paragraphs = Enumerable.Range(0, random.Next(2, 12)).Select(_ => RandomParagraph(random)).ToArray();
            var edited = paragraphs.Select(it => random.Next(2) == 0 ? EditWords(it, random) : it).ToArray();
            var before = Text(string.Join('/', paragraphs));
            var typed = Text(string.Join('/', edited));

            var amendments = Split(before, typed).ToArray();
            random.Shuffle(amendments);
            var current = before;
            foreach (var amendment in amendments)
            {
                var merged = MergedLetter.Of(before, Replacements.Apply(before, amendment), current);
                Assert.True(merged.Conflict is null, $"Seed {seed} gives a conflict.");
                current = merged.Text;
            }

            var changed = paragraphs.Zip(edited).Count(it => it.First != it.Second);
            Assert.Equal((seed, changed, typed), (seed, amendments.Length, current));
        }
    }

    private static string RandomParagraph(Random random) =>
        string.Join(' ', Enumerable.Range(0, random.Next(1, 5)).Select(_ => RandomSentence(random)));

    private static string RandomSentence(Random random) =>
        $"Vi {string.Join(' ', Enumerable.Range(0, random.Next(5, 12)).Select(_ => RandomWord(random)))}.";

    private static string RandomWord(Random random) =>
        string.Concat(random.GetItems(["ba", "de", "fi", "go", "hå", "ke", "lø", "mu", "ny", "ræ"], 3));

    /// <summary>Replaces, inserts or removes up to three words.</summary>
    private static string EditWords(string paragraph, Random random)
    {
        var words = paragraph.Split(' ').ToList();
        for (var edits = random.Next(1, 4); edits > 0; edits--)
        {
            var place = random.Next(1, words.Count - 1);
            string[] replacement = random.Next(3) switch
            {
                0 => [],
                1 => [RandomWord(random)],
                _ => [words[place], RandomWord(random)],
            };
            words = [.. words[..place], .. replacement, .. words[(place + 1)..]];
        }

        return string.Join(' ', words);
    }

    private static ImmutableArray<Replacement> Split(string before, string after) =>
        ParagraphAmendments.SplitEditIntoAmendments(before, NormalisedText.Normalise(after).Text!);

    private static string Text(string paragraphs) =>
        NormalisedText.Normalise(paragraphs.Replace("/", "\n\n", StringComparison.Ordinal)).Text!.Text;
}
