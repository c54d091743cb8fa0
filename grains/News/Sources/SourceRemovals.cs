using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Sources;

/// <summary>Stopped and removed sources, whose news would otherwise be published again.</summary>
internal sealed class SourceRemovals : IRemovals<Source, SourceEvent>
{
    private const string Stopped = "stopped";
    private const string Removed = "removed";

    public IEnumerable<Removal> RemovalsIn(Transition<Source, SourceEvent> transition) =>
        [
            .. Removal.ForFlagChange(
                Stopped,
                transition.Before.State == SourceState.Stopped,
                transition.After.State == SourceState.Stopped
            ),
            .. transition.Events.OfType<SourceRemoved>().Select(_ => new Removal(Removed)),
        ];

    public Decision<SourceEvent> DecideRepeatedRemoval(Source state, Removal removal, RemovalContext context)
    {
        Decision<SourceEvent> decision = removal.ActionCode switch
        {
            Stopped when state.IsPolled => new SourceStopped(Code: null),
            Removed when state.State != SourceState.Unknown => new SourceRemoved(),
            _ => Decision.AlreadySo,
        };
        return decision.Writing(PollRecords.DeleteStatement(new SourceId(context.ResourceId)));
    }
}
