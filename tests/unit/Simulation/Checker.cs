using NetworkBackend.Feeds;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Simulation;

/// <summary>
/// Knows what was promised, sees every commit and every answer, and says which promise was broken first.
/// </summary>
internal sealed class Checker(World world)
{
    private readonly Dictionary<string, List<Update>> _updates = [];
    private readonly Dictionary<(string Id, string Fingerprint), Op> _ops = [];
    private readonly HashSet<(string Stream, string Command)> _recorded = [];
    private readonly Dictionary<string, Answer> _first = [];
    private readonly FeedModel _feeds = new();
    private readonly Dictionary<UpdateId, long> _acknowledged = [];
    private long _position;

    /// <summary>The first promise that was broken.</summary>
    public string? Violation { get; private set; }

    public int Commits { get; private set; }

    public void Fail(string violation)
    {
        if (Violation is null)
        {
            world.Log?.Invoke($"BROKEN: {violation}");
            Violation = violation;
        }
    }

    /// <summary>The state of an update that is durable as of a version.</summary>
    public IReadOnlyList<Update> States(UpdateId id) =>
        _updates.TryGetValue($"update/u:{id}", out var it) ? it : [Update.None];

    /// <summary>The newest version that somebody was told of.</summary>
    public long Acknowledged(UpdateId id) => _acknowledged.GetValueOrDefault(id);

    public void RecordSent(Command command, Op op) => _ops.TryAdd((command.Id, command.Fingerprint), op);

    public void Commit(AppendRequest request, ImmutableArray<RecordedEvent> events)
    {
        Commits++;
        world.Log?.Invoke(
            $"commit {request.Stream} v{request.ExpectedVersion}+{events.Length} {string.Join(' ', events.Select(it => it.Type))} by {request.CommandToRemember?.Id}"
        );
        foreach (var change in events)
        {
            if (change.Position != ++_position)
            {
                Fail($"position {change.Position} where {_position} was next");
            }
        }

        if (request.CommandToRemember is { } command && !_recorded.Add((request.Stream, Original(command.Id))))
        {
            Fail($"{command.Id} was carried out twice on {request.Stream}");
        }

        if (request.Stream.StartsWith("update/", StringComparison.Ordinal))
        {
            CommitUpdate(request, events);
        }
        else if (_feeds.Hear(request.Stream["feed/f:".Length..], events, States) is { } violation)
        {
            Fail(violation);
        }
    }

    /// <summary>What was acknowledged is recorded as it was said, and every repeat says the same.</summary>
    public void CheckAnswer(UpdateId id, Command command, Answer answer, long versionBefore, bool isTheOnlyAttempt)
    {
        if (answer.Refusal is { } refusal)
        {
            CheckRefusal(id, command, refusal, versionBefore, isTheOnlyAttempt);
            return;
        }

        var states = States(id);
        var current = answer.Of!;
        if (
            world.Database.Find(command.Id) is not { } recorded
            || (recorded.Stream, recorded.Version) != ($"update/u:{id}", current.Version)
        )
        {
            Fail($"{command.Id} was acknowledged at v{current.Version} and is not recorded there");
        }
        else if (current.Version >= states.Count || !Same(states[(int)current.Version], current.State))
        {
            Fail($"{command.Id} was answered with a state that v{current.Version} never had");
        }
        else if (
            _first.TryGetValue(command.Id, out var first)
            && (first.Of!.Version, first.Position) != (current.Version, answer.Position)
        )
        {
            Fail($"{command.Id} was answered '{first}' first and '{answer}' then");
        }
        else if (_feeds.Behind(id.Value, states[^1]).Select(feed => (FeedId?)feed).FirstOrDefault() is { } feed)
        {
            Fail($"{command.Id} was answered at v{current.Version} while {feed} did not show what the update is");
        }

        _first.TryAdd(command.Id, answer);
        _acknowledged[id] = Math.Max(Acknowledged(id), current.Version);
    }

    /// <summary>Once everything has come to rest.</summary>
    public void CheckAtRest(IEnumerable<UpdateId> updates)
    {
        var expected = updates
            .SelectMany(id =>
                States(id)[^1] is var update ? update.Feeds.Select(feed => $"{feed} {id} r{update.Revision}") : []
            )
            .Order(StringComparer.Ordinal);
        var shown = world
            .Database.Rows.Where(it => !it.Value.Gone)
            .Select(it => $"{it.Key.Feed[7..]} {it.Key.Update} r{it.Value.Revision}")
            .Order(StringComparer.Ordinal);
        if (!expected.SequenceEqual(shown))
        {
            Fail(
                $"feeds differ from what the updates say: [{string.Join(", ", expected)}] but [{string.Join(", ", shown)}]"
            );
        }
    }

    /// <summary>What a bug has made of a command's id is still the caller's command.</summary>
    private static string Original(string id) => id.Split('#')[0];

    private void CommitUpdate(AppendRequest request, ImmutableArray<RecordedEvent> events)
    {
        if (!_updates.TryGetValue(request.Stream, out var states))
        {
            _updates[request.Stream] = states = [Update.None];
        }

        var before = states[^1];
        var op = _ops[(Original(request.CommandToRemember!.Id), request.CommandToRemember.Fingerprint)];
        var decision = op.Decide(before, request.At);
        var recorded = events.Select(it => EventJson<UpdateEvent>.Read(it.Type, it.Payload));
        var payloads = recorded.Select(EventJson<UpdateEvent>.Write);
        if (
            decision.Refusal is not null
            || !decision.Events.Select(EventJson<UpdateEvent>.Write).SequenceEqual(payloads)
        )
        {
            Fail(
                $"{request.CommandToRemember.Id} ({op.Name}) was recorded after v{states.Count - 1}, where it would have been decided otherwise"
            );
        }

        foreach (var change in events)
        {
            if (change.Version != states.Count)
            {
                Fail($"{request.Stream} has v{change.Version} after v{states.Count - 1}");
            }

            states.Add(states[^1].With(EventJson<UpdateEvent>.Read(change.Type, change.Payload)));
        }
    }

    private void CheckRefusal(UpdateId id, Command command, Refusal refusal, long versionBefore, bool isTheOnlyAttempt)
    {
        if (refusal.Kind == RefusalKind.Mismatch)
        {
            if (world.Database.Find(command.Id) is not { } first || first.Fingerprint == command.Fingerprint)
            {
                Fail($"{command.Id} was refused as another request than the first, and is not");
            }

            return;
        }

        if (isTheOnlyAttempt && _recorded.Contains(($"update/u:{id}", command.Id)))
        {
            Fail($"{command.Id} was refused and recorded");
        }

        var op = _ops[(command.Id, command.Fingerprint)];
        var states = States(id);
        // Where a grain may be awake twice, the one that lags may say what was true before.
        var from = world.MayLag ? 0 : versionBefore;
        for (var version = from; version < states.Count; version++)
        {
            var decision = op.Decide(states[(int)version], default);
            if ((decision.Refusal ?? CommonRefusals.CheckExpectedVersion(command, version)) == refusal)
            {
                return;
            }
        }

        Fail(
            $"{command.Id} ({op.Name}) was refused with {refusal.Code}, which no version from v{from} to v{states.Count - 1} gives"
        );
    }

    private static bool Same(Update a, Update b) =>
        a.CoPublisherConsents.SequenceEqual(b.CoPublisherConsents)
        && a.OutdatedConsents.SequenceEqual(b.OutdatedConsents)
        && a.DeclinedEarlierText.SequenceEqual(b.DeclinedEarlierText)
        && a.CentresWithUnreadAnswer.SequenceEqual(b.CentresWithUnreadAnswer)
        && a.AnswerNumbers.SequenceEqual(b.AnswerNumbers)
        && a.AnswerComments.SequenceEqual(b.AnswerComments)
        && a.WithdrawalUnreadBy.SequenceEqual(b.WithdrawalUnreadBy)
        && a.RemovalUnreadBy.SequenceEqual(b.RemovalUnreadBy)
        && WithoutLists(a) == WithoutLists(b);

    private static Update WithoutLists(Update update) =>
        update with
        {
            CoPublisherConsents = [],
            OutdatedConsents = [],
            CentresWithUnreadAnswer = [],
            DeclinedEarlierText = [],
            AnswerNumbers = ImmutableSortedDictionary<string, int>.Empty,
            AnswerComments = [],
            WithdrawalUnreadBy = [],
            RemovalUnreadBy = [],
        };
}
