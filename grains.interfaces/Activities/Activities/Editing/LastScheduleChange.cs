namespace NetworkBackend.Activities;

/// <summary>The format or schedule change that an activity's reason explains.</summary>
/// <param name="At">When it was made.</param>
/// <param name="MovesStart">True if it set <see cref="ActivityView.MovedFrom"/>.</param>
/// <param name="DropsDay">True if it cancelled a day of a course.</param>
/// <param name="Resumes">True if it ended a cancellation or postponement.</param>
[GenerateSerializer, Immutable, Alias("last-shape-change")]
public sealed partial record LastScheduleChange(DateTimeOffset At, bool MovesStart, bool DropsDay, bool Resumes)
{
    /// <summary>True if this is also the last change that a participant was notified of.</summary>
    public bool IsLastOf(ParticipantChanges? changes) => changes is { HasReason: true } && changes.At >= At;
}
