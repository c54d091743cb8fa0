using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff;
using NetworkBackend.Formats.Diff.Merging;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Tests.Texts;

/// <summary>In the examples, "§" stands for the empty line between two paragraphs.</summary>
public class MergingByParagraph
{
    private const string A = "Vi støtter forslaget om åpne hus.";
    private const string B = "Døra må stå åpen for alle.";
    private const string C = "Rapporten bygger på 300 samtaler.";
    private const string C2 = "Rapporten bygger på 350 samtaler.";
    private const string C3 = "Rapporten bygger på 400 samtaler.";
    private const string D = "Takk til departementet.";
    private const string X = "Unge trenger egne møteplasser.";
    private const string Y = "Pårørende bruker også sentrene.";

    [Theory]
    [InlineData($"{A}§{B}§{C}", $"{A}§{B}§{C2}", $"{C}§{A}§{B}", $"{C2}§{A}§{B}")]
    [InlineData($"{A}§{B}§{C}", $"{A}§{B}§{C} {X}", $"{C2}§{A}§{B}", $"{C2} {X}§{A}§{B}")]
    [InlineData($"{A}§{B}§{C}§{D}", $"{A}§{B}§{C}§{X}§{D}", $"{C}§{A}§{B}§{D}", $"{C}§{X}§{A}§{B}§{D}")]
    [InlineData($"{A}§{B}§{C}", $"{A}§{B}§## Tall§{C}", $"{C}§{A}§{B}", $"## Tall§{C}§{A}§{B}")]
    [InlineData($"{A}§{B}§{C}", $"{C}§{A}§{B}", $"{A}§{B}§{C2}", $"{C2}§{A}§{B}")]
    [InlineData($"{A}§{B}§{C}", $"{C}§{A}§{B}", $"{C}§{A}§{B} {X}", $"{C}§{A}§{B} {X}")]
    [InlineData($"{A} {B} {C}", $"{A} {B} {C2}", $"{A}§{B}§{C}", $"{A}§{B}§{C2}")]
    [InlineData($"{A}§{B}§{C}§{D}", $"{A}§{B}§{C2}§{D}", $"{A} {B} {C}§{D}", $"{A} {B} {C2}§{D}")]
    [InlineData($"## En§{C}§## To§{C}", $"## En§{C}§## To§{C2}", $"## To§{C}§## En§{C}", $"## To§{C2}§## En§{C}")]
    [InlineData($"{A}§{B}§{C}", $"{A}§{C}", $"{A}§{X}§{B}§{C2}", $"{A}§{X}§{C2}")]
    [InlineData($"{A} {B} {C}", $"{A} {B} {C} {X}", $"{A} {B}§## Tall§{C}", $"{A} {B}§## Tall§{C} {X}")]
    public void a_change_follows_its_paragraph(string basedOn, string proposed, string current, string expected) =>
        AssertMerged(basedOn, proposed, current, expected);

    [Theory]
    [InlineData($"{A}", $"{A}§{Y}", $"{A}§{X}", $"{A}§{X}§{Y}")]
    [InlineData($"{A}", $"{Y}§{A}", $"{X}§{A}", $"{X}§{Y}§{A}")]
    [InlineData("", $"{Y}", $"{X}", $"{X}§{Y}")]
    [InlineData($"{A} {B}", $"{A} {Y} {B}", $"{A} {X} {B}", $"{A} {X} {Y} {B}")]
    [InlineData($"{A}§## To", $"{A}§{Y}§## To", $"{A}§{X}§## To", $"{A}§{X}§{Y}§## To")]
    [InlineData($"{A}", $"{A}§{Y}", $"{A}§## Unge§{X}", $"{A}§{Y}§## Unge§{X}")]
    [InlineData("- bo\n- mat", "- bo\n- mat\n- tid", "- bo\n- mat\n- ro", "- bo\n- mat\n- ro\n- tid")]
    [InlineData("- bo\n- mat", "- bo\n- mat\n- tid", $"- bo\n- mat§{X}", $"- bo\n- mat\n- tid§{X}")]
    [InlineData("|a|\n|-|\n|b|", "|a|\n|-|\n|b|\n|d|", "|a|\n|-|\n|b|\n|c|", "|a|\n|-|\n|b|\n|c|\n|d|")]
    [InlineData($"{A}", $"{A}§{X}", $"{A}§{X}§{Y}", $"{A}§{X}§{Y}")]
    [InlineData($"{A}", $"{A}§{X}", $"{A}§{X} {Y}", $"{A}§{X} {Y}")]
    [InlineData($"{A}", $"{A}§{X} {Y}", $"{A}§{X}", $"{A}§{X} {Y}")]
    [InlineData($"{A}", $"{A}§{X}§{Y}", $"{A}§{Y}", $"{A}§{X}§{Y}")]
    [InlineData($"{A}", $"{A}§{X} {D}§{Y} {D}", $"{A}§{D}", $"{A}§{X} {D}§{Y} {D}")]
    [InlineData($"{A}§{B}", $"{A}§{B}§## Unge§{X}", $"{A}", $"{A}§## Unge§{X}")]
    public void additions_at_one_place_each_apply_once_in_the_order_of_acceptance(
        string basedOn,
        string proposed,
        string current,
        string expected
    ) => AssertMerged(basedOn, proposed, current, expected);

    [Theory]
    [InlineData($"1. bo\n2. {C}", $"1. bo\n2. {C2}", $"1. bo\n2. ro\n3. {C}", $"1. bo\n2. ro\n3. {C2}")]
    [InlineData($"1. bo\n2. {C}", $"1. bo\n2. ro\n3. {C}", $"1. bo\n2. {C2}", $"1. bo\n2. ro\n3. {C2}")]
    [InlineData("4) bo\n5) mat", "4) mat", "4) bo\n5) mat\n6) ro", "4) mat\n5) ro")]
    [InlineData("1. bo§2. mat", "1. tid§2. bo§3. mat", "1. ro§2. bo§3. mat", "1. ro§2. tid§3. bo§4. mat")]
    [InlineData("a) bo§b) mat", "a) bo§b) tid§c) mat", "a) ro§b) bo§c) mat", "a) ro§b) bo§c) tid§d) mat")]
    [InlineData("8. a\n9. b", "8. c\n9. a\n10. b", "8. a\n9. b\n   - d", "8. c\n9. a\n10. b\n    - d")]
    [InlineData("1. a\n2. b§Så:§7. c", "1. b§Så:§7. c", "1. a\n2. b\n3. d§Så:§7. c", "1. b\n2. d§Så:§7. c")]
    [InlineData("16. mai§17. mai", "1. mai§16. mai§17. mai", "16. mai§17. mai§Ja", "1. mai§16. mai§17. mai§Ja")]
    [InlineData($"3. etasje§{C}", $"4. etasje§{C}", $"3. etasje§{C2}", $"4. etasje§{C2}")]
    [InlineData($"3. etasje§{C}", $"3. etasje§6. plan§{C}", $"3. etasje§{C2}", $"3. etasje§6. plan§{C2}")]
    [InlineData($"- bo\n- {C}", $"1. bo\n2. {C}", $"- bo\n- {C2}", $"1. bo\n2. {C2}")]
    [InlineData($"1. a§2. b§{C}", $"1. a§4. b§{C}", $"1. a§2. b§{C2}", $"1. a§4. b§{C2}")]
    [InlineData($"1. a§2. b§{C}", $"1. a§2. b§7. c§{C}", $"1. a§2. b§{C2}", $"1. a§2. b§7. c§{C2}")]
    [InlineData($"1. a§2. b§{C}", $"1. a§2. c§2. b§{C}", $"1. a§2. b§{C2}", $"1. a§2. c§3. b§{C2}")]
    public void a_list_is_merged_without_its_numbers_and_numbered_from_its_first(
        string basedOn,
        string proposed,
        string current,
        string expected
    ) => AssertMerged(basedOn, proposed, current, expected);

    [Theory]
    [InlineData(".[1]"), InlineData(@".\[12\]"), InlineData(".[^3]"), InlineData(".<sup>4</sup>"), InlineData(".¹²")]
    [InlineData(".»[1][2]"), InlineData(" på 14[1]."), InlineData(".[[1]](#_ftn1)"), InlineData("?[ii]")]
    public void a_footnotes_mark_does_not_join_two_sentences(string end) =>
        AssertMerged($"Få besøk{end} {C}", $"Få besøk{end} {C2}", $"Ni besøk{end} {C}", $"Ni besøk{end} {C2}");

    [Theory]
    [InlineData($"{A}§{C}§{B}", $"{A}§{C} {X}§{B}", $"{A}§{B}", ConflictCause.MissingParagraph)]
    [InlineData($"{A}§{C}§{B}", $"{A}§{C}§{X}§{B}", $"{A}§{B}", ConflictCause.MissingParagraph)]
    [InlineData($"{A}§{C}", $"{A}§{C2}", "", ConflictCause.MissingParagraph)]
    [InlineData($"{A}§{C}§{B}", $"{A}§{C} {X}§{B}", $"{A}§{Y}§{B}", ConflictCause.ChangedPassage)]
    [InlineData($"{A}§{C}§{B}", $"{A}§{B}", $"{A}§{C2}§{B}", ConflictCause.ChangedPassage)]
    [InlineData($"{A}§{C}§{B}§{C}§{D}", $"{A}§{C2}§{B}§{C}§{D}", $"{A}§{C}§{D}", ConflictCause.SimilarParagraphs)]
    [InlineData($"{A}§{C}§{B}", $"{A}§{C2}§{B}", $"{C}§{A}§{B}§{C}", ConflictCause.SimilarParagraphs)]
    [InlineData($"{A}§{B}§{C}", $"{A}§{B}", $"{C}§{A}§{B}", ConflictCause.MovedPassage)]
    [InlineData($"{A}§{B}§{C}", $"{C}§{A}§{B}", $"{A}§{B}", ConflictCause.MissingParagraph)]
    [InlineData($"{A}§{D}§{B} {X}", $"{A}§{D}§{B}", $"{A} {X}§{D}§{B}", ConflictCause.MovedPassage)]
    [InlineData($"{A}§{B}§{C}§{D}", $"{A}§{B}§{C}§{D}§{X}", $"{A} {X}§{B}§{C}§{D}", ConflictCause.RepeatedSentence)]
    [InlineData("Vi vil ha:§- bo", "Vi vil ha:§- bo\n- ro", "Vi vil ikke ha:§- bo", ConflictCause.ListIntroduction)]
    [InlineData($"{C} {X}§{A}§{B}", $"{C2} {X}§{A}§{B}", $"{A}§{B}§{C} {Y}", ConflictCause.MissingParagraph)]
    [InlineData($"{A}§{C} {X}§{B}", $"{A}§{B}", $"{A}§{C2} {X}§{B}", ConflictCause.ChangedPassage)]
    public void a_conflict_names_its_cause_and_its_draft_changes_nothing(
        string basedOn,
        string proposed,
        string current,
        ConflictCause cause
    )
    {
        var merged = MergedLetter.Merge(Text(basedOn), Text(proposed), Text(current));

        Assert.Equal(cause, merged.Conflict?.Cause);
        Assert.Equal(Text(current), BlockText.Of(Text(current)).With(merged.Drafts));
        Assert.Equal(cause == ConflictCause.MissingParagraph, merged.UnplacedTexts.Length == 1);
        Assert.NotEqual(0, merged.Drafts.Length + merged.UnplacedTexts.Length);
    }

    [Theory]
    [InlineData($"{A} {C} {B}", $"{A} {C2} {B} {X}", $"{Y} {A} {C3} {B}", $"{Y} {A} {C3} {B} {X}")]
    [InlineData($"1. {C}\n2. bo", $"1. {C2}\n2. bo\n3. ro", $"1. {C3}\n2. bo", $"1. {C3}\n2. bo\n3. ro")]
    [InlineData($"{A}§{B}§{C}", $"{A}§{B}§{C2} {X}", $"{A} {X}§{B}§{C}", $"{A} {X}§{B}§{C2}")]
    [InlineData($"{A}", $"{A}§{X} {Y}", $"{A}§{X} {D}", $"{A}§{X} {D}§{Y}")]
    [InlineData($"{A}", $"{A}§## To§{D}§{Y}", $"{A}§## En§{D}§{X}", $"{A}§## En§{D}§{X}§## To§{Y}")]
    public void a_conflicts_draft_has_the_current_words_and_the_changes_that_fit(
        string basedOn,
        string proposed,
        string current,
        string draft
    )
    {
        var merged = MergedLetter.Merge(Text(basedOn), Text(proposed), Text(current));

        Assert.NotNull(merged.Conflict);
        Assert.Equal(Text(draft), BlockText.Of(Text(current)).With(merged.Drafts));
    }

    [Theory]
    [InlineData($"{A}§{B}§{C2}", $"{C2} {X}§{A}§{B}", false, "")]
    [InlineData($"{A}§{B}§{C2}", $"{A}§{B}§{C3}", true, C3)]
    [InlineData($"{A}§{B}§{C2}", $"{A}§{B}§{C}", true, C)]
    [InlineData($"{A}§{B}§{C}§{X}", $"{A}§{B}§{C}§{Y}", true, "")]
    [InlineData($"{A}§{C}", $"{A}§{C2}", false, "")]
    [InlineData($"{A}§{C}", $"{A}§{C}§{B}", true, B)]
    [InlineData($"{C}§{A}§{B}", $"{C}§{A}§{B} {X}", false, "")]
    [InlineData($"{C}§{A}§{B}", $"{A}§{B} {X}§{C}", true, "")]
    [InlineData($"{A}§{B}", $"{A}§{B}§{C2}", true, C2)]
    [InlineData($"{A}§{B}", $"{A} {C2}§{B}", false, "")]
    [InlineData($"{A}§{B}", $"{A}§{C2}§{B}", false, "")]
    [InlineData($"{A}§{B}", $"{C2}§{A}§{B}", false, "")]
    [InlineData($"{B}§{C}", $"{B}§{C}§Vi støtter forslaget om små hus.", false, "")]
    [InlineData($"{A}§{B}§{C2}", $"{A} {C3}§{B}", true, "")]
    public void an_accepted_amendment_has_changed_only_if_its_own_change_has(
        string accepted,
        string current,
        bool hasChanged,
        string quote
    )
    {
        var basedOn = BlockText.Of(Text($"{A}§{B}§{C}"));
        AmendedExcerpt amendment = new(basedOn, new Replacement(0, basedOn.Text.Length, Text(accepted)));
        AcceptedWording wording = new(new AmendmentMerger(BlockText.Of(Text(current))));

        Assert.Equal((hasChanged, quote), (wording.HasChanged(amendment), wording.QuoteCurrentSentences(amendment)));
    }

    private static void AssertMerged(string basedOn, string proposed, string current, string expected) =>
        Assert.Equal(
            new(Text(expected), Conflict: null),
            MergedLetter.Of(Text(basedOn), Text(proposed), Text(current))
        );

    private static string Text(string paragraphs) =>
        NormalisedText.Normalise(paragraphs.Replace("§", "\n\n", StringComparison.Ordinal)).Text!.Text;
}
