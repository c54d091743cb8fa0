using NetworkBackend.Agendas;
using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.ExternalCalendars;

/// <summary>How a row of a calendar's preview relates to the programme.</summary>
public enum CalendarRowKind
{
    /// <summary>An entry that is not in the programme. A tick publishes it.</summary>
    New,

    /// <summary>An entry with the name of an existing item. A tick lets that item follow the entry.</summary>
    Existing,

    /// <summary>A followed entry with a change that waits for staff.</summary>
    Changed,

    /// <summary>A followed entry that the calendar no longer has. A tick ends its item.</summary>
    Missing,

    /// <summary>
    /// A followed entry that has turned private, and whose item has sign-ups or was held. The item has left all public
    /// lists, and a tick ends it.
    /// </summary>
    Private,

    /// <summary>A followed entry for which nothing waits.</summary>
    Unchanged,

    /// <summary>An entry whose times cannot be read. It cannot be ticked.</summary>
    Unreadable,
}

/// <summary>The start and end of a date, in Norwegian local time.</summary>
/// <param name="Ends">The end; for whole days, the midnight after the last one.</param>
/// <param name="IsWholeDays">True if it has no times of day.</param>
[GenerateSerializer, Immutable, Alias("calendar-span")]
public sealed partial record CalendarSpan(DateTime Starts, DateTime Ends, bool IsWholeDays);

/// <summary>What a calendar can say about an item, as the calendar or the programme has it.</summary>
/// <param name="Place">The place; null for none.</param>
[GenerateSerializer, Immutable, Alias("calendar-facts")]
public sealed partial record CalendarFacts(string Title, string? Place)
{
    /// <summary>The times of an offering; null for activities.</summary>
    [Id(0)]
    public WeeklyTimes? Week { get; init; }

    /// <summary>The dates of activities, earliest first.</summary>
    [Id(1)]
    public ImmutableArray<CalendarSpan> Dates { get; init; } = [];

    /// <summary>True if it has ended or is cancelled.</summary>
    [Id(2)]
    public bool IsOff { get; init; }

    /// <summary>The lines about an offering's single dates, earliest first.</summary>
    [Id(3)]
    public ImmutableArray<DateNote> Notes { get; init; } = [];
}

/// <summary>One line of a calendar's preview.</summary>
/// <param name="Kind">How it relates to the programme.</param>
/// <param name="InProgramme">The existing item; null for none.</param>
/// <param name="InCalendar">What the calendar says, with the single dates of staff that stay; null if it says nothing.</param>
[GenerateSerializer, Immutable, Alias("calendar-row")]
public sealed partial record CalendarRow(CalendarRowKind Kind, CalendarFacts? InProgramme, CalendarFacts? InCalendar)
{
    /// <summary>Names the row with its content. It changes when the calendar or the item does.</summary>
    [Id(0)]
    public string Id { get; init; } = "";

    /// <summary>What a tick changes in an existing item.</summary>
    [Id(1)]
    public ImmutableArray<ProgrammeField> Fields { get; init; } = [];

    /// <summary>True if staff have left it unticked before, so that nobody is asked again.</summary>
    [Id(2)]
    public bool IsDeclined { get; init; }

    /// <summary>True if somebody has a seat, or waits for one, on a coming date.</summary>
    [Id(3)]
    public bool HasSignUps { get; init; }

    /// <summary>The number of an activity's seats that are taken, offered or waited for.</summary>
    [Id(4)]
    public int SignUps { get; init; }

    /// <summary>True if the centre has another item with this name, which stays beside a new one.</summary>
    [Id(5)]
    public bool HasNamesake { get; init; }

    /// <summary>True if a tick would publish a place for an item that withholds its address.</summary>
    [Id(6)]
    public bool MayRevealPlace { get; init; }

    /// <summary>True if the item differs in a way that only its own form can change, such as a course's days.</summary>
    [Id(7)]
    public bool NeedsOwnForm { get; init; }

    /// <summary>Its <see cref="PlaceToPublish"/>, if nobody has said whether that is in the house.</summary>
    [Id(8)]
    public string? UnknownPlace { get; init; }

    /// <summary>True if its times change because one of the offering's several series is missing.</summary>
    [Id(9)]
    public bool LacksSeries { get; init; }

    /// <summary>
    /// True if people have signed up for a time that the calendar has moved or cancelled. Its row starts unticked, so
    /// leaving it so is no answer.
    /// </summary>
    public bool WaitsUntilTicked =>
        Kind == CalendarRowKind.Changed
        && HasSignUps
        && Fields.Any(it => it is ProgrammeField.Times or ProgrammeField.Dates or ProgrammeField.State);

    /// <summary>True if staff have not answered it yet.</summary>
    public bool WaitsForStaff => Kind != CalendarRowKind.Unchanged && !IsDeclined;

    /// <summary>The item's title, or else the entry's.</summary>
    public string Title => (InProgramme ?? InCalendar)!.Title;

    /// <summary>The place that a tick publishes; null for none.</summary>
    public string? PlaceToPublish =>
        Kind == CalendarRowKind.New || Fields.Contains(ProgrammeField.Place) ? InCalendar!.Place : null;
}

/// <summary>A centre's calendar, compared with its programme.</summary>
/// <param name="IsFollowed">False if the centre follows no calendar.</param>
/// <param name="Rows">The rows; empty if the calendar could not be read.</param>
[GenerateSerializer, Immutable, Alias("calendar-preview")]
public sealed partial record CalendarPreview(bool IsFollowed, ImmutableArray<CalendarRow> Rows)
{
    [Id(0)]
    public DateTimeOffset? LastRead { get; init; }

    /// <summary>Why it cannot be read now; null if it can.</summary>
    [Id(1)]
    public Refusal? Failure { get; init; }
}

/// <summary>Where a place of the calendar is.</summary>
/// <param name="Name">The place, as the calendar has it.</param>
/// <param name="IsInHouse">True if it is in the centre's house.</param>
/// <param name="Address">Its address if it is elsewhere.</param>
[GenerateSerializer, Immutable, Alias("calendar-place")]
public sealed partial record CalendarPlace(string Name, bool IsInHouse, string? Address);

/// <summary>What staff have answered in a preview.</summary>
/// <param name="Shown">The ids of the rows that they saw.</param>
/// <param name="Ticked">The ids of those that they ticked.</param>
/// <param name="Places">Each <see cref="CalendarRow.UnknownPlace"/> of the ticked rows.</param>
[GenerateSerializer, Immutable, Alias("calendar-answers")]
public sealed partial record CalendarAnswers(
    ImmutableArray<string> Shown,
    ImmutableArray<string> Ticked,
    ImmutableArray<CalendarPlace> Places
);

/// <summary>A row that could not be saved.</summary>
/// <param name="Refusal">The reason.</param>
[GenerateSerializer, Immutable, Alias("refused-calendar-row")]
public sealed partial record RefusedCalendarRow(string Title, Refusal Refusal);
