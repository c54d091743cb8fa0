using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Minutes;

namespace NetworkBackend.Activities;

/// <summary>
/// When an activity is held, counted and reported. A person reviews possible personal data in the minutes and group
/// work before they become public. Pure.
/// </summary>
internal static class ReportDecisions
{
    extension(Activity activity)
    {
        /// <inheritdoc cref="IActivityReporting.MarkAsHeld"/>
        public Decision<ActivityEvent> MarkAsHeld(Caller by, ActivityCompletion completion, DateTimeOffset now)
        {
            var counted = HeadCounts.KeepOmitted(completion.Counted, activity.Reporting.HeadCount);
            return activity.RecordAsHeld(by, completion.BasedOn, now, counted, completion.AsksParticipants);
        }

        public Decision<ActivityEvent> RecordAsHeld(
            Caller by,
            long? basedOn,
            DateTimeOffset now,
            HeadCount? counted = null,
            bool asksParticipants = false
        )
        {
            var wasHeld = activity.Phase >= ActivityPhase.Held;
            var refusal = activity.CheckIsOrganiser(by)
                ?? activity.CheckRevision(basedOn)
                ?? CheckHasBegun(activity, now);
            return refusal switch
            {
                not null => refusal,
                _ when wasHeld && (counted is null || counted == activity.Reporting.HeadCount) => Decision.AlreadySo,
                _ when HeadCounts.CheckModesExist(activity, counted) is { } noSuchMode => noSuchMode,
                _ when !wasHeld && activity.Schedule.NextDayStart(now) is not null => CountDay(activity, counted, now),
                _ when HeadCounts.CheckCoversTicks(activity, counted, day: null) is { } tooLow => tooLow,
                _ => new ActivityHeld(now) { Counted = counted, AsksParticipants = asksParticipants },
            };
        }

        public Decision<ActivityEvent> MarkAsReported(Caller by, long? basedOn, DateTimeOffset now) =>
            (activity.CheckIsOrganiser(by) ?? activity.CheckRevision(basedOn), activity.Phase) switch
            {
                ({ } refusal, _) => refusal,
                (_, ActivityPhase.Reported) => Decision.AlreadySo,
                (_, not ActivityPhase.Held) => ActivityRefusals.NotHeld,
                _ => new ActivityReported(now),
            };

        /// <inheritdoc cref="IActivityReporting.SaveReport"/>
        public Decision<ActivityEvent> SaveReport(Caller by, ReportStep report, DateTimeOffset now)
        {
            if ((activity.CheckIsOrganiser(by) ?? activity.CheckRevision(report.BasedOn)) is { } refusal)
            {
                return refusal;
            }

            var stored = activity.Reporting.HeadCount;
            var isUncounted = report.Counted is { Physical: null, Digital: null } && stored is null;
            var counted = isUncounted ? null : report.Counted;
            var wasHeld = activity.Phase >= ActivityPhase.Held;
            var hasEnded = wasHeld || (activity.Timeline.IsGoingAhead && activity.Schedule.IsPast(now));

            // A draft must not end a running activity, which would tell the public that it is over.
            if (!hasEnded && report is { EndsActivity: false, Publishes: false })
            {
                return counted == stored ? Decision.AlreadySo : ActivityRefusals.CountNeedsTheEnd;
            }

            // A corrected count must not open an evaluation long afterwards.
            var held = activity.RecordAsHeld(by, basedOn: null, now, counted, asksParticipants: !wasHeld);
            return report.Publishes
                ? held.Then(events => activity.With(events).MarkAsReported(by, basedOn: null, now))
                : held;
        }

        public Decision<ActivityEvent> RequestReportReview(OrganisationId reviewer) =>
            activity.Phase == ActivityPhase.Reported ? Decision.AlreadySo : activity.Reporting.RequestReview(reviewer);

        /// <summary>An operator publishes for the owner.</summary>
        public OrganisationId ReportPublisherFor(Caller by) => by.Organisation ?? activity.Owner;

        /// <summary>False if the caller's request cannot publish anything, so that no texts need be read.</summary>
        public bool NeedsReportCheckFor(Caller by) =>
            activity.Phase != ActivityPhase.Reported && activity.CheckIsOrganiser(by) is null;
    }

    /// <summary>Refuses a decision that would publish a report with unconfirmed findings.</summary>
    public static Decision<ActivityEvent> HoldReport(Decision<ActivityEvent> decision, bool hasFindings)
    {
        var publishes = decision.Events.Any(it => it is ActivityReported);
        return publishes && hasFindings ? MinutesRefusals.FindingsOpen : decision;
    }

    private static Refusal? CheckHasBegun(Activity activity, DateTimeOffset now) =>
        activity switch
        {
            { Phase: ActivityPhase.Proposed } => ActivityRefusals.NotConfirmed,
            { Phase: >= ActivityPhase.Held } => null,
            { HaltState: not ActivityHaltState.None } => ActivityRefusals.IsHalted,
            _ => activity.Schedule.HasBegun(now) ? null : ActivityRefusals.NotYetOver,
        };

    /// <summary>A course runs on until its last day has begun, so only today's count is recorded.</summary>
    private static Decision<ActivityEvent> CountDay(Activity activity, HeadCount? counted, DateTimeOffset now)
    {
        if (counted is null)
        {
            return Decision.AlreadySo;
        }

        var day = activity.Attendance.DayToRecord(day: null, now) ?? Oslo.DayOf(now);
        return HeadCounts.CheckCoversTicks(activity, counted, day)
            ?? activity.Reporting.CountDay(new(counted, day, now));
    }
}
