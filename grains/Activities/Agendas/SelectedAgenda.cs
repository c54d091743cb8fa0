using NetworkBackend.Activities;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>Chooses from the agenda what a selection asks for. It changes no occurrence. Pure.</summary>
/// <param name="withWords">
/// The ids of the offerings and activities with the selection's words; null if it has none.
/// </param>
/// <param name="inFormerRegions">The centres that its renamed regions stand for.</param>
internal sealed class SelectedAgenda(
    AgendaSources sources,
    AgendaSelection selection,
    DateTimeOffset now,
    IReadOnlySet<string>? withWords = null,
    IEnumerable<OrganisationId>? inFormerRegions = null
)
{
    private const int MaxDaysUntilResumption = 366;

    private static readonly LabelCriterion forRelatives = new(
        LabelCriterion.ForWhom,
        SelectionRules.NameOf(ForWhom.Relatives)
    );

    private readonly ImmutableArray<LabelCriterion> _criteria =
    [
        .. LabelCriterion.DirectCriteriaOf(selection.Selection),
        .. Selector.RegionCriteria(selection.Selection, sources.CentresById.Values, inFormerRegions ?? []),
    ];

    private readonly PlaceAndJoiningFilter _access = new(
        selection.Venue is { } venue ? selection.Selection with { Place = venue } : selection.Selection
    );

    private readonly DateOnly _today = Oslo.DayOf(now);

    /// <summary>The offerings with dropped dates, also paused and ended ones.</summary>
    public ImmutableArray<PlacedOffering> OfferingsWithDroppedDates { get; init; } = [];

    /// <summary>The occurrences after a cursor, earliest first.</summary>
    public AgendaPage UpcomingPage(AgendaCursor? after, int limit)
    {
        var offerings = SelectedOfferings();
        var activities = SelectedActivities();
        if (selection.MaxDays is { } maxDays)
        {
            return GlimpsePage(offerings, activities, maxDays, limit);
        }

        var occurrences = selection.IsFirstOfEach
            ? FirstOccurrenceOfEach(offerings, activities)
            : OccurrencesInPeriod(offerings, activities, after).Concat(ActivitiesAfterPeriod(activities));
        if (selection.WithDropped)
        {
            occurrences = occurrences
                .UnionBy(DroppedOccurrences(activities), it => it.Id)
                .OrderBy(it => it.Cursor, Agenda.ByStartThenId);
        }
        else if (selection.WithCancelledCourseDays)
        {
            var cancelled = CancelledCourseDays(activities).OrderBy(it => it.Cursor, Agenda.ByStartThenId);
            occurrences = Agenda.MergeInOrder(occurrences, cancelled);
        }

        if (selection.MostOfADay is { } maxPerDay)
        {
            occurrences = LimitPerDay(occurrences, maxPerDay);
        }

        var remote = activities
            .Where(it => !_access.IsInSelectedArea(it.MapPosition))
            .Select(it => it.View.Id)
            .ToHashSet();
        var page = ToPage(
            occurrences.Where(it => after is null || Agenda.ByStartThenId.Compare(it.Cursor, after) > 0),
            limit
        );
        var anyTime = selection.WithAnyTime ? OfferingsWithoutTimes(offerings) : [];
        return page with
        {
            Items = _access.Area is null ? page.Items : [.. page.Items.Select(AsSeenFromPlace)],
            AnyTime = anyTime,
            AnyTimeDistances = _access.Area is null ? null : DistancesOf(anyTime),
        };

        Occurrence AsSeenFromPlace(Occurrence occurrence) =>
            IsRemote(occurrence) ? occurrence with { IsRemote = true } : WithDistance(occurrence);

        bool IsRemote(Occurrence occurrence) =>
            occurrence.Activity is { } activity ? remote.Contains(activity.Id) : occurrence.Place.IsOnline;
    }

    /// <summary>The coming days that have left the schedules of the selected activities, as cancelled.</summary>
    public ImmutableArray<Occurrence> FormerDays() =>
        [
            .. SelectedActivities()
                .SelectMany(it => ActivityOccurrences.FormerDays(it, now))
                .Where(IsOccurrenceSelected)
                .OrderBy(it => it.Cursor, Agenda.ByStartThenId),
        ];

    /// <summary>The activities that were held before a cursor, each once, latest first.</summary>
    public AgendaPage HeldActivitiesPage(AgendaCursor? before, int limit) =>
        ToPage(
            SelectedActivities()
                .Where(it => it.View.State is ActivityState.Held or ActivityState.Reported)
                .Select(it => (Activity: it, Cursor: new AgendaCursor(it.Starts, it.View.Id.Value)))
                .Where(it => before is null || Agenda.ByStartThenId.Compare(it.Cursor, before) < 0)
                .OrderByDescending(it => it.Cursor, Agenda.ByStartThenId)
                .Select(it => WithDistance(ActivityOccurrences.AsSingleOccurrence(it.Activity, now))),
            limit
        );

    /// <summary>
    /// The ids of the selected offerings and activities, and of their centres. Without a period, their dates do not
    /// matter.
    /// </summary>
    public IEnumerable<(string Resource, string Id)> SelectedResourceIds()
    {
        var offerings = SelectedOfferings();
        var activities = SelectedActivities();
        if (selection.Selection is not { From: null, To: null })
        {
            var dated = FirstOccurrenceOfEach(offerings, activities)
                .SelectMany(it => new[] { it.Offering?.Id.Value, it.Activity?.Id.Value })
                .ToHashSet();
            dated.UnionWith(
                selection.Selection.WithAnyTime ? OfferingsWithoutTimes(offerings).Select(it => it.Id.Value) : []
            );
            offerings = offerings.RemoveAll(it => !dated.Contains(it.View.Id.Value));
            activities = activities.RemoveAll(it => !dated.Contains(it.View.Id.Value));
        }

        var centres = offerings.Select(it => it.View.Owner).Union(activities.SelectMany(it => it.OrganisingCentres));
        return
        [
            .. offerings.Select(it => ("offering", it.View.Id.Value)),
            .. activities.Select(it => ("activity", it.View.Id.Value)),
            .. centres.Select(it => ("centre", it.Value)),
        ];
    }

    private Occurrence WithDistance(Occurrence occurrence)
    {
        var position = occurrence.Activity is { } activity
            ? sources.FindListedActivity(activity.Id)?.MapPosition
            : sources.FindOffering(occurrence.Offering!.Id)?.MapPosition;
        return occurrence with { Distance = _access.DistanceTo(position) };
    }

    private ImmutableDictionary<OfferingId, int?> DistancesOf(ImmutableArray<OfferingView> offerings) =>
        offerings.ToImmutableDictionary(
            it => it.Id,
            it => _access.DistanceTo(sources.FindOffering(it.Id)?.MapPosition)
        );

    private AgendaPage GlimpsePage(
        ImmutableArray<PlacedOffering> offerings,
        ImmutableArray<PlacedActivity> activities,
        int maxDays,
        int limit
    )
    {
        var days = FirstAgendaDays.Find(new(selection.From, selection.Until), maxDays, DatedOccurrences);
        var maxPerDay = selection.MostOfADay ?? limit;
        var shortened = days.Where(it => it.Value.Count > maxPerDay);
        var lastDay = days.Count == 0 ? selection.From : days.Keys[^1];
        var page = ToPage(LimitPerDay(days.Values.SelectMany(it => it), maxPerDay), limit);
        return page with
        {
            Next = null,
            ShortenedDays = [.. shortened.Select(it => new ShortenedDay(it.Key, it.Value.Count - maxPerDay))],
            LaterActivity = FirstActivityAfter(lastDay, activities),
        };

        IEnumerable<Occurrence> DatedOccurrences(Period period) =>
            Agenda
                .OccurrencesInPeriod(offerings, activities, sources.DatesReplacedByActivities, period, now)
                .Where(it => it.Precision != TimePrecision.Rough && IsOccurrenceSelected(it));
    }

    /// <summary>An activity of which only the month or the year is known counts as later until that is over.</summary>
    private Occurrence? FirstActivityAfter(DateOnly day, ImmutableArray<PlacedActivity> activities)
    {
        var ends = Oslo.StartOfNextDay(day);
        return activities
            .Where(it => it.Starts >= ends || it.View.Starts is null)
            .Where(it => it.View.State is ActivityState.Confirmed or ActivityState.Open or ActivityState.Full)
            .OrderBy(it => new AgendaCursor(it.Starts, it.View.Id.Value), Agenda.ByStartThenId)
            .Select(it => ActivityOccurrences.Of(it, now).First())
            .Where(it => it.Starts >= ends || it.Precision == TimePrecision.Rough)
            .FirstOrDefault(IsOccurrenceSelected);
    }

    private AgendaPage ToPage(IEnumerable<Occurrence> occurrences, int limit)
    {
        ImmutableArray<Occurrence> fetched = [.. occurrences.Take(limit + 1)];
        return new(
            fetched[..Math.Min(limit, fetched.Length)],
            fetched.Length > limit ? fetched[limit - 1].Cursor : null,
            _access.Area is { } area
                ? new(
                    area.CommaSeparatedNames,
                    area.OnlyPlace?.OtherCandidates ?? [],
                    area.AroundPlaces.Any(it => it.IsGuess)
                )
                : null,
            AnyTime: []
        );
    }

    private IEnumerable<Occurrence> DroppedOccurrences(ImmutableArray<PlacedActivity> activities)
    {
        var offerings = FilterOfferings(
            OfferingsWithDroppedDates.Where(it =>
                selection.Centres.IsEmpty || selection.Centres.Contains(it.View.Owner)
            )
        );
        var occurrences = activities.SelectMany(it => ActivityOccurrences.DroppedDays(it, now));
        return offerings
            .SelectMany(OfferingOccurrences.DroppedOccurrences)
            .Concat(occurrences)
            .Where(it => it.Ends > now && IsOccurrenceSelected(it));
    }

    /// <summary>A course that gives seats to an offering leaves such a day to the offering's own date.</summary>
    private IEnumerable<Occurrence> CancelledCourseDays(ImmutableArray<PlacedActivity> activities) =>
        from activity in activities
        where activity.View.History is not null
        from occurrence in ActivityOccurrences
            .DroppedDays(activity, now)
            .Concat(selection.WithVacatedDays ? MovedDropIns.VacatedDays(activity, now) : [])
        where occurrence.Day >= selection.From && occurrence.Day <= selection.Until
        where occurrence.Ends > now && IsOccurrenceSelected(occurrence) && !ListsOfferingDate(activity, occurrence.Day)
        select occurrence;

    private bool ListsOfferingDate(PlacedActivity activity, DateOnly day) =>
        selection.Part != AgendaPart.Activities
        && activity.LinkedOffering?.Facts.Times.ScheduleOn(day)
            is { Times.IsEmpty: false }
                or { Exception.IsClosing: true };

    private ImmutableArray<PlacedOffering> SelectedOfferings() =>
        FilterOfferings(
            selection.Centres.IsEmpty
                ? sources.Offerings
                : selection.Centres.Distinct().SelectMany(it => sources.OfferingsByCentre[it])
        );

    /// <summary>
    /// Lists leave out what nobody has confirmed for long, so that nobody travels to a group that has stopped meeting.
    /// </summary>
    private ImmutableArray<PlacedOffering> FilterOfferings(IEnumerable<PlacedOffering> offerings)
    {
        if (selection.Part == AgendaPart.Activities || selection.Venue is not null)
        {
            return [];
        }

        return
        [
            .. offerings
                .Where(_access.Matches)
                .Where(it =>
                    selection.Offering is { } namedOffering ? it.View.Id == namedOffering : !it.IsInDoubt(_today)
                )
                .Where(it => MatchesSoughtKind(it.View))
                .Where(offering =>
                    _criteria.All(it => it.IsMetBy(offering.View)) && MatchesSearchWords(offering.View.Id.Value)
                ),
        ];
    }

    private ImmutableArray<PlacedActivity> SelectedActivities()
    {
        var ofCentres = selection.Centres.IsEmpty
            ? sources.Activities
            : selection.Centres.SelectMany(it => sources.ActivitiesByCentre[it]).Distinct();
        return
        [
            .. ofCentres
                .Where(it => selection.Part != AgendaPart.Offerings || it.ReplacesOfferingDates)
                .Where(_access.Matches)
                .Where(activity => activity.HasOrganisingCentre || _criteria.Any(it => it.AdmitsMemberOnlyItems))
                .Where(activity => _criteria.All(it => MeetsCriterion(activity, it)))
                .Where(MatchesSearchWords)
                .Where(it => selection.Offering is not { } offering || it.View.Profile.Offering == offering)
                .Where(MatchesSoughtKind),
        ];
    }

    private bool MatchesSearchWords(PlacedActivity activity) =>
        MatchesSearchWords(activity.View.Id.Value)
        || (activity.LinkedOffering is { } offering && MatchesSearchWords(offering.Id.Value));

    private bool MatchesSearchWords(string id) => withWords?.Contains(id) ?? true;

    private bool MatchesSoughtKind(OfferingView offering) =>
        selection.Sought switch
        {
            Sought.JustCome => offering.Facts.Access == OfferingAccess.WalkIn,
            Sought.Groups => offering.Facts.Kind is OfferingKind.SelfHelpGroup or OfferingKind.OpenGroup,
            Sought.Relatives => forRelatives.IsMetBy(offering),
            _ => true,
        };

    /// <summary>
    /// Whether one can just come is decided for each occurrence, in <see cref="IsOccurrenceSelected"/>.
    /// </summary>
    private bool MatchesSoughtKind(PlacedActivity activity) =>
        selection.Sought switch
        {
            null or Sought.JustCome => true,
            _ when activity.LinkedOffering is { } offering && MatchesSoughtKind(offering) => true,
            Sought.Relatives => MeetsCriterion(activity, forRelatives),
            _ => false,
        };

    private bool IsOccurrenceSelected(Occurrence occurrence)
    {
        var isOver =
            occurrence.Ends <= now || occurrence.Activity?.State is ActivityState.Held or ActivityState.Reported;
        var isBeforePeriod =
            occurrence.Starts < selection.Selection.From && occurrence.Ends <= selection.Selection.From;
        var isAfterPeriod = occurrence.Starts >= selection.Selection.To;
        return selection switch
        {
            _ when isBeforePeriod || isAfterPeriod => false,
            { IsFromNow: true } when isOver => false,
            { WithoutCancelled: true } when occurrence.IsCancelled => false,
            { WithRoughTimes: false } when occurrence.Precision == TimePrecision.Rough => false,
            { Sought: Sought.JustCome } => occurrence.IsForAnybody,
            _ => true,
        };
    }

    /// <summary>A later page begins at the day of its cursor, so that it costs as much as the first.</summary>
    private IEnumerable<Occurrence> OccurrencesInPeriod(
        ImmutableArray<PlacedOffering> offerings,
        IEnumerable<PlacedActivity> activities,
        AgendaCursor? after
    )
    {
        Period period = new(selection.From, selection.Until);
        if (after is not null && after.Starts > period.Begins)
        {
            period = period with { FirstDay = after.Starts < period.Ends ? Oslo.DayOf(after.Starts) : period.LastDay };
        }

        return Agenda
            .OccurrencesInPeriod(offerings, activities, sources.DatesReplacedByActivities, period, now)
            .Where(IsOccurrenceSelected);
    }

    private IEnumerable<Occurrence> ActivitiesAfterPeriod(ImmutableArray<PlacedActivity> activities)
    {
        var ends = Oslo.StartOfNextDay(selection.Until);
        var later = activities
            .Where(activity =>
                activity.Starts >= ends
                && activity.View.State is ActivityState.Confirmed or ActivityState.Open or ActivityState.Full
            )
            .OrderBy(it => new AgendaCursor(it.Starts, it.View.Id.Value), Agenda.ByStartThenId)
            .Take(selection.LaterActivities);
        return later.Select(it => ActivityOccurrences.Of(it, now).First()).Where(IsOccurrenceSelected);
    }

    /// <summary>An activity that gives seats to the next date of an offering is the first of both.</summary>
    private IEnumerable<Occurrence> FirstOccurrenceOfEach(
        ImmutableArray<PlacedOffering> offerings,
        ImmutableArray<PlacedActivity> activities
    )
    {
        var standIns = activities.Where(it => it.LinkedOffering is not null).ToLookup(it => it.LinkedOffering!.Id);
        Period period = new(selection.From, selection.Until);
        var dates = offerings.SelectMany(it =>
            FirstAndResumption(
                Agenda.OccurrencesInPeriod([it], standIns[it.View.Id], sources.DatesReplacedByActivities, period, now)
            )
        );
        var days = Agenda
            .OccurrencesInPeriod([], activities, sources.DatesReplacedByActivities, period, now)
            .GroupBy(it => it.Activity!.Id)
            .SelectMany(FirstAndResumption);
        return dates.Concat(days).DistinctBy(it => it.Id).OrderBy(it => it.Cursor, Agenda.ByStartThenId);
    }

    /// <summary>A group in a house that has closed down is cancelled forever, so the search for a resumption ends.</summary>
    private IEnumerable<Occurrence> FirstAndResumption(IEnumerable<Occurrence> ofOneItem)
    {
        var selected = ofOneItem.Where(IsOccurrenceSelected);
        if (selected.FirstOrDefault() is not { } first)
        {
            return [];
        }

        if (!first.IsCancelled || !selection.WithResumptions)
        {
            return [first];
        }

        var withinReach = selected.TakeWhile(it => it.Day.DayNumber - first.Day.DayNumber <= MaxDaysUntilResumption);
        return withinReach.Where(it => !it.IsCancelled).Take(1).Prepend(first);
    }

    /// <summary>
    /// What has gone on for days comes after what starts today, or a few long courses would fill the day's limit.
    /// </summary>
    private IEnumerable<Occurrence> LimitPerDay(IEnumerable<Occurrence> allOccurrences, int maxPerDay) =>
        allOccurrences
            .GroupBy(it => it.Day < selection.From ? selection.From : it.Day)
            .SelectMany(day => day.OrderBy(it => it.Day < selection.From).Take(maxPerDay))
            .OrderBy(it => it.Cursor, Agenda.ByStartThenId);

    private ImmutableArray<OfferingView> OfferingsWithoutTimes(ImmutableArray<PlacedOffering> offerings) =>
        [
            .. offerings
                .Where(it => it.View.Facts.Times.Times.IsEmpty)
                .OrderBy(it => it.MapPosition is null)
                .ThenBy(it => _access.Area?.AroundPlaces.Min(place => it.MapPosition?.DistanceTo(place.Place)))
                .ThenBy(it => it.View.Id.Value, StringComparer.Ordinal)
                .Select(it => it.View),
        ];

    /// <summary>
    /// An activity that gives seats to a date of an offering is also found as that offering, or the date would be lost.
    /// </summary>
    private static bool MeetsCriterion(PlacedActivity activity, LabelCriterion criterion) =>
        (activity.LinkedOffering is { } offering && criterion.IsMetBy(offering))
        || criterion.IsMetBy(activity.View, activity.OrganisingCentres);
}
