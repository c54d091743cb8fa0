using NetworkBackend.Agendas;

namespace NetworkBackend.Api.Agendas;

/// <summary>A day of an activity that people cannot count on, as in the agenda.</summary>
/// <param name="Date">The day in Norway on which it starts.</param>
/// <param name="State">Whether people should ring first, or it does not take place.</param>
/// <param name="Cause">Why.</param>
internal sealed record DayWarning(DateOnly Date, OccurrenceState State, OccurrenceCause? Cause)
{
    /// <summary>Null if all days are on.</summary>
    public static IReadOnlyList<DayWarning>? ListFromUncertainOrCancelledDays(IEnumerable<Occurrence> occurrences)
    {
        var warnings = occurrences
            .Where(it => it.State != OccurrenceState.On)
            .Select(it => new DayWarning(it.Day, it.State, it.Cause))
            .ToArray();
        return warnings.Length == 0 ? null : warnings;
    }
}
