using NetworkBackend.Agendas;

namespace NetworkBackend.Activities;

/// <summary>
/// Keeps an activity's state independent of its earlier places, which are empty in a replay once they are erased. What
/// follows from comparing two places is therefore recorded in the event. Pure.
/// </summary>
internal static class ErasablePlaces
{
    /// <summary>Records in each edit of a decision whether it changes the place.</summary>
    public static Decision<ActivityEvent> MarkChanges(Activity activity, Decision<ActivityEvent> decision)
    {
        if (decision.Events.IsDefaultOrEmpty || !decision.Events.Any(it => it is ActivityChanged))
        {
            return decision;
        }

        List<ActivityEvent> marked = [];
        foreach (var change in decision.Events)
        {
            marked.Add(change is ActivityChanged edit ? edit with { HasOtherPlace = IsMove(activity, edit) } : change);
            activity = activity.With(change);
        }

        return decision with
        {
            Events = [.. marked],
        };
    }

    /// <summary>Events of earlier releases have no mark, but their places cannot be erased.</summary>
    public static bool IsMove(Activity before, ActivityChanged edit) =>
        edit.HasOtherPlace ?? edit.Facts.Profile.Place != before.Facts!.Profile.Place;

    /// <summary>A hidden place is "elsewhere", because no location would mean the owner's house.</summary>
    public static CourseHistory? CourseHistoryAfter(Activity before, ActivityChanged edit)
    {
        var facts = edit.Facts;
        var history = before.Schedule.CourseHistoryAfterChange(facts.Times, facts.Programme, before.Format, edit.At);
        if (history is null || !edit.HidesHeldPlaces)
        {
            return history;
        }

        var held = history.Held.Select(it => it with { Place = null, Location = Location.Elsewhere });
        return history with { Held = [.. held] };
    }

    /// <summary>The starts of a course's held days whose place goes with the earlier texts.</summary>
    public static ImmutableArray<DateTimeOffset> DaysAtEarlierPlaces(Activity activity)
    {
        var held = activity.CourseHistory?.Held ?? [];
        var elsewhere = held.Where(it => it.Place is "" || it.Place != activity.Facts!.Profile.Place);
        return [.. elsewhere.Select(it => it.Starts)];
    }

    /// <summary>
    /// The other held days take the current place anew, because the events that they got it from are erased too.
    /// </summary>
    public static Activity WithoutEarlierPlaces(Activity activity, ActivityRedacted redaction)
    {
        if (redaction.DaysAtErasedPlaces is not { } erased || activity.CourseHistory is not { } history)
        {
            return activity;
        }

        var place = activity.Facts!.Profile.Place;
        var held = history.Held.Select(it => it with { Place = erased.Contains(it.Starts) ? null : place });
        return activity with
        {
            CourseHistory = history with { Held = [.. held] },
            Revision = erased.IsEmpty ? activity.Revision : activity.Revision + 1,
        };
    }
}
