using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Calendars;

internal static class CalendarApiRules
{
    public static ApiRule Titles =>
        new(
            [CalendarOperations.GetCalendarOfActivity, CalendarOperations.GetAppointment],
            """
            `/calendars/activities/{id}.ics` shows the activity under its real title. `/calendars/appointments/{id}.ics` is
            for a participant's own calendar, which others may see: it has only the title "Avtale" (appointment), the time
            and the place. `?lang=nn` or `en` selects the language of the text that the server generates.
            """
        );
}
