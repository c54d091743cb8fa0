using NetworkBackend.Activities;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>Asks for an organisation's programme.</summary>
/// <param name="From">The first day in Norway.</param>
/// <param name="Until">The last day, inclusive. Days beyond a year from the first are left out.</param>
/// <param name="Planned">A closing or other hours to apply as if they were saved; null for none.</param>
/// <param name="Overlap">What becomes of other exceptions on these days.</param>
[GenerateSerializer, Immutable, Alias("programme-query")]
public sealed partial record ProgrammeQuery(
    OrganisationId Organisation,
    DateOnly From,
    DateOnly Until,
    WeeklyException? Planned = null,
    Overlap Overlap = Overlap.Ask
);

/// <summary>What a closing or shorter hours of the organisation's own house mean for an entry.</summary>
public enum ClosingEffect
{
    /// <summary>The house is not closed then.</summary>
    None,

    /// <summary>The house is closed, but the entry takes place elsewhere or online, and the site shows it as usual.</summary>
    Unaffected,

    /// <summary>People are asked to ring first.</summary>
    InDoubt,

    /// <summary>It is a group in the house, which the closing cancels.</summary>
    Cancelled,

    /// <summary>Staff have said that it takes place anyway.</summary>
    Exempt,
}

/// <summary>A date of an offering or a day of an activity, with what the caller can do about it.</summary>
/// <param name="Occurrence">The date. A day that was cancelled from a course is among them.</param>
/// <param name="Day">Its figure and the caller's actions. An offering's date has them like an activity's day.</param>
/// <param name="IsOwn">True if the organisation owns it.</param>
/// <param name="Closing">What the organisation's closing means for it.</param>
[GenerateSerializer, Immutable, Alias("programme-entry")]
public sealed partial record ProgrammeEntry(
    Occurrence Occurrence,
    ActivityDayView Day,
    bool IsOwn,
    ClosingEffect Closing
)
{
    /// <summary>True if it takes place in the organisation's house.</summary>
    [Id(0)]
    public bool IsInHouse { get; init; }

    /// <summary>True if it is a date of the organisation's own offering, and follows its opening hours.</summary>
    [Id(1)]
    public bool OfferingFollowsHours { get; init; }

    /// <summary>True if the house is closed for the whole day.</summary>
    [Id(2)]
    public bool IsHouseClosed { get; init; }

    /// <summary>The id of the group or the activity. An own activity that gives a group seats counts as it.</summary>
    [Id(3)]
    public string Item { get; init; } = "";

    /// <summary>Names it among the entries of its day: <see cref="Item"/>, and for a group also the time.</summary>
    [Id(4)]
    public string RowKey { get; init; } = "";

    /// <summary>True if it follows the house's hours, and the house is closed or has shorter hours then.</summary>
    [Id(5)]
    public bool IsOutsideHours { get; init; }

    /// <summary>In the programme of a reopening: true if another closing keeps its day closed.</summary>
    [Id(6)]
    public bool StaysClosed { get; init; }

    /// <summary>True if a closing or shorter hours concern it.</summary>
    public bool IsAffectedByClosing => Closing != ClosingEffect.None && (IsOwn || IsInHouse);

    /// <summary>True if the caller can cancel it, or let it go ahead. Its host's closing leaves no choice.</summary>
    public bool IsOpenToChoice => Day.CanCancel && (!Occurrence.IsCancelled || Closing == ClosingEffect.Cancelled);

    /// <summary>True if the organisation has cancelled it itself, so that it does not return with the house.</summary>
    public bool IsCalledOff => IsOwn && Occurrence is { IsCancelled: true, Cause: OccurrenceCause.CalledOff };
}

/// <summary>An organisation's day.</summary>
/// <param name="Entries">The programme, earliest first.</param>
/// <param name="Hours">When the house is open; empty if it is closed, and null if the site says to ring first.</param>
[GenerateSerializer, Immutable, Alias("todays-programme")]
public sealed partial record TodaysProgramme(ImmutableArray<ProgrammeEntry> Entries, ImmutableArray<TimeOfDay>? Hours)
{
    /// <summary>True if staff or a program have closed the house today.</summary>
    [Id(0)]
    public bool HasClosing { get; init; }

    /// <summary>The hours that would apply without that closing; null if the site would say to ring first.</summary>
    [Id(1)]
    public ImmutableArray<TimeOfDay>? HoursIfReopened { get; init; }

    /// <summary>The latest entry of the past week that lacks its figure; null for none.</summary>
    [Id(2)]
    public ProgrammeEntry? Uncounted { get; init; }

    /// <summary>On a day without entries, the next occurrence within about a year; null for none.</summary>
    [Id(3)]
    public Occurrence? Next { get; init; }
}
