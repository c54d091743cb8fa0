using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Members;
using NetworkBackend.Offerings;
using NetworkBackend.Selections;
using NetworkBackend.Shared.Calendars;

namespace NetworkBackend.Agendas;

/// <summary>Chooses from the agenda what a selection asks for. It changes no occurrence. Pure.</summary>
/// <param name="withWords">The ids of the offerings and activities with the selection's words; null if it has none.</param>
/// <param name="inFormerRegions">The centres that its renamed regions stand for.</param>
internal sealed class SelectedAgenda(
    AgendaSources sources,
    AgendaSelection selection,
    DateTimeOffset now,
    IReadOnlySet<string>? withWords = null,
    IEnumerable<OrganisationId>? inFormerRegions = null
)
{
    private static readonly Criterion forRelatives = new(Criterion.ForWhom, SelectionRules.NameOf(ForWhom.Relatives));

    private readonly ImmutableArray<Criterion> criteria =
    [
        .. Criterion.NamedBy(selection.Selection),
        .. Selector.InRegions(selection.Selection, sources.Houses.Values, inFormerRegions ?? []),
    ];

    private readonly AccessFilter access = new(
        selection.Venue is { } venue ? selection.Selection with { Place = venue } : selection.Selection
    );

    private readonly DateOnly today = Oslo.DayOf(now);

    /// <summary>The offerings with dropped dates, also paused and ended ones.</summary>
    public ImmutableArray<PlacedOffering> WithDroppedDates { get; init; } = [];

    /// <summary>The occurrences after a cursor, earliest first.</summary>
    public AgendaPage Page(AgendaCursor? after, int limit)
    {
        var offerings = Offerings();
        var activities = Activities();
        var found = selection.IsFirstOfEach
            ? FirstOfEach(offerings, activities)
            : InPeriod(offerings, activities, after).Concat(Later(activities));
        if (selection.WithDropped)
        {
            found = found.UnionBy(Dropped(activities), it => it.Id).OrderBy(it => it.Cursor, Agenda.Order);
        }

        if (selection.MostOfADay is { } most)
        {
            found = Glimpse(found, most);
        }

        var remote = activities.Where(it => !access.IsNear(it.OnMap)).Select(it => it.View.Id).ToHashSet();
        var page = PageOf(found.Where(it => after is null || Agenda.Order.Compare(it.Cursor, after) > 0), limit);
        return page with
        {
            Items = access.Area is null
                ? page.Items
                : [.. page.Items.Select(it => it with { IsRemote = IsRemote(it) })],
            AnyTime = selection.WithAnyTime ? AnyTime(offerings) : [],
        };

        bool IsRemote(Occurrence occurrence) =>
            occurrence.Activity is { } activity ? remote.Contains(activity.Id) : occurrence.Place.IsOnline;
    }

    /// <summary>The activities that were held before a cursor, each once, latest first.</summary>
    public AgendaPage Held(AgendaCursor? before, int limit) =>
        PageOf(
            Activities()
                .Where(it => it.View.State is ActivityState.Held or ActivityState.Reported)
                .Select(it => (Activity: it, Cursor: new AgendaCursor(it.Starts, it.View.Id.Value)))
                .Where(it => before is null || Agenda.Order.Compare(it.Cursor, before) < 0)
                .OrderByDescending(it => it.Cursor, Agenda.Order)
                .Select(it => ActivityOccurrences.Whole(it.Activity, now)),
            limit
        );

    /// <summary>The ids of the selected offerings and activities, and of their centres. Without a period, their dates do not matter.</summary>
    public IEnumerable<(string Resource, string Id)> Resources()
    {
        var offerings = Offerings();
        var activities = Activities();
        if (selection.Selection is not { From: null, To: null })
        {
            var dated = FirstOfEach(offerings, activities)
                .SelectMany(it => new[] { it.Offering?.Id.Value, it.Activity?.Id.Value })
                .ToHashSet();
            dated.UnionWith(selection.Selection.WithAnyTime ? AnyTime(offerings).Select(it => it.Id.Value) : []);
            offerings = offerings.RemoveAll(it => !dated.Contains(it.View.Id.Value));
            activities = activities.RemoveAll(it => !dated.Contains(it.View.Id.Value));
        }

        var centres = offerings.Select(it => it.View.Owner).Union(activities.SelectMany(it => it.Centres));
        return
        [
            .. offerings.Select(it => ("offering", it.View.Id.Value)),
            .. activities.Select(it => ("activity", it.View.Id.Value)),
            .. centres.Select(it => ("centre", it.Value)),
        ];
    }

    private AgendaPage PageOf(IEnumerable<Occurrence> found, int limit)
    {
        ImmutableArray<Occurrence> fetched = [.. found.Take(limit + 1)];
        return new(
            fetched[..Math.Min(limit, fetched.Length)],
            fetched.Length > limit ? fetched[limit - 1].Cursor : null,
            access.Area is { } area
                ? new(area.Name, area.OnlyPlace?.Others ?? [], area.Around.Any(it => it.IsGuess))
                : null,
            AnyTime: []
        );
    }

    private IEnumerable<Occurrence> Dropped(ImmutableArray<PlacedActivity> activities)
    {
        var offerings = Selected(
            WithDroppedDates.Where(it => selection.Centres.IsEmpty || selection.Centres.Contains(it.View.Owner))
        );
        var days = activities.SelectMany(it => ActivityOccurrences.Dropped(it, now));
        return offerings
            .SelectMany(OfferingOccurrences.Dropped)
            .Concat(days)
            .Where(it => it.Ends > now && IsWanted(it));
    }

    private ImmutableArray<PlacedOffering> Offerings() =>
        Selected(
            selection.Centres.IsEmpty
                ? sources.Offerings
                : selection.Centres.Distinct().SelectMany(it => sources.OfferingsOf[it])
        );

    /// <summary>Lists leave out what nobody has confirmed for long, so that nobody travels to a group that has stopped meeting.</summary>
    private ImmutableArray<PlacedOffering> Selected(IEnumerable<PlacedOffering> offerings)
    {
        if (selection.Part == AgendaPart.Activities || selection.Venue is not null)
        {
            return [];
        }

        return
        [
            .. offerings
                .Where(access.Admits)
                .Where(it => selection.Offering is { } named ? it.View.Id == named : !it.IsInDoubt(today))
                .Where(it => IsSought(it.View))
                .Where(offering => criteria.All(it => it.IsMetBy(offering.View)) && HasWords(offering.View.Id.Value)),
        ];
    }

    private ImmutableArray<PlacedActivity> Activities()
    {
        var ofCentres = selection.Centres.IsEmpty
            ? sources.Activities
            : selection.Centres.SelectMany(it => sources.ActivitiesOf[it]).Distinct();
        return
        [
            .. ofCentres
                .Where(it => selection.Part != AgendaPart.Offerings || it.IsStandIn)
                .Where(access.Admits)
                .Where(activity => activity.HasCentre || criteria.Any(it => it.AdmitsMembers))
                .Where(activity => criteria.All(it => Meets(activity, it)))
                .Where(HasWords)
                .Where(it => selection.Offering is not { } offering || it.View.Profile.Offering == offering)
                .Where(IsSought),
        ];
    }

    private bool HasWords(PlacedActivity activity) =>
        HasWords(activity.View.Id.Value) || (activity.Offering is { } offering && HasWords(offering.Id.Value));

    private bool HasWords(string id) => withWords?.Contains(id) ?? true;

    private bool IsSought(OfferingView offering) =>
        selection.Sought switch
        {
            Sought.JustCome => offering.Facts.Access == OfferingAccess.WalkIn,
            Sought.Groups => offering.Facts.Kind is OfferingKind.SelfHelpGroup or OfferingKind.OpenGroup,
            Sought.Relatives => forRelatives.IsMetBy(offering),
            _ => true,
        };

    /// <summary>Whether one can just come is decided for each occurrence, in <see cref="IsWanted"/>.</summary>
    private bool IsSought(PlacedActivity activity) =>
        selection.Sought switch
        {
            null or Sought.JustCome => true,
            _ when activity.Offering is { } offering && IsSought(offering) => true,
            Sought.Relatives => Meets(activity, forRelatives),
            _ => false,
        };

    private bool IsWanted(Occurrence occurrence)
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
    private IEnumerable<Occurrence> InPeriod(
        ImmutableArray<PlacedOffering> offerings,
        IEnumerable<PlacedActivity> activities,
        AgendaCursor? after
    )
    {
        Period period = new(selection.From, selection.Until);
        if (after is not null && after.Starts > period.Begins)
        {
            period = period with { First = after.Starts < period.Ends ? Oslo.DayOf(after.Starts) : period.Last };
        }

        return Agenda.Of(offerings, activities, sources.StandIns, period, now).Where(IsWanted);
    }

    private IEnumerable<Occurrence> Later(ImmutableArray<PlacedActivity> activities)
    {
        var ends = Oslo.EndOf(selection.Until);
        var later = activities
            .Where(activity =>
                activity.Starts >= ends
                && activity.View.State is ActivityState.Confirmed or ActivityState.Open or ActivityState.Full
            )
            .OrderBy(it => new AgendaCursor(it.Starts, it.View.Id.Value), Agenda.Order)
            .Take(selection.LaterActivities);
        return later.Select(it => ActivityOccurrences.Of(it, now).First()).Where(IsWanted);
    }

    /// <summary>An activity that gives seats to the next date of an offering is the first of both.</summary>
    private IEnumerable<Occurrence> FirstOfEach(
        ImmutableArray<PlacedOffering> offerings,
        ImmutableArray<PlacedActivity> activities
    )
    {
        var standIns = activities.Where(it => it.Offering is not null).ToLookup(it => it.Offering!.Id);
        Period period = new(selection.From, selection.Until);
        var dates = offerings.Select(it =>
            Agenda.Of([it], standIns[it.View.Id], sources.StandIns, period, now).FirstOrDefault(IsWanted)
        );
        var days = Agenda
            .Of([], activities, sources.StandIns, period, now)
            .Where(IsWanted)
            .DistinctBy(it => it.Activity!.Id);
        return dates.OfType<Occurrence>().Concat(days).DistinctBy(it => it.Id).OrderBy(it => it.Cursor, Agenda.Order);
    }

    /// <summary>What has gone on for days comes after what starts today, or a few long courses would fill the glimpse.</summary>
    private IEnumerable<Occurrence> Glimpse(IEnumerable<Occurrence> all, int mostOfADay) =>
        all.GroupBy(it => it.Day < selection.From ? selection.From : it.Day)
            .SelectMany(day => day.OrderBy(it => it.Day < selection.From).Take(mostOfADay))
            .OrderBy(it => it.Cursor, Agenda.Order);

    private ImmutableArray<OfferingView> AnyTime(ImmutableArray<PlacedOffering> offerings) =>
        [
            .. offerings
                .Where(it => it.View.Facts.Times.Times.IsEmpty)
                .OrderBy(it => it.OnMap is null)
                .ThenBy(it => access.Area?.Around.Min(place => it.OnMap?.DistanceTo(place.Place)))
                .ThenBy(it => it.View.Id.Value, StringComparer.Ordinal)
                .Select(it => it.View),
        ];

    /// <summary>An activity that gives seats to a date of an offering is also found as that offering, or the date would be lost.</summary>
    private static bool Meets(PlacedActivity activity, Criterion criterion) =>
        (activity.Offering is { } offering && criterion.IsMetBy(offering))
        || criterion.IsMetBy(activity.View, activity.Centres);
}
