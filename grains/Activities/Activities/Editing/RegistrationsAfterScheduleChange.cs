using NetworkBackend.Activities.Seating;

namespace NetworkBackend.Activities;

/// <summary>What a change of format or schedule does to each registration. None is lost. Pure.</summary>
/// <param name="activity">The activity before the change.</param>
internal sealed class RegistrationsAfterScheduleChange(Activity activity, DateTimeOffset now)
{
    /// <summary>The events that follow from the change. Registrations that keep their state are not included.</summary>
    public IEnumerable<ActivityEvent> ListEvents(Activity reshaped, PlannedSeats seats, bool moved)
    {
        if (seats != activity.CurrentSeatPlan)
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
        var asksAgain =
            activity.UnansweredChoiceRule == Unanswered.Keep && reshaped.UnansweredChoiceRule == Unanswered.Release;
        var isHalted = reshaped.HaltState != ActivityHaltState.None;
        var allocation = isHalted
            ? SuspendOffersAndChoices(knownAllocation)
            : Reallocate(reshaped, knownAllocation, ModesWithLessRoom(seats), moved, asksAgain);
        foreach (var change in reshaped.Seats.EventsFor(allocation))
        {
            yield return change;
        }

        // An activity that was over at the upgrade has kept its concealed repeats, and can get a new date.
        var allocated = reshaped with { Seats = allocation.ResultingSeats };
        var converted = allocated.Waitlist.ConvertRepeats(reshaped.AreRegistrantsForgotten, now);
        if (!converted.Repeats.IsEmpty)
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
        var current = activity.CurrentSeatPlan;
        var removesPhysical = current.Physical is not null && seats.Physical is null;
        var removesDigital = current.Digital is not null && seats.Digital is null;
        if (Activity.MayReduceSeats(seats.Physical, current.Physical) || removesDigital)
        {
            yield return AttendanceMode.Physical;
        }

        if (Activity.MayReduceSeats(seats.Digital, current.Digital) || removesPhysical)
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
    private SeatAllocation Reallocate(
        Activity reshaped,
        SeatAllocation allocation,
        IEnumerable<AttendanceMode> withLessRoom,
        bool moved,
        bool asksAgain
    )
    {
        var allocator = reshaped.Waitlist.AllocatorAt(now);
        var until = reshaped.Waitlist.ChoiceDeadline(now);
        var attended = allocation.ResultingSeats.All.Values.Where(it =>
            it.State == RegistrationState.Attended || it.LeftAfterAttending
        );
        foreach (var registration in attended.Where(it => reshaped.Seats.Of(it.Mode) is null))
        {
            var cause = registration.Cause == SeatCause.Erased ? registration.Cause : SeatCause.Reshaped;
            allocation = allocation.WithChangedRegistration(
                registration with
                {
                    Mode = Activity.OppositeMode(registration.Mode),
                    Cause = cause,
                }
            );
        }

        foreach (
            var registration in allocation.ResultingSeats.All.Values.Where(it =>
                it.IsNeitherCancelledNorAttended && reshaped.Seats.Of(it.Mode) is null
            )
        )
        {
            allocation = allocator.MoveInFromOtherMode(
                allocation,
                registration with
                {
                    Mode = Activity.OppositeMode(registration.Mode),
                    OfferUntil = null,
                    ChooseUntil = until,
                    Cause = SeatCause.Reshaped,
                }
            );
        }

        var displaced = withLessRoom.Aggregate(allocation, (current, mode) =>
            SeatAllocator.TakeBackOverbookedSeats(current, mode, SeatCause.Reshaped)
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
        reminded = reshaped.Waitlist.CapOffersAtNextDayStart(reminded, now);
        return reshaped.Timeline.IsAllocatingSeats(now)
            ? allocator.FillFreeSeats(reminded, SeatCause.Reshaped)
            : reminded;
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
}
