using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Caching;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Selections;
using NetworkBackend.Networks;
using NetworkBackend.Web.Activities;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.Pictures;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.CalendarFeeds;

/// <summary>
/// Maps the endpoints of calendars. They are public, and return the same with and without an API key.
/// </summary>
internal sealed class CalendarEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new("Calendars", "Activities as iCalendar files, to which calendar apps can subscribe (RFC 5545).");

    public const string MediaType = "text/calendar; charset=utf-8";
    private const int PageSize = 500;
    private static readonly TimeSpan back = TimeSpan.FromDays(366);
    private static readonly TimeSpan keptWhenCancelled = TimeSpan.FromDays(30);
    public static readonly TimeSpan Refresh = TimeSpan.FromHours(1);

    // csharpier-ignore
    public static void Map(ApiRoutes routes)
    {
        var group = routes.Files.MapGroup("/calendars").InChapter(Chapter);
        group.MapMethods("/all.ics", Endpoints.GetAndHeadMethods, GetFullCalendar)
            .WithOperation(CalendarOperations.GetCalendar).ProducesFile(MediaType).WithResponseCache();
        group.MapMethods("/agenda.ics", Endpoints.GetAndHeadMethods, AgendaCalendar.Get)
            .WithOperation(SelectionOperations.GetAgendaCalendar).ProducesFile(MediaType);
        group.MapMethods("/centres/{id}.ics", Endpoints.GetAndHeadMethods, GetCentreCalendar)
            .WithOperation(CalendarOperations.GetCalendarOfCentre).ProducesFile(MediaType).WithResponseCache();
        group.MapMethods("/networks/{id}.ics", Endpoints.GetAndHeadMethods, GetNetworkCalendar)
            .WithOperation(CalendarOperations.GetCalendarOfNetwork).ProducesFile(MediaType).WithResponseCache();
        group.MapMethods("/activities/{id}.ics", Endpoints.GetAndHeadMethods, GetActivityCalendar)
            .WithOperation(CalendarOperations.GetCalendarOfActivity).ProducesFile(MediaType);
        group.MapMethods("/appointments/{id}.ics", Endpoints.GetAndHeadMethods, GetDiscreetAppointment)
            .WithOperation(CalendarOperations.GetAppointment).ProducesFile(MediaType);
    }

    private static async Task<FileResult> GetFullCalendar(
        CalendarLanguage language,
        IGrainFactory grains,
        TimeProvider clock,
        CancellationToken cancellation
    ) =>
        BuildCalendarFile(
            language,
            language.Words.Activities,
            "all",
            await ReadOccurrences(grains, ActivitiesSinceAYearAgo(clock), cancellation),
            clock
        );

    private static async Task<FileResult> GetCentreCalendar(
        OrganisationId id,
        CalendarLanguage language,
        IGrainFactory grains,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var centre = await grains.Centre(id).Get(cancellation);
        if (!centre.Succeeded)
        {
            return centre.Refusal.ToProblem();
        }

        var title = $"{language.Words.Activities}: {centre.Value.Profile.Name}";
        var occurrences = await ReadOccurrences(
            grains,
            ActivitiesSinceAYearAgo(clock) with
            {
                Centres = [id],
            },
            cancellation
        );
        return BuildCalendarFile(language, title, id.Value, occurrences, clock);
    }

    private static async Task<FileResult> GetNetworkCalendar(
        NetworkId id,
        CalendarLanguage language,
        IGrainFactory grains,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var network = await grains.Network(id).Get(cancellation);
        if (!network.Succeeded)
        {
            return network.Refusal.ToProblem();
        }

        var title = $"{language.Words.Activities}: {network.Value.Profile.Name}";
        var selection = ActivitiesSinceAYearAgo(clock) with { Selection = new() { Networks = [id] } };
        var occurrences = await ReadOccurrences(grains, selection, cancellation);
        return BuildCalendarFile(language, title, id.Value, occurrences, clock);
    }

    private static async Task<FileResult> GetActivityCalendar(
        ActivityId id,
        CalendarLanguage language,
        IGrainFactory grains,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var activity = await grains.AgendaQueries.ListActivityCalendarOccurrences(id, cancellation);
        return activity.Succeeded
            ? BuildCalendarFile(language, activity.Value[0].Activity!.Profile.Title, id.Value, activity.Value, clock)
            : activity.Refusal.ToProblem();
    }

    /// <summary>
    /// The file behind "Legg til i kalenderen". Families share calendars, so nothing in it says what the activity is.
    /// </summary>
    private static async Task<FileResult> GetDiscreetAppointment(
        ActivityId id,
        ParticipantCalendar participant,
        CalendarLanguage language,
        IGrainFactory grains,
        TimeProvider clock,
        CancellationToken cancellation
    )
    {
        var name = language.Words["Avtale", "Avtale", "Appointment"];
        var activity = await grains.AgendaQueries.ListActivityCalendarOccurrences(id, cancellation);
        if (!activity.Succeeded)
        {
            return activity.Refusal.ToProblem();
        }

        if (participant.Code is not { } code)
        {
            return BuildCalendarFile(language, name, "avtale", activity.Value, clock, (view, _) => DiscreetEntry(view));
        }

        var seat = await grains.Activity(id).GetCalendarSeat(code, cancellation);
        return BuildCalendarFile(
            language with
            {
                Source = participant.AddCodeTo(language.Source),
            },
            name,
            "avtale",
            [.. activity.Value.Select(it => ParticipantCalendar.ApplySeat(it, seat))],
            clock,
            (view, _) =>
                DiscreetEntry(view) with
                {
                    Sequence = ParticipantCalendar.SequenceOf(view, seat),
                    Description = ParticipantCalendar.DescriptionFor(seat, language.Words),
                }
        );

        CalendarEntry DiscreetEntry(ActivityView view) =>
            EntryForActivity(view, site: null) with
            {
                Title = name,
                Language = language.Words.Language,
                Description = null,
                Kind = null,
            };
    }

    private static AgendaSelection ActivitiesSinceAYearAgo(TimeProvider clock) =>
        new(DateOnly.FromDateTime((clock.GetUtcNow() - back).UtcDateTime), AgendaSelection.Latest)
        {
            Part = AgendaPart.Activities,
        };

    private static async Task<ImmutableArray<Occurrence>> ReadOccurrences(
        IGrainFactory grains,
        AgendaSelection selection,
        CancellationToken cancellation
    )
    {
        var current = await ReadOccurrences(grains, selection, int.MaxValue, cancellation);
        return await AddFormerDays(current, grains, selection, cancellation);
    }

    /// <summary>A day that moves between the two reads is listed only once.</summary>
    public static async Task<ImmutableArray<Occurrence>> AddFormerDays(
        ImmutableArray<Occurrence> current,
        IGrainFactory grains,
        AgendaSelection selection,
        CancellationToken cancellation
    )
    {
        var former = await grains.AgendaQueries.ListFormerDays(selection, cancellation);
        return [.. current.UnionBy(former, it => it.Id)];
    }

    /// <summary>
    /// Reads occurrences page by page, so that single messages stay small. It stops when it has more than so many.
    /// </summary>
    public static async Task<ImmutableArray<Occurrence>> ReadOccurrences(
        IGrainFactory grains,
        AgendaSelection selection,
        int maxCount,
        CancellationToken cancellation
    )
    {
        var found = ImmutableArray.CreateBuilder<Occurrence>();
        AgendaCursor? after = null;
        do
        {
            var page = await grains.AgendaQueries.ListOccurrences(selection, after, PageSize, cancellation);
            found.AddRange(page.Items);
            after = page.Next;
        } while (after is not null && found.Count <= maxCount);
        return found.ToImmutable();
    }

    /// <summary>Nobody keeps a month free, so an activity of which not even the days are known is left out.</summary>
    private static FileResult BuildCalendarFile(
        CalendarLanguage language,
        string name,
        string fileName,
        ImmutableArray<Occurrence> occurrences,
        TimeProvider clock,
        Func<ActivityView, string, CalendarEntry>? entry = null
    )
    {
        var content = CalendarFile.Write(
            new CalendarHead(name, language.Source, language.Words.Language, Refresh) { Restored = language.Restored },
            occurrences
                .Where(it =>
                    it.Precision != TimePrecision.Rough && !WasCancelledOrPostponedLongAgo(it.Activity!, clock)
                )
                .Select(it => EntryForDay(it, (entry ?? EntryForActivity)(it.Activity!, language.Site), language.Words))
        );
        return new(content, MediaType, $"{fileName}.ics", EntityTag.Of(content));
    }

    /// <summary>The entry of an activity on one of its days. The first day has the UID of the activity.</summary>
    private static CalendarEntry EntryForDay(Occurrence occurrence, CalendarEntry wholeEntry, SiteWords words)
    {
        var dateInId = occurrence.Id[occurrence.Activity!.Id.Value.Length..].TrimStart('-');
        var destination = words.DescribeDestination(occurrence.Place);
        var entry = wholeEntry with
        {
            Uid = dateInId.Length == 0 ? wholeEntry.Uid : $"{dateInId}-{wholeEntry.Uid}",
            Starts = occurrence.Starts,
            Ends = occurrence.Ends,
            Modified = occurrence.Modified,
            Place = occurrence.IsAddressOnContact ? $"{destination}. {words.AddressOnContact}" : destination,
            IsWholeDays = occurrence.Precision == TimePrecision.Days,
        };
        if (occurrence.Cause == OccurrenceCause.Postponed)
        {
            return entry with { Status = CalendarStatus.Postponed };
        }

        return entry.WithState(occurrence.State, words);
    }

    private static bool WasCancelledOrPostponedLongAgo(ActivityView activity, TimeProvider clock) =>
        activity.State is ActivityState.Cancelled or ActivityState.Postponed
        && activity.Changed < clock.GetUtcNow() - keptWhenCancelled;

    /// <param name="site">The public scheme and host; null to leave out the page and the picture.</param>
    private static CalendarEntry EntryForActivity(ActivityView activity, string? site) =>
        new(
            Uid: $"{activity.Id}@activities.network-backend",
            Sequence: activity.Revision,
            Status: CalendarStatus.Confirmed,
            Starts: activity.Dated,
            Ends: activity.Dated,
            Created: activity.Created,
            Modified: activity.Changed,
            Title: activity.Profile.Title,
            Language: activity.Profile.Language,
            Description: site is null ? activity.Profile.Summary : SummaryWithOrganisersUrl(activity),
            Place: null,
            Url: site is null ? null : $"{site}{Activities.ActivityPageEndpoints.PagePathOf(activity.Id)}",
            Kind: activity.Profile.Kind.ToString().ToUpperInvariant(),
            Picture: site is not null && activity.Profile.Picture is { } picture
                ? $"{site}{PictureUrls.PathOf(picture)}"
                : null
        );

    private static string? SummaryWithOrganisersUrl(ActivityView activity)
    {
        var summary = activity.Profile.Summary;
        if (OrganisersPageUrl(activity) is not { } page)
        {
            return summary;
        }

        return summary is null ? page : $"{summary}\n\n{page}";
    }

    /// <summary>The organisers' own page, such as a meeting online; null if they have none.</summary>
    private static string? OrganisersPageUrl(ActivityView activity) =>
        Uri.TryCreate(activity.Profile.Url, UriKind.Absolute, out var own)
        && (own.Scheme == Uri.UriSchemeHttp || own.Scheme == Uri.UriSchemeHttps)
            ? activity.Profile.Url
            : null;
}
