using NetworkBackend.Activities.Access;

namespace NetworkBackend.Activities.Participants;

/// <summary>The grain's <c>Execute</c>.</summary>
internal delegate Task<Outcome<Versioned<Activity>>> ExecuteActivityCommand(
    Command command,
    Func<Activity, Decision<ActivityEvent>> decide,
    CommandOptions options,
    CancellationToken cancellation
);

/// <summary>
/// All that the classes for participants get of their grain: its state, and its path for commands. The grain is
/// reentrant, so the state can be another after each <c>await</c>.
/// </summary>
internal sealed class ActivityRecorder(
    ActivityId id,
    IJournal<Activity, ActivityEvent> journal,
    ExecuteActivityCommand execute,
    TimeProvider clock
)
{
    public ActivityId Id => id;

    public string StreamName => journal.Stream;

    public Versioned<Activity> CommittedStateWithVersion => journal.LastCommit;

    public Activity State => journal.LastCommit.State;

    public DateTimeOffset Now => clock.Now();

    public Task<Outcome<Versioned<Activity>>> Execute(
        Command command,
        Func<Activity, Decision<ActivityEvent>> decide,
        CancellationToken cancellation,
        CommandOptions options = CommandOptions.None
    ) => execute(command, decide, options, cancellation);

    public ParticipantAccess ParticipantAccessFor(Caller by) => new(State, by);
}
