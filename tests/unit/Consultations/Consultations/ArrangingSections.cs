using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class ArrangingSections
{
    private static int[] Numbers(Consultation consultation) =>
        [.. consultation.Response.CurrentSections.Select(section => section.Number)];

    [Fact]
    public void a_moved_section_keeps_its_number()
    {
        var moved = Begun.After(it => it.MoveSection(WorkContext(Editor(Kbt)), 2, 1));
        Assert.Equal([2, 1], Numbers(moved));
        Assert.Equal("so", OutcomeCode(moved.Response.MoveSection(WorkContext(Editor(Kbt)), 2, 1)));
        Assert.Equal([1, 2], Numbers(moved.After(it => it.MoveSection(WorkContext(Editor(Kbt)), 2, null))));
        Assert.Equal(
            [2, 1, 3],
            Numbers(moved.After(it => it.WriteSection(WorkContext(Editor(Kbt)), 0, Section(3, "Til slutt."))))
        );
    }

    [Fact]
    public void a_deleted_section_returns_when_moved_or_written_again()
    {
        var deleted = Begun.After(it => it.DeleteSection(WorkContext(Editor(Kbt)), 1));
        Assert.Equal([2], Numbers(deleted));
        Assert.Equal("so", OutcomeCode(deleted.Response.DeleteSection(WorkContext(Editor(Kbt)), 1)));
        Assert.Equal(
            "section.not_found",
            OutcomeCode(deleted.Comment(Editor(Varres), new(Section: 1, Thread: null, "Hei")))
        );
        Assert.Equal([1, 2], Numbers(deleted.After(it => it.MoveSection(WorkContext(Editor(Kbt)), 1, 2))));
        Assert.Equal([2, 1], Numbers(deleted.After(deleted.Write(Varres, 1, "Vi støtter forslaget."))));
    }

    [Fact]
    public void only_the_lead_can_move_or_delete_sections_and_only_in_a_draft()
    {
        Assert.Equal("response.not_lead", OutcomeCode(Begun.Response.MoveSection(WorkContext(Editor(Varres)), 2, 1)));
        Assert.Equal("response.not_lead", OutcomeCode(Begun.Response.DeleteSection(WorkContext(Editor(Varres)), 2)));
        Assert.Equal("response.not_drafting", OutcomeCode(Signing.Response.DeleteSection(WorkContext(Editor(Kbt)), 2)));
        Assert.Equal("section.not_found", OutcomeCode(Begun.Response.DeleteSection(WorkContext(Editor(Kbt)), 3)));
        Assert.Equal("section.not_found", OutcomeCode(Begun.Response.MoveSection(WorkContext(Editor(Kbt)), 2, 2)));
    }

    [Fact]
    public void deleting_a_signed_section_asks_its_signers_again_and_moving_does_not()
    {
        var reopened = Signing.Signed(Varres).After(it => it.Reopen(WorkContext(Editor(Kbt)), "For langt", "hash"));
        var moved = reopened.After(it => it.MoveSection(WorkContext(Editor(Kbt)), 2, 1));
        Assert.Single(moved.Response.ValidSignatures);
        var deleted = moved.After(it => it.DeleteSection(WorkContext(Editor(Kbt)), 2));
        Assert.Equal([2], deleted.Response.LapsedSectionsOf(deleted.Response.Verdicts[0]).AsEnumerable());
        Assert.Contains(Varres, deleted.Response.PartiesWithPendingVerdict);

        var signing = deleted.After(it => it.BeginSigning(WorkContext(Editor(Kbt))));
        var read = signing.VerdictOf(Varres) with
        {
            Read =
            [
                .. signing.Response.CurrentSections.Select(it => new SignedSection(it.Number, it.Version, it.Hash)),
            ],
        };
        Assert.Single(signing.After(signing.Judge(read)).Response.ValidSignatures);
    }
}
