using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff;
using NetworkBackend.Formats.Diff.Merging;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Tests.Texts;

/// <summary>In the examples, "§" stands for the empty line between two paragraphs.</summary>
public class AddingBesideAChange
{
    private const string Demand = "Flertallet i styret bør ha egenerfaring.";
    private const string Risk = "Uten et slikt krav kan 20 millioner bli spredt tynt.";
    private const string Hope = "Med et slikt krav kan 20 millioner bli brukt godt.";
    private const string OtherFigure = "Uten et slikt krav kan 30 millioner bli spredt tynt.";
    private const string Thanks = "Takk til departementet.";
    private const string Added = "Det må ikke skje.";
    private const string Note = "^[Se rapporten. Side 4.]";

    [Theory]
    [InlineData($"{Demand} {Risk}", $"{Demand} {Risk} {Added}", Demand)]
    [InlineData($"{Demand} {Risk}", $"{Demand} {Risk} {Added}", $"{Demand} {Hope}")]
    [InlineData($"{Demand} {Risk}", $"{Demand} {Risk} {Added}", $"{Demand} ~~{Risk}~~")]
    [InlineData($"{Demand} {Risk}", $"{Demand} {Risk} {Added}", $"{Risk} {Demand}")]
    [InlineData($"{Demand} {Risk}", $"{Demand} {Added} {Risk}", Demand)]
    [InlineData($"{Demand} {Risk}", $"{Added} {Demand} {Risk}", Risk)]
    [InlineData($"{Demand} {Risk}", $"{Demand} {Risk}{Note}", Demand)]
    [InlineData($"{Demand} {Risk} {Thanks}", $"{Demand} {Risk} {Added} {Thanks}", $"{Demand} {Thanks}")]
    [InlineData($"{Demand}\n{Risk}", $"{Demand}\n{Risk}\n{Added}", Demand)]
    [InlineData($"{Demand}§{Risk}", $"{Demand}§{Risk} {Added}", Demand)]
    [InlineData($"- {Demand}\n- {Risk}", $"- {Demand}\n- {Risk} {Added}", $"- {Demand}")]
    [InlineData($"{Demand} {Risk}", $"{Demand} {Risk}§{Added}", Demand)]
    [InlineData($"{Demand} {Risk}", $"{Demand} {Risk}§{Added}", $"{Demand} {Hope}")]
    [InlineData($"{Demand} {Risk}", $"{Demand} {Risk}§{Added}", $"{Demand} ~~{Risk}~~")]
    [InlineData("De vil stenge kaia om natta.", $"De vil stenge kaia om natta.§{Added}", "De vil åpne kaia om natta.")]
    [InlineData("Kaia er stengt.", "Kaia er stengt.§Vi er sterkt imot dette.", "Kaia er åpen.")]
    [InlineData("Kaia er stengt.", "Kaia er stengt.§Vi støtter det ikke.", "Kaia er åpen.")]
    [InlineData("Kaia er stengt.", "Kaia er stengt.§Vi er imot forslaget.", "Kaia er åpen.")]
    [InlineData("Kaia er stengt.", "Kaia er stengt.§Vi er uenige.", "Kaia er åpen.")]
    [InlineData("Kaia er stengt.", "Kaia er stengt.§Dette er vi imot.", "Kaia er stengt. Vi vil ha åpen dør.")]
    [InlineData($"{Demand} {Risk}", $"{Demand} {Risk}§Dette er vi imot.", $"{Risk} {Demand}")]
    [InlineData("Kaia er stengd.", "Kaia er stengd.§Difor klagar vi.", "Kaia er open.")]
    [InlineData("The quay is shut.", "The quay is shut.§We oppose it.", "The quay is open.")]
    [InlineData("Billettene er dyre.", "Billettene er dyre.§Det rammer de fattigste.", "Billettene er gratis.")]
    [InlineData($"Rutene er gamle.§{Thanks}", $"Rutene er gamle.§Rett dem.§{Thanks}", $"Rutene er nye.§{Thanks}")]
    [InlineData($"- {Demand}\n- {Risk}", $"- {Demand}\n- {Risk}\n  - {Added}", $"- {Demand}\n- {Hope}")]
    [InlineData($"{Demand}§{Risk}§{Thanks}", $"{Demand}§{Risk}§{Added}§{Thanks}", $"{Demand}§{Thanks}")]
    [InlineData($"{Demand}§{Risk}§{Thanks}", $"{Demand}§{Risk}§{Added}§{Thanks}", $"{Demand}§Vi lykkes.§{Thanks}")]
    [InlineData($"- {Demand}\n- {Risk}", $"- {Demand}\n- {Risk}\n  - {Added}", $"- {Demand}")]
    [InlineData($"- {Demand}\n- {Risk}", $"- {Demand}\n- {Risk}§  {Added}", $"- {Demand}")]
    [InlineData($"- {Demand}\n- {Risk}\n  - Nå.", $"- {Demand}\n- {Risk}\n  - Nå.\n  - {Added}", $"- {Demand}")]
    public void an_addition_and_the_loss_of_its_neighbour_conflict_in_either_order(
        string basedOn,
        string addition,
        string change
    )
    {
        Assert.NotNull(Merge(basedOn, addition, change).Conflict);
        Assert.NotNull(Merge(basedOn, change, addition).Conflict);
    }

    [Theory]
    [InlineData($"{Demand} {Risk} {Added}", Demand, Risk, "")]
    [InlineData($"{Demand} {Risk} {Added}", $"{Demand} {Hope}", Risk, Hope)]
    [InlineData(Demand, $"{Demand} {Risk} {Added}", Risk, $"{Risk} {Added}")]
    [InlineData(Demand, $"{Demand} {Risk}§{Added}", $"{Demand} {Risk}", $"{Demand} {Risk}")]
    public void the_conflict_quotes_the_neighbour_and_its_draft_is_the_current_text(
        string proposed,
        string current,
        string expected,
        string present
    )
    {
        var merged = MergedLetter.Merge(Text($"{Demand} {Risk}"), Text(proposed), Text(current));

        Assert.Equal(ConflictCause.ChangedPassage, merged.Conflict?.Cause);
        Assert.Equal((expected, present), (merged.Conflict!.ExpectedText, merged.Conflict.CurrentText));
        Assert.Equal(Text(current).TrimEnd(), Assert.Single(merged.Drafts).Text);
    }

    [Theory]
    [InlineData("Ferjene går sjelden. Kaiene er kalde.")]
    [InlineData("Båtene må komme hver time. Ingen kan vente ute.")]
    [InlineData("Båtene må komme hver time.§Ingen kan vente ute.")]
    public void a_removal_conflicts_with_a_continuation_whatever_has_become_of_the_next_paragraph(string next)
    {
        const string Ferries = "Ferjene må gå oftere. Kaiene er kalde.";

        var merged = Merge($"{Demand}§{Risk}§{Ferries}", $"{Demand}§{Ferries}", $"{Demand}§{Risk}§{Added}§{next}");

        Assert.NotNull(merged.Conflict);
    }

    [Fact]
    public void a_paragraph_that_points_back_does_not_land_after_another_addition()
    {
        const string Objection = "Dette er vi imot.";

        var objectionLast = Merge(Risk, $"{Risk}§{Objection}", $"{Risk}§{Demand}");
        var objectionFirst = Merge(Risk, $"{Risk}§{Demand}", $"{Risk}§{Objection}");
        var objectionTwice = Merge(Risk, $"{Risk}§{Objection}", $"{Risk}§{Objection}");

        Assert.NotNull(objectionLast.Conflict);
        Assert.Equal(new(Text($"{Risk}§{Objection}§{Demand}"), Conflict: null), objectionFirst);
        Assert.Equal(new(Text($"{Risk}§{Objection}"), Conflict: null), objectionTwice);
    }

    [Fact]
    public void a_move_conflicts_with_a_paragraph_that_was_added_after_the_moved_one() =>
        Assert.NotNull(
            Merge(
                $"{Demand}§{Thanks}§{Risk}",
                $"{Risk}§{Demand}§{Thanks}",
                $"{Demand}§{Thanks}§{Risk}§{Added}"
            ).Conflict
        );

    [Theory]
    [InlineData($"{Demand} {Risk}", $"{Demand} {Risk} {Added}", Risk, $"{Risk} {Added}")]
    [InlineData(Risk, $"{Risk} {Added}", OtherFigure, $"{OtherFigure} {Added}")]
    [InlineData(Risk, $"{Risk}§{Thanks}", Hope, $"{Hope}§{Thanks}")]
    [InlineData(Risk, $"{Risk}§{Added}", OtherFigure, $"{OtherFigure}§{Added}")]
    [InlineData($"{Risk} {Demand}", $"{Risk} {Demand}§{Added}", $"{Hope} {Demand}", $"{Hope} {Demand}§{Added}")]
    [InlineData(Risk, $"{Risk} {Added}", $"{Risk}{Note}", $"{Risk}{Note} {Added}")]
    [InlineData($"{Demand} {Risk}", $"{Demand} {Added} {Risk}", $"{Demand} {Hope}", $"{Demand} {Added} {Hope}")]
    [InlineData($"{Demand}§{Risk}", $"{Demand}§{Added}§{Risk}", Demand, $"{Demand}§{Added}")]
    [InlineData($"- {Demand}\n- {Risk}", $"- {Demand}\n- {Risk}\n- {Thanks}", $"- {Demand}", $"- {Demand}\n- {Thanks}")]
    [InlineData("|a|\n|-|\n|b|", "|a|\n|-|\n|b|\n|d|", "|a|\n|-|\n|c|", "|a|\n|-|\n|c|\n|d|")]
    [InlineData(
        "Ja. Vi ber om tid, og de må gi oss mer penger.",
        "Ja. Vi ber om tid. De må gi oss mer penger.",
        "Nei. Vi ber om tid, og de må gi oss mer penger.",
        "Nei. Vi ber om tid. De må gi oss mer penger."
    )]
    public void an_addition_that_keeps_its_meaning_is_merged_in_either_order(
        string basedOn,
        string addition,
        string change,
        string expected
    )
    {
        Assert.Equal(new(Text(expected), Conflict: null), Merge(basedOn, addition, change));
        Assert.Equal(new(Text(expected), Conflict: null), Merge(basedOn, change, addition));
    }

    [Theory]
    [InlineData($"{Demand} {Risk}", $"{Demand} {Risk}§{Thanks}", Demand, $"{Demand}§{Thanks}")]
    [InlineData(
        $"{Demand} {Risk}",
        $"{Demand} {Risk}§{Thanks}",
        $"{Demand} Vi lykkes.",
        $"{Demand} Vi lykkes.§{Thanks}"
    )]
    [InlineData($"{Demand} {Risk}", $"{Demand} {Risk}§{Thanks}", $"{Risk} {Demand}", $"{Risk} {Demand}§{Thanks}")]
    [InlineData($"{Demand} {Risk}§Hei.", $"{Demand} {Risk}§{Thanks}§Hei.", $"{Demand}§Hei.", $"{Demand}§{Thanks}§Hei.")]
    public void a_paragraph_that_refers_to_nothing_is_merged_with_any_change_to_the_ending_above(
        string basedOn,
        string addition,
        string change,
        string expected
    )
    {
        Assert.Equal(new(Text(expected), Conflict: null), Merge(basedOn, addition, change));
        Assert.Equal(new(Text(expected), Conflict: null), Merge(basedOn, change, addition));
    }

    [Theory]
    [InlineData($"{Demand} {Risk} {Added}", $"{Demand} {Hope} {Added}", false)]
    [InlineData($"{Demand} {Risk} {Added}", $"{Demand} {Added}", false)]
    [InlineData($"{Demand} {Risk}§{Added}", $"{Demand} {Hope}§{Added}", false)]
    [InlineData($"{Demand} {Risk} {Added}", $"{Demand} {Risk} Det må skje.", true)]
    public void an_accepted_addition_has_changed_only_when_its_own_words_have(
        string addition,
        string current,
        bool hasChanged
    )
    {
        var basedOn = BlockText.Of(Text($"{Demand} {Risk}"));
        AmendedExcerpt accepted = new(basedOn, new Replacement(0, basedOn.Text.Length, Text(addition)));
        AcceptedWording wording = new(new AmendmentMerger(BlockText.Of(Text(current))));

        Assert.Equal(hasChanged, wording.HasChanged(accepted));
    }

    [Theory]
    [InlineData($"{Demand} {Hope}", $"{Demand} {Risk} {Added}", $"{Demand} {Hope} {Added}")]
    [InlineData($"{Demand} {Risk} {Added}", $"{Demand} {Hope}", $"{Demand} {Hope} {Added}")]
    [InlineData($"{Demand} {Hope}", $"{Demand} {OtherFigure}", $"{Demand} {Hope}")]
    [InlineData($"{Demand} {Risk}§{Added}", Demand, $"{Demand}§{Added}")]
    [InlineData(Demand, $"{Demand} {Risk}§{Added}", $"{Demand}§{Added}")]
    [InlineData($"{Demand} {Risk}§{Thanks} Hei.", $"{Thanks} {Demand} {Risk}", $"{Thanks} {Demand} {Risk}§Hei.")]
    public void a_conflict_proposes_both_changes_and_doubles_no_sentence(
        string proposed,
        string current,
        string expected
    )
    {
        var merged = MergedLetter.Merge(Text($"{Demand} {Risk}"), Text(proposed), Text(current));

        Assert.NotNull(merged.Conflict);
        Assert.Equal(Text(expected), BlockText.Of(Text(current)).With(merged.Proposals));
    }

    [Theory]
    [InlineData(Demand, true), InlineData($"{Demand} {Hope}", true), InlineData($"{Demand} {OtherFigure}", false)]
    public void two_saved_edits_conflict_when_an_addition_loses_its_neighbour(string change, bool conflicts)
    {
        const string Addition = $"{Demand} {Risk} {Added}";

        Assert.Equal((conflicts, conflicts), (HasConflict(Addition, change), HasConflict(change, Addition)));

        static bool HasConflict(string mine, string theirs) =>
            ThreeWayComparison
                .Of(Text($"{Demand} {Risk}"), Text(mine), Text(theirs))
                .WithSentenceConflicts()
                .Parts.Any(it => it.Kind == MergePartKind.Conflict);
    }

    private static MergedLetter Merge(string basedOn, string proposed, string current) =>
        MergedLetter.Of(Text(basedOn), Text(proposed), Text(current));

    private static string Text(string paragraphs) =>
        NormalisedText.Normalise(paragraphs.Replace("§", "\n\n", StringComparison.Ordinal)).Text!.Text;
}
