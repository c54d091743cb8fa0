using System.Globalization;
using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Notifications;

/// <summary>
/// Dates in e-mails, in Norwegian local time. English names the month, because its readers disagree on what 3/4 is.
/// </summary>
internal static class MailDates
{
    public static string FormatDay(DateTimeOffset at, PhraseSelector say) => FormatDay(Oslo.DayOf(at), say);

    public static string FormatDay(DateOnly day, PhraseSelector say) =>
        day.ToString(say["d.M.yyyy", "d MMMM yyyy"], CultureInfo.InvariantCulture);

    public static string FormatTime(DateTimeOffset at, PhraseSelector say) =>
        $"{FormatDay(at, say)} {Oslo.TimeOf(at).ToString(say["'kl.' H.mm", "'at' HH:mm"], CultureInfo.InvariantCulture)}";

    /// <summary>For a time at which people must come, because a weekday is easier to remember than a date.</summary>
    public static string FormatWeekday(DateTimeOffset at, PhraseSelector say) =>
        Oslo.DayOf(at).DayOfWeek switch
        {
            DayOfWeek.Monday => say["mandag", "måndag", "Monday"],
            DayOfWeek.Tuesday => say["tirsdag", "tysdag", "Tuesday"],
            DayOfWeek.Wednesday => say["onsdag", "Wednesday"],
            DayOfWeek.Thursday => say["torsdag", "Thursday"],
            DayOfWeek.Friday => say["fredag", "Friday"],
            DayOfWeek.Saturday => say["lørdag", "laurdag", "Saturday"],
            _ => say["søndag", "Sunday"],
        };

    public static string FormatDeadline(DateTimeOffset at, PhraseSelector say)
    {
        var (day, hour) = WrittenDeadline.Of(Oslo.ToLocalTime(at).DateTime);
        return hour is null ? FormatDay(day, say) : FormatTime(at, say);
    }

    public static string FormatSpan(DateTimeOffset starts, DateTimeOffset ends, PhraseSelector say)
    {
        if (Oslo.DayOf(starts) != Oslo.DayOf(ends))
        {
            return $"{FormatTime(starts, say)} – {FormatTime(ends, say)}";
        }

        return $"{FormatTime(starts, say)}–{Oslo.TimeOf(ends).ToString(say["H.mm", "HH:mm"], CultureInfo.InvariantCulture)}";
    }
}
