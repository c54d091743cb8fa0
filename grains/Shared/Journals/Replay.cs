using NetworkBackend.Shared.Audit;

namespace NetworkBackend.Shared.Journals;

/// <summary>Rebuilds the read model rows of one kind of grain from its events.</summary>
internal interface IReplay
{
    /// <summary>The grain type: the first part of its streams' names.</summary>
    string GrainTypeName { get; }

    /// <summary>The read model tables that it writes. Several aggregates may share a table.</summary>
    ImmutableArray<string> Tables { get; }

    /// <summary>Starts at a stream's first event.</summary>
    IStreamReplay StartStream(string stream);
}

/// <summary>Rebuilds the rows of one stream, event by event.</summary>
internal interface IStreamReplay
{
    /// <summary>The rows of the next event.</summary>
    ImmutableArray<Statement> ApplyEventAndGetRows(RecordedEvent recorded);
}

internal sealed class Replay<TState, TEvent>(IAggregateDefinition<TState, TEvent> definition) : IReplay
    where TEvent : class
{
    public string GrainTypeName => definition.GrainTypeName;

    public ImmutableArray<string> Tables { get; } = [.. definition.ReadModelTableNames, AuditRows.Table];

    public IStreamReplay StartStream(string stream) => new StreamReplay(definition, GrainAccess.IdOfStream(stream));

    private sealed class StreamReplay(IAggregateDefinition<TState, TEvent> definition, string id) : IStreamReplay
    {
        private TState _state = definition.InitialState;

        public ImmutableArray<Statement> ApplyEventAndGetRows(RecordedEvent recorded)
        {
            var change = EventJson<TEvent>.Read(recorded.Type, recorded.Payload);
            var before = _state;
            _state = definition.With(before, change);
            AppliedEvent<TState, TEvent> applied = new(id, change, before, _state, recorded.Version, recorded.At)
            {
                ServerCommandId = recorded.Organisation is null ? recorded.CommandId : null,
            };
            return
            [
                .. definition.ReadModelRows(applied),
                .. AuditRows.InsertStatements(definition.AffectedOrganisations(applied), recorded.Organisation),
            ];
        }
    }
}
