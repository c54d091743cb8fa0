using NetworkBackend.Agendas;

namespace NetworkBackend.Activities;

/// <summary>Says whether a change of an offering concerns an activity. Pure.</summary>
internal static class LinkedActivities
{
    extension(Activity activity)
    {
        /// <summary>True if it names the offering that has changed, and that offering's centre organises it.</summary>
        public bool GivesSeatsTo(WatchedChange change) =>
            change.Offering is not null
            && activity.Facts?.Profile.Offering == change.Offering
            && activity.OwnerAndAcceptedCentres.Contains(change.Centre);

        /// <summary>True if it is postponed, or has a day that has not begun.</summary>
        public bool HasDayToCome(DateTimeOffset now) =>
            activity.Phase < ActivityPhase.Held
            && (
                activity.HaltState == ActivityHaltState.Postponed
                || activity.Schedule.MeetingDays.Any(it => it.Starts > now)
            );
    }
}
