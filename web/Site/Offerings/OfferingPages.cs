using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.OpeningHours;
using NetworkBackend.Places;
using NetworkBackend.Selections;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.OpeningHours;

namespace NetworkBackend.Web.Offerings;

/// <summary>The model of the page with what is on during a week.</summary>
/// <param name="Query">The parsed query string.</param>
/// <param name="WeekSelection">The days of the week.</param>
/// <param name="NearPlace">The place that somebody asked for; null without one, or for an unknown one.</param>
/// <param name="Agenda">What is on, as far as it has room on this page.</param>
/// <param name="CentresToVisit">Where people can go instead, if nothing is on; nearest or open ones first.</param>
public sealed record ShownWeek(
    PageQuery Query,
    AgendaSelection WeekSelection,
    OpeningStatusesNearPlace? NearPlace,
    AgendaPage Agenda,
    ImmutableArray<OpeningStatus> CentresToVisit
)
{
    /// <summary>The centres that are open on its days without a programme.</summary>
    public ImmutableArray<OpenHouse> CentresOpenWithoutProgramme { get; init; } = [];
}

/// <summary>The model of an offering's page.</summary>
/// <param name="ChosenLanguage">The language that somebody chose; null for that of the page.</param>
/// <param name="NextOccurrences">Its next dates, also those that were cancelled.</param>
/// <param name="DatesWithSignUp">Its dates for which people sign up.</param>
/// <param name="CentreStatus">The opening status of its centre.</param>
public sealed record ShownOffering(
    OfferingView Offering,
    string? ChosenLanguage,
    ImmutableArray<Occurrence> NextOccurrences,
    ImmutableArray<Occurrence> DatesWithSignUp,
    OpeningStatus? CentreStatus
);

/// <summary>The model of the page at an ended offering's address.</summary>
public sealed record EndedOffering(OrganisationId Centre);

/// <summary>Renders what is on every week.</summary>
internal sealed class OfferingPages(IGrainFactory grains, PageRenderer renderer) : ISiteSection
{
    private const int DaysOfWeek = 7;

    private const int PageSize = 100;
    private const int DoorsShown = 3;
    private const int DatesShown = 6;

    public static SiteMenuEntry MenuEntry { get; } = new(2, it => it.Offerings, it => it.WhatIsOn);

    public ImmutableArray<string> RootSegments => ["tilbud"];

    public Task<Outcome<SitePage>>? RenderPage(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) =>
        path switch
        {
            ["tilbud"] => RenderWeek(at, query, cancellation),
            ["tilbud", var offering] when SiteLinks.ParseTrailingId<OfferingId>(offering, "off") is { } id =>
                RenderOffering(at, id, query, cancellation),
            _ => null,
        };

    public IAsyncEnumerable<SitemapEntry> SitemapEntries(SiteContext at, CancellationToken cancellation) =>
        SitemapEntry
            .ReadAll<OfferingView>(
                (last, maxCount) =>
                    grains.OfferingQueries.ListBySelection(
                        Caller.Public,
                        Selection.All,
                        withFigures: false,
                        last?.Id.Value,
                        maxCount,
                        cancellation
                    ),
                it => new(at.OfferingPathOf(it), it.Changed)
            )
            .Prepend(new SitemapEntry(at.Links.Offerings));

    private async Task<Outcome<SitePage>> RenderWeek(SiteContext at, PageQuery query, CancellationToken cancellation)
    {
        var nearby = query.Place is { } place
            ? await grains.OpeningHoursQueries.ListNearPlace(place, at.Now, cancellation)
            : null;
        if (await grains.RedirectIfSeekingHelp(at, query.Place, nearby, cancellation) is { } help)
        {
            return help;
        }

        var from = query.Week ?? at.Today;
        AgendaSelection selection = new(from, from.AddDays(DaysOfWeek - 1))
        {
            Place = nearby?.Name,
            Centres = query.Centre is { } centre ? [centre] : [],
            Sought = query.Sought,
            IsFromNow = from == at.Today,
            WithAnyTime = query.After is null,
            WithCancelledCourseDays = true,
            WithVacatedDays = true,
        };
        var agenda = await grains.AgendaQueries.ListOccurrences(selection, query.After, PageSize, cancellation);
        var isAnythingOn =
            query.After is not null
            || agenda.Items.Any(it =>
                it is { IsRemote: false, State: OccurrenceState.On } && (it.Day <= from || !selection.IsFromNow)
            );
        var doors = isAnythingOn
            ? []
            : OpenCentresOnPages.NearestToVisit(
                nearby?.Doors ?? await grains.OpeningHoursQueries.ListStatuses(at.Now, cancellation),
                DoorsShown
            );
        ShownWeek week = new(query, selection, nearby, agenda, doors);
        week = week with
        {
            CentresOpenWithoutProgramme = await LoadCentresOpenWithoutProgramme(week, at.Now, cancellation),
        };
        return (await renderer.RenderSitePage<WeekPage>(at, week)).WithExpiryAtStatusChange(doors.AsSpan());
    }

    private async Task<ImmutableArray<OpenHouse>> LoadCentresOpenWithoutProgramme(
        ShownWeek week,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var onPage = Enumerable
            .Range(0, DaysOfWeek)
            .Select(week.WeekSelection.From.AddDays)
            .Where(it => week.Agenda.Next is null || it <= week.Agenda.Items[^1].Day);
        ImmutableArray<DateOnly> empty =
        [
            .. onPage.Except(week.Agenda.Items.Where(it => !it.IsRemote).Select(it => it.Day)),
        ];
        if (empty.IsEmpty || week.Query.Sought is not null)
        {
            return [];
        }

        var centres = week.WeekSelection.Centres;
        if (centres.IsEmpty)
        {
            var near = week.NearPlace?.Doors.Where(it => it.Distance <= PlaceLocator.Reach);
            centres =
            [
                .. (near ?? await grains.OpeningHoursQueries.ListStatuses(now, cancellation)).Select(it => it.Centre),
            ];
        }

        return centres.IsEmpty
            ? []
            : await grains.OpeningHoursQueries.ListOpenOnDays(empty, centres, DoorsShown, now, cancellation);
    }

    private async Task<Outcome<SitePage>> RenderOffering(
        SiteContext at,
        OfferingId id,
        PageQuery query,
        CancellationToken cancellation
    )
    {
        var offering = await grains.Offering(id).Get(Caller.Public, cancellation);
        if (!offering.Succeeded)
        {
            if (await grains.Offering(id).GetCentreIfEnded(cancellation) is { } centre)
            {
                return await renderer.RenderSitePage<EndedOfferingPage>(at, new EndedOffering(centre));
            }

            return offering.Refusal;
        }

        var upcomingSelection = AgendaSelection.Coming(at.Today) with
        {
            Offering = id,
            Centres = [offering.Value.Owner],
        };
        var withSeats = grains.AgendaQueries.ListOccurrences(
            upcomingSelection with
            {
                Part = AgendaPart.Activities,
                WithoutCancelled = true,
                IsFirstOfEach = true,
            },
            null,
            DatesShown,
            cancellation
        );
        var dates = LoadNextDates(upcomingSelection with { Part = AgendaPart.Offerings }, cancellation);
        var doors = await grains.OpeningHoursQueries.ListStatusesOfCentres(
            [offering.Value.Owner],
            at.Now,
            cancellation
        );
        ShownOffering shownOffering = new(
            offering.Value,
            query.Language,
            await dates,
            (await withSeats).Items,
            doors.FirstOrDefault()
        );
        return (await renderer.RenderSitePage<OfferingPage>(at, shownOffering)).WithExpiryAtStatusChange(
            doors.AsSpan()
        );
    }

    /// <summary>If all of them are cancelled, the date on which it begins again follows.</summary>
    private async Task<ImmutableArray<Occurrence>> LoadNextDates(
        AgendaSelection selection,
        CancellationToken cancellation
    )
    {
        var page = await grains.AgendaQueries.ListOccurrences(selection, null, DatesShown, cancellation);
        if (page.Next is null || page.Items.Any(it => !it.IsCancelled))
        {
            return page.Items;
        }

        var withoutCancelled = selection with { WithoutCancelled = true };
        var resumption = await grains.AgendaQueries.ListOccurrences(withoutCancelled, page.Next, 1, cancellation);
        return page.Items.AddRange(resumption.Items);
    }
}
