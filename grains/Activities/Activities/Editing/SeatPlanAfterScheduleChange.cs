using NetworkBackend.Formats.OsloTime;

namespace NetworkBackend.Activities;

/// <summary>The seats that an activity has after a change of its format or schedule. Pure.</summary>
/// <param name="activity">The activity before the change.</param>
internal sealed class SeatPlanAfterScheduleChange(Activity activity)
{
    /// <param name="halts">True if it is postponed or cancelled, which keeps its seats.</param>
    /// <param name="newSharesUntil">When reserved seats are released, if the activity has no such time yet.</param>
    public Outcome<PlannedSeats> Plan(
        ScheduleChange change,
        ActivityFormat format,
        bool halts,
        PlannedTime times,
        DateTimeOffset? newSharesUntil,
        DateTimeOffset now
    )
    {
        var (seats, refusal) = ChoosePools(change, format, halts, SharesReleaseTime(times, now) ?? newSharesUntil);
        if (seats is null)
        {
            return refusal!;
        }

        refusal = CheckAttendeesKeepSeats(seats);
        if (refusal is null && !halts)
        {
            refusal = ActivityInputValidation.Check(
                seats,
                format,
                [.. activity.OwnerAndAcceptedCentres, .. activity.CentresWithShares],
                times
            );
        }

        return refusal is null ? seats : refusal;
    }

    private Refusal? CheckAttendeesKeepSeats(PlannedSeats seats)
    {
        PoolPlan? PlanOf(AttendanceMode mode) => mode == AttendanceMode.Physical ? seats.Physical : seats.Digital;
        var byMode = activity
            .Seats.All.Values.Where(it => it is { State: RegistrationState.Attended, BlocksSeatsForOthers: true })
            .GroupBy(it => PlanOf(it.Mode) is null ? Activity.OppositeMode(it.Mode) : it.Mode, it => it.Party);
        var isTooFew = seats != activity.CurrentSeatPlan && byMode.Any(it => it.Sum() > PlanOf(it.Key)?.Capacity);
        return isTooFew ? ActivityRefusals.FewerSeatsThanAttend : null;
    }

    /// <summary>
    /// When the reserved seats are released after a change of the start time: as long before it as planned. If that is
    /// over, halfway to the start.
    /// </summary>
    private DateTimeOffset? SharesReleaseTime(PlannedTime times, DateTimeOffset now)
    {
        if (
            activity.SeatsReservedUntil is not { } until
            || activity.Times.Starts is not { } from
            || times.Starts is not { } to
            || to == from
        )
        {
            return activity.SeatsReservedUntil;
        }

        var moved = Oslo.ShiftByLocalDifference(until, from, to);
        return moved > now ? moved : now.AddSeconds(Math.Floor((to - now).TotalSeconds / 2));
    }

    private (PlannedSeats? Seats, Refusal? Refusal) ChoosePools(
        ScheduleChange change,
        ActivityFormat format,
        bool halts,
        DateTimeOffset? sharesEnd
    )
    {
        var physical = activity.Seats.Physical?.Plan;
        var digital = activity.Seats.Digital?.Plan;
        if (halts)
        {
            return change is { Physical: null, Digital: null }
                ? (activity.CurrentSeatPlan, null)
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
