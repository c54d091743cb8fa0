using System.Text.Json.Serialization;

namespace NetworkBackend.ExternalCalendars;

/// <summary>
/// The events of a centre's calendar. Their names are stored in the event log and never change. They have neither its
/// address nor any of its texts, and single polls are not events.
/// </summary>
[JsonDerivedType(typeof(CalendarFollowed), "calendar.followed")]
[JsonDerivedType(typeof(CalendarStopped), "calendar.stopped")]
[JsonDerivedType(typeof(CalendarItemLinked), "calendar.item_linked")]
[JsonDerivedType(typeof(CalendarItemReleased), "calendar.item_released")]
[JsonDerivedType(typeof(CalendarEntriesDeclined), "calendar.entries_declined")]
internal abstract record ExternalCalendarEvent;

/// <summary>The centre has entered an address: its first, or another one.</summary>
internal sealed record CalendarFollowed : ExternalCalendarEvent;

internal sealed record CalendarStopped : ExternalCalendarEvent;

/// <summary>An item follows an entry. This replaces the item's earlier link.</summary>
internal sealed record CalendarItemLinked(CalendarLink Link) : ExternalCalendarEvent;

internal sealed record CalendarItemReleased(string Item) : ExternalCalendarEvent;

/// <summary>These are now all the entries that staff have left unticked.</summary>
internal sealed record CalendarEntriesDeclined(ImmutableArray<string> Keys) : ExternalCalendarEvent;
