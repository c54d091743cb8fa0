using NetworkBackend.Consultations;
using static NetworkBackend.Tests.Consultations.Example;

namespace NetworkBackend.Tests.Consultations;

public class ChangingTheParties
{
    private static readonly Consultation signed = Signing.Signed(Kbt, Varres);

    [Fact]
    public void a_new_party_can_write_open_sections_but_not_assigned_sections()
    {
        var divided = Begun.After(it => it.WriteSection(WorkContext(Editor(Kbt)), 1, Section(2, "Vår del.", Varres)));
        var joined = divided.After(Add(divided, Sagatun));

        Assert.Equal("yes", OutcomeCode(joined.Write(Sagatun, 1, "Nytt.")));
        Assert.Equal("section.not_contributor", OutcomeCode(joined.Write(Sagatun, 2, "Nytt.")));
        Assert.Equal("so", OutcomeCode(Add(joined, Sagatun)));
    }

    [Fact]
    public void a_party_change_is_refused_for_the_wrong_caller_and_after_submission()
    {
        var submitted = signed.After(signed.Submit());
        var full = Begun with { Response = Begun.Response with { Parties = [.. Enumerable.Repeat(Kbt, 201)] } };

        Assert.Equal("response.not_lead", OutcomeCode(Begun.Response.AddParty(WorkContext(Leader(Varres)), Sagatun)));
        Assert.Equal(
            "response.not_lead",
            OutcomeCode(Begun.Response.HandOverLead(WorkContext(Leader(Varres)), Varres, isCentre: true))
        );
        Assert.Equal(
            "response.not_a_party",
            OutcomeCode(Begun.Response.HandOverLead(WorkContext(Caller.System), Sagatun, isCentre: true))
        );
        Assert.Equal(
            "response.not_your_party",
            OutcomeCode(Begun.RemoveParty(Leader(Bikuben), Varres, new([], Begun.Response)))
        );
        Assert.Equal("role.leader_required", OutcomeCode(Begun.Leave(Editor(Varres), Varres)));
        Assert.Equal("response.lead_cannot_leave", OutcomeCode(Begun.Leave(Leader(Kbt), Kbt)));
        Assert.Equal("response.too_many_parties", OutcomeCode(Add(full, Sagatun)));
        Assert.All(
            [
                Add(submitted, Sagatun),
                submitted.Leave(Leader(Varres), Varres),
                TakeOff(submitted, Bikuben),
                submitted.Response.HandOverLead(WorkContext(Editor(Kbt)), Varres, isCentre: true),
            ],
            it => Assert.Equal("response.is_submitted", OutcomeCode(it))
        );
    }

    [Fact]
    public void the_quorum_is_checked_again_when_a_needed_signer_leaves()
    {
        var left = signed.After(signed.Leave(Leader(Varres), Varres));

        Assert.Equal("response.not_ready", OutcomeCode(left.Submit()));
        Assert.Equal("yes", OutcomeCode(signed.After(signed.Leave(Leader(Bikuben), Bikuben)).Submit()));
    }

    [Fact]
    public void a_former_owner_that_left_cannot_change_the_consultation()
    {
        var handed = Begun.After(it => it.HandOverLead(WorkContext(Editor(Kbt)), Varres, isCentre: true));
        var left = handed.After(handed.Leave(Leader(Kbt), Kbt));

        Assert.Equal(
            "consultation.not_owner",
            OutcomeCode(
                left.Edit(Leader(Kbt), null, ConsultationChange.None with { Title = "Ny" }, Noon, NothingMissing)
            )
        );
    }

    [Fact]
    public void a_party_change_made_after_the_ones_marked_as_seen_stays_unseen()
    {
        var twice = Begun
            .After(Add(Begun, Sagatun))
            .After(it => it.HandOverLead(WorkContext(Editor(Kbt)), Sagatun, isCentre: true));
        var seen = twice.After(it => it.AcknowledgePartyChanges(Editor(Varres), Varres, 1)).Response;

        Assert.Equal(new(PartyChangeKind.Leads, Sagatun), Assert.Single(seen.ChangesUnseenBy(Varres)));
        Assert.Equal(2, seen.ChangesUnseenBy(Bikuben).Length);
    }

    [Fact]
    public void removing_a_party_leaves_no_notice_behind()
    {
        var joined = Begun.After(Add(Begun, Sagatun));

        var after = joined.After(TakeOff(joined, Sagatun));

        Assert.DoesNotContain(Sagatun, after.Response.Parties);
        Assert.Empty(after.Response.UnseenChanges);
        Assert.Equal("so", OutcomeCode(TakeOff(after, Sagatun)));
    }

    [Fact]
    public void a_restore_removes_a_removed_party_again_without_a_notice()
    {
        var restored = Begun.After(
            new ResponseRemovals().DecideRepeatedRemoval(Begun, new("party-taken-off", Varres.Value), context: null!)
        );

        Assert.DoesNotContain(Varres, restored.Response.Parties);
        Assert.Empty(restored.Response.UnseenChanges);
    }

    [Fact]
    public void removing_a_party_that_contributed_meanwhile_is_refused()
    {
        var written = Begun.After(Begun.Write(Varres, 1, "Nei."));

        Assert.Equal(
            "response.contributed_meanwhile",
            OutcomeCode(written.RemoveParty(Editor(Kbt), Varres, new([], Begun.Response)))
        );
    }

    private static Decision<ConsultationEvent> TakeOff(Consultation jointText, OrganisationId party) =>
        jointText.RemoveParty(Editor(Kbt), party, new([], jointText.Response));

    private static Decision<ConsultationEvent> Add(Consultation to, OrganisationId party) =>
        to.Response.AddParty(WorkContext(Editor(Kbt)), party);
}
