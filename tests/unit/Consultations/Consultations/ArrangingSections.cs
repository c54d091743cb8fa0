using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class ArrangingSections
{
    private static int[] Numbers(Consultation consultation) =>
        [.. consultation.Response.CurrentSections.Select(part => part.Number)];

    [Fact]
    public void a_moved_section_keeps_its_number()
    {
        var moved = Begun.After(it => it.MoveSection(Work(Editor(Kbt)), 2, 1));
        Assert.Equal([2, 1], Numbers(moved));
        Assert.Equal("so", Word(moved.Response.MoveSection(Work(Editor(Kbt)), 2, 1)));
        Assert.Equal([1, 2], Numbers(moved.After(it => it.MoveSection(Work(Editor(Kbt)), 2, null))));
        Assert.Equal(
            [2, 1, 3],
            Numbers(moved.After(it => it.WriteSection(Work(Editor(Kbt)), 0, Section(3, "Til slutt."))))
        );
    }

    [Fact]
    public void a_deleted_section_returns_when_moved_or_written_again()
    {
        var deleted = Begun.After(it => it.DeleteSection(Work(Editor(Kbt)), 1));
        Assert.Equal([2], Numbers(deleted));
        Assert.Equal("so", Word(deleted.Response.DeleteSection(Work(Editor(Kbt)), 1)));
        Assert.Equal(
            "section.not_found",
            Word(deleted.Response.Comment(Work(Editor(Varres), deleted.EnforcedTimeLimits), 1, null, "Hei", "hash"))
        );
        Assert.Equal([1, 2], Numbers(deleted.After(it => it.MoveSection(Work(Editor(Kbt)), 1, 2))));
        Assert.Equal([2, 1], Numbers(deleted.After(deleted.Write(Varres, 1, "Vi støtter forslaget."))));
    }

    [Fact]
    public void only_the_lead_can_move_or_delete_sections_and_only_in_a_draft()
    {
        Assert.Equal("response.not_lead", Word(Begun.Response.MoveSection(Work(Editor(Varres)), 2, 1)));
        Assert.Equal("response.not_lead", Word(Begun.Response.DeleteSection(Work(Editor(Varres)), 2)));
        Assert.Equal("response.not_drafting", Word(Begun.Frozen().Response.DeleteSection(Work(Editor(Kbt)), 2)));
        Assert.Equal("section.not_found", Word(Begun.Response.DeleteSection(Work(Editor(Kbt)), 3)));
        Assert.Equal("section.not_found", Word(Begun.Response.MoveSection(Work(Editor(Kbt)), 2, 2)));
    }

    [Fact]
    public void deleting_a_signed_section_asks_its_signers_again_and_moving_does_not()
    {
        var reopened = Signing
            .Signed(Varres)
            .After(it => it.Reopen(Work(Editor(Kbt), Signing.EnforcedTimeLimits), "For langt", "hash"));
        var moved = reopened.After(it => it.MoveSection(Work(Editor(Kbt)), 2, 1));
        Assert.Single(moved.Response.ValidSignatures);
        var deleted = moved.After(it => it.DeleteSection(Work(Editor(Kbt)), 2));
        Assert.Equal([2], deleted.Response.LapsedSectionsOf(deleted.Response.Verdicts[0]).AsEnumerable());
        Assert.Contains(Varres, deleted.Response.PartiesWithPendingVerdict);

        var signing = deleted.Frozen().After(it => it.BeginSigning(Work(Editor(Kbt), deleted.EnforcedTimeLimits)));
        var read = signing.Says(Varres) with
        {
            Read =
            [
                .. signing.Response.CurrentSections.Select(it => new SignedSection(it.Number, it.Version, it.Hash)),
            ],
        };
        Assert.Single(signing.After(signing.Judge(read)).Response.ValidSignatures);
    }

    [Fact]
    public void an_open_amendment_to_a_deleted_section_does_not_block_signing()
    {
        var proposed = Begun.After(it =>
            it.ProposeAmendment(Work(Editor(Varres), Begun.EnforcedTimeLimits), new(0, 2, 1, 0, 0, "hash"))
        );
        Assert.Equal(
            "response.amendments_open",
            Word(proposed.Frozen().Response.BeginSigning(Work(Editor(Kbt), proposed.EnforcedTimeLimits)))
        );
        var deleted = proposed.After(it => it.DeleteSection(Work(Editor(Kbt)), 2)).Frozen();
        Assert.Equal("yes", Word(deleted.Response.BeginSigning(Work(Editor(Kbt), deleted.EnforcedTimeLimits))));
    }
}
