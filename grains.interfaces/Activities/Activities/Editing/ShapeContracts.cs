using NetworkBackend.Agendas;
using NetworkBackend.Deadlines;
using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Activities;

/// <summary>The new format of an activity, or its postponement or cancellation.</summary>
public enum ActivityShape
{
    /// <summary>On site.</summary>
    Physical,

    /// <summary>Online.</summary>
    Digital,

    /// <summary>On site and online.</summary>
    Hybrid,

    /// <summary>Postponed, until it gets a new format and date.</summary>
    Postponed,

    Cancelled,
}

/// <summary>What happens to registrations without a choice at the end of the period.</summary>
public enum Unanswered
{
    /// <summary>They are kept.</summary>
    Keep,

    /// <summary>Their seats are released.</summary>
    Release,
}

/// <summary>A format or schedule change. It is applied atomically and loses no registration.</summary>
/// <param name="To">The new format or status.</param>
/// <param name="Physical">Seats on site; null keeps them.</param>
/// <param name="Digital">Seats online; null keeps them, or makes them unlimited if there were none.</param>
/// <param name="Starts">The new start time, of a course under way that of its next day; null keeps it.</param>
/// <param name="Ends">The new end time; null keeps the duration.</param>
/// <param name="Unanswered">What happens to participants who do not choose.</param>
/// <param name="Reason">Why it changes.</param>
[GenerateSerializer, Immutable, Alias("shape-change")]
public sealed partial record ScheduleChange(
    ActivityShape To,
    PoolPlan? Physical,
    PoolPlan? Digital,
    Moment? Starts,
    Moment? Ends,
    Unanswered Unanswered,
    [Text(2000, ErasedBy.Redaction, Public = true)] string Reason
)
{
    /// <summary>
    /// The URL of the online meeting, saved before anybody is told. Null keeps it, and an empty text removes it.
    /// </summary>
    [Id(0)]
    public string? Meeting { get; init; }

    /// <summary>The new place. Null keeps it, and an empty text removes it.</summary>
    [Id(1)]
    public string? Place { get; init; }

    /// <summary>Whether that is in a centre's house; null keeps it.</summary>
    [Id(2)]
    public Location? Location { get; init; }

    /// <summary>Single days of a course that move or are dropped.</summary>
    [Id(3)]
    public ImmutableArray<DayMove> Days { get; init; } = [];

    /// <summary>One more day of a course, as its only session.</summary>
    [Id(10)]
    public ProgrammeSession? AddedDay { get; init; }

    /// <summary>
    /// True to use the current format instead of <see cref="To"/>. A postponed or cancelled activity refuses it.
    /// </summary>
    [Id(11)]
    public bool KeepsFormat { get; init; }

    /// <summary>
    /// Whether people may read <see cref="Reason"/>, or get a general sentence. Null keeps the stored reason, and
    /// publishes no new one.
    /// </summary>
    [Id(12)]
    public bool? ReasonIsPublic { get; init; }
}

/// <summary>The result of a format or schedule change.</summary>
/// <param name="Activity">The activity after the change.</param>
/// <param name="Kept">The number of registrations that stay unchanged.</param>
/// <param name="Asked">The number of participants who have to choose.</param>
/// <param name="ChooseUntil">The deadline to choose; null if nobody has to.</param>
/// <param name="Consequences">The registrations that change.</param>
/// <param name="IsDryRun">True if nothing was changed.</param>
[GenerateSerializer, Immutable, Alias("shape-outcome")]
public sealed partial record ScheduleChangeResult(
    ActivityView Activity,
    int Kept,
    int Asked,
    DateTimeOffset? ChooseUntil,
    ImmutableArray<ScheduleChangeConsequence> Consequences,
    bool IsDryRun
)
{
    /// <summary>Of a dry run: the participants who would be told.</summary>
    [Id(0)]
    public ImmutableArray<AffectedParticipant> Affected { get; init; } = [];
}

/// <summary>The effect of a format or schedule change on one registration.</summary>
/// <param name="Id">The registration.</param>
/// <param name="Was">The state before.</param>
/// <param name="WasIn">The attendance mode before.</param>
/// <param name="State">The state after.</param>
/// <param name="Mode">The attendance mode after.</param>
/// <param name="HasToChoose">True if the participant has to choose.</param>
[GenerateSerializer, Immutable, Alias("shape-consequence")]
public sealed partial record ScheduleChangeConsequence(
    RegistrationId Id,
    RegistrationState Was,
    AttendanceMode WasIn,
    RegistrationState State,
    AttendanceMode Mode,
    bool HasToChoose
);
