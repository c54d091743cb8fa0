using System.Globalization;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Api.CalendarFeeds;

/// <summary>
/// Writes activities as an iCalendar file (RFC 5545, with the properties of RFC 7986). The same entries always give the
/// same bytes. There is no <c>ATTENDEE</c>, because participation is private, and no <c>ORGANIZER</c>, because a
/// subscribed entry is no invitation to answer. <c>METHOD</c> would need one. Ical.Net 5.2.4 is not used: it folds
/// lines within an emoji, and of an hour that occurs twice it takes the second, so activities would be an hour early.
/// </summary>
internal static class CalendarFile
{
    public static byte[] Write(CalendarHead head, IEnumerable<CalendarEntry> entries)
    {
        ContentLines lines = new();
        lines.Add("BEGIN", "VCALENDAR");
        AddCalendarProperties(head, lines);
        OsloTimes.AddTimeZoneDefinition(lines);
        foreach (var entry in entries)
        {
            Add(
                head.Restored is { } restored ? entry.WithSequenceRaisedByRestore(restored) : entry,
                lines,
                SiteWords.ForLanguage(head.Language)
            );
        }

        lines.Add("END", "VCALENDAR");
        return lines.ToUtf8Bytes();
    }

    /// <summary>Each <c>X-</c> property repeats the one of RFC 7986 before it, for older clients.</summary>
    private static void AddCalendarProperties(CalendarHead head, ContentLines lines)
    {
        lines.Add("VERSION", "2.0");
        lines.Add("PRODID", "-//Network backend//Calendars//NB");
        lines.Add("CALSCALE", "GREGORIAN");
        lines.AddText("NAME", head.Name, head.Language);
        lines.AddText("X-WR-CALNAME", head.Name);
        lines.Add("X-WR-TIMEZONE", OsloTimes.Zone);
        lines.Add("REFRESH-INTERVAL;VALUE=DURATION", FormatDuration(head.RefreshInterval));
        lines.Add("X-PUBLISHED-TTL", FormatDuration(head.RefreshInterval));
        lines.Add("SOURCE;VALUE=URI", ToAsciiUrl(head.Source));
    }

    private static void Add(CalendarEntry entry, ContentLines lines, SiteWords words)
    {
        lines.Add("BEGIN", "VEVENT");
        lines.AddText("UID", entry.Uid);
        // The time of the last change instead of the request, so that an unchanged entry keeps its bytes.
        lines.Add("DTSTAMP", OsloTimes.FormatUtc(entry.Modified));
        lines.Add("CREATED", OsloTimes.FormatUtc(entry.Created));
        lines.Add("LAST-MODIFIED", OsloTimes.FormatUtc(entry.Modified));
        lines.Add("SEQUENCE", entry.Sequence.ToString(CultureInfo.InvariantCulture));
        lines.Add("STATUS", IcalendarStatusOf(entry.Status));
        AddStartAndEnd(entry, lines);
        lines.AddText("SUMMARY", TitleWithStatus(entry, words), entry.Language);
        lines.AddTextIfAny("DESCRIPTION", entry.Description, entry.Language);
        lines.AddTextIfAny("LOCATION", entry.Place, entry.Language);
        if (entry.Url is { } url)
        {
            lines.Add("URL", ToAsciiUrl(url));
        }

        if (entry.Picture is { } picture)
        {
            lines.Add("IMAGE;VALUE=URI;DISPLAY=FULLSIZE;FMTTYPE=image/jpeg", ToAsciiUrl(picture)); // RFC 7986, section 5.10
        }

        lines.AddTextIfAny("CATEGORIES", entry.Kind);
        lines.Add("TRANSP", entry.IsWholeDays ? "TRANSPARENT" : "OPAQUE"); // a day to keep free still has room for other appointments
        lines.Add("END", "VEVENT");
    }

    /// <summary>The end must be later than the start (section 3.8.2.2), also after rounding to whole seconds.</summary>
    private static void AddStartAndEnd(CalendarEntry entry, ContentLines lines)
    {
        var form = entry.IsWholeDays ? OsloTimes.AllDayFormat : OsloTimes.TimeFormatFor(entry.Starts, entry.Ends);
        lines.Add("DTSTART" + form.Parameter, form.Write(entry.Starts));
        if (entry.Ends.ToUnixTimeSeconds() > entry.Starts.ToUnixTimeSeconds())
        {
            lines.Add("DTEND" + form.Parameter, form.Write(entry.Ends));
        }

        if (entry.InsteadOf is { } date)
        {
            lines.Add("RECURRENCE-ID" + form.Parameter, form.Write(date));
        }

        if (entry.Rule is { } rule)
        {
            lines.Add("RRULE", rule);
        }

        foreach (var missing in entry.Without)
        {
            lines.Add("EXDATE" + form.Parameter, form.Write(missing));
        }
    }

    /// <summary>
    /// iCalendar has no status for postponed events. Without a new date, the entry stays at its old time as cancelled.
    /// As tentative it would still block the evening in people's calendars, and if it were left out, some clients would
    /// keep showing it as confirmed. With a new date, the same UID with a higher SEQUENCE is treated as a move by all
    /// clients.
    /// </summary>
    private static string IcalendarStatusOf(CalendarStatus status) =>
        status switch
        {
            CalendarStatus.Tentative => "TENTATIVE",
            CalendarStatus.Confirmed => "CONFIRMED",
            CalendarStatus.Postponed or CalendarStatus.Cancelled => "CANCELLED",
            _ => throw new ArgumentOutOfRangeException(nameof(status), status, null),
        };

    /// <summary>Some clients show cancelled events like others, so the title contains the status too.</summary>
    private static string TitleWithStatus(CalendarEntry entry, SiteWords words) =>
        entry.Status switch
        {
            CalendarStatus.Postponed => $"{words["UTSATT", "UTSETT", "POSTPONED"]}: {entry.Title}",
            CalendarStatus.Cancelled => $"{words["AVLYST", "AVLYST", "CANCELLED"]}: {entry.Title}",
            _ => entry.Title,
        };

    /// <summary>
    /// The duration in a single unit, because section 3.3.6 does not allow hours and seconds without minutes.
    /// </summary>
    private static string FormatDuration(TimeSpan time)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(time, TimeSpan.FromSeconds(1));
        var seconds = (long)time.TotalSeconds;
        var invariant = CultureInfo.InvariantCulture;
        if (seconds % 3600 == 0)
        {
            return string.Create(invariant, $"PT{seconds / 3600}H");
        }

        if (seconds % 60 == 0)
        {
            return string.Create(invariant, $"PT{seconds / 60}M");
        }

        return string.Create(invariant, $"PT{seconds}S");
    }

    /// <summary>
    /// A URL in ASCII. Unlike texts, URLs are not escaped (section 3.3.13), so they must not contain line breaks.
    /// </summary>
    private static string ToAsciiUrl(string address) =>
        new Uri(address, UriKind.Absolute) is { Scheme: "https" or "http" } uri
            ? new UriBuilder(uri) { Host = uri.IdnHost }
                .Uri
                .AbsoluteUri
            : throw new UriFormatException($"A calendar has whole addresses of the web, not {address}");
}
