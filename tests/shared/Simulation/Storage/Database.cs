using System.Collections.Immutable;
using NetworkBackend.Feeds;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Tests.Simulation.Bugs;

namespace NetworkBackend.Tests.Simulation.Storage;

/// <summary>
/// What is durable, and the rules that the database keeps: the contract of the real one in memory. Survives every
/// crash.
/// </summary>
internal sealed class Database(Bug bug = Bug.None)
{
    private readonly Dictionary<string, List<Recorded>> _streams = [];
    private readonly Dictionary<string, RecordedCommand> _commands = [];
    private readonly SortedDictionary<(string Stream, long Version), string> _untold = [];
    private readonly Dictionary<(string Feed, string Update), FeedRow> _rows = [];
    private readonly Dictionary<(string Stream, string Hash), StoredText> _texts = [];
    private long _position;

    /// <summary>An event and the command that led to it.</summary>
    internal sealed record Recorded(RecordedEvent Event, string? Command);

    /// <summary>A feed's entry as its row says it.</summary>
    internal sealed record FeedRow(long Place, long Seq, int Revision, long Source, bool Gone, DateTimeOffset At);

    /// <summary>Sees every transaction as it commits.</summary>
    public Action<AppendRequest, ImmutableArray<RecordedEvent>>? Committed { get; set; }

    public IReadOnlyDictionary<(string Feed, string Update), FeedRow> Rows => _rows;

    public int UntoldCount => _untold.Count;

    public long VersionOf(string stream) => _streams.TryGetValue(stream, out var it) ? it.Count : 0;

    public IReadOnlyList<Recorded> Events(string stream) => _streams.TryGetValue(stream, out var it) ? it : [];

    public RecordedCommand? Find(string id) => _commands.GetValueOrDefault(id);

    public ImmutableArray<RecordedEvent> Read(string stream, long after, int limit) =>
        [.. Events(stream).Skip((int)after).Take(limit).Select(it => it.Event)];

    public ImmutableDictionary<string, StoredText> Texts(string stream, IEnumerable<string> hashes) =>
        hashes
            .Where(it => _texts.ContainsKey((stream, it)))
            .ToImmutableDictionary(it => it, it => _texts[(stream, it)]);

    public ImmutableArray<OutboxMessage> Untold(string stream) =>
        [.. _untold.Where(it => it.Key.Stream == stream).Select(it => new OutboxMessage(it.Key.Version, it.Value))];

    public ImmutableArray<string> StreamsWithOutbox(string? after, int limit) =>
        [
            .. _untold
                .Where(it => string.CompareOrdinal(it.Key.Stream, after) > 0)
                .Select(it => it.Key.Stream)
                .Distinct()
                .Take(limit),
        ];

    public void MarkDelivered(string stream, long version) => _untold.Remove((stream, version));

    /// <summary>One transaction: all or nothing.</summary>
    public AppendResult Apply(AppendRequest request)
    {
        if (request.CommandToRemember is { } command && Find(command.Id) is { } first && bug != Bug.CommandsNotUnique)
        {
            return new AppendResult.DuplicateCommand(first);
        }

        var isChecked = bug != Bug.VersionsNotUnique && (bug != Bug.AlreadySoNotChecked || !request.Events.IsEmpty);
        if (isChecked && !IsCurrent(request))
        {
            return new AppendResult.VersionConflict();
        }

        if (request.SharedEvents.Any(it => !Fits(it.Stream, EventJson<FeedEvent>.Read(it.Type, it.Payload))))
        {
            return new AppendResult.ConstraintViolated(FeedDefinition.OlderNews);
        }

        return new AppendResult.Appended(Write(request));
    }

    /// <summary>A transaction that was begun and came to nothing.</summary>
    public void RollBack(AppendRequest request)
    {
        if (bug == Bug.PositionsBeforeCommit)
        {
            _position += request.Events.Length;
        }
    }

    public void Remember(AppendRequest request, long position) =>
        _commands[request.CommandToRemember!.Id] = new(
            request.CommandToRemember.Id,
            request.Stream,
            request.CommandToRemember.Fingerprint,
            VersionOf(request.Stream),
            position
        );

    private bool IsCurrent(AppendRequest request) =>
        (VersionOf(request.Stream) == request.ExpectedVersion || request.ExpectedVersion == AppendRequest.AnyVersion)
        && (
            bug == Bug.PipelineNotChecked
            || request.PrecedingAppend is not { } predecessor
            || (
                Events(request.Stream)[^1] is var head
                && head.Command == predecessor.CommandId
                && (bug == Bug.PipelineCheckedByCommand || head.Event.At == predecessor.At)
            )
        );

    private bool Fits(string stream, FeedEvent change) =>
        change switch
        {
            EntryJoined joined => Row(stream, joined.Update.Value) is not { } row
                || (row.Gone && row.Source < joined.Source),
            EntryChanged changed => Row(stream, changed.Update.Value) is { Gone: false } row
                && row.Source < changed.Source,
            EntryLeft left => Row(stream, left.Update.Value) is { Gone: false } row && row.Source < left.Source,
            _ => throw new InvalidOperationException($"no row for {change.GetType().Name}"),
        };

    private FeedRow? Row(string stream, string update) => _rows.GetValueOrDefault((stream, update));

    private long Write(AppendRequest request)
    {
        if (!_streams.TryGetValue(request.Stream, out var stream))
        {
            _streams[request.Stream] = stream = [];
        }

        var written = ImmutableArray.CreateBuilder<RecordedEvent>();
        foreach (var change in request.Events)
        {
            var texts = request.Texts.FirstOrDefault(it => it.Hash == EventTexts.TextsHashOf(change.Payload));
            written.Add(
                new(
                    ++_position,
                    stream.Count + 1,
                    change.Type,
                    EventTexts.PayloadWithTextsInserted(change.Payload, texts?.Body),
                    request.By.Person?.Value,
                    request.By.Organisation?.Value,
                    "editor",
                    request.At
                )
            );
            stream.Add(new(written[^1], request.CommandToRemember?.Id));
        }

        foreach (var text in request.Texts)
        {
            _texts.TryAdd((request.Stream, text.Hash), text);
        }

        if (request.OutboxJson is not null)
        {
            _untold[(request.Stream, stream.Count)] = request.OutboxJson;
        }

        var position = stream.Count == 0 ? 0 : stream[^1].Event.Position;
        if (request.CommandToRemember is not null && bug != Bug.CommandInASecondTransaction)
        {
            Remember(request, position);
        }

        Committed?.Invoke(request, written.ToImmutable());
        foreach (var change in request.SharedEvents)
        {
            WriteShared(request, change);
        }

        return position;
    }

    /// <summary>After the last event of its stream, whoever wrote that.</summary>
    private void WriteShared(AppendRequest request, SharedEvent change)
    {
        if (!_streams.TryGetValue(change.Stream, out var stream))
        {
            _streams[change.Stream] = stream = [];
        }

        var version = bug == Bug.FeedVersionsInMemory ? request.ExpectedVersion : stream.Count + 1;
        RecordedEvent recorded = new(
            ++_position,
            version,
            change.Type,
            change.Payload,
            change.By.Person?.Value,
            change.By.Organisation?.Value,
            "operator",
            request.At
        );
        stream.Add(new(recorded, request.CommandToRemember?.Id));
        WriteRow(change.Stream, EventJson<FeedEvent>.Read(change.Type, change.Payload), version, request.At);
        Committed?.Invoke(
            request with
            {
                Stream = change.Stream,
                CommandToRemember = null,
                SharedEvents = [],
            },
            [recorded]
        );
    }

    private void WriteRow(string stream, FeedEvent change, long version, DateTimeOffset at)
    {
        var (update, row) = change switch
        {
            EntryJoined joined => (
                joined.Update.Value,
                new FeedRow(version, version, joined.Revision, joined.Source, false, at)
            ),
            EntryChanged changed => (
                changed.Update.Value,
                Row(stream, changed.Update.Value)! with
                {
                    Seq = version,
                    Revision = changed.Revision,
                    Source = changed.Source,
                    At = at,
                }
            ),
            EntryLeft left => (
                left.Update.Value,
                Row(stream, left.Update.Value)! with
                {
                    Seq = version,
                    Source = left.Source,
                    Gone = true,
                    At = at,
                }
            ),
            _ => throw new InvalidOperationException($"no row for {change.GetType().Name}"),
        };
        _rows[(stream, update)] = row;
    }
}
