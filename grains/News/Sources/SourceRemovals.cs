using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Sources;

/// <summary>Stopped and removed sources, whose news would otherwise be published again.</summary>
internal sealed class SourceRemovals : IRemovals<Source, SourceEvent>
{
    private const string Stopped = "stopped";
    private const string Removed = "removed";

    public IEnumerable<Removal> In(Transition<Source, SourceEvent> change) =>
        [
            .. Removal.When(
                Stopped,
                change.Before.State == SourceState.Stopped,
                change.After.State == SourceState.Stopped
            ),
            .. change.Events.OfType<SourceRemoved>().Select(_ => new Removal(Removed)),
        ];

    public Decision<SourceEvent> Repeat(Source state, Removal removal, RemovalContext context)
    {
        Decision<SourceEvent> decision = removal.Kind switch
        {
            Stopped when state.IsRead => new SourceStopped(Code: null),
            Removed when state.State != SourceState.Unknown => new SourceRemoved(),
            _ => Decision.AlreadySo,
        };
        return decision with { ExtraStatements = [PollRecords.Forget(new(context.Id))] };
    }
}
