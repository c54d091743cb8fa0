using NetworkBackend.Agendas;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Activities;

/// <summary>Works out from an activity's events what each participant has not been told in a call.</summary>
internal sealed class CallLogReader
{
    private readonly Dictionary<RegistrationId, PendingChange> _untold = [];
    private readonly OrderedDictionary<RegistrationId, Call> _calls = [];
    private readonly HashSet<(RegistrationId, DateOnly)> _toldDays = [];

    public static async Task<CallLog> Read(
        IJournal<Activity, ActivityEvent> journal,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        CallLogReader reader = new();
        var before = Activity.None;
        await foreach (var (recorded, after) in journal.ReadHistory(cancellation))
        {
            reader.Apply(EventJson<ActivityEvent>.Read(recorded.Type, recorded.Payload), before);
            before = after;
        }

        return reader.ToLog(Oslo.DayOf(now));
    }

    private void Apply(ActivityEvent change, Activity before)
    {
        switch (change)
        {
            case ParticipantsNotified notified:
                _calls.Clear();
                AddChange(notified);
                break;
            case ActivityChanged when before.HaltState != ActivityHaltState.None:
            case ActivityReshaped { HasOtherPlace: true }:
                RequireCallsAfterUndoing();
                break;
            case ActivityMessageSent or RegistrantsForgotten:
                _calls.Clear();
                break;
            case ParticipantContacted { Kind: not (FollowUpKind.Duplicate or FollowUpKind.Converted) } contacted:
                AddCall(contacted, before.Messages);
                break;
            case CallUndone undone:
                RemoveCall(undone.Registration);
                break;
        }
    }

    private void AddChange(ParticipantsNotified notified)
    {
        ScheduleDifference difference = new(notified.Aspects, notified.Days ?? ScheduleDifference.None.Days);
        var day = Oslo.DayOf(notified.At);
        foreach (var id in notified.Registrations)
        {
            // Somebody who was called about these days before may believe that they are off.
            var wasCalled = difference.Days.Dates.Any(it => _toldDays.Contains((id, it)));
            _untold[id] = _untold.GetValueOrDefault(id) switch
            {
                null or { IsUndone: true } => new PendingChange(difference, UndoableOn: wasCalled ? null : day),
                var earlier => earlier.CombineWith(difference, day),
            };
        }
    }

    /// <summary>Nobody is notified of a new place while an activity is off, so its return is news to everybody.</summary>
    private void RequireCallsAfterUndoing()
    {
        foreach (var (id, pending) in _untold.ToArray())
        {
            _untold[id] = pending with { UndoableOn = null };
        }
    }

    /// <summary>One tick records an event for each matter that it settles.</summary>
    private void AddCall(ParticipantContacted contacted, SentMessages messages)
    {
        var id = contacted.Registration;
        _calls.Remove(id, out var earlier);
        var call = earlier ?? new(Kinds: [], Change: null, Messages: []);
        call = call with { Kinds = [.. call.Kinds.Union([contacted.Kind])] };
        if (contacted.Kind == FollowUpKind.Message)
        {
            call = call with { Messages = [.. messages.UntoldTo(id).Select(it => it.Number)] };
        }
        else if (_untold.Remove(id, out var told))
        {
            call = call with { Change = told };
            _toldDays.UnionWith(told.Difference.Days.Dates.Select(day => (id, day)));
        }

        _calls.Add(id, call);
    }

    private void RemoveCall(RegistrationId id)
    {
        if (_calls.Remove(id, out var call) && call.Change is not null)
        {
            _untold[id] = call.Change;
        }
    }

    private CallLog ToLog(DateOnly today)
    {
        var calls =
            from pair in _calls
            let change = pair.Value.Change is { } told ? ToView(pair.Key, told, today) : null
            select new CompletedCall(pair.Key, pair.Value.Kinds, change, pair.Value.Messages);
        return new([.. _untold.Select(it => ToView(it.Key, it.Value, today))], [.. calls]);
    }

    /// <summary>Days that have passed are no news, unless nothing else has changed.</summary>
    private static UntoldChange ToView(RegistrationId id, PendingChange pending, DateOnly today)
    {
        var difference = pending.Difference;
        var (dates, newStarts, areAll) = difference.Days;
        var coming = dates.RemoveAll(it => it < today);
        var comingStarts = newStarts.RemoveAll(it => Oslo.DayOf(it) < today);
        return new(id, difference.Aspects, coming.IsEmpty ? dates : coming, comingStarts, areAll)
        {
            IsRestoration = difference.IsRestoration,
            IsUndone = pending.IsUndone,
        };
    }

    /// <param name="UndoableOn">
    /// The day on which undoing it needs no call; null for none. Later, people have probably seen it on the site.
    /// </param>
    private sealed record PendingChange(ScheduleDifference Difference, DateOnly? UndoableOn, bool IsUndone = false)
    {
        public PendingChange CombineWith(ScheduleDifference later, DateOnly day) =>
            new(Difference.CombineWith(later), UndoableOn, IsUndone: day == UndoableOn && Difference.IsUndoneBy(later));
    }

    private sealed record Call(ImmutableArray<FollowUpKind> Kinds, PendingChange? Change, ImmutableArray<int> Messages);
}
