using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

/// <summary>Bikuben sends an edit of the first section, of which the same amendment was proposed before.</summary>
public class ProposingAnEditAgain
{
    private static readonly EditPart part = EditPart.Of(section: 1, new(BasedOn: 1, From: 0, To: 2, "Alle"));
    private static readonly ResponseWorkContext work = WorkContext(Editor(Bikuben));
    private static readonly Consultation proposed = Begun.After(Begun.ProposeEdit(work, [part], earlier: []));

    private static readonly AmendmentView earlier = new(
        Id: 1,
        Section: 1,
        part.Amendment,
        AmendmentState.Open,
        Noon,
        Person: null,
        Bikuben,
        Reason: null
    );

    [Theory]
    [InlineData(AmendmentState.Open, "so"), InlineData(AmendmentState.Accepted, "so")]
    [InlineData(AmendmentState.Rejected, "yes")]
    public void only_a_rejected_amendment_is_proposed_again(AmendmentState state, string outcome) =>
        Assert.Equal(outcome, OutcomeCode(proposed.ProposeEdit(work, [part], [earlier with { State = state }])));

    [Fact]
    public void the_same_amendment_by_another_party_is_no_repeat() =>
        Assert.Equal("yes", OutcomeCode(proposed.ProposeEdit(work, [part], [earlier with { Organisation = Varres }])));

    [Fact]
    public void the_same_amendment_to_another_section_is_no_repeat() =>
        Assert.Equal("yes", OutcomeCode(proposed.ProposeEdit(work, [part], [earlier with { Section = 2 }])));

    [Fact]
    public void a_concurrent_amendment_of_the_same_range_makes_the_attempt_outdated() =>
        Assert.Equal("section.written_meanwhile", OutcomeCode(proposed.ProposeEdit(work, [part], earlier: [])));

    [Fact]
    public void a_concurrent_amendment_of_another_range_is_no_obstacle()
    {
        var other = EditPart.Of(section: 1, part.Amendment with { To = 1 });

        Assert.Equal("yes", OutcomeCode(proposed.ProposeEdit(work, [other], earlier: [])));
    }
}
