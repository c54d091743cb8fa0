using NetworkBackend.Activities.Seating;
using NetworkBackend.Agendas;
using NetworkBackend.Deadlines;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Activities;

/// <summary>Changes of the format or schedule, with their effect on all registrations.</summary>
internal sealed partial record Activity
{
    /// <inheritdoc cref="IActivityEditing.ChangeFormatScheduleOrCancel"/>
    public Decision<ActivityEvent> ChangeFormatScheduleOrCancel(
        Caller by,
        long? basedOn,
        ScheduleChange change,
        StoredText reason,
        VenueLookup venues,
        DateTimeOffset now
    )
    {
        var explained = change with { Reason = reason.Body };
        var isVenueMissing = IsVenueMissing(change.Location, venues);
        return Reshape(by, basedOn, explained, reason.Hash, now, venues, isVenueMissing).Storing(reason);
    }

    /// <summary>
    /// Changes the format or schedule, and in the same events the state of each affected registration. No registration
    /// is lost.
    /// </summary>
    /// <param name="basedOn">The revision that the change is based on.</param>
    /// <param name="change">The requested change.</param>
    /// <param name="reasonHash">The hash of the reason's text.</param>
    /// <param name="venues">The centres that can be venues, if the place may change.</param>
    /// <param name="isVenueMissing">True if a centre that is newly named as the venue does not exist.</param>
    public Decision<ActivityEvent> Reshape(
        Caller by,
        long? basedOn,
        ScheduleChange change,
        string reasonHash,
        DateTimeOffset now,
        VenueLookup? venues = null,
        bool isVenueMissing = false
    )
    {
        var refused = CheckIsOrganiser(by) ?? CheckRevision(basedOn) ?? CheckShapeInput(change);
        if (refused is not null)
        {
            return refused;
        }

        change = ResolveKeptFormat(change);
        var profile = Facts!.Profile with
        {
            Place = change.Place is "" ? null : change.Place ?? Facts.Profile.Place,
            Location = change.Location ?? Facts.Profile.Location,
        };
        var hasOtherPlace = profile != Facts.Profile;
        var hasOtherMeeting = change.Meeting is { } meeting && meeting != (Facts.Meeting ?? "");
        var edit = ActivityChange.None with { Profile = profile, Meeting = change.Meeting };
        var context = ActivityContext.Empty with { Venues = venues ?? VenueLookup.None };
        var edited =
            hasOtherPlace || hasOtherMeeting
                ? ChangeFactsSeatsAndRules(by, basedOn, edit, context, now)
                : Decision.AlreadySo;
        var reshaped =
            !hasOtherPlace && ChangesOnlyReason(change) && reasonHash != ReasonHash
                ? edited.Then(_ => CorrectReshapeReason(reasonHash, now))
                : edited.Then(events => With(events).ReshapeWithReason(by, change, reasonHash, hasOtherPlace, now));
        return reshaped
            .Then(_ => ConfirmScheduleAfterRestore(HasTimeAndPlace(change), now))
            .WithFallbackRefusal(CheckVenueExists(isVenueMissing));
    }

    /// <summary>An edit together with the format, state and schedule: all of it is recorded, or nothing.</summary>
    public Decision<ActivityEvent> EditAndReshape(
        Caller by,
        long? basedOn,
        ActivityChange change,
        ScheduleChange shape,
        string reasonHash,
        ActivityContext context,
        DateTimeOffset now
    )
    {
        var refusal = CheckIsOrganiser(by) ?? CheckRevision(basedOn) ?? CheckShapeInput(shape);
        if (refusal is not null)
        {
            return refusal;
        }

        shape = ResolveKeptFormat(shape);
        if (shape.Location is not null)
        {
            // Staff have said which centre is the venue, so that is not inferred from the address.
            context = context with { Venues = VenueLookup.None };
        }

        var profile = change.ProfileFrom(Facts!.Profile) ?? Facts.Profile;
        var hasOtherPlace =
            !change.IsPlaceCorrection
            && (profile.Place, profile.Location) != (Facts.Profile.Place, Facts.Profile.Location);
        var seats = change.Pools is { } pools
            ? ActivityInputValidation.ParseSeats(pools, CurrentSeatPlan, change.KeptShares).Seats
            : null;

        // The new seats are tried out below, before they are checked, and a pool has one share per centre.
        if (
            ActivityInputValidation.HasDuplicateShare(seats?.Physical)
            || ActivityInputValidation.HasDuplicateShare(seats?.Digital)
        )
        {
            return ActivityRefusals.InvalidShares;
        }

        var needsComingDay = Phase == ActivityPhase.Open && shape.To != CurrentShape;
        var schedule = ScheduleAfterChange(shape, change.Time is null ? change.Programme : null, needsComingDay, now);
        var hasOtherDays =
            schedule.Value is { } facts
            && !PlannedDays.MeetingDays(facts.Times, facts.Programme).SequenceEqual(Schedule.MeetingDays);
        var isExplained = shape.Reason.Length > 0 && Phase < ActivityPhase.Held && HaltState == ActivityHaltState.None;
        var isExplainedMove = isExplained && (hasOtherPlace || hasOtherDays);
        var setsTimes = shape is not { Starts: null, Ends: null, Days.IsEmpty: true, AddedDay: null };
        var programmeMovesTimes = change.Programme is not null && schedule.Value?.Times != Times;
        var reshapes =
            shape.To != CurrentShape || setsTimes || programmeMovesTimes || TakesSeatsAway() || isExplainedMove;
        if (!reshapes)
        {
            var edited = ChangeFactsSeatsAndRules(by, basedOn, change, context, now).Then(FollowAccess);
            var keepsReason = shape.Reason.Length == 0 && !change.RemovesReason;
            return keepsReason ? edited : edited.Then(_ => CorrectReshapeReason(reasonHash, now));
        }

        shape = shape with { Physical = change.Pools?.Physical, Digital = change.Pools?.Digital };
        var withoutSeats = change with { Pools = null };
        return DecideReshapeEvents(by, shape, schedule, reasonHash, hasOtherPlace, now, seats?.SharesUntil)
            .Then(events => With(events).ApplyRemainingEditAfterReshape(by, withoutSeats, context, now))
            .Then(events => With(events).ConfirmScheduleAfterRestore(HasTimeAndPlace(shape), now))
            .Then(events =>
                change.RemovesReason ? With(events).CorrectReshapeReason(reasonHash, now) : Decision.AlreadySo
            )
            .Then(FollowAccess);

        bool TakesSeatsAway() => IsPublic && seats is not null && WouldTakeSeatsAway(seats);

        Decision<ActivityEvent> FollowAccess(ImmutableArray<ActivityEvent> events)
        {
            var isNewAnswer = profile.Access != Facts.Profile.Access && change.Then != ActivityStep.Open;
            return isNewAnswer ? With(events).CloseUnneededRegistration(now) : Decision.AlreadySo;
        }
    }

    private ScheduleChange ResolveKeptFormat(ScheduleChange change) =>
        change.KeepsFormat ? change with { To = CurrentShape } : change;

    private Refusal? CheckShapeInput(ScheduleChange change)
    {
        // A website that only corrects a time must not bring back an activity that staff have called off.
        if (change.KeepsFormat && HaltState != ActivityHaltState.None)
        {
            return ActivityRefusals.ShapeRequired;
        }

        // The days of a course follow its start, and must stay within the calendar.
        var ofDays = change.Days.SelectMany(it => new[] { it.Starts, it.Ends });
        Moment?[] times = [change.Starts, change.Ends, change.AddedDay?.Starts, .. ofDays];
        var isMistyped = times.Select(it => it?.Local?.Year ?? it?.Instant?.Year).Any(year => year is < 1000 or > 9000);
        return isMistyped ? ActivityRefusals.MistypedYear : ScheduleChangeFields.All.Check(change);
    }

    /// <summary>It stays open once people have signed up, who may want to sign up again or bring others.</summary>
    private Decision<ActivityEvent> CloseUnneededRegistration(DateTimeOffset now)
    {
        var isNeeded =
            Facts!.Profile.Access is null or OfferingAccess.SignUp
            || Seats.All.Values.Any(it => it.State != RegistrationState.Cancelled);
        return Phase == ActivityPhase.Open && !isNeeded ? new RegistrationClosed(now) : Decision.AlreadySo;
    }

    private Decision<ActivityEvent> ApplyRemainingEditAfterReshape(
        Caller by,
        ActivityChange change,
        ActivityContext context,
        DateTimeOffset now
    )
    {
        var rest = change with { Programme = change.Time is null ? null : change.Programme };
        var edited = ChangeFactsSeatsAndRules(by, basedOn: null, rest, context, now);
        if (edited.Refusal is not null || change.Programme is null || edited.Events.Any(it => it is ActivityChanged))
        {
            return edited;
        }

        // The shape has brought the new programme, but versions and erasure go by this event.
        return edited.Then(_ => new ActivityChanged(Facts!, SeatRules, now));
    }

    /// <summary>A new programme has to fit the new times, and the old one need not.</summary>
    private Outcome<ActivityFacts> ScheduleAfterChange(
        ScheduleChange shape,
        ImmutableArray<ProgrammeSession>? programme,
        bool needsComingDay,
        DateTimeOffset now
    )
    {
        if (programme is null)
        {
            return Schedule.FactsAfterRescheduling(shape, needsComingDay, now);
        }

        if (Schedule.MeetingDays.Length > 1 && shape is { Starts: null, Ends: null })
        {
            var course = Schedule.FactsWithNewProgramme(programme.Value, shape, needsComingDay, now);
            return course.Refusal
                ?? Schedule.CheckKeepsAttendedDays(course.Value!, now)
                ?? CheckTextLimits(course.Value!)
                ?? course;
        }

        var withoutProgramme = Schedule with { Facts = Facts! with { Programme = [] } };
        var moved = withoutProgramme.FactsAfterRescheduling(shape, needsComingDay, now);
        if (!moved.Succeeded)
        {
            return moved;
        }

        var (planned, refusal) = ActivityInputValidation.ParseFacts(
            Facts.Profile,
            time: null,
            moved.Value.Times,
            programme,
            []
        );
        var facts = moved.Value with { Programme = planned?.Programme ?? [] };
        refusal ??= Schedule.CheckKeepsAttendedDays(facts, now) ?? CheckTextLimits(facts);
        return refusal is null ? facts : refusal;
    }

    private Decision<ActivityEvent> ReshapeWithReason(
        Caller by,
        ScheduleChange change,
        string reasonHash,
        bool hasOtherPlace,
        DateTimeOffset now
    )
    {
        if (Phase < ActivityPhase.Held && string.IsNullOrWhiteSpace(change.Reason))
        {
            return ActivityRefusals.NoReason;
        }

        var schedule = Schedule.FactsAfterRescheduling(change, needsComingDay: Phase == ActivityPhase.Open, now);
        return DecideReshapeEvents(by, change, schedule, reasonHash, hasOtherPlace, now);
    }

    private Decision<ActivityEvent> DecideReshapeEvents(
        Caller by,
        ScheduleChange change,
        Outcome<ActivityFacts> schedule,
        string reasonHash,
        bool hasOtherPlace,
        DateTimeOffset now,
        DateTimeOffset? newSharesUntil = null
    )
    {
        var halts = change.To is ActivityShape.Postponed or ActivityShape.Cancelled;
        var times = schedule.Value?.Times;
        var format = change.To switch
        {
            ActivityShape.Physical => ActivityFormat.Physical,
            ActivityShape.Digital => ActivityFormat.Digital,
            ActivityShape.Hybrid => ActivityFormat.Hybrid,
            _ => Format,
        };
        var (seats, unplanned) = SeatPlanAfterChange(
            change,
            format,
            halts,
            SharesReleaseTime(times, now) ?? newSharesUntil
        );
        if (Phase >= ActivityPhase.Held)
        {
            return ActivityRefusals.IsOver;
        }

        var refusal = schedule.Refusal
            ?? unplanned
            ?? CheckAttendeesKeepSeats(seats!)
            ?? (
                halts
                    ? null
                    : ActivityInputValidation.Check(
                        seats!,
                        format,
                        [.. OwnerAndAcceptedCentres, .. CentresWithShares],
                        times!
                    )
            );
        if (refusal is not null)
        {
            return refusal;
        }

        var takenBack = halts ? [] : TakeBackAttendanceOfMovedDay(by, times!, now);
        if (!takenBack.IsEmpty)
        {
            Decision<ActivityEvent> unticked = takenBack;
            return unticked.Then(events =>
                With(events).DecideReshapeEvents(by, change, schedule, reasonHash, hasOtherPlace, now, newSharesUntil)
            );
        }

        var isRescheduled = !schedule.Value!.Equals(Facts);
        var moved = isRescheduled && Schedule.IsWhollyMovedBy(change, now);
        ActivityReshaped reshaped = new(
            change.To,
            format,
            times!,
            schedule.Value.Programme,
            change.Unanswered,
            reasonHash,
            now
        )
        {
            HasOtherPlace = hasOtherPlace,
            SignUpUntil = schedule.Value.SignUpUntil,
            CertificateAfter = Certification.DaysRequiredAfterChangeTo(times!, schedule.Value.Programme),
        };
        var isSameShape = HaltState == With(reshaped).HaltState && format == Format && !isRescheduled && !hasOtherPlace;
        reshaped = reshaped with { Told = isSameShape ? null : OrganisersOtherThanCaller(by), By = by.Organisation };
        if (isSameShape && seats == CurrentSeatPlan)
        {
            return change.Reason.Length == 0 ? Decision.AlreadySo : CorrectReshapeReason(reasonHash, now);
        }

        return SeatEventsAfterReshape(With(reshaped), seats!, moved, now).Prepend(reshaped).ToImmutableArray();
    }

    private Activity WithOrganisersNotified(
        ImmutableArray<OrganisationId> notifiedIds,
        TaskEventKind kind,
        OrganisationId? by
    ) =>
        this with
        {
            ChangeUnreadBy = [.. ChangeUnreadBy.Union(notifiedIds)],
            Notices = Notices.WithNotice(notifiedIds, kind, by),
        };

    private Activity WithOrganisersNotified(OrganisersTold told)
    {
        var kind = told switch
        {
            { HasNewTitle: true } => TaskEventKind.Renamed,
            { By: null } => TaskEventKind.Changed,
            _ => TaskEventKind.Declined,
        };
        return WithOrganisersNotified(told.Organisers, kind, told.By);
    }

    private Activity WithOrganisersNotified(ActivityReshaped reshaped)
    {
        if (reshaped.Told is not { } notifiedIds)
        {
            return this;
        }

        var declines = Notices.WithOnlyDeclines();
        var before = this with { ChangeUnreadBy = [.. declines.Recipients().Distinct()], Notices = declines };
        var kind = reshaped.To == ActivityShape.Cancelled ? TaskEventKind.Cancelled : TaskEventKind.Changed;
        return before.WithOrganisersNotified(notifiedIds, kind, reshaped.By);
    }

    private Activity WithChangesSeenBy(OrganisationId organiser) =>
        this with
        {
            ChangeUnreadBy = ChangeUnreadBy.Remove(organiser),
            Notices = Notices.WithoutNoticesTo(organiser),
        };

    /// <summary>A decline that was taken back before the owner saw it needs no notice.</summary>
    private Activity WithoutDeclineNoticeFrom(OrganisationId organisation)
    {
        var rest = Notices.WithoutDeclineOf(organisation);
        var wasOnlyNotice = rest.UnseenBy(Owner).IsEmpty && !Notices.UnseenBy(Owner).IsEmpty;
        return this with
        {
            ChangeUnreadBy = wasOnlyNotice ? ChangeUnreadBy.Remove(Owner) : ChangeUnreadBy,
            Notices = rest,
        };
    }

    private ImmutableArray<OrganisationId>? OrganisersOtherThanCaller(Caller by) =>
        PubliclyShownOrganisers.Where(it => it != by.Organisation).ToImmutableArray() is { IsEmpty: false } others
            ? others
            : null;

    /// <summary>The events that follow from the change. Registrations that keep their state are not included.</summary>
    private IEnumerable<ActivityEvent> SeatEventsAfterReshape(
        Activity reshaped,
        PlannedSeats seats,
        bool moved,
        DateTimeOffset now
    )
    {
        if (seats != CurrentSeatPlan)
        {
            SeatsPlanned planned = new(seats, now);
            reshaped = reshaped.With(planned);
            yield return planned;
        }

        // An activity that was not postponed in time has kept its seats for the attendance counts. They are released
        // once it is resumed.
        var knownAllocation = reshaped.AreRegistrantsForgotten
            ? SeatAllocation.Unchanged(reshaped.Seats).CancelRemainingAsErased()
            : SeatAllocation.Unchanged(reshaped.Seats);
        var asksAgain = UnansweredChoiceRule == Unanswered.Keep && reshaped.UnansweredChoiceRule == Unanswered.Release;
        var isHalted = reshaped.HaltState != ActivityHaltState.None;
        var allocation = isHalted
            ? SuspendOffersAndChoices(knownAllocation)
            : reshaped.ReallocateSeats(knownAllocation, ModesWithLessRoom(seats), moved, asksAgain, now);
        foreach (var change in reshaped.Seats.EventsFor(allocation))
        {
            yield return change;
        }

        // An activity that was over at the upgrade has kept its concealed repeats, and can get a new date.
        if (
            (reshaped with { Seats = allocation.ResultingSeats }).Waitlist.ConvertRepeats(
                reshaped.AreRegistrantsForgotten,
                now
            ) is
            { Repeats.IsEmpty: false } converted
        )
        {
            yield return converted;
        }
    }

    /// <summary>
    /// The modes that get fewer seats, or the people of a removed mode. Another one can be overbooked because somebody
    /// came anyway, which must cost nobody their seat.
    /// </summary>
    private IEnumerable<AttendanceMode> ModesWithLessRoom(PlannedSeats seats)
    {
        var current = CurrentSeatPlan;
        var removesPhysical = current.Physical is not null && seats.Physical is null;
        var removesDigital = current.Digital is not null && seats.Digital is null;
        if (MayReduceSeats(seats.Physical, current.Physical) || removesDigital)
        {
            yield return AttendanceMode.Physical;
        }

        if (MayReduceSeats(seats.Digital, current.Digital) || removesPhysical)
        {
            yield return AttendanceMode.Digital;
        }
    }

    /// <summary>Puts offered seats back on the waiting list and ends all pending choices.</summary>
    private static SeatAllocation SuspendOffersAndChoices(SeatAllocation allocation) =>
        allocation
            .ResultingSeats.All.Values.Where(it =>
                it.State == RegistrationState.Offered
                || (it.IsNeitherCancelledNorAttended && it.ChooseUntil is not null)
            )
            .Aggregate(allocation, (current, registration) =>
                current.WithChangedRegistration(
                    registration with
                    {
                        State =
                            registration.IsShownAsSeated && registration.State != RegistrationState.Offered
                                ? registration.State
                                : RegistrationState.Waitlisted,
                        OfferUntil = null,
                        ChooseUntil = null,
                        Cause = SeatCause.Reshaped,
                    }
                )
            );

    /// <summary>
    /// Moves registrations out of a removed mode into the other one, takes back seats from the last to arrive where
    /// there are fewer, and gives the free seats to the waiting list.
    /// </summary>
    /// <param name="allocation">The changes so far.</param>
    /// <param name="withLessRoom">The modes in which seats may be taken back.</param>
    /// <param name="moved">True if the date changed.</param>
    /// <param name="asksAgain">
    /// True if not choosing now costs the seat, and did not when registrants were first asked.
    /// </param>
    private SeatAllocation ReallocateSeats(
        SeatAllocation allocation,
        IEnumerable<AttendanceMode> withLessRoom,
        bool moved,
        bool asksAgain,
        DateTimeOffset now
    )
    {
        var allocator = Waitlist.AllocatorAt(now);
        var until = Waitlist.ChoiceDeadline(now);
        var attended = allocation.ResultingSeats.All.Values.Where(it =>
            it.State == RegistrationState.Attended || it.LeftAfterAttending
        );
        foreach (var registration in attended.Where(it => Seats.Of(it.Mode) is null))
        {
            var cause = registration.Cause == SeatCause.Erased ? registration.Cause : SeatCause.Reshaped;
            allocation = allocation.WithChangedRegistration(
                registration with
                {
                    Mode = OppositeMode(registration.Mode),
                    Cause = cause,
                }
            );
        }

        foreach (
            var registration in allocation.ResultingSeats.All.Values.Where(it =>
                it.IsNeitherCancelledNorAttended && Seats.Of(it.Mode) is null
            )
        )
        {
            allocation = allocator.MoveInFromOtherMode(
                allocation,
                registration with
                {
                    Mode = OppositeMode(registration.Mode),
                    OfferUntil = null,
                    ChooseUntil = until,
                    Cause = SeatCause.Reshaped,
                }
            );
        }

        var displaced = withLessRoom.Aggregate(allocation, (current, mode) =>
            Seating.SeatAllocator.TakeBackOverbookedSeats(current, mode, SeatCause.Reshaped)
        );
        var askedAllocation = displaced
            .ChangedRegistrations[allocation.ChangedRegistrations.Length..]
            .Aggregate(displaced, (current, registration) =>
                current.WithChangedRegistration(registration with { ChooseUntil = until })
            );
        var reminded =
            moved || asksAgain
                ? AskToChooseAttendanceMode(askedAllocation, until, it => moved || it.ChooseUntil is not null)
                : askedAllocation;
        reminded = Waitlist.CapOffersAtNextDayStart(reminded, now);
        return Timeline.IsAllocatingSeats(now) ? allocator.FillFreeSeats(reminded, SeatCause.Reshaped) : reminded;
    }

    /// <summary>Asks the matching registrants to choose until the given time.</summary>
    private static SeatAllocation AskToChooseAttendanceMode(
        SeatAllocation allocation,
        DateTimeOffset until,
        Func<Registration, bool> isIncluded
    ) =>
        allocation
            .ResultingSeats.All.Values.Where(it =>
                it.IsNeitherCancelledNorAttended && isIncluded(it) && it.ChooseUntil != until
            )
            .Aggregate(allocation, (current, registration) =>
                current.WithChangedRegistration(registration with { ChooseUntil = until, Cause = SeatCause.Reshaped })
            );

    public static AttendanceMode OppositeMode(AttendanceMode mode) =>
        mode == AttendanceMode.Physical ? AttendanceMode.Digital : AttendanceMode.Physical;

    private Refusal? CheckAttendeesKeepSeats(PlannedSeats seats)
    {
        PoolPlan? PlanOf(AttendanceMode mode) => mode == AttendanceMode.Physical ? seats.Physical : seats.Digital;
        var byMode = Seats
            .All.Values.Where(it => it is { State: RegistrationState.Attended, BlocksSeatsForOthers: true })
            .GroupBy(it => PlanOf(it.Mode) is null ? OppositeMode(it.Mode) : it.Mode, it => it.Party);
        var isTooFew = seats != CurrentSeatPlan && byMode.Any(it => it.Sum() > PlanOf(it.Key)?.Capacity);
        return isTooFew ? ActivityRefusals.FewerSeatsThanAttend : null;
    }

    /// <summary>
    /// When the reserved seats are released after a change of the start time: as long before it as planned. If that is
    /// over, halfway to the start.
    /// </summary>
    private DateTimeOffset? SharesReleaseTime(PlannedTime? times, DateTimeOffset now)
    {
        if (
            SeatsReservedUntil is not { } until
            || Times.Starts is not { } from
            || times?.Starts is not { } to
            || to == from
        )
        {
            return SeatsReservedUntil;
        }

        var moved = Oslo.ShiftByLocalDifference(until, from, to);
        return moved > now ? moved : now.AddSeconds(Math.Floor((to - now).TotalSeconds / 2));
    }

    private (PlannedSeats? Seats, Refusal? Refusal) SeatPlanAfterChange(
        ScheduleChange change,
        ActivityFormat format,
        bool halts,
        DateTimeOffset? sharesEnd
    )
    {
        var physical = Seats.Physical?.Plan;
        var digital = Seats.Digital?.Plan;
        if (halts)
        {
            return change is { Physical: null, Digital: null }
                ? (CurrentSeatPlan, null)
                : (null, ActivityRefusals.SeatsOfNothing);
        }

        if (
            (format == ActivityFormat.Digital && change.Physical is not null)
            || (format == ActivityFormat.Physical && change.Digital is not null)
        )
        {
            return (null, ActivityRefusals.SeatsOfNothing);
        }

        if (format != ActivityFormat.Digital && change.Physical is null && physical is null)
        {
            return (null, ActivityRefusals.NoSeatsForMode);
        }

        return (
            new(
                format == ActivityFormat.Digital ? null : change.Physical ?? physical,
                format == ActivityFormat.Physical ? null : change.Digital ?? digital ?? PoolPlan.Unlimited,
                sharesEnd
            ),
            null
        );
    }
}
