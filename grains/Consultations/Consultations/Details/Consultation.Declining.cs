namespace NetworkBackend.Consultations;

/// <summary>
/// The centres that do not want to answer. Each speaks for itself: the consultation stays open to the others.
/// </summary>
internal sealed partial record Consultation
{
    public ImmutableArray<OrganisationId> Declined { get; init; } = [];

    public Decision<ConsultationEvent> DeclineToRespond(Caller by, OrganisationId centre) =>
        CheckActsForCentre(by, centre) switch
        {
            { } refusal => refusal,
            _ when Declined.Contains(centre) => Decision.AlreadySo,
            _ when State == ConsultationState.Closed => ConsultationRefusals.IsClosed,
            _ => new ConsultationDeclined(centre),
        };

    public Decision<ConsultationEvent> WithdrawDecline(Caller by, OrganisationId centre) =>
        CheckActsForCentre(by, centre) switch
        {
            { } refusal => refusal,
            _ when Declined.Contains(centre) => new ConsultationReconsidered(centre),
            _ => Decision.AlreadySo,
        };

    private Refusal? CheckActsForCentre(Caller by, OrganisationId centre) =>
        State switch
        {
            ConsultationState.Unknown => ConsultationRefusals.NotFound,
            _ when by.MayEditFor(centre) => null,
            _ when by.Organisation == centre => CommonRefusals.NotAnEditor,
            _ => ConsultationRefusals.NotYourCentre,
        };
}
