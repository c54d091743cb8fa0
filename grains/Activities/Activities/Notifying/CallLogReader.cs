using NetworkBackend.Agendas;
using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Activities;

/// <summary>Works out from an activity's events what each participant has not been told in a call.</summary>
internal sealed class CallLogReader
{
    private readonly Dictionary<RegistrationId, PendingChange> _untold = [];
    private readonly OrderedDictionary<RegistrationId, Call> _calls = [];
    private readonly HashSet<(RegistrationId, DateOnly)> _toldDays = [];

    /// <summary>The latest end that each day has had in public. People may still go by a time that was moved.</summary>
    private readonly Dictionary<DateOnly, DateTimeOffset> _endsByDay = [];

    private Activity _activity = Activity.None;

    /// <summary>True while the activity is postponed, also if it has been cancelled since.</summary>
    private bool _wasLeftPostponed;

    public static async Task<CallLogReader> Read(
        IJournal<Activity, ActivityEvent> journal,
        CancellationToken cancellation
    )
    {
        CallLogReader reader = new();
        await foreach (var (recorded, after) in journal.ReadHistory(cancellation))
        {
            reader.Apply(EventJson<ActivityEvent>.Read(recorded.Type, recorded.Payload), after);
        }

        return reader;
    }

    public void Apply(ActivityEvent change, Activity after)
    {
        UpdateCalls(change, before: _activity);
        NoteSchedule(after);
        _activity = after;
    }

    public CallLog ToLog(DateTimeOffset now)
    {
        var calls =
            from pair in _calls
            let change = pair.Value.Change is { } told ? ToView(pair.Key, told, now) : null
            select new CompletedCall(pair.Key, pair.Value.Kinds, change, pair.Value.Messages);
        return new([.. _untold.Select(it => ToView(it.Key, it.Value, now))], [.. calls]);
    }

    private void NoteSchedule(Activity after)
    {
        if (after.HaltState != ActivityHaltState.Cancelled)
        {
            _wasLeftPostponed = after.HaltState == ActivityHaltState.Postponed;
        }

        var isAsBefore = _activity.IsPublic && ReferenceEquals(after.Facts, _activity.Facts);
        if (!after.IsPublic || isAsBefore)
        {
            return;
        }

        foreach (var meeting in after.Schedule.MeetingDays)
        {
            var earlier = _endsByDay.GetValueOrDefault(meeting.Day);
            _endsByDay[meeting.Day] = meeting.Ends > earlier ? meeting.Ends : earlier;
        }
    }

    private void UpdateCalls(ActivityEvent change, Activity before)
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
            PendingChange latest = new(difference, UndoableOn: wasCalled ? null : day);
            _untold[id] = _untold.GetValueOrDefault(id) switch
            {
                null or { IsUndone: true } => latest,
                var earlier when ConcernsOnlyPastDates(earlier.Difference, notified.At) => latest,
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

    private bool IsOver(RegistrationId id, ScheduleDifference difference, DateTimeOffset now)
    {
        // People wait for a new date, however long ago the old one was.
        if (_wasLeftPostponed || EndsOfDates(difference).Any(it => it > now))
        {
            return false;
        }

        return ConcernsOnlyPastDates(difference, now) || !_activity.NeedsCallAboutUndatedChange(id, now);
    }

    /// <summary>A new place, format or seat concerns every remaining day, also those that it does not name.</summary>
    private bool ConcernsOnlyPastDates(ScheduleDifference difference, DateTimeOffset now)
    {
        var ends = EndsOfDates(difference);
        return difference.ConcernsOnlyDays && ends.Length > 0 && ends.All(it => it <= now);
    }

    /// <summary>When each old and new date ends; null for one that never had exact times.</summary>
    private DateTimeOffset?[] EndsOfDates(ScheduleDifference difference)
    {
        var days = difference.Days.Dates.Union(difference.Days.NewStarts.Select(it => Oslo.DayOf(it)));
        return [.. days.Select(day => _endsByDay.TryGetValue(day, out var ends) ? ends : (DateTimeOffset?)null)];
    }

    /// <summary>Days that have passed are no news, unless nothing else has changed.</summary>
    private UntoldChange ToView(RegistrationId id, PendingChange pending, DateTimeOffset now)
    {
        var today = Oslo.DayOf(now);
        var difference = pending.Difference;
        var (dates, newStarts, areAll) = difference.Days;
        var coming = dates.RemoveAll(it => it < today);
        var comingStarts = newStarts.RemoveAll(it => Oslo.DayOf(it) < today);
        return new(id, difference.Aspects, coming.IsEmpty ? dates : coming, comingStarts, areAll)
        {
            IsRestoration = difference.IsRestoration,
            IsUndone = pending.IsUndone,
            IsOver = IsOver(id, difference, now),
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
