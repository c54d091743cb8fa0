using NetworkBackend.Consultations;

namespace NetworkBackend.Tests.Consultations;

public class NumberingAmendments
{
    private static readonly OpenAmendment request = new(Id: 0, Section: 1, BasedOn: 1, From: 0, To: 2, "stored");
    private static readonly Amendments proposed = Amendments.None.With(Amendments.None.Propose(request));

    [Fact]
    public void a_new_amendment_gets_the_next_number_and_begins_an_edit() =>
        Assert.Equal(request with { Id = 2, FirstOfEdit = 2 }, proposed.Propose(request).Amendment);

    [Fact]
    public void a_renewal_closes_the_old_amendment()
    {
        var renewed = proposed.With(proposed.Propose(request with { Renews = 1 }));

        Assert.Equal(2, Assert.Single(renewed.Open).Id);
        Assert.Equal(1, Assert.Single(renewed.Renewed));
    }

    [Fact]
    public void a_withdrawn_amendment_counts_as_decided() =>
        Assert.Equal(ConsultationRefusals.AmendmentDecided, proposed.With(new AmendmentWithdrawn(1)).CheckIsOpen(1));

    [Fact]
    public void an_unused_number_is_not_found() =>
        Assert.Equal(ConsultationRefusals.NoAmendment, proposed.CheckIsOpen(2));
}
