using NetworkBackend.Api.Activities;
using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Evidence;

internal static class EvidenceApiRules
{
    public static ApiRule Csv =>
        new(
            [EvidenceOperations.GetAttendanceFile, ActivityOperations.GetDoorList],
            """
            CSV files follow RFC 4180 in UTF-8. `?for=excel` returns the form that Excel with Norwegian settings opens
            correctly. The server puts an apostrophe before any text that a spreadsheet could run as a formula.
            """
        );
}
