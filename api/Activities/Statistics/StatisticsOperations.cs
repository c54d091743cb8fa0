using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Statistics;

/// <summary>The operations of attendance statistics.</summary>
internal static class StatisticsOperations
{
    public static Operation GetAttendance { get; } = Operation.CreateRead(
        "getAttendance", "Returns the number of activities and participants, by centre, year and kind.") with { Cost = RequestCosts.Page };
    public static Operation GetAttendanceFile { get; } = Operation.CreateRead(
        "getAttendanceFile", "Returns the attendance statistics as CSV.") with { Cost = RequestCosts.Page };
}
