using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Selections;

namespace NetworkBackend.Activities;

/// <summary>Lists activities. Stateless; any key works.</summary>
[Alias("activity-queries"), GrainKey('q', "activities")]
public interface IActivityQueries : IGrainWithStringKey
{
    /// <summary>
    /// Returns activities by start time, latest first by default, after a cursor, at most <paramref name="limit"/>.
    /// </summary>
    [Alias("list")]
    Task<ImmutableArray<ActivityView>> List(
        Caller by,
        ActivityFilter filter,
        ActivityCursor? before,
        int limit,
        CancellationToken cancellation
    );

    /// <summary>Returns attendance statistics by centre, year and kind. Public.</summary>
    [Alias("attendance")]
    Task<ImmutableArray<AttendanceCount>> ListAttendanceCounts(AttendanceFilter filter, CancellationToken cancellation);
}

/// <summary>Selects activities. Null matches any.</summary>
/// <param name="Centre">Organised by this centre; its own staff also see those that it is invited to organise.</param>
/// <param name="From">Starting at or after this time.</param>
/// <param name="To">Starting before this time.</param>
/// <param name="IsSoonestFirst">True to sort by start time ascending.</param>
[GenerateSerializer, Immutable, Alias("activity-filter")]
public sealed partial record ActivityFilter(
    OrganisationId? Centre,
    NetworkId? Network,
    ActivityKind? Kind,
    ActivityState? State,
    DateTimeOffset? From,
    DateTimeOffset? To,
    string? Series = null,
    bool IsSoonestFirst = false
)
{
    /// <summary>In one of these states; empty matches any.</summary>
    [Id(0)]
    public ImmutableArray<ActivityState> States { get; init; } = [];

    /// <summary>One date of this offering.</summary>
    [Id(1)]
    public OfferingId? Offering { get; init; }

    /// <summary>What a request selects besides. Its words do not count.</summary>
    [Id(2)]
    public Selection Selection { get; init; } = Selection.All;

    /// <summary>Ending after this time. One without exact times ends with its period.</summary>
    [Id(3)]
    public DateTimeOffset? EndsAfter { get; init; }
}

/// <summary>A cursor in the list of activities.</summary>
/// <param name="Dated">The sort key of the last activity: its start time, or the start of its period.</param>
/// <param name="Id">The id of the last activity.</param>
[GenerateSerializer, Immutable, Alias("activity-cursor")]
public sealed partial record ActivityCursor(DateTimeOffset Dated, ActivityId Id);
