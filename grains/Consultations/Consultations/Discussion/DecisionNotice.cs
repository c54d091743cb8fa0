using System.Text.Json.Serialization;

namespace NetworkBackend.Consultations;

/// <summary>
/// Who is notified that an amendment is decided, or a thread resolved. Events from before 0.10.0 have none.
/// </summary>
/// <param name="From">The party that decided; the lead, if the operator did.</param>
/// <param name="To">The other parties among the authors.</param>
internal sealed record DecisionNotice(OrganisationId From, ImmutableArray<OrganisationId> To)
{
    /// <summary>Those of them for whom comments in the thread were still waiting.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public ImmutableArray<OrganisationId>? WithUnreadComments { get; init; }
}
