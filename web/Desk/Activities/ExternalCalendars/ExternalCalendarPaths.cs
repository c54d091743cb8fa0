using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Offerings;

namespace NetworkBackend.Web.Desk.ExternalCalendars;

/// <summary>The addresses of the calendar that a centre follows.</summary>
internal static class ExternalCalendarPaths
{
    extension(DeskLinks links)
    {
        public string FollowedCalendar => $"{links.Offerings}/kalender";

        public string FollowCalendar => $"{links.FollowedCalendar}/adresse";

        public string StopCalendar => $"{links.FollowedCalendar}/stopp";
    }
}
