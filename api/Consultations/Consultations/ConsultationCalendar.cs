using System.Reflection;
using Microsoft.AspNetCore.Http.Extensions;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.CalendarFeeds;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Consultations;
using NetworkBackend.Deadlines;
using NetworkBackend.Selections;
using NetworkBackend.Web.Consultations;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Selections;

namespace NetworkBackend.Api.Consultations;

/// <summary>The selection of the calendar of open consultations.</summary>
internal sealed record ConsultationCalendarFilter(Selection Selection, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public static ValueTask<ConsultationCalendarFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(
            new ConsultationCalendarFilter(
                query.ReadSelection(SelectionRules.Consultations),
                query.CombinedErrorsProblem
            )
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentSelectionAndEnableCache(SelectionRules.Consultations, "deadline");
}

/// <summary>The deadlines of open consultations, and the times of oral hearings, as a calendar.</summary>
internal sealed class ConsultationCalendar : IEndpoints
{
    public static void Map(ApiRoutes routes) =>
        routes
            .Files.MapGroup("/calendars")
            .InChapter(CalendarEndpoints.Chapter)
            .MapMethods("/consultations.ics", Endpoints.GetAndHeadMethods, Get)
            .WithOperation(SelectionOperations.GetConsultationCalendar)
            .ProducesFile(CalendarEndpoints.MediaType);

    private static async Task<IResult> Get(
        ConsultationCalendarFilter filter,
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

        var open = await grains.ConsultationQueries.ListCurrent(
            filter.Selection,
            after: null,
            int.MaxValue,
            http.RequestAborted
        );
        var title = at.TitleOf(at.Words.OpenConsultations, filter.Selection);
        CalendarHead head = new(title, http.Request.GetEncodedUrl(), at.Words.Language, CalendarEndpoints.Refresh)
        {
            Restored = await RestoreTime.GetForRequest(http),
        };
        return PreparedResponse.Of(
            CalendarFile.Write(head, open.SelectMany(it => CalendarEntriesOf(it, at))),
            CalendarEndpoints.MediaType
        );
    }

    private static IEnumerable<CalendarEntry> CalendarEntriesOf(CurrentConsultation open, SiteContext at)
    {
        var consultation = open.Consultation;
        var profile = consultation.Profile;
        var item = ListedItem.Of(open, at);
        if (consultation.Deadline != profile.HeldAt)
        {
            // A deadline fills its day, because nobody sees an entry at 23:59. Noon is in the next day also when clocks
            // change.
            var (day, hour) = WrittenDeadline.Of(NorwegianDates.ToLocal(consultation.Deadline));
            var midnight = NorwegianDates.StartOfDay(day.ToDateTime(TimeOnly.MinValue));
            var clock = hour is { } due ? $" {at.Words.AtClock} {NorwegianDates.FormatTime(due, at.Words)}" : "";
            var entry = Entry("deadline", at.Words.DeadlineLabel(profile.Kind) + clock, midnight.AddHours(12));
            yield return entry with
            {
                Ends = midnight.AddHours(36),
                IsWholeDays = true,
            };
        }

        if (profile.HeldAt is { } heldAt)
        {
            yield return Entry("hearing", at.Words.DisplayName(profile.Kind), heldAt);
        }

        CalendarEntry Entry(string part, string label, DateTimeOffset time) =>
            new(
                Uid: $"{consultation.Id}-{part}@consultations.network-backend",
                Sequence: consultation.Revision,
                Status: profile.IsCancelled ? CalendarStatus.Cancelled : CalendarStatus.Confirmed,
                Starts: time,
                Ends: time,
                Created: open.Registered,
                Modified: open.Changed,
                Title: $"{label}: {profile.Title}",
                Language: "nb",
                Description: $"{item.Text}\n{at.PublicOrigin}{item.Address}",
                Place: null,
                Url: at.PublicOrigin + item.Address,
                Kind: null
            );
    }
}
