using System.Globalization;
using Ical.Net.CalendarComponents;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Formats.CalendarReading;

/// <summary>Reads the entries of a calendar that Outlook, Google, Apple or another program has published.</summary>
internal static class CalendarReader
{
    public const int MonthsAhead = 6;

    private const int KeyLength = 32;

    public static Refusal NotACalendar { get; } =
        new(RefusalKind.Invalid, "calendar.not_a_calendar", "The response is not a whole iCalendar file.");

    public static Refusal OnlyBusy { get; } =
        new(RefusalKind.Invalid, "calendar.only_busy", "The calendar hides its titles. Publish it with titles.");

    /// <summary>
    /// Returns one entry for each UID, also for those that have no date in the coming months. One that only says «Busy»
    /// is left out: the whole answer may hide its titles, so that does not prove it private.
    /// </summary>
    /// <exception cref="OperationCanceledException">The caller has cancelled.</exception>
    public static Outcome<ImmutableArray<PublishedEntry>> Read(
        ReadOnlySpan<byte> file,
        DateOnly today,
        CancellationToken cancellation
    )
    {
        if (CalendarLines.Split(file) is not { } lines)
        {
            return NotACalendar;
        }

        if (PrivateEntries.HideAllTitles(lines.Events))
        {
            return OnlyBusy;
        }

        CalendarZones zones = new(lines.Zones);
        var entries = ImmutableArray.CreateBuilder<PublishedEntry>();
        foreach (var blocks in lines.Events.GroupBy(KeyOf).Where(it => !PrivateEntries.IsOnlyBusy(it)))
        {
            cancellation.ThrowIfCancellationRequested();
            entries.Add(ReadEntry(blocks.Key, [.. blocks], zones, today));
        }

        return entries.ToImmutable();
    }

    private static PublishedEntry ReadEntry(string key, CalendarBlock[] blocks, CalendarZones zones, DateOnly today)
    {
        var masters = blocks.Where(it => !it.Has("RECURRENCE-ID")).ToList();
        var isPrivate =
            masters.Count > 0 ? masters.Exists(PrivateEntries.IsPrivate) : blocks.All(PrivateEntries.IsPrivate);
        if (isPrivate)
        {
            return new(key, EntryKind.Private);
        }

        if (blocks.All(it => IsSingleAndOver(it, today)))
        {
            return new(key, EntryKind.Readable);
        }

        try
        {
            var events = blocks.Select(it => Parse(PrivateEntries.AsCancelledIfPrivate(it), zones));
            return new EntryEvaluator(today).Evaluate(key, [.. events]);
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            // Ical.Net throws even plain exceptions. Their messages quote the calendar, so none is logged.
            var named = masters.FirstOrDefault() ?? blocks.First(it => !PrivateEntries.IsPrivate(it));
            var title = named.ValueOf("SUMMARY")?.Replace("\\", "", StringComparison.Ordinal);
            return new(key, EntryKind.Unreadable, EntryEvaluator.ToOneLine(title) ?? "");
        }
    }

    private static CalendarEvent Parse(CalendarBlock block, CalendarZones zones)
    {
        var lines = string.Join('\n', block.Lines.Select(zones.WithStandardName));
        return Ical.Net.Calendar.Load($"BEGIN:VCALENDAR\nBEGIN:VEVENT\n{lines}\nEND:VEVENT\nEND:VCALENDAR")!.Events[0]!;
    }

    /// <summary>Most of a large calendar is in the past, and its faults are no questions any more.</summary>
    private static bool IsSingleAndOver(CalendarBlock block, DateOnly today)
    {
        if (block.Has("RRULE") || block.Has("RDATE") || block.Has("DURATION"))
        {
            return false;
        }

        var end = (block.ValueOf("DTEND") ?? block.ValueOf("DTSTART") ?? "").Split(':')[^1].Split('T')[0];
        return DateOnly.TryParseExact(end, "yyyyMMdd", CultureInfo.InvariantCulture, DateTimeStyles.None, out var day)
            && day < today.AddDays(-1);
    }

    private static string KeyOf(CalendarBlock block) =>
        Digest.Of(block.ValueOf("UID") is { Length: > 0 } uid ? uid : string.Join('\n', block.Lines), KeyLength);
}
