using System.Runtime.CompilerServices;

namespace NetworkBackend.Changes;

/// <summary>A resource as it was at a journal position.</summary>
/// <param name="Stream">The name of its stream.</param>
/// <param name="Id">The resource's id.</param>
/// <param name="Version">Its version at the position.</param>
/// <param name="StateAtPosition">Its state at the position.</param>
/// <param name="CurrentState">Its current state.</param>
/// <param name="EventsLengthInCharacters">The total length of its events up to the position, in characters.</param>
internal sealed record HistoricalState<TState>(
    string Stream,
    string Id,
    long Version,
    TState StateAtPosition,
    TState CurrentState,
    int EventsLengthInCharacters
)
{
    /// <summary>True if it was edited at the desk after the position, which hides its texts of that time.</summary>
    public bool IsSuperseded { get; init; }
}

/// <summary>
/// Replays the journal to get the state of all resources of a type at a position. A resource that was edited at the
/// desk after the position is shown as it is now.
/// </summary>
internal sealed class HistoricalStates<TState, TEvent>(
    IAggregateDefinition<TState, TEvent> definition,
    IReadModel readModel
)
    where TEvent : class
{
    private const int Page = 1000;

    /// <summary>
    /// The maximum number of resources in a part of an export. A client that loses its connection has to repeat at most
    /// one part.
    /// </summary>
    private const int MaxResourcesPerPart = 1000;

    /// <summary>The size of a part, in characters, after which it ends.</summary>
    private const int Enough = 256 * 1024;

    private static readonly string page = $"""
        SELECT stream, version, position, type, payload, {EventTexts.StoredTextsSql("journal")} AS texts FROM journal
        WHERE (stream, version) > (@p0, @p1) AND stream <= @p2 ORDER BY stream, version LIMIT @p3
        """;

    /// <summary>The resources that existed at the position, in the order of their ids.</summary>
    public async IAsyncEnumerable<HistoricalState<TState>> ReadStatesAtPosition(
        ExportRange range,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        var kind = $"{definition.GrainTypeName}/{definition.KeyPrefix}";
        var until = range.Until is null ? $"{kind};" : $"{kind}:{range.Until}"; // the semicolon sorts directly after the colon
        var stream = $"{kind}:{range.After}";
        var version = long.MaxValue;
        HistoricalState<TState>? past = null;
        while (true)
        {
            var events = await readModel.Query(
                new Statement(page, [stream, version, until, (long)Page]),
                row =>
                    (
                        Stream: row.Text("stream"),
                        Version: row.Long("version"),
                        Position: row.Long("position"),
                        Type: row.Text("type"),
                        Payload: EventTexts.PayloadWithTextsInserted(row.Text("payload"), row.TextOrNull("texts"))
                    ),
                cancellation
            );
            foreach (var recorded in events)
            {
                if (past?.Stream != recorded.Stream)
                {
                    if (past is { Version: > 0 })
                    {
                        yield return past;
                    }

                    past = new(
                        recorded.Stream,
                        recorded.Stream[(kind.Length + 1)..],
                        0,
                        definition.InitialState,
                        definition.InitialState,
                        0
                    );
                }

                var change = EventJson<TEvent>.Read(recorded.Type, recorded.Payload);
                var state = definition.With(past.CurrentState, change);
                if (recorded.Position <= range.Position)
                {
                    past = past with
                    {
                        Version = recorded.Version,
                        StateAtPosition = state,
                        CurrentState = state,
                        EventsLengthInCharacters = past.EventsLengthInCharacters + recorded.Payload.Length,
                    };
                }
                else
                {
                    var isSuperseded = past.IsSuperseded || change is IEdit { AtDesk: true };
                    past = past with { CurrentState = state, IsSuperseded = isSuperseded };
                }
            }

            if (events.Length < Page)
            {
                break;
            }

            stream = events[^1].Stream;
            version = events[^1].Version;
        }

        if (past is { Version: > 0 })
        {
            yield return past;
        }
    }

    /// <inheritdoc cref="ReadPublicSlice{TView}(ExportRange, Func{TState, bool}, Func{HistoricalState{TState}, Task{TView}}, Func{TView, int}, CancellationToken)"/>
    public Task<ExportSlice<TView>> ReadPublicSlice<TView>(
        ExportRange range,
        Func<TState, bool> isPublic,
        Func<HistoricalState<TState>, TView> view,
        CancellationToken cancellation
    ) => ReadPublicSlice(range, isPublic, it => Task.FromResult(view(it)), _ => 0, cancellation);

    /// <summary>
    /// Returns the resources that were public at the position and still are. Ends when the part is large enough, even
    /// before the requested last id: anybody can construct such a URL, and listed parts are never larger.
    /// </summary>
    public async Task<ExportSlice<TView>> ReadPublicSlice<TView>(
        ExportRange range,
        Func<TState, bool> isPublic,
        Func<HistoricalState<TState>, Task<TView>> view,
        Func<TView, int> sizeOfTexts,
        CancellationToken cancellation
    )
    {
        var items = ImmutableArray.CreateBuilder<TView>();
        string? last = null;
        var read = 0;
        var size = 0;
        await foreach (var past in ReadStatesAtPosition(range, cancellation))
        {
            if (read == MaxResourcesPerPart || size >= Enough)
            {
                return new(items.ToImmutable(), last, IsEnd: false);
            }

            last = past.Id;
            read++;
            size += past.EventsLengthInCharacters;
            if (isPublic(past.StateAtPosition) && isPublic(past.CurrentState))
            {
                // Anybody can ask for an export at an earlier position.
                var shown = past.IsSuperseded ? past with { StateAtPosition = past.CurrentState } : past;
                var seen = await view(shown);
                items.Add(seen);
                size += sizeOfTexts(seen);
            }
        }

        return new(items.ToImmutable(), last, IsEnd: true);
    }
}
