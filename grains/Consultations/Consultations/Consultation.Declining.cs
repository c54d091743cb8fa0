using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Consultations;

/// <summary>The centres that do not want to answer. Each speaks for itself: the consultation stays open to the others.</summary>
internal sealed partial record Consultation
{
    public ImmutableArray<OrganisationId> Declined { get; init; } = [];

    public Decision<ConsultationEvent> Decline(Caller by, OrganisationId centre) =>
        ForCentre(by, centre) is { } refusal ? refusal
        : Declined.Contains(centre) ? Decision.AlreadySo
        : State == ConsultationState.Closed ? ConsultationRefusals.IsClosed
        : new ConsultationDeclined(centre);

    public Decision<ConsultationEvent> Reconsider(Caller by, OrganisationId centre) =>
        ForCentre(by, centre) is { } refusal ? refusal
        : Declined.Contains(centre) ? new ConsultationReconsidered(centre)
        : Decision.AlreadySo;

    private Refusal? ForCentre(Caller by, OrganisationId centre) =>
        State == ConsultationState.Unknown ? ConsultationRefusals.NotFound
        : by.MayEditFor(centre) ? null
        : by.Organisation == centre ? CommonRefusals.NotAnEditor
        : ConsultationRefusals.NotYourCentre;
}
