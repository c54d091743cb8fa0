using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Selections;

namespace NetworkBackend.Api.CalendarFeeds;

internal static class CalendarApiRules
{
    public static ApiRule RealAndDiscreetTitles =>
        new(
            [CalendarOperations.GetCalendarOfActivity, CalendarOperations.GetAppointment],
            """
            `/calendars/activities/{id}.ics` shows the activity under its real title. `/calendars/appointments/{id}.ics` is
            for a participant's own calendar, which others may see: it has only the title "Avtale" (appointment), the time
            and the place. `?lang=nn` or `en` selects the language of the text that the server generates.

            The address on a participant's private page has `?participant=`, and cancels her dates when she gives up her
            place. It ends when her private link is replaced. An ended or unknown code gives the dates as `TENTATIVE`,
            with a note about the new address, and says nothing about her place.
            """
        );

    public static ApiRule CancelledAndChangedEntries =>
        new(
            [
                CalendarOperations.GetCalendar,
                CalendarOperations.GetCalendarOfCentre,
                CalendarOperations.GetCalendarOfNetwork,
                SelectionOperations.GetAgendaCalendar,
            ],
            """
            Returns an iCalendar file to which a calendar program can subscribe. Cancelled activities remain listed for
            30 days with `AVLYST:` before the title, postponed ones with `UTSATT:`. If a day of a course is dropped, or
            moves to another date, the former date stays listed as cancelled until it has passed. Only the first day
            keeps its `UID` when it moves.

            In iCalendar files, an entry's revision number (`SEQUENCE`) rises with each edit, including a corrected
            title, so it differs from an activity's `sequence`. For an offering, the number is derived from the time of the
            change in seconds, so two changes in the same second share a number.
            """
        );
}
