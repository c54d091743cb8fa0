using NetworkBackend.Shared.Texts;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Texts;

public class MergingAnAmendment
{
    [Theory]
    [InlineData("En.\n\nTo.\n\nTre.", "Ein.\n\nTo.\n\nTri.", "En.\n\nTvo.\n\nTre.", "Ein.\n\nTvo.\n\nTri.")]
    [InlineData("Vi ber om fire uker nå.", "De ber om fire uker da.", "Vi ber om seks uker nå.", "De ber om seks uker da.")]
    [InlineData("Vi ber. Vi takker.", "Vi takker.", "Vi ber. De takker.", "De takker.")]
    [InlineData("Ja. Ja. Ja.", "Nei. Ja. Tja.", "Ja. Jo. Ja.", "Nei. Jo. Tja.")]
    [InlineData("En. To. Tre.", "En. To.", "En. Tre.", "En. ")]
    [InlineData("Fire uker. To år.", "Seks uker. Tre år.", "Seks uker. To år.", "Seks uker. Tre år.")]
    [InlineData("mer tid nå", "mer tid og ro nå", "mer hjelp og ro nå", "mer hjelp og ro nå")]
    [InlineData("- bolig\n- tvang\n- lønn", "- hjem\n- tvang\n- jobb", "- bolig\n- frihet\n- lønn", "- hjem\n- frihet\n- jobb")]
    [InlineData("Ja 😀 og nei", "Ja 😁 og nei", "Ja 😀 og tja", "Ja 😁 og tja")]
    [InlineData("Ja. NAV vet.", "Ja. Vi ber. NAV vet.", "Ja. Også NAV vet.", "Ja. Vi ber. Også NAV vet.")]
    [InlineData("Ja. NAV vet.", "Ja. Også NAV vet.", "Ja. Vi ber. NAV vet.", "Ja. Vi ber. Også NAV vet.")]
    public void keeps_both_changes_once(string basedOn, string proposed, string current, string expected) =>
        Assert.Equal(new(expected, Conflict: null), Amendment.MergeInto(basedOn, proposed, current));

    [Theory]
    [InlineData("Gi oss 20 dager.", "Gi oss 30 dager.", "Gi dem nå 25 dager.", "oss 20", "dem nå 25")]
    [InlineData("Gi oss 20 dager.", "Gi oss 30 dager.", "Gi oss 25 dager.", "20", "25")]
    [InlineData("En. To ord. Tre.", "En. To tall. Tre.", "En. Tre.", "To ord. ", "")]
    [InlineData("mer tid", "mer god tid", "mer fri tid", "", "fri ")]
    [InlineData("Gi 1,5 mill.", "Gi 2,5 mill.", "Gi 1,8 mill.", "1,5", "1,8")]
    [InlineData("Gi 20 000 kr.", "Gi 30 000 kr.", "Gi 20 500 kr.", "20 000", "20 500")]
    [InlineData("Se § 3-1.", "Se § 4-1.", "Se § 3-2.", "3-1", "3-2")]
    public void collides_on_the_same_words(string basedOn, string proposed, string current, string wanted, string now)
    {
        var merged = Amendment.MergeInto(basedOn, proposed, current);

        Assert.Equal((wanted.Trim(), now.Trim()), (merged.Conflict?.Wanted.Trim(), merged.Conflict?.Now.Trim()));
        Assert.StartsWith(now, current[merged.Conflict!.From..], StringComparison.Ordinal);
        Assert.Equal(proposed, Replacements.Apply(current, Amendment.Between(current, merged.Text)!.Value));
    }

    /// <summary>The sentences share most of their words, which is what misleads a comparison.</summary>
    [Fact]
    public void gives_the_same_text_in_any_order_for_different_sentences()
    {
        foreach (var seed in Enumerable.Range(Trials.Seed % 1_000_000, Trials.Size(200, 20_000, 100_000)))
        {
            Random random = new(seed);
            var sentences = Enumerable.Range(0, random.Next(3, 12)).Select(it => Sentence.Any(it, random)).ToArray();
            int[] authors = [0, 1, 2];
            random.Shuffle(authors);
            var text = TextAfter();
            foreach (var author in authors)
            {
                var merged = Amendment.MergeInto(TextAfter(), TextAfter(author), text);
                Assert.True(merged.Conflict is null, $"seed {seed}: {merged.Conflict}\n{TextAfter()}|{TextAfter(author)}|{text}");
                text = merged.Text;
            }

            Assert.Equal((seed, TextAfter(authors)), (seed, text));

            string TextAfter(params int[] some) => string.Concat(sentences.Select(it => some.Contains(it.Author) ? it.After : it.Before));
        }
    }

    private sealed record Sentence(string Before, string After, int Author)
    {
        private static readonly string[] words = ["vi", "og", "ber", "om", "mer", "tid,"];

        public static Sentence Any(int number, Random random)
        {
            var (start, rest) = (Some(), Some());
            var space = random.Next(4) == 0 ? "\n\n" : " ";
            var after = random.Next(5) switch
            {
                0 => $"{Some()} sak{number} {rest}.{space}",
                1 => $"{start} sak{number} {Some()}!{space}",
                2 => $"{Some()} ny{number} {Some()}.{space}",
                3 => $"{start} sak{number}. {Some()} ny{number} {rest}.{space}",
                _ => space == " " ? "" : $"Kort{number}.{space}",
            };
            return new($"{start} sak{number} {rest}.{space}", after, random.Next(4));

            string Some() => string.Join(' ', random.GetItems(words, random.Next(1, 7)));
        }
    }
}
