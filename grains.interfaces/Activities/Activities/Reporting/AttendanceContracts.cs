using NetworkBackend.Selections;

namespace NetworkBackend.Activities;

/// <summary>Selects held activities for attendance statistics. Null matches any.</summary>
/// <param name="Selection">Their centres and kinds, and the period in which they started.</param>
/// <param name="Year">Started in this year, in Europe/Oslo.</param>
[GenerateSerializer, Immutable, Alias("attendance-filter")]
public sealed partial record AttendanceFilter(Selection Selection, int? Year = null);

/// <summary>
/// Attendance at one centre's activities of one kind in one year. Activities with several organisers count for each of
/// them.
/// </summary>
/// <param name="Name">Its current name.</param>
/// <param name="Year">The year in Europe/Oslo.</param>
/// <param name="Kind">The type of activity.</param>
/// <param name="Activities">The number of activities held.</param>
/// <param name="Joint">How many of them had other organisers too.</param>
/// <param name="Taken">The number of registered participants, including everybody in a party.</param>
/// <param name="Attended">The number of participants who attended.</param>
[GenerateSerializer, Immutable, Alias("attendance-count")]
public sealed partial record AttendanceCount(
    OrganisationId Centre,
    string Name,
    int Year,
    ActivityKind Kind,
    long Activities,
    long Joint,
    PeopleByMode Taken,
    PeopleByMode Attended
)
{
    /// <summary>How many of the activities had somebody counted or checked in.</summary>
    [Id(0)]
    public long Counted { get; init; }
}

/// <summary>Numbers of participants.</summary>
/// <param name="Physical">On site.</param>
/// <param name="Digital">Online.</param>
[GenerateSerializer, Immutable, Alias("people-by-mode")]
public sealed partial record PeopleByMode(long Physical, long Digital);
