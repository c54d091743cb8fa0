using System.Runtime.CompilerServices;

namespace NetworkBackend.Changes;

/// <summary>A resource in an export, as it is now.</summary>
/// <param name="Stream">The name of its stream.</param>
internal sealed record ExportedState<TState>(string Stream, string Id, long Version, TState State);

/// <summary>
/// Replays the journal to find the resources of a type that were public at a position, and still are.
/// </summary>
/// <remarks>
/// The position only decides which resources a part has. Anybody can ask for an export at an earlier position, so
/// their state of that time would show what has been edited out since.
/// </remarks>
internal sealed class ExportedStates<TState, TEvent>(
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

    /// <summary>The same for a part that was listed earlier, since its texts may have grown.</summary>
    private const int EnoughWhenListed = 4 * Enough;

    private static readonly string page = $"""
        SELECT stream, version, position, type, payload, {EventTexts.StoredTextsSql("journal")} AS texts FROM journal
        WHERE (stream, version) > (@p0, @p1) AND stream <= @p2 ORDER BY stream, version LIMIT @p3
        """;

    /// <inheritdoc cref="ReadPublicSlice{TView}(ExportRange, Func{TState, bool}, Func{ExportedState{TState}, Task{TView}}, Func{TView, int}, CancellationToken)"/>
    public Task<ExportSlice<TView>> ReadPublicSlice<TView>(
        ExportRange range,
        Func<TState, bool> isPublic,
        Func<ExportedState<TState>, TView> view,
        CancellationToken cancellation
    ) => ReadPublicSlice(range, isPublic, it => Task.FromResult(view(it)), _ => 0, cancellation);

    /// <summary>
    /// Returns the resources that were public at the position and still are. Ends when the part is large enough, even
    /// before the requested last id: anybody can construct such a URL.
    /// </summary>
    public async Task<ExportSlice<TView>> ReadPublicSlice<TView>(
        ExportRange range,
        Func<TState, bool> isPublic,
        Func<ExportedState<TState>, Task<TView>> view,
        Func<TView, int> sizeOfTexts,
        CancellationToken cancellation
    )
    {
        var items = ImmutableArray.CreateBuilder<TView>();
        string? last = null;
        var read = 0;
        var size = 0;
        var maxSize = range.Until is null ? Enough : EnoughWhenListed;
        await foreach (var replay in ReplayStreams(range, cancellation))
        {
            if (read == MaxResourcesPerPart || size >= maxSize)
            {
                return new(items.ToImmutable(), last, IsEnd: false);
            }

            last = replay.Current.Id;
            read++;
            size += replay.LengthAtPosition;
            if (isPublic(replay.StateAtPosition) && isPublic(replay.Current.State))
            {
                var seen = await view(replay.Current);
                items.Add(seen);
                size += sizeOfTexts(seen);
            }
        }

        return new(items.ToImmutable(), last, IsEnd: true);
    }

    /// <summary>The resources that existed at the position, in the order of their ids.</summary>
    private async IAsyncEnumerable<Replay> ReplayStreams(
        ExportRange range,
        [EnumeratorCancellation] CancellationToken cancellation
    )
    {
        var kind = $"{definition.GrainTypeName}/{definition.KeyPrefix}";
        var until = range.Until is null ? $"{kind};" : $"{kind}:{range.Until}"; // the semicolon sorts directly after the colon
        var stream = $"{kind}:{range.After}";
        var version = long.MaxValue;
        Replay? replay = null;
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
                if (replay?.Current.Stream != recorded.Stream)
                {
                    if (replay is { LengthAtPosition: > 0 })
                    {
                        yield return replay;
                    }

                    var id = recorded.Stream[(kind.Length + 1)..];
                    ExportedState<TState> initial = new(recorded.Stream, id, Version: 0, definition.InitialState);
                    replay = new(initial, definition.InitialState, LengthAtPosition: 0);
                }

                var change = EventJson<TEvent>.Read(recorded.Type, recorded.Payload);
                var state = definition.With(replay.Current.State, change);
                replay = replay with { Current = replay.Current with { Version = recorded.Version, State = state } };
                if (recorded.Position <= range.Position)
                {
                    var length = replay.LengthAtPosition + recorded.Payload.Length;
                    replay = replay with { StateAtPosition = state, LengthAtPosition = length };
                }
            }

            if (events.Length < Page)
            {
                break;
            }

            stream = events[^1].Stream;
            version = events[^1].Version;
        }

        if (replay is { LengthAtPosition: > 0 })
        {
            yield return replay;
        }
    }

    /// <param name="LengthAtPosition">The total length of its events up to the position, in characters.</param>
    private sealed record Replay(ExportedState<TState> Current, TState StateAtPosition, int LengthAtPosition);
}
