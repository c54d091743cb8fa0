namespace NetworkBackend.Activities.Seating;

/// <summary>Turns changed registrations into events, and applies those to the seats.</summary>
internal static class SeatEvents
{
    public const int MaxChangesPerEvent = 1000;

    public static ImmutableArray<ActivityEvent> EventsFor(this Seats before, Registration changed) =>
        before.EventsFor(SeatAllocation.Unchanged(before).WithChangedRegistration(changed));

    public static ImmutableArray<ActivityEvent> EventsFor(this Seats before, SeatAllocation allocation)
    {
        // A registration that switches modes can change twice, and goes to the end of the order only once.
        HashSet<long> newPositions = [];
        var changes = allocation.ChangedRegistrations.Select(ToChange);
        return [.. changes.Chunk(MaxChangesPerEvent).Select(it => new SeatsChanged([.. it]))];

        SeatChange ToChange(Registration changed)
        {
            var earlier = before.FindRegistration(changed.Id)!;
            return new(
                changed.Id,
                changed.State,
                changed.Mode,
                changed.Cause,
                changed.OfferUntil,
                changed.ChooseUntil,
                Goes: earlier.Order != changed.Order && newPositions.Add(changed.Order),
                Left: changed.Left,
                Party: earlier.Party == changed.Party ? null : changed.Party,
                Days: earlier.Days == changed.Days ? null : changed.Days
            );
        }
    }

    public static Seats WithChange(this Seats seats, SeatChange change)
    {
        var before = seats.FindRegistration(change.Registration)!;
        return seats.WithRegistration(
            before with
            {
                Order = change.Goes ? seats.NextOrder : before.Order,
                State = change.State,
                Mode = change.Mode,
                Cause = change.Cause,
                OfferUntil = change.OfferUntil,
                ChooseUntil = change.ChooseUntil,
                Left = change.Left,
                Party = change.Party ?? before.Party,
                Days = change.Days ?? before.Days,
            }
        );
    }

    public static Seats WithConvertedRepeat(this Seats seats, ConvertedRepeat repeat, DateTimeOffset at)
    {
        var registration = seats.FindRegistration(repeat.Registration)!;
        return seats.WithRegistration(
            registration with
            {
                State = repeat.State,
                RepeatOf = null,
                IsConcealed = false,
                DuplicateOf = registration.RepeatOf,
                OfferUntil = null,
                Changed =
                    registration.State == repeat.State
                        ? null
                        : new(Count: 1, ScheduleAspects.Seat, at, HasReason: false),
            }
        );
    }
}
