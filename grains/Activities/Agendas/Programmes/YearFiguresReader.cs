using NetworkBackend.Activities;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.VisitCounts;

namespace NetworkBackend.Agendas;

/// <summary>Collects an organisation's figures for a year.</summary>
internal sealed class YearFiguresReader(
    ProgrammeRows rows,
    AgendaSourcesCopy copy,
    IEventStore store,
    IGrainFactory grains,
    TimeProvider clock
) : ISingleton
{
    public async Task<YearFigures> Read(Caller by, YearQuery query, CancellationToken cancellation)
    {
        var now = clock.GetUtcNow();
        var today = Oslo.DayOf(now);
        Period year = new(new DateOnly(query.Year, 1, 1), new DateOnly(query.Year, 12, 31));
        var items = await rows.Load(by, query.Organisation, year, cancellation);
        var left = await rows.LoadLeftActivities(by, query.Organisation, year, cancellation);
        var activities = await ReadActivities(by, items, left, query.Year, cancellation);
        var byGroup = activities.ToLookup(it => OwnGroupOf(it.Activity, items));

        OwnProgramme programme = new(items, await copy.CurrentDirectory(cancellation), plannedWeek: null, now);
        Period recent = new(today.AddDays(-GroupYear.DaysWithKnownDates), today);
        var recentDays = programme
            .PlannedIn(recent)
            .Where(it => it is { IsCancelled: false, Offering: not null, Activity: null or { Days.IsEmpty: true } })
            .Where(it => it.Starts <= now)
            .ToLookup(it => it.Offering!.Id, it => it.Day);

        var visits = await grains.VisitCounts(query.Organisation).Get(by, query.Year, cancellation);
        List<GroupFigures> groups = [];
        foreach (var offering in items.Offerings.Where(HasBeenPublished))
        {
            GroupYear group = new(offering, query.Year, byGroup[offering.Id])
            {
                MonthlyTotals = MonthlyTotalsOf(offering.Id, visits.Value),
            };
            if (group.IsOfEarlierYears(today))
            {
                continue;
            }

            var entered = await ReadDayEntered(offering, cancellation);
            var existed = group.HasVisits || entered <= year.LastDay;
            var changes = await grains.Offering(offering.Id).GetPastDateChanges(by, recent.FirstDay, cancellation);
            if (existed && group.ToFigures(changes.Correct(recentDays[offering.Id]), entered, today) is { } figures)
            {
                groups.Add(figures);
            }
        }

        return new([.. groups.OrderByDescending(it => it.Visits)], [.. byGroup[null]]) { House = visits.Value };
    }

    private static bool HasBeenPublished(OfferingView offering) =>
        offering.State != OfferingState.Draft || offering.IsPrivate;

    private static ImmutableDictionary<DateOnly, int> MonthlyTotalsOf(OfferingId group, VisitYear? year) =>
        (year?.Counts ?? [])
            .Where(it => it.Tally.Offering == group)
            .ToImmutableDictionary(it => it.Tally.First, it => it.Visits);

    /// <summary>The group to one of whose dates the activity gave seats; null for none.</summary>
    private static OfferingId? OwnGroupOf(ActivityView activity, OwnItems items) =>
        activity is { Starts: not null, Days.IsEmpty: true }
            ? items.Offerings.FirstOrDefault(it => it.Id == activity.Profile.Offering && HasBeenPublished(it))?.Id
            : null;

    private async Task<List<ActivityFigures>> ReadActivities(
        Caller by,
        OwnItems items,
        ImmutableArray<ActivityView> left,
        int year,
        CancellationToken cancellation
    )
    {
        List<ActivityFigures> figures = [];
        var all = items.Activities.Concat(left);
        var begun = all.Where(it => Oslo.DayOf(it.Dated).Year == year && it.Dated <= clock.GetUtcNow());
        foreach (var activity in begun.OrderBy(it => it.Dated))
        {
            var parties = activity.OrganisersAndMembers().Where(it => OwnItems.IsOrganiser(it) || it.LeftAfterHeld);
            var organisers = parties.Select(it => it.Id).ToArray();
            var hasOrganised = organisers.Contains(items.Organisation) || left.Any(it => it.Id == activity.Id);
            var attended = await ReadAttendance(by, activity, cancellation);

            // People came to the first days of a course that was cancelled later.
            var tookPlace = activity.State is not (ActivityState.Cancelled or ActivityState.Postponed) || attended > 0;
            if (tookPlace && hasOrganised)
            {
                var visits = attended > 0 ? await SumCourseDays(by, activity, cancellation) : null;
                figures.Add(new(activity, attended, [.. organisers.Except([items.Organisation])]) { Visits = visits });
            }
        }

        return figures;
    }

    private async Task<int?> SumCourseDays(Caller by, ActivityView activity, CancellationToken cancellation)
    {
        var visits = 0;
        foreach (var day in activity.CourseDays.Where(it => it.Starts <= clock.GetUtcNow()))
        {
            var view = await grains.Activity(activity.Id).GetDay(by, day.Day, cancellation);
            visits += view.Value?.Attended ?? 0;
        }

        return visits > 0 ? visits : null;
    }

    /// <summary>Lists have 0 both for a head count of nobody and for no count. Only the activity knows which.</summary>
    private async Task<int?> ReadAttendance(Caller by, ActivityView activity, CancellationToken cancellation)
    {
        var attended = activity.Pools.Sum(it => it.Attended);
        if (attended > 0 || activity.State is not (ActivityState.Held or ActivityState.Reported))
        {
            return attended > 0 ? attended : null;
        }

        var counted = (await grains.Activity(activity.Id).Get(by, cancellation)).Value?.Counted;
        return counted is null or { Physical: null, Digital: null } ? null : 0;
    }

    private async Task<DateOnly> ReadDayEntered(OfferingView offering, CancellationToken cancellation)
    {
        var firstEvents = await store.Read($"offering/v:{offering.Id}", after: 0, limit: 1, cancellation);
        return Oslo.DayOf(firstEvents.Select(it => it.At).FirstOrDefault(offering.Changed));
    }
}
