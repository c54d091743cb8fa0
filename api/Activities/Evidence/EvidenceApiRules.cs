using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Evidence;

internal static class EvidenceApiRules
{
    public static ApiRule CsvFormat =>
        new(
            [EvidenceOperations.GetAttendanceFile, ActivityOperations.GetDoorList],
            """
            CSV files follow RFC 4180 in UTF-8. `?for=excel` returns the form that Excel with Norwegian settings opens
            correctly. The server puts an apostrophe before any text that a spreadsheet could run as a formula.
            """
        );

    public static ApiRule HeadCounts =>
        new(
            [EvidenceOperations.GetAttendance],
            """
            In an activity's `pools`, the field `attended` has the number of people who came. If you took a head count instead
            of checking people in, send the total with `POST …/hold` `{ attended: { physical: 70 } }`.
            `GET /v1/evidence/attendance` and `.csv` count the activities that have taken place, by centre, year and kind. A
            joint activity counts for each organiser. `counted` says at how many of them somebody was counted or checked in, and
            the attendance covers only those.
            """
        );
}
