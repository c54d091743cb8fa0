using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Statistics;

internal static class StatisticsApiRules
{
    public static ApiRule HowAttendanceIsCounted =>
        new(
            [StatisticsOperations.GetAttendance, StatisticsOperations.GetAttendanceFile],
            """
            Counts the activities that are marked as held, by centre, year and kind. `counted` says at how many of them
            somebody was checked in or a [head count](/docs/activities#holdActivity) was taken, and the attendance
            covers only those.

            It leaves out visits to weekly offerings, and activities that nobody has marked as held, even if people were
            checked in. Staff find both under *Annual figures* at the desk.

            Do not add up the rows of several centres, because a joint activity counts in full for each organiser. For
            such a total, sum `pools` in `GET /v1/activities`. Somebody who came to two activities counts twice.
            """
        );

    public static ApiRule CsvFormat =>
        new(
            [StatisticsOperations.GetAttendanceFile, ActivityOperations.GetDoorList],
            """
            CSV files follow RFC 4180 in UTF-8. `?for=excel` returns the form that Excel with Norwegian settings opens
            correctly. The server puts an apostrophe before any text that a spreadsheet could run as a formula.
            """
        );
}
