using System.Reflection;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Agendas;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Selections;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Offerings;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Api.CalendarFeeds;

/// <summary>The selection of a calendar.</summary>
internal sealed record AgendaCalendarFilter(Selection Selection, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public static ValueTask<AgendaCalendarFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(new AgendaCalendarFilter(query.ReadSelection(SelectionRules.Dates), query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentAgendaParameters(
            from: "Default: today.",
            to: "Default: 13 weeks ahead for offerings, and no end for activities."
        );
}

/// <summary>
/// A selection of the agenda as a calendar, with an entry for each occurrence. It is the only calendar with the real
/// titles of groups, so pages for visitors never link to it.
/// </summary>
internal static class AgendaCalendar
{
    private const int DaysAhead = 91;
    private const int MaxEntries = 20_000;

    private static readonly Problem tooLarge = new(
        422,
        "agenda.too_large",
        "A calendar has at most 20,000 entries. Choose a place or some centres, or a shorter period with `from` and `to`."
    );

    public static async Task<IResult> Get(
        AgendaCalendarFilter filter,
        SelectionContexts contexts,
        IGrainFactory grains,
        HttpContext http
    )
    {
        var at = await contexts.LoadSiteContext(filter.Selection, http);
        if (SelectionContexts.CheckFeedPeriodAndNames(filter.Selection, at) is { } problem)
        {
            return problem;
        }

        var selection = AgendaSelection.Of(filter.Selection, at.Today);
        var current = await ReadOccurrences(selection, at.Today, grains, http.RequestAborted);
        var occurrences = await CalendarEndpoints.AddFormerDays(current, grains, selection, http.RequestAborted);
        var title = at.TitleOf(at.Words.AgendaFeedTitle, filter.Selection);
        CalendarHead head = new(title, http.Request.GetEncodedUrl(), at.Words.Language, CalendarEndpoints.Refresh)
        {
            Restored = await RestoreTime.GetForRequest(http),
        };
        if (occurrences.Length > MaxEntries)
        {
            return tooLarge;
        }

        var calendar = CalendarFile.Write(head, occurrences.Select(it => CalendarEntryOf(it, at)));
        return PreparedResponse.Of(calendar, CalendarEndpoints.MediaType);
    }

    private static async Task<ImmutableArray<Occurrence>> ReadOccurrences(
        AgendaSelection selection,
        DateOnly today,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (selection.Selection.To is not null)
        {
            return await CalendarEndpoints.ReadOccurrences(grains, selection, MaxEntries, cancellation);
        }

        var horizon = (selection.From > today ? selection.From : today).AddDays(DaysAhead);
        var near = await CalendarEndpoints.ReadOccurrences(
            grains,
            selection with
            {
                Until = horizon,
            },
            MaxEntries,
            cancellation
        );
        var later = await CalendarEndpoints.ReadOccurrences(
            grains,
            selection with
            {
                From = horizon,
                Part = AgendaPart.Activities,
            },
            MaxEntries,
            cancellation
        );
        return [.. near.UnionBy(later, it => it.Id)];
    }

    /// <summary>Many calendars show no URL, so the description has it too.</summary>
    private static CalendarEntry CalendarEntryOf(Occurrence occurrence, SiteContext at)
    {
        var day = DayEntry.Of(occurrence, at);
        var place = occurrence.Place;
        var url = at.PublicOrigin + day.PagePath;
        string?[] lines =
        [
            at.JoinNames(occurrence.Centres.Union(occurrence.Members())),
            day.Remark,
            day.HowToJoin,
            at.Words.DescribeAudience(occurrence.ForWhom()),
            at.Words.DescribePrice(occurrence.Price()),
            url,
        ];
        CalendarEntry entry = new(
            Uid: $"{occurrence.Id}@agenda.network-backend",
            Sequence: CalendarEntry.SequenceNumberAt(occurrence.Modified) + (occurrence.Activity?.Revision ?? 0),
            Status: CalendarStatus.Postponed,
            Starts: occurrence.Starts,
            Ends: occurrence.Ends,
            Created: occurrence.Activity?.Created ?? occurrence.Offering!.Changed,
            Modified: occurrence.Modified,
            Title: day.Title,
            Language: day.TitleLanguage,
            Description: string.Join('\n', lines.OfType<string>()),
            Place: place is { IsElsewhere: false, Address: { } address }
                ? $"{day.LocationText}, {address}"
                : day.LocationText,
            Url: url,
            Kind: null
        )
        {
            IsWholeDays = occurrence.Precision == TimePrecision.Days,
        };
        return occurrence.Cause == OccurrenceCause.Postponed ? entry : entry.WithState(occurrence.State, at.Words);
    }
}
