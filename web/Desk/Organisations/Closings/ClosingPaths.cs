using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings;
using NetworkBackend.Web.Desk.OpeningHours;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>The addresses of the questions about closed days, and about single rows of today's programme.</summary>
internal static class ClosingPaths
{
    /// <summary>The day of a cancellation to undo, if that is not today.</summary>
    public const string DayParameter = "dag";

    extension(DeskLinks links)
    {
        public string CloseToday => $"{links.HomePath}/i-dag/steng";

        public string ReopenToday => $"{links.HomePath}/i-dag/apne";

        public string CancelToday(string row) => $"{links.HomePath}/i-dag/avlys/{row}";

        public string RestoreToday(string row) => $"{links.HomePath}/i-dag/angre/{row}";

        public string RestoreDay(string row, DateOnly day) =>
            $"{links.RestoreToday(row)}?{DayParameter}={OfferingForm.FormatDateInput(day)}";

        public string Closing(DateOnly first, DateOnly last) =>
            links.Hours.ClosedPeriod(OfferingForm.FormatDateInput(first), OfferingForm.FormatDateInput(last));
    }
}
