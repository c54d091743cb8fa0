using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Lists.Rows;
using NetworkBackend.Lists.Times;
using NetworkBackend.Offerings;

namespace NetworkBackend.Lists.Matching;

/// <summary>Finds the group or the activity that each row is about, by its name. It asks instead of guessing.</summary>
/// <param name="groupDates">The dates of the centre's groups, at least on the days that the list names.</param>
/// <param name="findChoice">
/// Returns what staff have said that a row is about: an id, or <see cref="SomethingNew"/>; otherwise null.
/// </param>
internal sealed class ListMatcher(
    StoredProgramme stored,
    ImmutableArray<Occurrence> groupDates,
    Func<ImportedRow, string?> findChoice
)
{
    public const string SomethingNew = "ny";

    /// <summary>By row number. Each row is asked about once for every row of its name.</summary>
    private readonly Dictionary<int, OfferingView?> _groupsAtSameTimes = [];

    /// <summary>The matches, in the order of their first rows.</summary>
    public ImmutableArray<ListMatch> Match(IEnumerable<ImportedRow> rows) =>
        [
            .. rows.GroupBy(it => Names.Normalise(it.Fields.Title))
                .SelectMany(namesakes => MatchNamesakes([.. namesakes]))
                .OrderBy(it => it.FirstRow.Number),
        ];

    /// <summary>The running groups that no row is about, or may be about.</summary>
    public IEnumerable<OfferingView> FindMissingGroups(ImmutableArray<ListMatch> matches)
    {
        var matched = matches.Select(it => it.Group).OfType<OfferingView>();
        var inQuestion = matches
            .Where(it => it is { Question: not null, FirstRow.IsCalledOff: false })
            .SelectMany(it => stored.GroupsNamed(it.FirstRow.Fields.Title));
        return stored.RunningGroups.ExceptBy(matched.Concat(inQuestion).Select(it => it.Id), it => it.Id);
    }

    private IEnumerable<ListMatch> MatchNamesakes(ImportedRow[] rows)
    {
        ImportedRow[] clear = [.. rows.Where(it => it.Question is null)];
        ListMatch[] single = [.. rows.Select(row => MatchRow(row, clear))];
        var isAnyInDoubt = single.Any(it => it.Question is not null || it.IsSecondOfItsName);
        return from match in single
            group match by TargetOf(match) into same
            select same.First() with
            {
                Rows = [.. same.Select(it => it.FirstRow)],
                MayBeIncomplete = isAnyInDoubt,
            };
    }

    /// <summary>Rows with the same target are saved as one.</summary>
    private static string TargetOf(ListMatch match) =>
        match switch
        {
            { Question: not null } => $"row {match.FirstRow.Number}",
            { ItemId: { } id } => $"{id} {match.FirstRow.Date is null}",
            _ => $"{match.FirstRow.Date} {DetailsOf(match.FirstRow)}",
        };

    /// <summary>All that a row says besides its name, weekdays and hours.</summary>
    private static string DetailsOf(ImportedRow row)
    {
        var facts = row.Facts!;
        var place = Names.Normalise($"{facts.Place.Town}{facts.Place.Venue}{facts.Place.Address}");
        var audience = string.Join(',', facts.ForWhom);
        var period = $"{facts.Times.From?.DayNumber}-{facts.Times.Until?.DayNumber}";
        return $"{place}|{facts.Price}|{facts.Access}|{audience}|{period}|{row.IsCalledOff}|{facts.Texts[0].Body}";
    }

    private ListMatch MatchRow(ImportedRow row, ImportedRow[] namesakes)
    {
        if (row.Question is not null)
        {
            return new([row]) { Question = row.Question };
        }

        var match = row.Date is null
            ? MatchWeeklyRow(row, [.. namesakes.Where(it => it.Date is null)])
            : MatchDatedRow(row, [.. namesakes.Where(it => it.Date is not null)]);
        var isAlreadyOff = match.Activity?.State == ActivityState.Cancelled;
        if (row.IsCalledOff && match.ItemId is not null && !isAlreadyOff)
        {
            return new([row]) { Question = new(Unclear.ChangeOnItsPage) };
        }

        return match;
    }

    private ListMatch MatchWeeklyRow(ImportedRow row, ImportedRow[] namesakes)
    {
        var groups = stored.GroupsNamed(row.Fields.Title);
        if (groups.Length == 0)
        {
            return MatchWeeklyRowWithCourse(row);
        }

        var isOneGroupInBoth = groups.Length == 1 && namesakes.DistinctBy(DetailsOf).Count() == 1;
        var found = isOneGroupInBoth && IsInTownOf(row, groups[0]) ? groups[0] : FindGroupAtSameTimes(row, groups);
        if (found is not null)
        {
            return new([row]) { Group = found };
        }

        var taken = namesakes.Select(it => FindGroupAtSameTimes(it, groups)?.Id).ToArray();
        ImmutableArray<OfferingView> free = [.. groups.ExceptBy(taken.OfType<OfferingId>(), it => it.Id)];
        var isOnlyOpenRow = taken.Count(it => it is null) == 1;
        if (free is [var only] && isOnlyOpenRow && IsInTownOf(row, only))
        {
            return new([row]) { Group = only };
        }

        var choice = findChoice(row);
        if (free.IsEmpty || choice == SomethingNew)
        {
            return new([row]) { IsSecondOfItsName = choice != SomethingNew };
        }

        return free.FirstOrDefault(it => it.Id.Value == choice) is { } chosen
            ? new([row]) { Group = chosen }
            : new([row]) { Question = new(Unclear.WhichNamesake), GroupChoices = free };
    }

    /// <summary>A week plan lists a course like a group.</summary>
    private ListMatch MatchWeeklyRowWithCourse(ImportedRow row)
    {
        ActivityView[] coming = [.. stored.ActivitiesNamed(row.Fields.Title).Where(stored.IsComing)];
        if (coming.Length == 0)
        {
            return new([row]) { RevivesEndedGroup = stored.HasEndedGroupNamed(row.Fields.Title) };
        }

        var hours = WeeklySlots.Of(row.Facts!.Times).Select(it => (it.Day, it.Starts, it.Ends)).ToHashSet();
        var course = coming.FirstOrDefault(activity =>
            !activity.CourseDays.IsEmpty
            && ActivityDates
                .DatesOf(activity)
                .Where(it => it.Day >= stored.Today)
                .All(it => hours.Contains((it.Day.DayOfWeek, it.Time.Starts, it.Time.Ends)))
        );
        return course is null ? AskUnlessNew(row) : new([row]) { Activity = course };
    }

    private ListMatch MatchDatedRow(ImportedRow row, ImportedRow[] namesakes)
    {
        var date = row.Date!;
        var activities = stored.ActivitiesNamed(row.Fields.Title);
        var same = activities.Where(it => ActivityDates.DatesOf(it).Contains(date)).ToArray();
        if (same.Length > 0)
        {
            return new([row]) { Activity = same.FirstOrDefault(stored.IsComing) ?? same[0] };
        }

        if (ActivityDates.StartOf(date) < ActivityDates.ToLocal(stored.Now))
        {
            return new([row]) { Question = new(Unclear.IsOver, TypedDateParser.Format(date.Day)) };
        }

        // A course has a row for each day. Any other activity is taken by the row with its date and hours.
        bool IsTaken(ActivityView activity) =>
            ActivityDates.DatesOf(activity).Any(own => own.Day == date.Day && namesakes.Any(it => it.Date == own));
        var onDay = activities.Where(it => ActivityDates.IsOn(it, date.Day) && !IsTaken(it)).ToArray();
        var openRows = namesakes.Count(other =>
            other.Date!.Day == date.Day && !activities.Any(it => ActivityDates.DatesOf(it).Contains(other.Date))
        );
        if (onDay is [var only] && openRows == 1)
        {
            return CanMoveDay(only, date.Day) ? new([row]) { Activity = only } : AskUnlessNew(row);
        }

        var coming = activities.Where(stored.IsComing).ToArray();
        var listedDays = namesakes.Select(it => it.Date!.Day).ToHashSet();
        var unlisted = coming.Where(it => !ActivityDates.DatesOf(it).Any(own => listedDays.Contains(own.Day)));
        ImmutableArray<ActivityView> choices =
        [
            .. onDay.Union(unlisted).Where(it => stored.IsComing(it) && !ActivityDates.HasSeveralDays(it)),
        ];
        if (!choices.IsEmpty)
        {
            return ChooseActivity(row, choices);
        }

        return coming.Any(ActivityDates.HasSeveralDays) ? AskUnlessNew(row) : MatchDatedRowWithGroup(row);
    }

    private ListMatch ChooseActivity(ImportedRow row, ImmutableArray<ActivityView> choices)
    {
        var choice = findChoice(row);
        if (choice == SomethingNew)
        {
            return new([row]);
        }

        return choices.FirstOrDefault(it => it.Id.Value == choice) is { } chosen
            ? new([row]) { Activity = chosen }
            : new([row]) { Question = new(Unclear.WhichNamesake), ActivityChoices = choices };
    }

    /// <summary>A programme by dates also lists those of weekly groups.</summary>
    private ListMatch MatchDatedRowWithGroup(ImportedRow row)
    {
        var groups = stored.GroupsNamed(row.Fields.Title);
        var same = groupDates.FirstOrDefault(date =>
            !date.IsCancelled
            && groups.Any(it => it.Id == date.Offering?.Id)
            && ActivityDates.ToDatedTime(date.Starts, date.Ends) == row.Date
        );
        if (same is not null)
        {
            return new([row]) { Group = same.Offering };
        }

        return groups.Length == 0 ? new([row]) : AskUnlessNew(row);
    }

    private ListMatch AskUnlessNew(ImportedRow row) =>
        findChoice(row) == SomethingNew ? new([row]) : new([row]) { Question = new(Unclear.ChangeOnItsPage) };

    /// <summary>One start and end cannot say what becomes of several sessions.</summary>
    private static bool CanMoveDay(ActivityView activity, DateOnly day)
    {
        if (activity.CourseDays.IsEmpty)
        {
            return !ActivityDates.HasSeveralDays(activity) && activity.Programme.IsEmpty;
        }

        return activity.Programme.Count(it => ActivityDates.ToDatedTime(it.Starts, it.Ends).Day == day) == 1;
    }

    private OfferingView? FindGroupAtSameTimes(ImportedRow row, OfferingView[] groups)
    {
        if (!_groupsAtSameTimes.TryGetValue(row.Number, out var found))
        {
            found = SearchGroupAtSameTimes(row, groups);
            _groupsAtSameTimes[row.Number] = found;
        }

        return found;
    }

    /// <summary>The group that meets at all of a row's times. Of several, the one in the row's place.</summary>
    private static OfferingView? SearchGroupAtSameTimes(ImportedRow row, OfferingView[] groups)
    {
        var slots = WeeklySlots.Of(row.Facts!.Times);
        bool HasSlots(OfferingView group)
        {
            var own = WeeklySlots.Of(WeeklySlots.Latest(group.Facts.Times));
            return slots.Count == 0 ? own.Count == 0 : own.IsSupersetOf(slots);
        }

        OfferingView[] found = [.. groups.Where(it => IsInTownOf(row, it) && HasSlots(it))];
        var inPlace = found.FirstOrDefault(it => RowComparison.HasSamePlace(row, it));
        return inPlace ?? (found is [var only] ? only : null);
    }

    private static bool IsInTownOf(ImportedRow row, OfferingView group) =>
        !row.HasPlace || RowComparison.IsSameTown(row.Facts!.Place.Town, group.Facts.Place.Town);
}
