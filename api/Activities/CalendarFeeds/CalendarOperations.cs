using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.CalendarFeeds;

internal static class CalendarOperations
{
    public static Operation GetCalendar { get; } = Operation.CreateRead(
        "getCalendar", "Returns all activities as a calendar, from one year ago onwards.") with { Cost = RequestCosts.Page };
    public static Operation GetCalendarOfCentre { get; } = Operation.CreateRead(
        "getCalendarOfCentre", "Returns a centre's activities as a calendar.") with { Cost = RequestCosts.Page };
    public static Operation GetCalendarOfNetwork { get; } = Operation.CreateRead(
        "getCalendarOfNetwork", "Returns a network's activities as a calendar.") with { Cost = RequestCosts.Page };
    public static Operation GetCalendarOfActivity { get; } = Operation.CreateRead("getCalendarOfActivity", "Returns an activity as a calendar.");
    public static Operation GetAppointment { get; } = Operation.CreateRead(
        "getAppointment", "Returns an activity for a participant's own calendar. Only time and place, because others may see that calendar.");
}
