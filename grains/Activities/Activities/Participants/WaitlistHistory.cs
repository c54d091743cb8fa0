using NetworkBackend.Activities.Seating;

namespace NetworkBackend.Activities.Participants;

/// <summary>Reads from the event log why each registration got its seat or lost it. It has no names.</summary>
internal sealed class WaitlistHistory(ActivityRecorder activity, IEventStore store)
{
    private const int PageSize = 500;

    private Seats Seats => activity.State.Seats;

    public async Task<Outcome<ImmutableArray<SeatEntry>>> ReadSeatEntries(
        Caller by,
        SeatCursor? after,
        int limit,
        CancellationToken cancellation
    )
    {
        if (activity.ParticipantAccessFor(by).WaitlistHistoryRefusal is { } refusal)
        {
            return refusal;
        }

        var entries = ImmutableArray.CreateBuilder<SeatEntry>();
        var version = Math.Max(0, (after?.Version ?? 1) - 1);
        while (entries.Count < limit)
        {
            var events = await store.Read(activity.StreamName, version, PageSize, cancellation);
            entries.AddRange(events.SelectMany(ToSeatEntries).Where(IsAfterCursor).Take(limit - entries.Count));
            if (events.Length < PageSize)
            {
                break;
            }

            version = events[^1].Version;
        }

        return entries.ToImmutable();

        bool IsAfterCursor(SeatEntry entry) =>
            after is null || (entry.Version, entry.Index).CompareTo((after.Version, after.Index)) > 0;
    }

    private IEnumerable<SeatEntry> ToSeatEntries(RecordedEvent recorded)
    {
        return EventJson<ActivityEvent>.Read(recorded.Type, recorded.Payload) switch
        {
            Registered { RepeatOf: null } registered =>
            [
                Entry(0, registered.Registration, InitialStateOf(registered), registered.Mode, registered.Party),
            ],
            RepeatsConverted converted => from repeat in converted.Repeats.Index()
            let registration = Seats.FindRegistration(repeat.Item.Registration)!
            select Entry(repeat.Index, registration.Id, repeat.Item.State, registration.Mode, registration.Party),

            // A further day of attendance is no decision about seats.
            SeatsChanged changed => from change in changed.Changes.Index()
            let registration = Seats.FindRegistration(change.Item.Registration)!
            where change.Item.Days is not { Length: > 1 } && registration.RepeatOf is null
            select Entry(
                change.Index,
                registration.Id,
                change.Item.State,
                change.Item.Mode,
                registration.Party,
                change.Item.Cause
            ),
            _ => [],
        };

        SeatEntry Entry(
            int index,
            RegistrationId id,
            RegistrationState state,
            AttendanceMode mode,
            int party,
            SeatCause cause = SeatCause.Free
        ) => new(recorded.Version, index, recorded.At, id, state, mode, party, cause);
    }

    private static RegistrationState InitialStateOf(Registered registered) =>
        registered.Waits ? RegistrationState.Waitlisted : RegistrationState.Registered;
}
