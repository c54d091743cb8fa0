using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Evidence;

internal static class EvidenceApiRules
{
    public static ApiRule HowAttendanceIsCounted =>
        new(
            [EvidenceOperations.GetAttendance],
            """
            Counts the activities that have taken place, by centre, year and kind. A joint activity counts for each
            organiser. `counted` says at how many of them somebody was checked in or a [head
            count](/docs/activities#holdActivity) was taken, and the attendance covers only those.
            """
        );

    public static ApiRule CsvFormat =>
        new(
            [EvidenceOperations.GetAttendanceFile, ActivityOperations.GetDoorList],
            """
            CSV files follow RFC 4180 in UTF-8. `?for=excel` returns the form that Excel with Norwegian settings opens
            correctly. The server puts an apostrophe before any text that a spreadsheet could run as a formula.
            """
        );
}
