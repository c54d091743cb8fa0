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
        var moved = Begun.After(it => it.Move(Work(Editor(Kbt)), 2, 1));
        Assert.Equal([2, 1], Numbers(moved));
        Assert.Equal("so", Word(moved.Response.Move(Work(Editor(Kbt)), 2, 1)));
        Assert.Equal([1, 2], Numbers(moved.After(it => it.Move(Work(Editor(Kbt)), 2, null))));
        Assert.Equal([2, 1, 3], Numbers(moved.After(it => it.Write(Work(Editor(Kbt)), 0, Section(3, "Til slutt.")))));
    }

    [Fact]
    public void deletes_one_until_it_is_moved_or_written_again()
    {
        var deleted = Begun.After(it => it.Delete(Work(Editor(Kbt)), 1));
        Assert.Equal([2], Numbers(deleted));
        Assert.Equal("so", Word(deleted.Response.Delete(Work(Editor(Kbt)), 1)));
        Assert.Equal(
            "section.not_found",
            Word(deleted.Response.Comment(Work(Editor(Varres), deleted.Plan), 1, null, "Hei", "hash"))
        );
        Assert.Equal([1, 2], Numbers(deleted.After(it => it.Move(Work(Editor(Kbt)), 1, 2))));
        Assert.Equal([2, 1], Numbers(deleted.After(deleted.Write(Varres, 1, "Vi støtter forslaget."))));
    }

    [Fact]
    public void is_for_the_lead_while_the_text_is_written()
    {
        Assert.Equal("response.not_lead", Word(Begun.Response.Move(Work(Editor(Varres)), 2, 1)));
        Assert.Equal("response.not_lead", Word(Begun.Response.Delete(Work(Editor(Varres)), 2)));
        Assert.Equal("response.not_drafting", Word(Begun.Frozen().Response.Delete(Work(Editor(Kbt)), 2)));
        Assert.Equal("section.not_found", Word(Begun.Response.Delete(Work(Editor(Kbt)), 3)));
        Assert.Equal("section.not_found", Word(Begun.Response.Move(Work(Editor(Kbt)), 2, 2)));
    }

    [Fact]
    public void asks_those_again_who_had_signed_a_deleted_one()
    {
        var reopened = Signing
            .Signed(Varres)
            .After(it => it.Reopen(Work(Editor(Kbt), Signing.Plan), "For langt", "hash"));
        var moved = reopened.After(it => it.Move(Work(Editor(Kbt)), 2, 1));
        Assert.Single(moved.Response.Signatures);
        var deleted = moved.After(it => it.Delete(Work(Editor(Kbt)), 2));
        Assert.Equal([2], deleted.Response.LapsedOn(deleted.Response.Verdicts[0]).AsEnumerable());
        Assert.Contains(Varres, deleted.Response.Unanswered);

        var signing = deleted.Frozen().After(it => it.BeginSigning(Work(Editor(Kbt), deleted.Plan)));
        var read = signing.Says(Varres) with
        {
            Read = [.. signing.Response.Parts.Select(it => new SignedSection(it.Number, it.Version, it.Hash))],
        };
        Assert.Single(signing.After(signing.Judge(read)).Response.Signatures);
    }

    [Fact]
    public void leaves_no_amendment_in_the_way()
    {
        var proposed = Begun.After(it => it.Propose(Work(Editor(Varres), Begun.Plan), new(0, 2, 1, 0, 0, "hash")));
        Assert.Equal(
            "response.amendments_open",
            Word(proposed.Frozen().Response.BeginSigning(Work(Editor(Kbt), proposed.Plan)))
        );
        var deleted = proposed.After(it => it.Delete(Work(Editor(Kbt)), 2)).Frozen();
        Assert.Equal("yes", Word(deleted.Response.BeginSigning(Work(Editor(Kbt), deleted.Plan))));
    }
}
