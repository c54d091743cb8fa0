namespace NetworkBackend.Activities;

/// <summary>One day of a course, or an activity that has no separate days.</summary>
/// <param name="Attended">How many came; null if nobody is ticked off and nobody has counted.</param>
[GenerateSerializer, Immutable, Alias("activity-day-view")]
public sealed partial record ActivityDayView(int? Attended)
{
    /// <summary>True if the caller can cancel it.</summary>
    [Id(0)]
    public bool CanCancel { get; init; }

    /// <summary>True if the caller can undo its cancellation.</summary>
    [Id(1)]
    public bool CanRestore { get; init; }

    /// <summary>True if it would return without its sessions, because earlier texts were erased.</summary>
    [Id(2)]
    public bool LosesSessions { get; init; }

    /// <summary>True if the activity is over without a figure, and the caller can give one as a single number.</summary>
    [Id(3)]
    public bool NeedsCount { get; init; }

    /// <summary>True if the caller may open the list of participants.</summary>
    [Id(4)]
    public bool CanReadParticipants { get; init; }

    /// <summary>True if it is cancelled, and the program or calendar that sends it no longer has it.</summary>
    [Id(5)]
    public bool IsCancelledBySender { get; init; }
}

/// <summary>The request to cancel days of an activity, or to undo that.</summary>
/// <param name="Days">The days in Norway on which its meetings start.</param>
/// <param name="IsCancelled">False to let them take place again.</param>
/// <param name="Reason">The public reason.</param>
[GenerateSerializer, Immutable, Alias("activity-day-change")]
public sealed partial record DayChange(ImmutableArray<DateOnly> Days, bool IsCancelled, string Reason);

/// <summary>The request to let days take place although the owner's house is closed.</summary>
/// <param name="Days">The days in Norway on which its meetings start.</param>
[GenerateSerializer, Immutable, Alias("closing-exemption")]
public sealed partial record ClosingExemption(ImmutableArray<DateOnly> Days);
