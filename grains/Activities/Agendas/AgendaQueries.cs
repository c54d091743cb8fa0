using NetworkBackend.Activities;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Offerings;
using Orleans.Concurrency;

namespace NetworkBackend.Agendas;

[GrainType("agenda-queries"), StatelessWorker, Reentrant]
internal sealed class AgendaQueries(
    AgendaSourcesCopy copy,
    AgendaSelector selector,
    AgendaRows rows,
    WatchedRows watched,
    TimeProvider clock
) : Grain, IAgendaQueries
{
    private const int ActivitiesAtOnce = 200;

    public async Task<AgendaPage> ListOccurrences(
        AgendaSelection selection,
        AgendaCursor? after,
        int limit,
        CancellationToken cancellation
    )
    {
        var page = (await selector.Select(selection, cancellation)).UpcomingPage(after, limit);
        return page with { Items = await rows.WithCurrentSeats(page.Items, cancellation) };
    }

    public async Task<AgendaPage> ListHeldActivities(
        AgendaSelection selection,
        AgendaCursor? before,
        int limit,
        CancellationToken cancellation
    ) => (await selector.Select(selection, cancellation)).HeldActivitiesPage(before, limit);

    public async Task<ImmutableArray<Occurrence>> ListAtVenue(
        OrganisationId centre,
        DateOnly from,
        DateOnly until,
        CancellationToken cancellation
    )
    {
        var sources = await copy.CurrentDirectory(cancellation);
        var now = clock.GetUtcNow();
        var offerings = sources.Offerings.Where(it =>
            it.IsAtCentre && it.VenueCentre?.Id == centre && !it.IsInDoubt(Oslo.DayOf(now))
        );
        var activities = sources.Activities.Where(it => it.DisplayedPlace.House == centre);
        var occurrences = Agenda
            .OccurrencesInPeriod([.. offerings], activities, sources.DatesReplacedByActivities, new(from, until), now)
            .Where(it => it.Ends > now && it is { IsCancelled: false, Precision: TimePrecision.Exact })
            .Where(it => it.Cause != OccurrenceCause.HostDeclined);
        return await rows.WithCurrentSeats([.. occurrences], cancellation);
    }

    public async Task<Outcome<ImmutableArray<Occurrence>>> ListActivityOccurrences(
        ActivityId id,
        CancellationToken cancellation
    ) =>
        await (await GrainFactory.Activity(id).Get(Caller.Public, cancellation)).Then(async it =>
            ActivityOccurrences
                .Of((await copy.CurrentDirectory(cancellation)).ResolvePlace(it), clock.GetUtcNow())
                .ToImmutableArray()
        );

    public async Task<ImmutableArray<Occurrence>> ListFormerDays(
        AgendaSelection selection,
        CancellationToken cancellation
    ) => (await selector.Select(selection, cancellation)).FormerDays();

    public async Task<Outcome<ImmutableArray<Occurrence>>> ListActivityCalendarOccurrences(
        ActivityId id,
        CancellationToken cancellation
    )
    {
        var view = await GrainFactory.Activity(id).Get(Caller.Public, cancellation);
        if (!view.Succeeded)
        {
            return view.Refusal;
        }

        var activity = (await copy.CurrentDirectory(cancellation)).ResolvePlace(view.Value);
        var now = clock.GetUtcNow();
        var formerDays = ActivityOccurrences.FormerDays(activity, now);
        return ActivityOccurrences.Of(activity, now).Concat(formerDays).ToImmutableArray();
    }

    public async Task<ImmutableArray<Occurrence>> ListUncertainOccurrences(
        ImmutableArray<ActivityView> activities,
        CancellationToken cancellation
    )
    {
        var expected = activities.RemoveAll(it =>
            it.State is not (ActivityState.Confirmed or ActivityState.Open or ActivityState.Full)
        );
        if (expected.IsEmpty)
        {
            return [];
        }

        var sources = await copy.CurrentDirectory(cancellation);
        var now = clock.GetUtcNow();
        return [.. expected.SelectMany(it => ActivityOccurrences.DaysInDoubt(sources.ResolvePlace(it), now))];
    }

    public async Task<ImmutableArray<OfferingCalendar>> GetOfferingCalendar(
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        var sources = await copy.CurrentDirectory(cancellation);
        var now = clock.GetUtcNow();
        return
        [
            .. sources
                .OfferingsByCentre[centre]
                .Where(it => !it.IsInDoubt(Oslo.DayOf(now)))
                .OrderBy(it => it.View.Id.Value, StringComparer.Ordinal)
                .Select(it => CalendarSeries.BuildCalendar(it, sources.ActivitiesByCentre[centre], now)),
        ];
    }

    public async Task<Outcome<OfferingCalendar>> GetOfferingCalendar(OfferingId id, CancellationToken cancellation) =>
        await (await GrainFactory.Offering(id).Get(Caller.Public, cancellation)).Then(async offering =>
        {
            var sources = await copy.CurrentDirectory(cancellation);
            return CalendarSeries.BuildCalendar(
                sources.ResolvePlace(offering),
                sources.ActivitiesByCentre[offering.Owner],
                clock.GetUtcNow()
            );
        });

    public async Task<PlaceDoubt> GetPlaceWarning(Location location, string? place, CancellationToken cancellation)
    {
        var venues = (await copy.CurrentDirectory(cancellation)).Venues;
        var centreWithHours = location.Centre is { } centre ? venues.FindCentre(centre) : null;
        return ActivityPlace.PlaceWarningFor(location, place, centreWithHours);
    }

    public async Task<UnclearItems> ListUnclearItems(Caller by, OrganisationId centre, CancellationToken cancellation)
    {
        if (!by.MayReadFor(centre))
        {
            return new(Activities: [], Offerings: []);
        }

        var now = clock.GetUtcNow();
        var sources = await copy.CurrentDirectory(cancellation);
        var ownActivities = (await LoadPlannedActivities(by, centre, cancellation))
            .Where(it => it.Owner == centre)
            .Select(sources.ResolvePlace)
            .ToArray();

        // A lost date may be still to come, although the one that the restore brought back has passed.
        var inDoubt = ownActivities
            .Where(it => it.Ends > now || it.View.Doubts.IsScheduleLost)
            .SelectMany(it => ActivityOccurrences.DaysInDoubt(it, now));
        return new(
            [
                .. ownActivities
                    .Where(it => it.Ends > now && it.IsPlaceOrJoiningUnclear)
                    .OrderBy(it => it.Starts)
                    .Select(it => it.View),
            ],
            [
                .. sources
                    .OfferingsByCentre[centre]
                    .Where(it => it.IsVenueAmbiguous && it.FirstPossibleDayFrom(Oslo.DayOf(now)) is not null)
                    .Select(it => it.View),
            ]
        )
        {
            InDoubt = [.. inDoubt.DistinctBy(it => it.Activity!.Id)],
        };
    }

    public async Task<ImmutableArray<AffectedActivity>> PreviewAffectedActivities(
        Caller by,
        PlannedChange planned,
        CancellationToken cancellation
    )
    {
        var offerings = planned.Offering is { } offering
            ? await rows.LoadOfferingsOfAnyAudience([offering.Value], cancellation)
            : [];
        var change = PlannedChangePreview.ToWatchedChange(
            planned,
            await copy.CurrentDirectory(cancellation),
            offerings.SingleOrDefault(),
            Oslo.DayOf(clock.GetUtcNow())
        );
        if (!by.MayEditFor(planned.Centre) || change is null || change.Before == change.After)
        {
            return [];
        }

        List<AffectedActivity> allActivities = [];
        foreach (var id in await watched.FindAffectedActivities(change, cancellation))
        {
            allActivities.Add(await GrainFactory.Activity(id).PreviewVenueOrOfferingChange(by, change, cancellation));
        }

        return [.. allActivities.Where(it => !it.Participants.IsEmpty).OrderBy(it => it.Activity?.Dated)];
    }

    /// <summary>All activities of a centre that people expect to take place.</summary>
    private async Task<List<ActivityView>> LoadPlannedActivities(
        Caller by,
        OrganisationId centre,
        CancellationToken cancellation
    )
    {
        ActivityFilter filter = new(centre, Network: null, Kind: null, State: null, From: null, To: null)
        {
            States = [ActivityState.Confirmed, ActivityState.Open, ActivityState.Full],
        };
        List<ActivityView> allActivities = [];
        ImmutableArray<ActivityView> page;
        do
        {
            page = await GrainFactory.ActivityQueries.List(
                by,
                filter,
                allActivities is [.., var last] ? new(last.Dated, last.Id) : null,
                ActivitiesAtOnce,
                cancellation
            );
            allActivities.AddRange(page);
        } while (page.Length == ActivitiesAtOnce);
        return allActivities;
    }
}
