using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Texts;

[Trait("Size", "rest")]
public class MergingAnAmendment
{
    private static readonly string[] verbs = ["støtter", "støtter ikke", "avviser"];
    private static readonly string[] endings = ["nå.", "senere!", "i 2027.", "for alle?"];

    // csharpier-ignore
    /// <summary>Each looks like the end of a sentence.</summary>
    private static readonly string[] middles =
    [
        "f.eks. NAV", "bl.a. Oslo", "fra 1. januar", "innen 17. Mai", "per 1.3.2027", "jf. Meld. St. 23", "ca. 20 000",
        "iht. Prop. 5 L", "ved prof. A. Hansen", "inkl. Bergen", "i kap. IV. Tvang", "«Hva nå?» Oslo", "hos\nNAV",
        "(evt. KS)", "og/evt. NAV", "fra\n1. januar", "... Kanskje", "m.m. Utenom",
    ];

    [Theory]
    [InlineData("En.\n\nTo.\n\nTre.", "Ein.\n\nTo.\n\nTri.", "En.\n\nTvo.\n\nTre.", "Ein.\n\nTvo.\n\nTri.")]
    [InlineData("Vi ber. Vi takker.", "Vi takker.", "Vi ber. De takker.", "De takker.")]
    [InlineData("Ja. Ja. Ja.", "Nei. Ja. Tja.", "Ja. Jo. Ja.", "Nei. Jo. Tja.")]
    [InlineData("En. To. Tre.", "En. To.", "En. Tre.", "En.")]
    [InlineData("En.\n\nTo. Tre.\n\nNi.\n", "En.\n\nTo.\n\nNi.\n", "En.\n\nTre.\n\nNi.\n", "En.\n\nNi.\n")]
    [InlineData("Fire uker. To år.", "Seks uker. Tre år.", "Seks uker. To år.", "Seks uker. Tre år.")]
    [InlineData("- bo\n- tvang\n- lønn", "- hus\n- tvang\n- jobb", "- bo\n- fri\n- lønn", "- hus\n- fri\n- jobb")]
    [InlineData("1. bolig\n2. tvang", "1. hjem\n2. tvang", "1. bolig\n2. frihet", "1. hjem\n2. frihet")]
    [InlineData("# Bolig\nVi ber.", "# Hjem\nVi ber.", "# Bolig\nVi krever.", "# Hjem\nVi krever.")]
    [InlineData("Ja. NAV vet.", "Ja. Vi ber. NAV vet.", "Ja. Også NAV vet.", "Ja. Vi ber. Også NAV vet.")]
    [InlineData("Vi ber.\n", "Vi ber. Takk.\n", "Vi ber nå. Takk.\n", "Vi ber nå. Takk.\n")]
    [InlineData("Vi ber.\n", "Vi ber.\n\nTakk.\n", "Vi ber nå.\n", "Vi ber nå.\n\nTakk.\n")]
    [InlineData("En. To.", "En.\n\nTo.", "En. Tvo.", "En.\n\nTvo.")]
    [InlineData("En.  To. Tre.", "En. To. Tre.", "En.  To. Tri.", "En. To. Tri.")]
    public void compatible_changes_are_each_applied_once_in_either_order(
        string basedOn,
        string one,
        string other,
        string expected
    )
    {
        Assert.Equal(new(expected, Conflict: null), MergedLetter.Of(basedOn, one, other));
        Assert.Equal(new(expected, Conflict: null), MergedLetter.Of(basedOn, other, one));
    }

    [Theory]
    [InlineData("Vi støtter forslaget.", "Vi støtter ikke forslaget.", "Vi avviser forslaget.")]
    [InlineData("Det må åpent.", "Det må være åpent.", "Det skal være åpent.")]
    [InlineData("Gi fire uker.", "**Gi fire uker.**", "Gi seks uker.")]
    [InlineData("En. To ord. Tre.", "En. To tall. Tre.", "En. Tre.")]
    [InlineData("Vi ber. De går.", "Vi ber, og de går.", "Vi ber.")]
    [InlineData("Vi ber. De går.", "Vi ber, og de går.", "Vi ber. De går ikke.")]
    [InlineData("En. To. Tre. Ni.", "To. Tre. Ni. En.", "To. Tre. Ni.")]
    [InlineData("En. To.", "Takk. En. To.", "En. To. Takk.")]
    [InlineData("Vi ber.", "Vi ber ikke", "Vi ber. NAV betaler.")]
    public void conflicting_changes_conflict_in_either_order(string basedOn, string one, string other)
    {
        Assert.NotNull(MergedLetter.Of(basedOn, one, other).Conflict);
        Assert.NotNull(MergedLetter.Of(basedOn, other, one).Conflict);
    }

    [Fact]
    public void a_conflict_proposes_the_authors_sentence_and_keeps_other_changes()
    {
        var merged = MergedLetter.Of("Ja. Gi oss 20 dager.", "Ja. Gi oss 30 dager.", "Nei. Gi dem 20 dager.");

        Assert.Equal(new("Nei. Gi oss 30 dager.", new("Gi oss 20 dager.", "Gi dem 20 dager.", From: 5)), merged);
    }

    [Fact]
    public void an_amendment_that_rewrites_5000_sentences_is_merged()
    {
        var old = string.Join(' ', Enumerable.Range(0, 5000).Select(it => $"Sak {it} haster."));
        var rewritten = old.Replace("haster", "venter", StringComparison.Ordinal);

        var merged = MergedLetter.Of($"{old} Takk.", $"{rewritten} Takk.", $"{old} Hilsen oss.");

        Assert.Equal(new($"{rewritten} Hilsen oss.", Conflict: null), merged);
    }

    /// <summary>The test knows its sentences from making them, and does not ask the splitter.</summary>
    [Fact]
    public void random_merges_contain_only_sentences_that_somebody_wrote()
    {
        foreach (var seed in Seeds())
        {
            Random random = new(seed);
            var original = Original(random);
            var proposals = Enumerable.Range(0, 4).Select(_ => Amend(original, random)).ToArray();
            var known = proposals.SelectMany(it => it).Concat(original).Select(it => it.Trim()).ToHashSet();
            for (var order = 0; order < 3; order++)
            {
                random.Shuffle(proposals);
                var text = TextOf(original);
                foreach (var proposal in proposals)
                {
                    var merged = MergedLetter.Of(TextOf(original), TextOf(proposal), text);
                    text = merged.Conflict is null ? merged.Text : text;
                    var rest = known.Aggregate(merged.Text, (left, it) =>
                        left.Replace(it, "", StringComparison.Ordinal)
                    );
                    Assert.True(string.IsNullOrWhiteSpace(rest), $"seed {seed}: nobody wrote {rest}");
                }
            }
        }
    }

    [Fact]
    public void amendments_to_different_sentences_give_the_same_text_in_any_order()
    {
        foreach (var seed in Seeds())
        {
            Random random = new(seed);
            var original = Original(random);
            var edits = original
                .Select(
                    (old, number) =>
                        (
                            Author: random.Next(4),
                            Text: old.Replace(
                                $"sak{number}",
                                $"{Any(verbs, random)} sak{number}",
                                StringComparison.Ordinal
                            )
                        )
                )
                .ToArray();
            int[] authors = [0, 1, 2, 1];
            random.Shuffle(authors);
            var text = TextAfter();
            foreach (var author in authors)
            {
                var merged = MergedLetter.Of(TextAfter(), TextAfter(author), text);
                Assert.True(merged.Conflict is null, $"seed {seed}: {merged.Conflict}");
                text = merged.Text;
            }

            Assert.Equal((seed, TextAfter(authors)), (seed, text));

            string TextAfter(params int[] some) =>
                TextOf(original.Zip(edits, (old, edit) => some.Contains(edit.Author) ? edit.Text : old));
        }
    }

    private static IEnumerable<int> Seeds() =>
        Enumerable.Range(Trials.Seed % 1_000_000, Trials.Size(200, 2_500, 60_000));

    private static string TextOf(IEnumerable<string> sentences) => $"{string.Concat(sentences).Trim()}\n";

    private static List<string> Original(Random random) =>
        [.. Enumerable.Range(0, random.Next(4, 10)).Select(it => Sentence(it, random))];

    private static string Sentence(int number, Random random)
    {
        var space = random.Next(4) == 0 ? "\n\n" : " ";
        return $"Vi {Any(verbs, random)} sak{number} {Any(middles, random)} og mer {Any(endings, random)}{space}";
    }

    private static string Any(string[] choices, Random random) => choices[random.Next(choices.Length)];

    private static List<string> Amend(List<string> original, Random random)
    {
        List<string> sentences = [.. original];
        for (var edits = random.Next(1, 4); edits > 0; edits--)
        {
            var place = random.Next(sentences.Count);
            var old = sentences[place];
            sentences.RemoveAt(place);
            string[] written = random.Next(7) switch
            {
                0 => [],
                1 => [old, Sentence(random.Next(20, 23), random)],
                2 or 3 => [old.Replace(" sak", " aldri sak", StringComparison.Ordinal)],
                _ => [old.Replace("og mer", "uten mer", StringComparison.Ordinal)],
            };
            var isMoved = random.Next(8) == 0;
            sentences.InsertRange(isMoved ? random.Next(sentences.Count) : place, written);
        }

        return sentences;
    }
}
