using NetworkBackend.Agendas;
using NetworkBackend.Deadlines;

namespace NetworkBackend.Activities;

/// <summary>What differs for a participant after a change.</summary>
[Flags]
public enum ScheduleAspects
{
    None = 0,
    Time = 1,
    Place = 2,
    Format = 4,

    /// <summary>Whether a day is on, in doubt, postponed or cancelled.</summary>
    State = 8,

    /// <summary>Their seat, or what they must do to keep it.</summary>
    Seat = 16,

    /// <summary>It costs more.</summary>
    Price = 32,
}

/// <summary>What has changed for a participant since they signed up.</summary>
/// <param name="Count">The number of changes.</param>
/// <param name="Aspects">All that these have touched.</param>
/// <param name="At">The time of the last one.</param>
/// <param name="HasReason">True if the activity's reason is about the last one.</param>
[GenerateSerializer, Immutable, Alias("participant-changes")]
public sealed partial record ParticipantChanges(int Count, ScheduleAspects Aspects, DateTimeOffset At, bool HasReason);

/// <summary>A participant whom a change touches.</summary>
/// <param name="Id">The registration.</param>
/// <param name="Aspects">What differs for them.</param>
[GenerateSerializer, Immutable, Alias("affected-participant")]
public sealed partial record AffectedParticipant(RegistrationId Id, ScheduleAspects Aspects)
{
    /// <summary>True if they gave an e-mail address, so that staff can count calls without seeing a name.</summary>
    [Id(0)]
    public bool HasEmail { get; init; }
}

/// <summary>Why organisers should contact a participant.</summary>
public enum FollowUpKind
{
    /// <summary>Something has changed, and no e-mail tells them.</summary>
    Change,

    /// <summary>Another registration seems to be the same person's.</summary>
    Duplicate,

    /// <summary>Before release 0.6.0, this was a repeated sign-up without a seat of its own.</summary>
    Converted,

    /// <summary>An e-mail to them is delayed, or was given up. The mail queue lists these people.</summary>
    Undelivered,

    /// <summary>The organisers have sent a message, and no e-mail has carried it to them.</summary>
    Message,

    /// <summary>Their note or answers have changed, and no organiser has read them since.</summary>
    Needs,
}

/// <summary>A participant whom organisers should contact.</summary>
/// <param name="Id">The registration.</param>
/// <param name="Kind">Why.</param>
[GenerateSerializer, Immutable, Alias("participant-follow-up")]
public sealed partial record ParticipantFollowUp(RegistrationId Id, FollowUpKind Kind)
{
    /// <summary>When the organiser opened the list. A tick settles nothing later. Null means now.</summary>
    [Id(0)]
    public DateTimeOffset? ListedAt { get; init; }

    /// <summary>True if the change is <see cref="UntoldChange.IsUndone"/>, so that it matters only to those who heard of it.</summary>
    [Id(1)]
    public bool IsOptional { get; init; }

    /// <summary>For <see cref="FollowUpKind.Needs"/>: the time of the latest change.</summary>
    [Id(2)]
    public DateTimeOffset? NeedsChangedAt { get; init; }
}

/// <summary>Moves or drops one day of a course, unless attendance is recorded for it.</summary>
/// <param name="Day">The day in Norway.</param>
/// <param name="Starts">Its new start; null to drop it.</param>
[GenerateSerializer, Immutable, Alias("day-move")]
public sealed partial record DayMove(DateOnly Day, Moment? Starts)
{
    /// <summary>Its new end; null keeps its length.</summary>
    [Id(0)]
    public Moment? Ends { get; init; }
}

/// <summary>One day of a course.</summary>
/// <param name="Day">The day in Norway on which it starts.</param>
[GenerateSerializer, Immutable, Alias("course-day")]
public sealed partial record CourseDay(DateOnly Day, DateTimeOffset Starts, DateTimeOffset Ends);

/// <summary>A day of a course as it was held, before the rest of the course changed.</summary>
[GenerateSerializer, Immutable, Alias("held-day")]
public sealed partial record HeldDay(DateTimeOffset Starts, ActivityFormat Format, string? Place, Location? Location);

/// <summary>A date that was announced, and then left the schedule.</summary>
/// <param name="Day">Its day in Norway.</param>
/// <param name="Ends">Its end.</param>
/// <param name="Number">Its position among the dates of that day, from 0.</param>
[GenerateSerializer, Immutable, Alias("dropped-date")]
public sealed partial record DroppedDate(DateOnly Day, DateTimeOffset Starts, DateTimeOffset Ends, int Number = 0);

/// <summary>What a course's current plan no longer says.</summary>
/// <param name="Held">The days that were held before it changed.</param>
/// <param name="Dropped">The coming days that have left it.</param>
/// <param name="DroppedFirstDay">
/// Its first day, if that was dropped. It keeps the activity's own id, so that the others keep theirs.
/// </param>
/// <param name="Moved">
/// The other coming days that calendars have shown, and whose ids are no longer in use; null for none.
/// </param>
/// <param name="FormerStarts">The starts of a drop-in on the coming days from which it was moved; null for none.</param>
[GenerateSerializer, Immutable, Alias("course-history")]
public sealed partial record CourseHistory(
    ImmutableArray<HeldDay> Held,
    ImmutableArray<DroppedDate> Dropped,
    DateOnly? DroppedFirstDay = null,
    ImmutableArray<MovedDay>? Moved = null,
    ImmutableArray<DateTimeOffset>? FormerStarts = null
)
{
    /// <summary>False if it only says from when a drop-in was moved.</summary>
    public bool HasCourseDays() => this is not { Held: [], Dropped: [], DroppedFirstDay: null, Moved: null };
}

/// <summary>A time at which a course no longer meets, because one of its days has moved.</summary>
/// <param name="DayInId">The date in the id of the occurrence that is no longer in use.</param>
/// <param name="Starts">The former start.</param>
/// <param name="Ends">The former end.</param>
[GenerateSerializer, Immutable, Alias("moved-day")]
public sealed partial record MovedDay(DateOnly DayInId, DateTimeOffset Starts, DateTimeOffset Ends);
