using NetworkBackend.Activities;

namespace NetworkBackend.Api.Statistics;

/// <summary>The number of activities held, and their attendance.</summary>
/// <param name="Items">The figures by centre, year and kind.</param>
internal sealed record AttendanceResponse(ImmutableArray<AttendanceRecord> Items)
{
    public static AttendanceResponse From(ImmutableArray<AttendanceCount> counts) =>
        new([.. counts.Select(AttendanceRecord.From)]);
}

/// <summary>The activities of one kind that a centre organised in one year, alone or jointly.</summary>
/// <param name="Centre">The centre, as in <c>GET /v1/centres/{id}</c>.</param>
/// <param name="Name">The centre's current name, also for earlier years.</param>
/// <param name="Year">The year, in Europe/Oslo.</param>
/// <param name="Kind"><c>gathering</c> is a samling, <c>seminar</c> a fagdag, and <c>dialogue</c> a dialogmøte.</param>
/// <param name="Activities">The number of activities held.</param>
/// <param name="Joint">The number of these with several organisers. They count for each organiser.</param>
/// <param name="TakenPhysical">The number of people registered to attend in person.</param>
/// <param name="TakenDigital">The number of people registered to attend online.</param>
/// <param name="AttendedPhysical">
/// The number of people who attended in person: by head count or recorded attendance.
/// </param>
/// <param name="AttendedDigital">The number of people who attended online.</param>
/// <param name="Counted">
/// The number of activities at which somebody was counted or checked in. Attendance covers only these.
/// </param>
internal sealed record AttendanceRecord(
    OrganisationId Centre,
    string Name,
    int Year,
    ActivityKind Kind,
    long Activities,
    long Joint,
    long TakenPhysical,
    long TakenDigital,
    long AttendedPhysical,
    long AttendedDigital,
    long Counted
)
{
    public static AttendanceRecord From(AttendanceCount count) =>
        new(
            Centre: count.Centre,
            Name: count.Name,
            Year: count.Year,
            Kind: count.Kind,
            Activities: count.Activities,
            Joint: count.Joint,
            TakenPhysical: count.Taken.Physical,
            TakenDigital: count.Taken.Digital,
            AttendedPhysical: count.Attended.Physical,
            AttendedDigital: count.Attended.Digital,
            Counted: count.Counted
        );
}
