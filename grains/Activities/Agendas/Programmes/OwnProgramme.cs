using NetworkBackend.Activities;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>An organisation's offerings and activities, and what its opening hours mean for their dates. Pure.</summary>
internal sealed class OwnProgramme
{
    private readonly OrganisationId _organisation;
    private readonly CentreWithHours? _house;
    private readonly DateTimeOffset _now;
    private readonly Dictionary<OfferingId, OfferingView> _viewsWithCounts;
    private readonly Dictionary<OfferingId, PlacedOffering> _offerings;
    private readonly Dictionary<ActivityId, PlacedActivity> _activities;

    /// <param name="plannedWeek">Opening hours to use instead of the stored ones.</param>
    public OwnProgramme(OwnItems items, AgendaSources sources, WeeklyTimes? plannedWeek, DateTimeOffset now)
    {
        _organisation = items.Organisation;
        _now = now;
        _house = sources.CentresById.GetValueOrDefault(_organisation);
        if (_house is not null && plannedWeek is not null)
        {
            _house = _house with
            {
                Hours = (_house.Hours ?? new(plannedWeek, Visits.WalkIn)) with { Week = plannedWeek },
            };
        }

        var venues = sources.Venues with
        {
            FindCentre = id => id == _organisation ? _house : sources.CentresById.GetValueOrDefault(id),
        };
        _viewsWithCounts = items.Offerings.ToDictionary(it => it.Id);
        _offerings = items.Offerings.Where(it => it.State == OfferingState.Published).ToDictionary(it => it.Id, Place);
        _activities = items
            .Activities.Select(venues.ResolvePlace)
            .Where(ConcernsOrganisation)
            .ToDictionary(it => it.View.Id);

        // Placing an offering on the map is slow, and the public agenda has done it for most.
        PlacedOffering Place(OfferingView view) =>
            plannedWeek is null && sources.FindOffering(view.Id) is { } known && known.View.Changed == view.Changed
                ? known
                : new(view, venues.FindCentre(AgendaSources.VenueCentreOf(view)));
    }

    /// <summary>Null if the organisation has no opening hours.</summary>
    public CentreHours? Hours => _house?.Hours;

    /// <summary>The dates that touch a period, earliest first, with the days that were cancelled from courses.</summary>
    public IEnumerable<Occurrence> OccurrencesIn(Period period)
    {
        var dropped = _activities
            .Values.SelectMany(it => ActivityOccurrences.DroppedDays(it, _now))
            .Where(it => it.Day >= period.FirstDay && it.Day <= period.LastDay);
        return PlannedIn(period).Concat(dropped).OrderBy(it => it.Cursor, Agenda.ByStartThenId);
    }

    /// <summary>The same without cancelled days of courses. They are computed as far as the caller reads.</summary>
    public IEnumerable<Occurrence> PlannedIn(Period period)
    {
        // The site shows a group's date as usual beside an unlisted activity, so cancelling that one leaves the date.
        ReplacedOfferingDates replaced = new(
            _activities.Values.Where(it => it.View is not { IsUnlisted: true, State: ActivityState.Cancelled })
        );
        return Agenda
            .OccurrencesInPeriod([.. _offerings.Values], _activities.Values, replaced, period, _now)
            .Where(it => it.Precision != TimePrecision.Rough);
    }

    public ProgrammeEntry ToEntry(Occurrence occurrence, ActivityDayView day)
    {
        var offering = occurrence.Offering is { } named ? _offerings.GetValueOrDefault(named.Id) : null;
        var offeringFollowsHours = offering?.VenueCentre?.Id == _organisation;
        var isInHouse = occurrence.Activity is { } activity
            ? _activities[activity.Id].VenueCentre?.Id == _organisation
            : offeringFollowsHours && offering!.IsAtCentre;
        var followsHours = occurrence.Activity is null ? offeringFollowsHours : isInHouse;
        var isHouseClosed = VenueClosings.FirstClosingDuring(_house, RemainingDaysOf(occurrence)) is not null;
        var hasShorterHours =
            VenueClosings.FindFor(_house, occurrence.Day, occurrence.Starts, occurrence.Ends) is not null;
        var isOutsideHours = followsHours && (isHouseClosed || hasShorterHours);
        var isOwn = occurrence.Centres[0] == _organisation;
        var group = GroupOf(occurrence, isOwn);
        var item = group?.Id.Value ?? occurrence.Activity!.Id.Value;
        return new(occurrence, day, isOwn, EffectOfClosing(occurrence, followsHours, isHouseClosed, isOutsideHours))
        {
            IsOutsideHours = isOutsideHours,
            IsInHouse = isInHouse,
            OfferingFollowsHours = offeringFollowsHours,
            IsHouseClosed = isHouseClosed,
            Item = item,
            RowKey = group is null ? item : RowKeyOf(group, occurrence),
        };
    }

    /// <summary>The figure of an offering's date, and what the caller can do about that date.</summary>
    public ActivityDayView ViewOfDate(Caller by, Occurrence date)
    {
        var offering = _viewsWithCounts[date.Offering!.Id];
        var count = offering.Counts.FirstOrDefault(it => it.Day == date.Day)?.People;
        var mayEdit = by.MayEditFor(_organisation);
        var hasBegun = date.Starts <= _now;
        var isCalledOff = date.Cause == OccurrenceCause.CalledOff;

        // A closing also cancels a group that has begun, if nobody has counted its people yet.
        var mayHaveMet = !date.IsCancelled || (!isCalledOff && date.Modified > date.Starts);

        // A day has one figure, so a group that meets twice is asked for it at its last time.
        var times = offering.Facts.Times.ScheduleOn(date.Day).Times;
        var isLastOfDay = times.IsEmpty || WeeklyDates.StartAndEndInstants(date.Day, times[^1]).Starts == date.Starts;
        return new(hasBegun && isLastOfDay ? count : null)
        {
            CanCancel = mayEdit && date.Ends > _now && !isCalledOff && !(hasBegun && count > 0),
            CanRestore = mayEdit && date.Ends > _now && isCalledOff,
            NeedsCount = mayEdit && hasBegun && isLastOfDay && mayHaveMet && count is null,
        };
    }

    /// <summary>
    /// False for a date that may be from before the group was entered, and for one that was cancelled. Times that return
    /// each week also give dates in the past.
    /// </summary>
    public bool IsKnownToHaveMet(Occurrence date)
    {
        var offering = _viewsWithCounts[date.Offering!.Id];
        var existed = offering.Changed < date.Starts || offering.Counts.Any(it => it.Day < date.Day);
        var wasConfirmed = ExceptionOf(date) is { DespiteClosing: true };
        return (existed || wasConfirmed) && !date.IsCancelled;
    }

    private bool ConcernsOrganisation(PlacedActivity activity) =>
        activity.DisplayedPlace.House == _organisation
        || activity.View.OrganisersAndMembers().Any(it => it.Id == _organisation && OwnItems.IsOrganiser(it));

    /// <summary>Null for an activity that stands for itself.</summary>
    private static OfferingView? GroupOf(Occurrence occurrence, bool isOwn)
    {
        var isGroup = occurrence.Activity is null || (isOwn && occurrence.Offering?.Owner == occurrence.Activity.Owner);
        return isGroup ? occurrence.Offering : null;
    }

    /// <summary>An activity shares its row with the group's time that it stands for.</summary>
    private static string RowKeyOf(OfferingView group, Occurrence occurrence)
    {
        var listed = group.Facts.Times.NearestTimeOn(occurrence.Day, occurrence.Starts);
        return FormattableString.Invariant($"{group.Id.Value}~{listed?.Time.Starts:HHmm}");
    }

    private static WeeklyException? ExceptionOf(Occurrence occurrence) =>
        occurrence.Offering?.Facts.Times.ScheduleOn(occurrence.Day).Exception;

    private Period RemainingDaysOf(Occurrence occurrence)
    {
        var today = Oslo.DayOf(_now);
        var lastsDays = occurrence.Activity is not null && occurrence.Ends - occurrence.Starts >= TimeSpan.FromDays(1);
        return lastsDays
            ? new(occurrence.Day < today ? today : occurrence.Day, Oslo.DayOf(occurrence.Ends.AddTicks(-1)))
            : new(occurrence.Day, occurrence.Day);
    }

    private ClosingEffect EffectOfClosing(
        Occurrence occurrence,
        bool followsHours,
        bool isHouseClosed,
        bool isOutsideHours
    )
    {
        if (followsHours && occurrence.Cause is OccurrenceCause.CentreClosed or OccurrenceCause.ShorterHours)
        {
            return occurrence.IsCancelled ? ClosingEffect.Cancelled : ClosingEffect.InDoubt;
        }

        var isExempt =
            ExceptionOf(occurrence) is { DespiteClosing: true }
            || occurrence.Activity?.Doubts.Overruled.Contains(new OverruledClosing(_organisation, occurrence.Day))
                == true;
        if (isExempt && isOutsideHours)
        {
            return ClosingEffect.Exempt;
        }

        return isHouseClosed ? ClosingEffect.Unaffected : ClosingEffect.None;
    }
}
