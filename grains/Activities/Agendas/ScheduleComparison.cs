using NetworkBackend.Activities;

namespace NetworkBackend.Agendas;

/// <summary>
/// Says what differs in an activity's coming occurrences. Both sides have the same moment, so the clock changes
/// nothing.
/// </summary>
/// <remarks>
/// <para>Many commands can change where and when participants should come, so no single command decides whom to notify.
/// Instead, the server compares an activity's upcoming dates before and after every change. If they differ, it queues
/// e-mails to participants and tasks for staff in the same transaction as the change. An e-mail's text is generated
/// when it is sent, so two quick changes result in one up-to-date message.</para>
/// <para>All fields of an activity's form are saved in one command, so that participants are never notified of a partly
/// saved change.</para>
/// <para>Rejected alternative: Storing what each participant was notified of. If a new release formatted addresses
/// differently, the server would take that for a change and notify every participant.</para>
/// </remarks>
internal static class ScheduleComparison
{
    public static ScheduleDifference Compare(
        PlacedActivity before,
        PlacedActivity after,
        DateTimeOffset now,
        bool isPlaceCorrection = false
    ) => new(FindChangedAspects(before, after, now, isPlaceCorrection), FindChangedDays(before, after, now));

    private static ChangedDays FindChangedDays(PlacedActivity before, PlacedActivity after, DateTimeOffset now)
    {
        var earlier = UpcomingOccurrences(before, now);
        var later = UpcomingOccurrences(after, now);
        var changed = earlier.ExceptBy(later.Select(TimeAndState), TimeAndState).ToArray();
        var added = later.ExceptBy(earlier.Select(Time), Time).ToArray();
        var namedOccurrences = later.Length > earlier.Length ? changed.Concat(added) : changed;
        return new(
            [.. namedOccurrences.Select(it => it.Day).Distinct().Order()],
            [.. added.Select(it => it.Starts)],
            AreAll: changed.Length == earlier.Length
        )
        {
            AreRestored = OnlyRestoresDays(earlier, [.. ActivityOccurrences.DroppedDays(before, now)], later),
        };
    }

    private static bool OnlyRestoresDays(Occurrence[] earlier, Occurrence[] dropped, Occurrence[] later)
    {
        var news = later.ExceptBy(earlier.Select(TimeAndState), TimeAndState).ToArray();
        var knownTimes = earlier.Concat(dropped).Select(Time).ToHashSet();
        var losesDay = earlier.ExceptBy(later.Select(Time), Time).Any();
        var areAllOn = news.All(it => it.State == OccurrenceState.On && knownTimes.Contains(Time(it)));
        return news.Length > 0 && areAllOn && !losesDay;
    }

    private static (DateTimeOffset, DateTimeOffset) Time(Occurrence occurrence) => (occurrence.Starts, occurrence.Ends);

    private static (DateTimeOffset, DateTimeOffset, OccurrenceState) TimeAndState(Occurrence occurrence) =>
        (occurrence.Starts, occurrence.Ends, occurrence.State);

    private static ScheduleAspects FindChangedAspects(
        PlacedActivity before,
        PlacedActivity after,
        DateTimeOffset now,
        bool isPlaceCorrection
    )
    {
        var earlier = UpcomingOccurrences(before, now);
        var later = UpcomingOccurrences(after, now);

        // People wait for news of a postponed activity, also after its date has passed.
        var aspects =
            CancelledOrPostponedState(before) == CancelledOrPostponedState(after)
                ? ScheduleAspects.None
                : ScheduleAspects.State;
        var isStillToCome =
            after.View.State == ActivityState.Postponed
            || (after.View.State != ActivityState.Cancelled && later.Length > 0);
        if (isStillToCome && PriceComparison.IsHigher(PriceOf(before), PriceOf(after)))
        {
            aspects |= ScheduleAspects.Price;
        }

        if (CancelledOrPostponedState(after) is not null || earlier.Length + later.Length == 0)
        {
            return aspects;
        }

        if (!earlier.Select(it => (it.Starts, it.Ends)).SequenceEqual(later.Select(it => (it.Starts, it.Ends))))
        {
            aspects |= ScheduleAspects.Time;
        }

        if (!DaysInDoubt(earlier).SequenceEqual(DaysInDoubt(later)))
        {
            aspects |= ScheduleAspects.State;
        }

        if (before.View.Format != after.View.Format)
        {
            aspects |= ScheduleAspects.Format;
        }

        var hasOtherVenue = !isPlaceCorrection && before.DisplayedPlace.Venue != after.DisplayedPlace.Venue;
        return hasOtherVenue || HasOtherVenue(before, after) ? aspects | ScheduleAspects.Place : aspects;
    }

    private static string? PriceOf(PlacedActivity activity) =>
        activity.View.Profile.Price ?? activity.LinkedOffering?.Facts.Price;

    private static Occurrence[] UpcomingOccurrences(PlacedActivity activity, DateTimeOffset now) =>
        [.. ActivityOccurrences.Of(activity, now).Where(it => it.Ends > now)];

    private static IEnumerable<DateOnly> DaysInDoubt(Occurrence[] occurrences) =>
        occurrences.Where(it => it.State == OccurrenceState.RingFirst).Select(it => it.Day);

    private static ActivityState? CancelledOrPostponedState(PlacedActivity activity) =>
        activity.View.State is ActivityState.Cancelled or ActivityState.Postponed ? activity.View.State : null;

    /// <summary>
    /// It moves nobody that staff say where an unclear place is, or that a centre spells its address anew.
    /// </summary>
    private static bool HasOtherVenue(PlacedActivity before, PlacedActivity after)
    {
        if (before.DisplayedPlace.House != after.DisplayedPlace.House)
        {
            return IsKnown(before) && IsKnown(after);
        }

        if (
            before is not { DisplayedPlace.House: not null, VenueCentre: { } earlier }
            || after.VenueCentre is not { } later
        )
        {
            return false;
        }

        if (earlier.Address is not null && later.Address is not null)
        {
            return !CentrePremisesMatching.MatchesCentreAddress(later, earlier.Address, earlier.Location);
        }

        // A centre can move in two steps, by removing its address first.
        var hasNewAddress = after.DisplayedPlace.Address is not null;
        var hasOtherTown =
            later.Location is not null
            && earlier.Profile.Place != later.Profile.Place
            && earlier.Location != later.Location;
        return hasNewAddress || hasOtherTown;

        static bool IsKnown(PlacedActivity activity) =>
            activity.DisplayedPlace.House is not null || activity.View.Profile.Location is not null;
    }
}
