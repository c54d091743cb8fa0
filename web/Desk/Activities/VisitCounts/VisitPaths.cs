using NetworkBackend.VisitCounts;
using NetworkBackend.Web.Desk.Agendas;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.VisitCounts;

/// <summary>The addresses of the forms for visits.</summary>
internal static class VisitPaths
{
    public const string MonthParameter = "maned";

    extension(DeskLinks links)
    {
        public string MonthsVisits => $"{links.YearFigures}/besok";

        public string VisitsInMonth(DateOnly first) =>
            $"{links.MonthsVisits}?{MonthParameter}={new VisitTally(first, IsMonth: true).FormatPeriod()}";
    }
}
