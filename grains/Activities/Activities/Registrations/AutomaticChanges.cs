namespace NetworkBackend.Activities;

/// <summary>What happens to an activity's seats and registrants as time passes, and in which order. Pure.</summary>
internal static class AutomaticChanges
{
    extension(Activity activity)
    {
        /// <summary>The time of the next automatic change; null if none is due.</summary>
        public DateTimeOffset? NextAutomaticChangeAt =>
            new[]
            {
                activity.Timeline.IsGoingAhead ? activity.Seats.NextEnd : null,
                SharesEndAt(activity),
                activity.Retention.RegistrantsErasureDueAt,
                activity.AreRegistrantsForgotten ? null : activity.Seats.NextForgotten,
                MustConvertRepeats(activity) ? activity.Created : null,
            }.Min();

        /// <summary>Releases the shares, expires offers and choices, and erases registrants, as far as these are due.</summary>
        public Decision<ActivityEvent> ApplyDueChanges(DateTimeOffset now)
        {
            ImmutableArray<ActivityEvent> events = [];
            var current = activity;
            if (MustConvertRepeats(activity))
            {
                Add(current.Waitlist.ConvertRepeats(current.AreRegistrantsForgotten, now));
            }

            if (SharesEndAt(activity) <= now)
            {
                Add(new SharesReleased());
                Add(current.Waitlist.FillFreeSeats(SeatCause.SharesReleased, now));
            }

            if (activity.Timeline.IsGoingAhead)
            {
                Add(current.Waitlist.ExpireOffersAndChoices(current.UnansweredChoiceRule, now));
            }

            var erasesEverybody = activity.Retention.RegistrantsErasureDueAt <= now;
            Add(erasesEverybody ? current.Retention.EraseEverybody() : current.Retention.EraseThoseWhoLeft(now));
            return events;

            void Add(params ImmutableArray<ActivityEvent> changes)
            {
                events = events.AddRange(changes);
                current = changes.Aggregate(current, (state, change) => state.With(change));
            }
        }
    }

    private static DateTimeOffset? SharesEndAt(Activity activity) =>
        activity is { HaltState: ActivityHaltState.None, Phase: < ActivityPhase.Held }
            ? activity.SeatsReservedUntil
            : null;

    private static bool MustConvertRepeats(Activity activity) =>
        activity is { HasRepeatedSignUpsToConvert: true, Phase: < ActivityPhase.Held };
}
