using NetworkBackend.Activities;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Weekly;
using Orleans.Concurrency;

namespace NetworkBackend.Agendas;

/// <summary>Answers what an organisation has on, for its staff.</summary>
[GrainType("programme-queries"), StatelessWorker, Reentrant]
internal sealed class ProgrammeQueries(
    ProgrammeRows rows,
    AgendaSourcesCopy copy,
    YearFiguresReader years,
    TimeProvider clock
) : Grain, IProgrammeQueries
{
    private const int DaysAskedForCount = 7;
    private const int DaysAhead = 366;

    private DateOnly CurrentDay => Oslo.DayOf(clock.GetUtcNow());

    public async Task<TodaysProgramme> GetToday(Caller by, OrganisationId organisation, CancellationToken cancellation)
    {
        var today = CurrentDay;
        Period pastWeek = new(today.AddDays(-DaysAskedForCount), today.AddDays(-1));
        var programme = await Load(
            by,
            organisation,
            pastWeek with
            {
                LastDay = today,
            },
            plannedWeek: null,
            cancellation
        );
        var entries = await ToEntries(by, programme, new Period(today, today), cancellation);
        var hours = programme.Hours;
        var reopened = hours is null ? null : hours with { Week = hours.WeekAfter(new(today, today), today) };
        return new(entries, HoursOn(hours, today))
        {
            HasClosing = hours?.Week.IsClosedOn(today) == true,
            HoursIfReopened = HoursOn(reopened, today),
            Uncounted = by.MayEditFor(organisation) ? await FindUncounted(by, programme, pastWeek, cancellation) : null,
            Next = entries.IsEmpty ? await FindNext(by, organisation, cancellation) : null,
        };
    }

    public async Task<Outcome<ImmutableArray<ProgrammeEntry>>> ListEntries(
        Caller by,
        ProgrammeQuery query,
        CancellationToken cancellation
    )
    {
        var today = CurrentDay;
        WeeklyTimes? plannedWeek = null;
        if (query.Planned is { } planned)
        {
            var centre = (await copy.CurrentDirectory(cancellation)).CentresById.GetValueOrDefault(query.Organisation);
            var added = (centre?.Hours?.Week ?? WeeklyTimes.None).Add(planned, query.Overlap, today);
            if (!added.Succeeded)
            {
                return added.Refusal;
            }

            plannedWeek = added.Value;
        }

        var first = query.From < today ? today : query.From;
        if (query.Until < first || query.Until > AgendaSelection.Latest)
        {
            return ImmutableArray<ProgrammeEntry>.Empty;
        }

        Period period = new(
            first,
            DateOnly.FromDayNumber(Math.Min(query.Until.DayNumber, first.DayNumber + DaysAhead))
        );
        var programme = await Load(by, query.Organisation, period, plannedWeek, cancellation);
        return await ToEntries(by, programme, period, cancellation);
    }

    public async Task<ImmutableArray<LostDate>> PreviewLostDays(
        Caller by,
        PlannedChange planned,
        CancellationToken cancellation
    )
    {
        var offering = planned.Offering is { } id
            ? (await GrainFactory.Offering(id).Get(by, cancellation)).Value
            : null;
        if (
            offering is not { State: OfferingState.Published }
            || planned.Times is null
            || planned.Times.Check() is not null
        )
        {
            return [];
        }

        return LostDates.Find(offering.Facts, planned.Times, clock.GetUtcNow());
    }

    public async Task<ImmutableArray<OfferingId>> ListOfferingsCountedToday(
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var today = CurrentDay;
        var sources = await copy.CurrentDirectory(cancellation);
        var guests = sources.Offerings.Where(it => it.VenueCentre?.Id == centre).Select(it => it.View.Owner);
        List<OfferingId> visited = [];
        foreach (var owner in guests.Union([centre]))
        {
            visited.AddRange(
                from offering in await rows.LoadOfferings(Caller.System, owner, cancellation)
                where AgendaSources.VenueCentreOf(offering) == centre
                where offering.Counts.Any(it => it.Day == today && it.People > 0)
                select offering.Id
            );
        }

        return [.. visited];
    }

    public Task<YearFigures> GetYearStatistics(Caller by, YearQuery query, CancellationToken cancellation) =>
        years.Read(by, query, cancellation);

    /// <summary>Null where the site says that people should ring before they come.</summary>
    private static ImmutableArray<TimeOfDay>? HoursOn(CentreHours? hours, DateOnly day) =>
        hours is null || OpeningDays.HoursOnDayIfRecentlyChecked(hours, day).IsUncertain
            ? null
            : hours.Week.ScheduleOn(day).Times;

    private async Task<OwnProgramme> Load(
        Caller by,
        OrganisationId organisation,
        Period period,
        WeeklyTimes? plannedWeek,
        CancellationToken cancellation
    )
    {
        var items = await rows.LoadUnended(by, organisation, period, cancellation);
        return new(items, await copy.CurrentDirectory(cancellation), plannedWeek, clock.GetUtcNow());
    }

    private async Task<ImmutableArray<ProgrammeEntry>> ToEntries(
        Caller by,
        OwnProgramme programme,
        Period period,
        CancellationToken cancellation
    )
    {
        List<ProgrammeEntry> entries = [];
        foreach (var occurrence in programme.OccurrencesIn(period))
        {
            var day = await ReadDay(by, programme, occurrence, cancellation);
            var canRestore = day.CanRestore || CanRestoreWholeCourse(by, occurrence.Activity, period);
            var isBySender = day.IsCancelledBySender || await IsGroupCancelledBySender(by, occurrence, cancellation);
            var view = day with { CanRestore = canRestore && !isBySender, IsCancelledBySender = isBySender };
            entries.Add(programme.ToEntry(occurrence, view));
        }

        return [.. entries];
    }

    /// <summary>True also for the activity that gives seats to such a date.</summary>
    private async Task<bool> IsGroupCancelledBySender(Caller by, Occurrence occurrence, CancellationToken cancellation)
    {
        var group = occurrence.Offering?.Id ?? occurrence.Activity?.Profile.Offering;
        if (group is not { } id || occurrence is not { IsCancelled: true, Cause: OccurrenceCause.CalledOff })
        {
            return false;
        }

        return await GrainFactory.Offering(id).IsCancelledBySender(by, occurrence.Day, cancellation);
    }

    /// <summary>No single day brings back a cancelled course, but a period with all of them does.</summary>
    private bool CanRestoreWholeCourse(Caller by, ActivityView? activity, Period period) =>
        activity is { State: ActivityState.Cancelled, CourseDays: [var first, .., var last] }
        && by.MayEditFor(activity.Owner)
        && first.Starts > clock.GetUtcNow()
        && first.Day >= period.FirstDay
        && last.Day <= period.LastDay;

    private async Task<ActivityDayView> ReadDay(
        Caller by,
        OwnProgramme programme,
        Occurrence occurrence,
        CancellationToken cancellation
    )
    {
        if (occurrence.Activity is not { } activity)
        {
            return programme.ViewOfDate(by, occurrence);
        }

        var day = await GrainFactory.Activity(activity.Id).GetDay(by, occurrence.Day, cancellation);
        return day.Value ?? new(Attended: null);
    }

    private async Task<ProgrammeEntry?> FindUncounted(
        Caller by,
        OwnProgramme programme,
        Period period,
        CancellationToken cancellation
    )
    {
        var ended = programme.PlannedIn(period).Where(it => it.Ends <= period.Ends && !it.IsCancelled);
        foreach (var occurrence in ended.Reverse())
        {
            var mayLackCount = occurrence.Activity is { } activity
                ? activity.Pools.All(it => it.Attended == 0)
                : programme.IsKnownToHaveMet(occurrence) && !await WasAddedLater(by, occurrence, cancellation);
            if (mayLackCount && await ReadDay(by, programme, occurrence, cancellation) is { NeedsCount: true } day)
            {
                return programme.ToEntry(occurrence, day);
            }
        }

        return null;
    }

    private async Task<bool> WasAddedLater(Caller by, Occurrence date, CancellationToken cancellation)
    {
        if (date.Offering!.Changed < date.Starts)
        {
            return false;
        }

        var changes = await GrainFactory.Offering(date.Offering.Id).GetPastDateChanges(by, date.Day, cancellation);
        return changes.Added.Contains(date.Day);
    }

    private async Task<Occurrence?> FindNext(Caller by, OrganisationId organisation, CancellationToken cancellation)
    {
        Period coming = new(CurrentDay.AddDays(1), CurrentDay.AddDays(DaysAhead));
        var programme = await Load(by, organisation, coming, plannedWeek: null, cancellation);
        return programme.PlannedIn(coming).FirstOrDefault(it => !it.IsCancelled);
    }
}
