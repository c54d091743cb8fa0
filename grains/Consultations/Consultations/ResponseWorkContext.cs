namespace NetworkBackend.Consultations;

/// <summary>
/// Who works on a joint response, when, and within which limits. See <see cref="Consultation.WorkContextFor"/>.
/// </summary>
/// <param name="TimeLimits">The time limits that apply.</param>
/// <param name="ClosedRefusal">
/// The result of <see cref="Consultation.CheckOpenForWork"/>; null if the consultation accepts work.
/// </param>
internal sealed record ResponseWorkContext(
    Caller By,
    DateTimeOffset Now,
    ConsultationPlan TimeLimits,
    Refusal? ClosedRefusal
)
{
    /// <summary>The centres that have closed down, among those that would sign, join or lead.</summary>
    public ImmutableArray<OrganisationId> ClosedCentres { get; init; } = [];

    /// <summary>The organisations that wrote the amendment to decide, or in the thread to resolve.</summary>
    public ImmutableArray<OrganisationId> DiscussionAuthors { get; init; } = [];

    public ResponseWorkContext WithoutTimeLimits() => this with { TimeLimits = Planning.UnlimitedPlan };
}
