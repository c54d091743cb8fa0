using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Minutes;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Pictures;
using NetworkBackend.Selections;
using NetworkBackend.Updates;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.OpeningHours;

namespace NetworkBackend.Web.Activities;

/// <summary>The model of the list of activities.</summary>
/// <param name="Query">The parsed query string.</param>
/// <param name="Centres">All centres, for the filter.</param>
/// <param name="DistancesFromPlace">The place that somebody asked for; null without one, or for an unknown one.</param>
/// <param name="FilterMonths">The first days of the months in the filter.</param>
/// <param name="FirstDay">The first day of the list; what began earlier stands under it.</param>
/// <param name="Occurrences">The activities or their days, in display order.</param>
/// <param name="NextPageUrl">The URL of the next page, if there is one.</param>
/// <param name="IsLaterPage">True for a page after the first.</param>
public sealed record ShownActivities(
    PageQuery Query,
    ImmutableArray<CentreView> Centres,
    OpeningStatusesNearPlace? DistancesFromPlace,
    ImmutableArray<DateTime> FilterMonths,
    DateOnly FirstDay,
    ImmutableArray<Occurrence> Occurrences,
    string? NextPageUrl,
    bool IsLaterPage
);

/// <summary>The model of an activity's page.</summary>
/// <param name="NextOccurrence">Its next day, or its last one.</param>
/// <param name="Days">All its days.</param>
/// <param name="ParentOffering">The offering of which it is one date.</param>
public sealed record ShownActivity(
    Occurrence NextOccurrence,
    ImmutableArray<Occurrence> Days,
    ImmutableArray<OpeningStatus> OrganiserOpeningStatuses,
    ShownPicture? Picture,
    OfferingView? ParentOffering
)
{
    /// <summary>Its minutes, once the report is published.</summary>
    public PartView? Minutes { get; init; }

    /// <summary>The questions of its group work with their tables, once the report is published.</summary>
    public ImmutableArray<PartView> GroupWork { get; init; } = [];

    /// <summary>The news that was made from its report, which has the photos.</summary>
    public ImmutableArray<UpdateSummary> NewsMadeFromReport { get; init; } = [];
}

/// <summary>Renders the pages of activities.</summary>
internal sealed class ActivityPages(IGrainFactory grains, PageRenderer renderer) : ISiteSection
{
    private const int PageSize = 30;
    private const int MonthsAhead = 12;

    public ImmutableArray<string> RootSegments => ["aktiviteter"];

    public Task<Outcome<SitePage>>? RenderPage(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) =>
        path switch
        {
            ["aktiviteter"] => RenderList(at, query, cancellation),
            ["aktiviteter", var activity] when SiteLinks.ParseTrailingId<ActivityId>(activity, "act") is { } id =>
                RenderActivity(at, id, cancellation),
            _ => null,
        };

    public IAsyncEnumerable<SitemapEntry> SitemapEntries(SiteContext at, CancellationToken cancellation) =>
        SitemapEntry
            .ReadAll<ActivityView>(
                (last, maxCount) =>
                    grains.ActivityQueries.List(
                        Caller.Public,
                        new ActivityFilter(Centre: null, Network: null, Kind: null, State: null, From: null, To: null),
                        last is null ? null : new(last.Dated, last.Id),
                        maxCount,
                        cancellation
                    ),
                it =>
                    it.State == ActivityState.Reported
                        ? null
                        : new(at.Links.PathOf(it.Id, it.Profile.Title), it.Changed)
            )
            .Prepend(new SitemapEntry(at.Links.Activities));

    private async Task<Outcome<SitePage>> RenderList(SiteContext at, PageQuery query, CancellationToken cancellation)
    {
        var nearby = query.Place is { } typed
            ? await grains.OpeningHoursQueries.ListNearPlace(typed, at.Now, cancellation)
            : null;
        if (await grains.RedirectIfSeekingHelp(at, query.Place, nearby, cancellation) is { } help)
        {
            return help;
        }

        var agendaSelection = query.Month is { } month ? SelectWholeMonth(month) : AgendaSelection.Coming(at.Today);
        var selection = agendaSelection with
        {
            Part = AgendaPart.Activities,
            Centres = query.Centre is { } centre ? [centre] : [],
            Place = nearby?.Name,
            WithCancelledCourseDays = query is { Network: null, Member: null },
            WithVacatedDays = true,
        };
        if (query is not { Network: null, Member: null })
        {
            // This continues the list on the page of a network or member, which has weekly offerings too.
            Selection owners = new()
            {
                Networks = query.Network is { } network ? [network] : [],
                Members = query.Member is { } member ? [member] : [],
            };
            selection = selection with { Selection = owners, Part = agendaSelection.Part, IsFirstOfEach = true };
        }

        var isPast = query is { IsPast: true, Month: null };
        var page = isPast
            ? await grains.AgendaQueries.ListHeldActivities(selection, query.After, PageSize, cancellation)
            : await grains.AgendaQueries.ListOccurrences(selection, query.After, PageSize, cancellation);
        var place = query.Place is { } wanted ? $"sted={Uri.EscapeDataString(wanted)}&" : "";
        var more = page.Next is { } next
            ? $"{at.Links.Activities}?{query.WithoutPosition}{place}etter={next.Write()}"
            : null;
        DateTime first = new(at.Today.Year, at.Today.Month, 1);
        ImmutableArray<DateTime> months =
        [
            .. Enumerable.Range(0, MonthsAhead).Select(first.AddMonths).Append(query.Month ?? first).Distinct().Order(),
        ];
        return await renderer.RenderSitePage<ActivitiesPage>(
            at,
            new ShownActivities(
                query,
                at.Centres,
                nearby,
                months,
                isPast ? DateOnly.MinValue : agendaSelection.From,
                page.Items,
                more,
                query.After is not null
            )
        );
    }

    private async Task<Outcome<SitePage>> RenderActivity(SiteContext at, ActivityId id, CancellationToken cancellation)
    {
        var days = await grains.AgendaQueries.ListActivityOccurrences(id, cancellation);
        if (!days.Succeeded)
        {
            return days.Refusal;
        }

        var next = days.Value.FirstOrDefault(it => it.Ends > at.Now) ?? days.Value[^1];
        var activity = next.Activity!;
        var pictures = activity.Profile.Picture is { } picture
            ? await grains.PictureQueries.ListByIds([picture], cancellation)
            : [];
        var offering = activity.Profile.Offering is { } weekly
            ? (await grains.Offering(weekly).Get(Caller.Public, cancellation)).Value
            : null;
        var doors = await grains.OpeningHoursQueries.ListStatusesOfCentres(next.Centres, at.Now, cancellation);
        ShownActivity shownActivity = new(next, days.Value, doors, pictures.FirstOrDefault(), offering);
        if (activity.State == ActivityState.Reported)
        {
            var minutes = await grains.Minutes(id).GetPart(Caller.Public, PartId.Minutes, version: null, cancellation);
            shownActivity = shownActivity with
            {
                Minutes = minutes.Value,
                GroupWork = await grains.Minutes(id).ReadGroupWork(Caller.Public, cancellation),
                NewsMadeFromReport = await grains.UpdateQueries.ReadNewsMadeFrom(activity, cancellation),
            };
        }

        var rendered = await renderer.RenderSitePage<ActivityPage>(at, shownActivity);
        var page = rendered.WithExpiryAtStatusChange(doors.AsSpan());

        // Never cached: a fast answer would show that somebody else has just opened the link.
        if (activity.IsUnlisted)
        {
            return page with { ValidUntil = DateTimeOffset.MinValue };
        }

        var closes = activity.SignUpCloses;
        var closesFirst = closes > at.Now && (page.ValidUntil is null || closes < page.ValidUntil);
        return closesFirst ? page with { ValidUntil = closes } : page;
    }

    private static AgendaSelection SelectWholeMonth(DateTime month)
    {
        var first = DateOnly.FromDateTime(month);
        var last = first.AddMonths(1).AddDays(-1);
        return new(first, last) { WithRoughTimes = true };
    }
}
