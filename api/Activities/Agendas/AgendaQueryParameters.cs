using NetworkBackend.Agendas;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Selections;
using NetworkBackend.Selections;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Api.Agendas;

/// <summary>Reads the days and the page that a request asks the agenda for.</summary>
internal static class AgendaQueryParameters
{
    private const int UsualDays = 7;

    private static readonly DateTimeOffset earliest = NorwegianDates.StartOfDay(
        AgendaSelection.Earliest.ToDateTime(default)
    );
    private static readonly DateTimeOffset latest = NorwegianDates.StartOfDay(
        AgendaSelection.Latest.AddDays(1).ToDateTime(default)
    );

    /// <summary>
    /// The selection with its days; by default a week from today. Null if they are more than so many, or none.
    /// </summary>
    public static AgendaSelection? ReadAgendaSelection(this QueryReader query, HttpContext http, int maxDays)
    {
        var selection = query.ReadSelection(SelectionRules.Dates);
        var today = DateOnly.FromDateTime(
            NorwegianDates.ToLocal(http.RequestServices.GetRequiredService<TimeProvider>().GetUtcNow())
        );
        var isOutOfRange = selection.From < earliest || selection.From >= latest || selection.To > latest;
        if (isOutOfRange || selection.To < selection.From)
        {
            return null;
        }

        var agendaSelection = AgendaSelection.Of(selection, today);
        var hasEnd = agendaSelection.Selection.To is not null;
        var until = hasEnd ? agendaSelection.Until : agendaSelection.From.AddDays(UsualDays - 1);
        if (until < agendaSelection.From || until.DayNumber - agendaSelection.From.DayNumber >= maxDays)
        {
            return null;
        }

        return agendaSelection with
        {
            Until = until,
        };
    }

    /// <summary>Documents the selection of the agenda, with the defaults and limits of its period.</summary>
    public static void DocumentAgendaParameters(
        this EndpointBuilder builder,
        string from,
        string to,
        SelectionRules? rules = null
    ) =>
        builder.DocumentSelectionAndEnableCache(
            rules ?? SelectionRules.Dates,
            "when items take place",
            ("network", "An offering belongs to the networks in its `shownIn`."),
            ("place", "What is online is near every town."),
            ("from", from),
            ("to", to)
        );

    extension(Page page)
    {
        public AgendaCursor? OccurrenceCursor => AgendaCursor.Read(page.After);

        /// <summary>What is wrong with the request, also a cursor that is no position in the agenda.</summary>
        public Problem? QueryOrCursorProblem =>
            page.Problem
            ?? (page.After is not null && page.OccurrenceCursor is null ? GatewayProblems.CursorInvalid : null);

        public string? NextAgendaPageUrl(AgendaPage agenda) =>
            agenda.Next is { } next ? page.NextPageUrl(next.Write()) : null;
    }
}
