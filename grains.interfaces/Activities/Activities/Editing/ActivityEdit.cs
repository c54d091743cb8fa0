namespace NetworkBackend.Activities;

/// <summary>An edit that says what the times, format and programme are to be, also if they are public.</summary>
/// <param name="Change">The new values. Its time may have only a start, or only an end. Its shape is not read.</param>
/// <param name="Format">The new format; null keeps it.</param>
/// <param name="Reason">Why the times, format, place or days change; empty for no reason.</param>
[GenerateSerializer, Immutable, Alias("activity-edit")]
public sealed partial record ActivityEdit(ActivityChange Change, ActivityFormat? Format, string Reason)
{
    /// <summary>
    /// True if the caller has read the activity, and sends all of it back. The stored reason then explains no new
    /// change.
    /// </summary>
    [Id(0)]
    public bool IsSentBack { get; init; }

    /// <summary>See <see cref="ScheduleChange.ReasonIsPublic"/>.</summary>
    [Id(1)]
    public bool? ReasonIsPublic { get; init; }
}
