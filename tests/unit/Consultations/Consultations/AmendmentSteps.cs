using NetworkBackend.Consultations;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Tests.Consultations;

/// <summary>Decisions on amendments, with the facts that the grain would have read.</summary>
internal static class AmendmentSteps
{
    public static Decision<ConsultationEvent> ProposeAmendment(
        this JointResponse response,
        ResponseWorkContext work,
        OpenAmendment amendment
    ) => new AmendmentDecisions(response, work).Propose(amendment);

    public static Decision<ConsultationEvent> ProposeEdit(
        this Consultation consultation,
        ResponseWorkContext work,
        ImmutableArray<EditPart> parts,
        ImmutableArray<AmendmentView> earlier
    ) => new AmendmentDecisions(consultation.Response, work).ProposeEdit(parts, earlier, isFromDesk: false);

    public static Decision<ConsultationEvent> AcceptAmendment(
        this JointResponse response,
        ResponseWorkContext work,
        int id,
        int mergedWithVersion,
        Section? merged
    )
    {
        AmendmentAcceptance request = new(id, BasedOn: null, Text: null, Confirmed: []);
        var rebased = RebasedAmendment.None with { MergedSectionVersion = mergedWithVersion, MergedSection = merged };
        return new AmendmentDecisions(response, work).Accept(request, rebased, authors: []);
    }

    public static Decision<ConsultationEvent> RejectAmendment(
        this JointResponse response,
        ResponseWorkContext work,
        int id,
        string reason
    ) => new AmendmentDecisions(response, work).Reject(id, reason, StoredTextFactory.ToSalted(reason), authors: []);

    public static Refusal? CheckCanDecideAmendment(this JointResponse response, ResponseWorkContext work, int id) =>
        new AmendmentDecisions(response, work).CheckCanDecide(id);
}
