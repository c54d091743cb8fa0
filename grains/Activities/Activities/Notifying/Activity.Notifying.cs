using NetworkBackend.Activities.Seating;
using NetworkBackend.Agendas;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>One comparison decides who is notified of a change: the coming days before it, and after it.</summary>
internal sealed partial record Activity
{
    /// <summary>Adds to an organiser's decision whom to notify.</summary>
    public Decision<ActivityEvent> WithChangeNotifications(
        Decision<ActivityEvent> decision,
        Caller by,
        VenueLookup venues,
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
        var before = ToPlacedActivity(venues);
        var after = With(events);
        var keepsPlace =
            (after.Facts!.Profile.Place, after.Facts.Profile.Location)
            == (Facts!.Profile.Place, Facts.Profile.Location);
        if (before.DisplayedPlace.House is { } house && keepsPlace && !after.OwnerAndAcceptedCentres.Contains(house))
        {
            // Addresses are matched only with those of organisers, so the venue is stored explicitly when its centre
            // stops being an organiser.
            events.AddRange(after.MoveTo(Location.At(house), Facts.Profile.Place, now));
        }

        var difference = ScheduleComparison.Compare(
            before,
            With(events).ToPlacedActivity(venues),
            now,
            isPlaceCorrection
        );
        return decision with { Events = [.. events, .. NotificationEvents(events, difference, by.Organisation, now)] };
    }

    /// <summary>Refuses a change of shape that would notify participants without a reason.</summary>
    private static Refusal? CheckReasonIsGiven(ImmutableArray<ActivityEvent> events, string reason)
    {
        var isNeeded = events.Any(it => it is ActivityReshaped) && events.Any(it => it is ParticipantsNotified);
        return isNeeded && reason.Length == 0 ? ActivityRefusals.NoReason : null;
    }

    /// <summary>Applies a change of a centre's venue or of an offering to the activity.</summary>
    /// <param name="follower">Null if a centre's venue has changed.</param>
    public Decision<ActivityEvent> OnVenueOrOfferingChanged(
        WatchedChange change,
        VenueLookup current,
        DateTimeOffset now,
        OfferingFollower? follower = null
    )
    {
        if (Phase is ActivityPhase.Unknown or >= ActivityPhase.Held)
        {
            return Decision.AlreadySo;
        }

        var earlier = current.WithFactsBeforeOrAfterChange(change, change.Before);
        var later = current.WithFactsBeforeOrAfterChange(change, change.After);
        var before = ToPlacedActivity(earlier);
        List<ActivityEvent> events = [.. follower?.Decide(this) ?? []];
        if (events.Count > 0)
        {
            events.AddRange(OrganiserCommandChecks.NotifyMentioned(this, With(events)).Events);
            events.AddRange(OrganiserCommandChecks.NotifyHost(this, With(events), now).Events);
        }

        if (
            before.HasAddressOf(earlier.FindCentre(change.Centre))
            && !before.HasAddressOf(later.FindCentre(change.Centre))
        )
        {
            var place = Facts!.Profile.Place!;
            var moved = change.After?.Address is { } address
                ? CentrePremisesMatching.ReplaceAddress(place, change.Before!.Address!, address)
                : place;
            events.AddRange(MoveTo(Location.At(change.Centre), moved, now));
        }

        events.AddRange(ExemptAttendedDays(later, now));
        var after = With(events).ToPlacedActivity(later);
        var difference = ScheduleComparison.Compare(before, after, now);
        if (change.IsCorrection)
        {
            difference = difference with { Aspects = difference.Aspects & ~ScheduleAspects.Place };
        }

        if (
            IsPublic
            && difference.Aspects == ScheduleAspects.None
            && events.Count == 0
            && before.DisplayedPlace != after.DisplayedPlace
        )
        {
            // Nobody is notified of a new spelling, but calendars take it only with a higher sequence number.
            events.Add(new ScheduleChanged(Told: [], Revision + 1, Sequence + 1, now, IsCorrection: true));
        }

        return events
            .Concat(IsPublic ? NotificationEvents(events, difference, change.Centre, now) : [])
            .ToImmutableArray();
    }

    /// <summary>Says whether a day takes place although its venue is closed.</summary>
    public Decision<ActivityEvent> OverruleVenueClosing(
        Caller by,
        DateOnly day,
        bool goesOn,
        VenueLookup venues,
        DateTimeOffset now
    )
    {
        if (CheckIsOrganiser(by) is { } refusal)
        {
            return refusal;
        }

        if (!goesOn)
        {
            var overruled = ScheduleDoubts.Overruled.Where(it => it.Day == day);
            return overruled
                .Select(it => new ClosingOverruled(it, GoesOn: false, now))
                .ToImmutableArray<ActivityEvent>();
        }

        // Only a closing that staff can have seen is overruled.
        var placed = ToPlacedActivity(venues);
        var cause = ActivityOccurrences.Of(placed, now).FirstOrDefault(it => it.Day == day)?.Cause;
        return cause is OccurrenceCause.CentreClosed or OccurrenceCause.ShorterHours && placed.VenueCentre is { } centre
            ? new ClosingOverruled(new(centre.Id, day), GoesOn: true, now)
            : Decision.AlreadySo;
    }

    /// <summary>Records a message to the participants. Each one is new, also with the same text.</summary>
    /// <param name="written">The message before it was normalised, to whose text the limit applies.</param>
    public Decision<ActivityEvent> SendMessageToParticipants(
        Caller by,
        string text,
        DateTimeOffset now,
        ParticipantMessage? written = null,
        MessageDelivery? delivery = null
    )
    {
        if ((CheckIsOrganiser(by) ?? CheckMessage(text, written)) is { } refusal)
        {
            return refusal;
        }

        var (toMail, toCall) = delivery ?? MessageDelivery.ToNobody;
        var stored = StoredTextFactory.FromBody(text);
        ActivityMessageSent sent = new(stored.Hash, now)
        {
            ToCall = toCall.IsEmpty ? null : toCall,
            IsOnOwnPages = true,
            IsForLaterParticipants = written?.Audience == MessageAudience.CurrentAndLater,
        };
        var mailType = ParticipantMail.MessageTypeFor(stored.Hash);
        var mails = ParticipantMail.QueueForParticipantsStatements(toMail, mailType, now);
        return Decision.Of<ActivityEvent>(sent).Storing(stored).Writing(mails);
    }

    /// <summary>The follow-ups that still matter. A duplicate needs two registrations that both go on.</summary>
    public ImmutableArray<ParticipantFollowUp> FilterOpenFollowUps(
        IEnumerable<ParticipantFollowUp> stored,
        CallLog log,
        DateTimeOffset now
    )
    {
        var changes = log.Changes.ToDictionary(it => it.Id);
        return
        [
            .. from followUp in stored
            let registration = Seats.FindRegistration(followUp.Id)
            where registration is { IsSeatedOrWaiting: true }
            let change = followUp.Kind == FollowUpKind.Change ? changes.GetValueOrDefault(followUp.Id) : null
            where IsFollowUpOpen(followUp.Kind, registration, change, now)
            let open = followUp with
            {
                IsOptional = change is { IsUndone: true },
            }
            orderby registration.Order
            group open by (followUp.Kind, Person: registration.DuplicateOf ?? registration.Id) into same
            where
                same.Key.Kind != FollowUpKind.Duplicate
                || (same.Count() > 1 && HaltState != ActivityHaltState.Cancelled)
            from followUp in same
            select followUp,
        ];
    }

    /// <summary>A change that names no dates matters until the end, or for good if it came after the end.</summary>
    public bool NeedsCallAboutUndatedChange(RegistrationId id, DateTimeOffset now) =>
        !IsOverAt(now) || Seats.FindRegistration(id)?.Changed?.At > Times.Ends;

    public Decision<ActivityEvent> CompleteFollowUp(Caller by, ParticipantFollowUp followUp, int changesSeen) =>
        (CheckIsOrganiser(by), Seats.FindRegistration(followUp.Id)) switch
        {
            ({ } refusal, _) => refusal,
            (_, null) => ActivityRefusals.NoRegistration,
            (_, { } registration)
                when followUp.Kind is FollowUpKind.Change or FollowUpKind.Undelivered
                    && (registration.Changed?.Count ?? 0) != changesSeen => Decision.AlreadySo,
            _ when followUp.Kind == FollowUpKind.Message
                    && Messages.UntoldTo(followUp.Id).LastOrDefault()?.Number != changesSeen => Decision.AlreadySo,

            // The event log must not show who has needs.
            _ when followUp.Kind == FollowUpKind.Needs => Decision.AlreadySo,
            _ => new ParticipantContacted(followUp.Id, followUp.Kind),
        };

    public Decision<ActivityEvent> UndoCall(Caller by, CompletedCall? call) =>
        CheckIsOrganiser(by) switch
        {
            { } refusal => refusal,
            _ when call is null => Decision.AlreadySo,
            _ => new CallUndone(call.Id, call.Kinds, call.Messages),
        };

    private Refusal? CheckMessage(string text, ParticipantMessage? written)
    {
        if (!IsPublic)
        {
            return ActivityRefusals.NotConfirmed;
        }

        return string.IsNullOrWhiteSpace(text)
            ? ActivityRefusals.NoMessage
            : CommandTextFields.Message.Check(written?.Text ?? text);
    }

    private bool IsFollowUpOpen(
        FollowUpKind kind,
        Registration registration,
        UntoldChange? change,
        DateTimeOffset now
    ) =>
        kind switch
        {
            FollowUpKind.Message => Messages.UntoldTo(registration.Id).Any(it => it.IsAfterEnd || !IsOverAt(now)),
            FollowUpKind.Change when HasArrivedForOnlyDay(registration) => false,
            FollowUpKind.Change when change is not null => !change.IsOver,
            FollowUpKind.Change => NeedsCallAboutUndatedChange(registration.Id, now),
            FollowUpKind.Needs when HaltState == ActivityHaltState.Cancelled => false,
            _ => !IsOverAt(now),
        };

    private bool IsOverAt(DateTimeOffset now) =>
        Phase >= ActivityPhase.Held || (Schedule.IsPast(now) && HaltState != ActivityHaltState.Postponed);

    /// <summary>A course can be left with one day, and those who came to it must hear that the other is cancelled.</summary>
    private bool HasArrivedForOnlyDay(Registration registration) =>
        registration.State == RegistrationState.Attended
        && HaltState == ActivityHaltState.None
        && Timeline.DaysIfMultiDay.IsEmpty
        && CourseHistory?.Dropped.Any() != true;

    /// <summary>A calendar's doubt is left out: participants hear of the change that follows it, and so only once.</summary>
    public PlacedActivity ToPlacedActivity(VenueLookup venues)
    {
        var view = ActivityViews.Of(id: default, this, reason: null, Caller.Public);
        var confirmed = view with { Doubts = view.Doubts with { IsUnconfirmed = false } };
        var offering = venues.FindOffering(view);
        return new(confirmed, venues.FindCentre, offering is null ? null : offering with { IsUnconfirmed = false });
    }

    public ActivityChanged[] MoveTo(Location? location, string? place, DateTimeOffset now)
    {
        var profile = Facts!.Profile with { Location = location, Place = place };
        return profile == Facts.Profile ? [] : [new ActivityChanged(Facts with { Profile = profile }, SeatRules, now)];
    }

    private List<ActivityEvent> NotificationEvents(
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
        var changesSchedule = (aspects & ~ScheduleAspects.Price) != ScheduleAspects.None;
        if (changesSchedule && !isReshaped)
        {
            notices.Add(
                new ScheduleChanged(
                    [.. after.PubliclyShownOrganisers.Where(it => it != author)],
                    Math.Max(after.Revision, Revision + 1),
                    Sequence + 1,
                    now
                )
                {
                    HasOtherPlace = aspects.HasFlag(ScheduleAspects.Place),
                    By = author,
                }
            );
        }

        notices.AddRange(
            from registration in after.Seats.All.Values
            where registration.IsSeatedOrWaiting
            group registration.Id by ChangedAspectsFor(registration, aspects) into same
            where same.Key != ScheduleAspects.None
            from some in same.Chunk(SeatEvents.MaxChangesPerEvent)
            select new ParticipantsNotified([.. some], same.Key, HasReason: isReshaped, now) { Days = difference.Days }
        );
        return notices;
    }

    /// <summary>
    /// The place means nothing to somebody who is online. Seats that change for other causes have notices of their own.
    /// </summary>
    private ScheduleAspects ChangedAspectsFor(Registration after, ScheduleAspects aspects)
    {
        var before = Seats.FindRegistration(after.Id)!;
        var ownAspects = after.Mode == AttendanceMode.Digital ? aspects & ~ScheduleAspects.Place : aspects;
        var isOnlyAsked = ownAspects == ScheduleAspects.None && before.ChooseUntil != after.ChooseUntil;
        var hasOtherSeat = after.Cause == SeatCause.Reshaped && (before.State != after.State || isOnlyAsked);
        return hasOtherSeat ? ownAspects | ScheduleAspects.Seat : ownAspects;
    }

    private static Seats WithNotification(Seats seats, RegistrationId id, ParticipantsNotified notice)
    {
        var registration = seats.FindRegistration(id)!;
        var count = (registration.Changed?.Count ?? 0) + 1;
        var news = notice.Days?.WithoutTimeIfNoneMoves(notice.Aspects) ?? notice.Aspects;
        var aspects = (registration.Changed?.Aspects ?? ScheduleAspects.None) | news;
        return seats.WithRegistration(registration with { Changed = new(count, aspects, notice.At, notice.HasReason) });
    }
}
