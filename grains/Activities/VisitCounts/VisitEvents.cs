using System.Text.Json.Serialization;
using NetworkBackend.Offerings;

namespace NetworkBackend.VisitCounts;

/// <summary>The events of a centre's visits. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(VisitsCounted), "visits.counted")]
internal abstract record VisitEvent;

/// <param name="First">The day, or the first day of the month.</param>
/// <param name="IsMonth">True for a month's total.</param>
/// <param name="Offering">The group; null for the house.</param>
/// <param name="Visits">Null if the number was removed.</param>
internal sealed record VisitsCounted(DateOnly First, bool IsMonth, OfferingId? Offering, int? Visits) : VisitEvent;
