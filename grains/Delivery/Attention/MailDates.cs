using System.Globalization;
using NetworkBackend.Calendars;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Attention;

/// <summary>Dates in e-mails, in Norwegian local time. English names the month, because its readers disagree on what 3/4 is.</summary>
internal static class MailDates
{
    public static string Day(DateTimeOffset at, Phrases say) => Day(Oslo.DayOf(at), say);

    public static string Day(DateOnly day, Phrases say) =>
        day.ToString(say["d.M.yyyy", "d MMMM yyyy"], CultureInfo.InvariantCulture);

    public static string Time(DateTimeOffset at, Phrases say) =>
        $"{Day(at, say)} {Oslo.TimeOf(at).ToString(say["'kl.' H.mm", "'at' HH:mm"], CultureInfo.InvariantCulture)}";

    public static string Deadline(DateTimeOffset at, Phrases say)
    {
        var (day, hour) = WrittenDeadline.Of(Oslo.Local(at).DateTime);
        return hour is null ? Day(day, say) : Time(at, say);
    }

    public static string Span(DateTimeOffset starts, DateTimeOffset ends, Phrases say)
    {
        if (Oslo.DayOf(starts) != Oslo.DayOf(ends))
        {
            return $"{Time(starts, say)} – {Time(ends, say)}";
        }

        return $"{Time(starts, say)}–{Oslo.TimeOf(ends).ToString(say["H.mm", "HH:mm"], CultureInfo.InvariantCulture)}";
    }
}
