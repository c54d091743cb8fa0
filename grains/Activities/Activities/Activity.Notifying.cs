using System.Collections.Immutable;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;

namespace NetworkBackend.Activities;

/// <summary>One comparison decides who is told of a change: the coming days before it, and after it.</summary>
internal sealed partial record Activity
{
    /// <summary>Adds to an organiser's decision whom it tells.</summary>
    public Decision<ActivityEvent> WithNotices(
        Decision<ActivityEvent> decision,
        Caller by,
        VenueLookup surroundings,
        DateTimeOffset now,
        bool isPlaceCorrection = false
    )
    {
        if (!IsPublic || decision.Events.IsDefaultOrEmpty || With(decision.Events).Phase >= ActivityPhase.Held)
        {
            return decision;
        }

        var events = decision
            .Events.Select(it => it is ActivityReshaped reshaped ? reshaped with { IsCompared = true } : it)
            .ToList();
        var before = PlacedIn(surroundings);
        var after = With(events);
        var keepsPlace =
            (after.Facts!.Profile.Place, after.Facts.Profile.Location)
            == (Facts!.Profile.Place, Facts.Profile.Location);
        if (before.Place.House is { } house && keepsPlace && !after.Organisers.Contains(house))
        {
            // Addresses are matched only with those of organisers, so the house is stored when its centre leaves.
            events.AddRange(after.MoveTo(house, Facts.Profile.Place, now));
        }

        var difference = ScheduleComparison.Of(before, With(events).PlacedIn(surroundings), now, isPlaceCorrection);
        return decision with { Events = [.. events, .. Notices(events, difference, by.Organisation, now)] };
    }

    /// <summary>Refuses a change of shape that would tell participants, but not why.</summary>
    private static Refusal? LacksReason(ImmutableArray<ActivityEvent> events, string reason)
    {
        var isNeeded = events.Any(it => it is ActivityReshaped) && events.Any(it => it is ParticipantsNotified);
        return isNeeded && reason.Length == 0 ? ActivityRefusals.NoReason : null;
    }

    /// <summary>Follows a change to a house or an offering.</summary>
    public Decision<ActivityEvent> Follow(WatchedChange change, VenueLookup current, DateTimeOffset now)
    {
        if (Phase is ActivityPhase.Unknown or >= ActivityPhase.Held)
        {
            return Decision.AlreadySo;
        }

        var earlier = current.With(change, change.Before);
        var later = current.With(change, change.After);
        var before = PlacedIn(earlier);
        List<ActivityEvent> events = [];
        if (before.HasAddressOf(earlier.House(change.Centre)) && !before.HasAddressOf(later.House(change.Centre)))
        {
            var place = Facts!.Profile.Place!;
            var moved = change.After?.Address is { } address
                ? Premises.WithAddress(place, change.Before!.Address!, address)
                : place;
            events.AddRange(MoveTo(change.Centre, moved, now));
        }

        var after = With(events).PlacedIn(later);
        var difference = ScheduleComparison.Of(before, after, now);
        if (change.IsCorrection)
        {
            difference = difference with { Aspects = difference.Aspects & ~ScheduleAspects.Place };
        }

        if (IsPublic && difference.Aspects == ScheduleAspects.None && events.Count == 0 && before.Place != after.Place)
        {
            // Nobody is told of a new spelling, but calendars take it only with a higher sequence number.
            events.Add(new ScheduleChanged(Told: [], Revision + 1, Sequence + 1, now, IsCorrection: true));
        }

        return events.Concat(IsPublic ? Notices(events, difference, change.Centre, now) : []).ToImmutableArray();
    }

    /// <summary>Says whether a day takes place although its house is closed.</summary>
    public Decision<ActivityEvent> GoOn(
        Caller by,
        DateOnly day,
        bool goesOn,
        VenueLookup surroundings,
        DateTimeOffset now
    )
    {
        if (ForOrganisers(by) is { } refusal)
        {
            return refusal;
        }

        if (!goesOn)
        {
            var overruled = Doubts.Overruled.Where(it => it.Day == day);
            return overruled
                .Select(it => new ClosingOverruled(it, GoesOn: false, now))
                .ToImmutableArray<ActivityEvent>();
        }

        // Only a closing that staff can have seen is overruled.
        var placed = PlacedIn(surroundings);
        var cause = ActivityOccurrences.Of(placed, now).FirstOrDefault(it => it.Day == day)?.Cause;
        return cause is OccurrenceCause.CentreClosed or OccurrenceCause.ShorterHours && placed.Host is { } house
            ? new ClosingOverruled(new(house.Id, day), GoesOn: true, now)
            : Decision.AlreadySo;
    }

    /// <summary>The follow-ups that still matter. A duplicate needs two registrations that both go on.</summary>
    public ImmutableArray<ParticipantFollowUp> OpenAmong(IEnumerable<ParticipantFollowUp> stored, DateTimeOffset now)
    {
        var isOver = Phase >= ActivityPhase.Held || (Schedule.IsPast(now) && Halt != ActivityHalt.Postponed);
        return
        [
            .. from followUp in stored
            let who = Seats.Find(followUp.Id)
            where who is { TakesPart: true }

            // A postponed activity can be cancelled after its date, while people wait for a new one.
            let isLateNews = followUp.Kind == FollowUpKind.Change && who.Changed?.At > Times.Ends
            where !isOver || isLateNews
            orderby who.Order
            group followUp by (followUp.Kind, Person: who.DuplicateOf ?? who.Id) into same
            where same.Key.Kind != FollowUpKind.Duplicate || (same.Count() > 1 && Halt != ActivityHalt.Cancelled)
            from followUp in same
            select followUp,
        ];
    }

    public Decision<ActivityEvent> CompleteFollowUp(Caller by, ParticipantFollowUp followUp, int changesSeen) =>
        (ForOrganisers(by), Seats.Find(followUp.Id)) switch
        {
            ({ } refusal, _) => refusal,
            (_, null) => ActivityRefusals.NoRegistration,
            (_, { } who) when followUp.Kind == FollowUpKind.Change && who.Changed?.Count != changesSeen =>
                Decision.AlreadySo,
            _ => new ParticipantContacted(followUp.Id, followUp.Kind),
        };

    private PlacedActivity PlacedIn(VenueLookup surroundings) =>
        surroundings.Placed(ActivityViews.Of(id: default, this, reason: null, Caller.Public));

    private ActivityEvent[] MoveTo(OrganisationId house, string? place, DateTimeOffset now)
    {
        var profile = Facts!.Profile with { Location = Location.At(house), Place = place };
        return profile == Facts.Profile ? [] : [new ActivityChanged(Facts with { Profile = profile }, Rules, now)];
    }

    private List<ActivityEvent> Notices(
        List<ActivityEvent> events,
        ScheduleDifference difference,
        OrganisationId? author,
        DateTimeOffset now
    )
    {
        var after = With(events);
        var aspects = difference.Aspects;
        var isReshaped = events.Any(it => it is ActivityReshaped);
        List<ActivityEvent> notices = [];
        if (aspects != ScheduleAspects.None && !isReshaped)
        {
            notices.Add(
                new ScheduleChanged(
                    [.. after.NamedOrganisers.Where(it => it != author)],
                    Math.Max(after.Revision, Revision + 1),
                    Sequence + 1,
                    now
                )
                {
                    HasOtherPlace = aspects.HasFlag(ScheduleAspects.Place),
                }
            );
        }

        notices.AddRange(
            from who in after.Seats.All.Values
            where who.TakesPart
            group who.Id by AspectsFor(who, aspects) into same
            where same.Key != ScheduleAspects.None
            from some in same.Chunk(MaxChangesPerEvent)
            select new ParticipantsNotified([.. some], same.Key, HasReason: isReshaped, now) { Days = difference.Days }
        );
        return notices;
    }

    /// <summary>The place means nothing to somebody who is online. Seats that change for other causes have notices of their own.</summary>
    private ScheduleAspects AspectsFor(Registration after, ScheduleAspects aspects)
    {
        var before = Seats.Find(after.Id)!;
        var own = after.Mode == AttendanceMode.Digital ? aspects & ~ScheduleAspects.Place : aspects;
        var isOnlyAsked = own == ScheduleAspects.None && before.ChooseUntil != after.ChooseUntil;
        var hasOtherSeat = after.Cause == SeatCause.Reshaped && (before.State != after.State || isOnlyAsked);
        return hasOtherSeat ? own | ScheduleAspects.Seat : own;
    }

    private static Seats Notified(Seats seats, RegistrationId id, ParticipantsNotified notice)
    {
        var who = seats.Find(id)!;
        var count = (who.Changed?.Count ?? 0) + 1;
        var aspects = (who.Changed?.Aspects ?? ScheduleAspects.None) | notice.Aspects;
        return seats.Put(who with { Changed = new(count, aspects, notice.At, notice.HasReason) });
    }
}
