using NetworkBackend.Activities.Seating;
using NetworkBackend.Agendas;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Consents;

namespace NetworkBackend.Activities;

/// <summary>Edits of an activity's facts, seats and rules.</summary>
internal sealed partial record Activity
{
    /// <summary>
    /// An organiser's edit. <see cref="CheckPictureAndOfferingExist"/> comes before, and
    /// <see cref="OrganiserCommandChecks"/> after.
    /// </summary>
    public Decision<ActivityEvent> Edit(
        Caller by,
        long? basedOn,
        ActivityChange change,
        ActivityContext context,
        DateTimeOffset now
    )
    {
        var decision = ChangeFactsSeatsAndRules(by, basedOn, change, context, now)
            .WithFallbackRefusal(CheckVenueExists(context.IsVenueMissing))
            .Then(events => InviteMembers(events, change.InviteMembers, context));
        return context.PictureAltTextChange.ValidateAndAddToDecision(decision, now);
    }

    /// <summary>
    /// The same together with the format, state and schedule. If participants are notified of those, it needs a reason.
    /// </summary>
    public Decision<ActivityEvent> EditWithShape(
        long? basedOn,
        ActivityChange change,
        ScheduleChange shape,
        string reasonHash,
        ActivityContext context,
        OrganiserCommandChecks checks,
        DateTimeOffset now
    )
    {
        var saved = EditWithScheduleChange(checks.By, basedOn, change, shape, reasonHash, context, now);
        var withNotices = checks.EnforceAndAddNotifications(this, saved, now).Events;
        var decision = saved
            .WithFallbackRefusal(CheckReasonIsGiven(withNotices, shape.Reason))
            .WithFallbackRefusal(CheckVenueExists(context.IsVenueMissing))
            .Then(events => InviteMembers(events, change.InviteMembers, context));
        return context.PictureAltTextChange.ValidateAndAddToDecision(decision, now);
    }

    /// <summary>What an edit would do to days and seats. It needs no reason, and nothing that it names is checked.</summary>
    public Decision<ActivityEvent> PreviewEdit(Caller by, ActivityChange change, VenueLookup venues, DateTimeOffset now)
    {
        var context = ActivityContext.Empty with { Venues = venues };
        return change.Shape is { } shape
            ? EditWithScheduleChange(by, basedOn: null, change, shape, reasonHash: "", context, now)
            : ChangeFactsSeatsAndRules(by, basedOn: null, change, context, now);
    }

    /// <summary>True if a newly named venue does not exist.</summary>
    public bool IsVenueMissing(Location? location, VenueLookup venues)
    {
        if (location is not { Kind: LocationKind.House } || location == Facts?.Profile.Location)
        {
            return false;
        }

        return location.Centre is not { } centre || venues.FindCentre(centre) is null;
    }

    /// <summary>An empty id removes the picture.</summary>
    public static PictureId? PictureOrNull(PictureId? picture) => picture is { Value.Length: > 0 } ? picture : null;

    /// <summary>Changes facts, seats and rules: the step that edits, previews and changes of shape share.</summary>
    public Decision<ActivityEvent> ChangeFactsSeatsAndRules(
        Caller by,
        long? basedOn,
        ActivityChange change,
        ActivityContext context,
        DateTimeOffset now
    )
    {
        var refusal = CheckIsOrganiser(by) ?? CheckRevision(basedOn);
        if (refusal is not null)
        {
            return refusal;
        }

        if (Phase >= ActivityPhase.Held && !change.ErasesEarlier)
        {
            return ActivityRefusals.IsOver;
        }

        var invited = (change.Organisers ?? [])
            .Distinct()
            .Except(CoOrganiserConsents.AcceptedOrInvitedIds)
            .ToImmutableArray();
        if (invited.Contains(Owner))
        {
            return ActivityRefusals.OwnerInvited;
        }

        if (context.CheckNamedEntitiesExist() is { } missing)
        {
            return missing;
        }

        var edited = MergeFacts(change, context.Venues, now);
        if (!edited.Succeeded)
        {
            return edited.Refusal;
        }

        var (seats, seatsRefusal) = change.Pools is { } pools
            ? ActivityInputValidation.ParseSeats(pools, CurrentSeatPlan, change.KeptShares)
            : (CurrentSeatPlan, null);
        if (seats is null)
        {
            return seatsRefusal!;
        }

        var facts = edited.Value;
        var rules = change.RuleFields?.Applied(SeatRules) ?? change.Rules ?? SeatRules;
        var invalid = CheckChangedFacts(change, facts, invited, now)
            ?? CheckChangedSeats(seats, rules, facts.Times, invited)
            ?? AnnounceActivityMessage.CheckPublishScope(by, this, facts)
            ?? CheckTextLimits(facts);
        if (invalid is not null)
        {
            return invalid;
        }

        if (change is { Time: null, Programme: not null })
        {
            facts = facts with { Times = Schedule.TimesAfterProgrammeEdit(facts.Programme, now) };
        }

        // Only an edit can enter a period again.
        var entersPeriod = Times.Starts is null && change.Time is not null;
        return AllowOnlyTextsOnceHeld(ToChangeEvents(facts, seats, rules, invited, now))
            .Then(events => With(events).AdvancePhase(by, change.Then, now))
            .Then(_ => ConfirmScheduleAfterRestore(entersPeriod, now));
    }

    /// <summary>Merges an edit into the facts. Omitted fields keep their values.</summary>
    private Outcome<ActivityFacts> MergeFacts(ActivityChange change, VenueLookup venues, DateTimeOffset now)
    {
        var profile = venues.ReconcilePlaceAndVenue(Facts!.Profile, change.ProfileFrom(Facts.Profile) ?? Facts.Profile);
        var keepsSchedule = change.Time is null && change.Programme is null;
        var (facts, factsRefusal) = keepsSchedule
            ? (Facts with { Profile = profile }, ActivityInputValidation.Check(profile))
            : ActivityInputValidation.ParseFacts(profile, change.Time, Times, change.Programme, Facts.Programme);
        var (meeting, meetingRefusal) = ActivityInputValidation.ParseMeetingLink(change.Meeting, Facts.Meeting);
        var refusal = factsRefusal ?? meetingRefusal;
        if (refusal is not null)
        {
            return refusal;
        }

        var deadline = change.RemovesSignUpUntil ? null : change.SignUpUntil ?? Facts.SignUpUntil;
        var deadlineFollowsStart = deadline == Facts.SignUpUntil;
        return facts! with
        {
            Meeting = meeting,
            IsUnlisted = change.IsUnlisted ?? Facts.IsUnlisted,
            CertificateAfter = change.CertificateAfter == 0 ? null : change.CertificateAfter ?? Facts.CertificateAfter,
            Welcome = change.Welcome is "" ? null : change.Welcome ?? Facts.Welcome,
            MovedFrom = Facts.MovedFrom,
            SignUpUntil = deadlineFollowsStart ? Schedule.SignUpUntilWhenMovedTo(facts.Times.Starts, now) : deadline,
        };
    }

    private Refusal? CheckChangedFacts(
        ActivityChange change,
        ActivityFacts facts,
        ImmutableArray<OrganisationId> invited,
        DateTimeOffset now
    )
    {
        // A stored value that the edit leaves alone must not block it.
        var newCertificateAfter = change.CertificateAfter is null ? null : facts.CertificateAfter;
        var newWelcome = change.Welcome is null ? null : facts.Welcome;
        var refusal = ActivityInputValidation.Check(newCertificateAfter, facts)
            ?? ActivityInputValidation.CheckSingleLine(newWelcome)
            ?? Commission.Of(facts.Profile).CheckSeesNoNames(OrganiserList, [Owner, .. invited])
            ?? Commission.CheckChangeTo(
                Commission.Of(facts.Profile),
                hasSignUps: !Seats.All.IsEmpty,
                Schedule.HasBegun(now)
            )
            ?? Schedule.CheckKeepsAttendedDays(facts, now);
        if (refusal is not null)
        {
            return refusal;
        }

        var hasPublicTime = IsPublic && Times.Starts is not null;
        if (hasPublicTime && facts.Times != Times)
        {
            return ActivityRefusals.TimeIsAShape;
        }

        var newPartners = facts.Profile.Partners.Except(Facts!.Profile.Partners);
        return newPartners.Any(it => Mentions.Declined.Contains(it.Id)) ? ActivityRefusals.PartnerDeclined : null;
    }

    private Refusal? CheckChangedSeats(
        PlannedSeats seats,
        SeatRules rules,
        PlannedTime times,
        ImmutableArray<OrganisationId> invited
    )
    {
        var keepsNamesLonger = rules.RetentionDays > SeatRules.RetentionDays && !Seats.All.IsEmpty;
        if (keepsNamesLonger)
        {
            return ActivityRefusals.RetentionTooLong(SeatRules.RetentionDays);
        }

        var invalid = ActivityInputValidation.Check(
            seats,
            Format,
            [.. OrganisersAndInvitees, .. invited, .. CentresWithShares],
            times
        ) ?? ActivityInputValidation.Check(rules);
        if (invalid is not null)
        {
            return invalid;
        }

        return IsPublic && WouldTakeSeatsAway(seats) ? ActivityRefusals.FewerSeats : null;
    }

    /// <summary>
    /// True if there would be fewer seats than people who have them. Then a change of the format shows first whom it
    /// concerns.
    /// </summary>
    public bool WouldTakeSeatsAway(PlannedSeats seats)
    {
        var replanned = Seats.WithPoolPlans(seats.Physical, seats.Digital);
        return (MayReduceSeats(seats.Physical, Seats.Physical?.Plan) && replanned.Physical!.IsOverfull)
            || (MayReduceSeats(seats.Digital, Seats.Digital?.Plan) && replanned.Digital!.IsOverfull);
    }

    public static bool MayReduceSeats(PoolPlan? after, PoolPlan? before)
    {
        if (after is null || before is null)
        {
            return false;
        }

        return (after.Capacity ?? int.MaxValue) < (before.Capacity ?? int.MaxValue)
            || !after.Shares.Order(byCentre).SequenceEqual(before.Shares.Order(byCentre));
    }

    private static readonly IComparer<SeatShare> byCentre = Comparer<SeatShare>.Create(
        (one, other) => string.CompareOrdinal(one.Centre.Value, other.Centre.Value)
    );

    private Decision<ActivityEvent> ToChangeEvents(
        ActivityFacts facts,
        PlannedSeats seats,
        SeatRules rules,
        ImmutableArray<OrganisationId> invite,
        DateTimeOffset now
    )
    {
        List<ActivityEvent> events = [];
        if (!facts.Equals(Facts) || rules != SeatRules)
        {
            events.Add(new ActivityChanged(facts, rules, now));
            events.AddRange(
                Seats.EventsFor(With(events).Waitlist.CapOffersAtNextDayStart(SeatAllocation.Unchanged(Seats), now))
            );
        }

        if (!invite.IsEmpty)
        {
            events.Add(new OrganisersInvited(invite));
        }

        if (seats != CurrentSeatPlan)
        {
            events.Add(new SeatsPlanned(seats, now));
        }

        // Seats reserved for a large party become available when it may be skipped more often.
        if (seats != CurrentSeatPlan || rules.MostPasses != SeatRules.MostPasses)
        {
            events.AddRange(With(events).Waitlist.FillFreeSeats(SeatCause.MoreSeats, now));
        }

        return events.Count == 0 ? Decision.AlreadySo : events.ToImmutableArray();
    }
}
