using NetworkBackend.Activities.Access;

namespace NetworkBackend.Activities.Participants;

/// <summary>The grain's own way to record a decision, which also logs removals and sets its timer.</summary>
internal delegate Task<Outcome<Versioned<Activity>>> RecordActivityDecision(
    Command command,
    Func<Activity, Decision<ActivityEvent>> decide,
    AppendExtras extras,
    CancellationToken cancellation
);

/// <summary>
/// All that the classes for participants get of their grain: its state, and a way to record. The grain is reentrant,
/// so the state can be another after each <c>await</c>.
/// </summary>
internal sealed class ActivityRecorder(
    ActivityId id,
    IJournal<Activity, ActivityEvent> journal,
    RecordActivityDecision record,
    TimeProvider clock
)
{
    public ActivityId Id => id;

    public string StreamName => journal.Stream;

    public Versioned<Activity> CommittedStateWithVersion => journal.LastCommit;

    public Activity State => journal.LastCommit.State;

    public DateTimeOffset Now => clock.Now();

    public RecordActivityDecision RecordDecision => record;

    public ParticipantAccess ParticipantAccessFor(Caller by) => new(State, by);
}
