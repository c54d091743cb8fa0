namespace NetworkBackend.Activities;

/// <summary>A day that was cancelled from a course, as it would return.</summary>
/// <param name="LosesSessions">True if one session with the course's title stands for the erased ones.</param>
internal sealed record RestorableDay(ProgrammeDay Day, bool LosesSessions);

/// <summary>Cancelled days as they were read from the history.</summary>
/// <param name="RedactionCount">The number of the activity's erasures at that time.</param>
internal sealed record DroppedDays(ImmutableArray<RestorableDay> Days, int RedactionCount)
{
    /// <summary>An erasure since the history was read may have removed the days' words.</summary>
    public bool IsOutdatedBy(Activity activity) => activity.RedactionCount != RedactionCount;
}

/// <summary>Reads a cancelled day from a course's history. No copy is kept, so erased words cannot return.</summary>
internal static class DroppedDayFinder
{
    /// <summary>Null if the day was never cancelled. A day that was moved is not missing from the course.</summary>
    public static async Task<RestorableDay?> Find(
        IJournal<Activity, ActivityEvent> journal,
        DateOnly day,
        CancellationToken cancellation
    )
    {
        var found = await FindAll(journal, [day], cancellation);
        return found.Days.SingleOrDefault();
    }

    /// <summary>Those of some days that were cancelled.</summary>
    public static async Task<DroppedDays> FindAll(
        IJournal<Activity, ActivityEvent> journal,
        IEnumerable<DateOnly> days,
        CancellationToken cancellation
    )
    {
        var current = journal.LastCommit.State;
        var droppedDates = current.CourseHistory?.Dropped ?? [];
        DateOnly[] wanted = [.. days.Intersect(droppedDates.Select(it => it.Day))];
        if (wanted.Length == 0)
        {
            return new(Days: [], current.RedactionCount);
        }

        Dictionary<DateOnly, RestorableDay?> found = [];
        var before = Activity.None;
        await foreach (var (_, after) in journal.ReadHistory(cancellation))
        {
            foreach (var day in wanted.Where(it => LosesDay(before, after, it)))
            {
                var hasFewerDays = after.Schedule.MeetingDays.Length < before.Schedule.MeetingDays.Length;
                found[day] = hasFewerDays ? ReadDay(before, current, day) : null;
            }

            before = after;
        }

        return new([.. found.Values.OfType<RestorableDay>()], current.RedactionCount);
    }

    private static bool LosesDay(Activity before, Activity after, DateOnly day) =>
        !ReferenceEquals(before.Facts, after.Facts) && MeetsOn(before, day) && !MeetsOn(after, day);

    private static bool MeetsOn(Activity activity, DateOnly day) =>
        activity.Facts is not null && activity.Schedule.MeetingDays.Any(it => it.Day == day);

    private static RestorableDay? ReadDay(Activity earlier, Activity current, DateOnly day)
    {
        if (ProgrammeDay.SplitIntoDays(earlier.Facts!).FirstOrDefault(it => it.IsOn(day)) is not { } dropped)
        {
            return null;
        }

        var isErased =
            earlier.RedactionCount != current.RedactionCount || dropped.Sessions.Any(it => it.Title.Length == 0);
        if (!isErased)
        {
            return new(dropped, LosesSessions: false);
        }

        var title = current.Facts!.Profile.Title;
        ShownSession session = new(dropped.Starts, dropped.Ends, title, Track: null, Room: null, Speakers: []);
        return new(dropped with { Sessions = [session] }, LosesSessions: true);
    }
}
