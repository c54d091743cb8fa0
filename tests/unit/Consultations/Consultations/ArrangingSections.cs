using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class ArrangingSections
{
    private static int[] Numbers(Consultation consultation) =>
        [.. consultation.Response.Parts.Select(part => part.Number)];

    [Fact]
    public void moves_them_and_keeps_their_numbers()
    {
        var moved = Begun.After(it => it.Move(Editor(Kbt), 2, 1, null));
        Assert.Equal([2, 1], Numbers(moved));
        Assert.Equal("so", Word(moved.Response.Move(Editor(Kbt), 2, 1, null)));
        Assert.Equal([1, 2], Numbers(moved.After(it => it.Move(Editor(Kbt), 2, null, null))));
        Assert.Equal([2, 1, 3], Numbers(moved.After(it => it.Write(Editor(Kbt), 0, Section(3, "Til slutt."), null))));
    }

    [Fact]
    public void deletes_one_until_it_is_moved_or_written_again()
    {
        var deleted = Begun.After(it => it.Delete(Editor(Kbt), 1, null));
        Assert.Equal([2], Numbers(deleted));
        Assert.Equal("so", Word(deleted.Response.Delete(Editor(Kbt), 1, null)));
        Assert.Equal(
            "section.not_found",
            Word(deleted.Response.Comment(Editor(Varres), 1, null, "Hei", "hash", deleted.Plan, null, Noon))
        );
        Assert.Equal([1, 2], Numbers(deleted.After(it => it.Move(Editor(Kbt), 1, 2, null))));
        Assert.Equal([2, 1], Numbers(deleted.After(deleted.Write(Varres, 1, "Vi støtter forslaget."))));
    }

    [Fact]
    public void is_for_the_lead_while_the_text_is_written()
    {
        Assert.Equal("response.not_lead", Word(Begun.Response.Move(Editor(Varres), 2, 1, null)));
        Assert.Equal("response.not_lead", Word(Begun.Response.Delete(Editor(Varres), 2, null)));
        Assert.Equal("response.not_drafting", Word(Begun.Frozen().Response.Delete(Editor(Kbt), 2, null)));
        Assert.Equal("section.not_found", Word(Begun.Response.Delete(Editor(Kbt), 3, null)));
        Assert.Equal("section.not_found", Word(Begun.Response.Move(Editor(Kbt), 2, 2, null)));
    }

    [Fact]
    public void asks_those_again_who_had_signed_a_deleted_one()
    {
        var reopened = Signing
            .Signed(Varres)
            .After(it => it.Reopen(Editor(Kbt), "For langt", "hash", Signing.Plan, null, Noon));
        var moved = reopened.After(it => it.Move(Editor(Kbt), 2, 1, null));
        Assert.Single(moved.Response.Signatures);
        var deleted = moved.After(it => it.Delete(Editor(Kbt), 2, null));
        Assert.Equal([2], deleted.Response.LapsedOn(deleted.Response.Verdicts[0]).AsEnumerable());
        Assert.Contains(Varres, deleted.Response.Unanswered);

        var signing = deleted.Frozen().After(it => it.BeginSigning(Editor(Kbt), deleted.Plan, null, Noon));
        var read = signing.Says(Varres) with
        {
            Read = [.. signing.Response.Parts.Select(it => new SignedSection(it.Number, it.Version, it.Hash))],
        };
        Assert.Single(signing.After(signing.Judge(read)).Response.Signatures);
    }

    [Fact]
    public void leaves_no_amendment_in_the_way()
    {
        var proposed = Begun.After(it =>
            it.Propose(Editor(Varres), new(0, 2, 1, 0, 0, "hash"), Begun.Plan, null, Noon)
        );
        Assert.Equal(
            "response.amendments_open",
            Word(proposed.Frozen().Response.BeginSigning(Editor(Kbt), proposed.Plan, null, Noon))
        );
        var deleted = proposed.After(it => it.Delete(Editor(Kbt), 2, null)).Frozen();
        Assert.Equal("yes", Word(deleted.Response.BeginSigning(Editor(Kbt), deleted.Plan, null, Noon)));
    }
}
