using NetworkBackend.Agendas;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Agendas;

/// <summary>Reads the days and the page that a request asks the agenda for.</summary>
internal static class AgendaDays
{
    private const int UsualDays = 7;

    /// <summary>The days from <c>from</c> to <c>to</c>; by default a week from today. Null if they are more than so many, or none.</summary>
    public static AgendaSelection? Days(this QueryReader query, HttpContext http, int mostDays)
    {
        var from = query.Day("from") ?? DateOnly.FromDateTime(NorwegianDates.Local(http.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow()));
        var given = query.Day("to");
        if (from < AgendaSelection.Earliest || (given ?? from) > AgendaSelection.Latest || from > AgendaSelection.Latest)
        {
            return null;
        }

        var until = given ?? from.AddDays(UsualDays - 1);
        return until < from || until.DayNumber - from.DayNumber >= mostDays ? null : new(from, until);
    }

    extension(Page page)
    {
        public AgendaCursor? AfterOccurrence => AgendaCursor.Read(page.After);

        /// <summary>What is wrong with the request, also a cursor that is no position in the agenda.</summary>
        public Problem? AgendaProblem => page.Problem ?? (page.After is not null && page.AfterOccurrence is null ? GatewayProblems.CursorInvalid : null);

        public string? NextOf(AgendaPage agenda) => agenda.Next is { } next ? page.Next(next.Write()) : null;
    }
}
