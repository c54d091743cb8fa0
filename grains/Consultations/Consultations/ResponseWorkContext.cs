namespace NetworkBackend.Consultations;

/// <summary>
/// Who works on a joint response, and when. See <see cref="Consultation.WorkContextFor"/>.
/// </summary>
/// <param name="ClosedRefusal">
/// The result of <see cref="Consultation.CheckOpenForWork"/>; null if the consultation accepts work.
/// </param>
internal sealed record ResponseWorkContext(Caller By, DateTimeOffset Now, Refusal? ClosedRefusal)
{
    /// <summary>The centres that have closed down, among those that would sign, join or lead.</summary>
    public ImmutableArray<OrganisationId> ClosedCentres { get; init; } = [];
}
