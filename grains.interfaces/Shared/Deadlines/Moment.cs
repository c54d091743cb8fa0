using System.Diagnostics.CodeAnalysis;
using System.Globalization;

namespace NetworkBackend.Deadlines;

/// <summary>
/// A time as entered: an instant, or a local time in Norway, which can be ambiguous or missing around a clock change.
/// Exactly one of the two is set.
/// </summary>
/// <param name="Instant">The time, if it was given with an offset.</param>
/// <param name="Local">The local time in Europe/Oslo, if it was given without an offset.</param>
[GenerateSerializer, Immutable, Alias("moment")]
public sealed partial record Moment(DateTimeOffset? Instant, DateTime? Local)
{
    /// <summary>
    /// Parses an RFC 3339 <c>date-time</c>. The offset, seconds and fractions are optional; fractions are truncated to
    /// microseconds, the databases' precision.
    /// </summary>
    public static bool TryParse(string? text, [NotNullWhen(true)] out Moment? moment)
    {
        moment = null;
        if (text is null || !(text.Length > 10 && text[10] == 'T'))
        {
            return false;
        }

        var culture = CultureInfo.InvariantCulture;
        var hasOffset = text.EndsWith('Z') || text[11..].AsSpan().IndexOfAny('+', '-') >= 0;
        if (
            hasOffset
            && DateTimeOffset.TryParseExact(text, FormatsWithOffset("K"), culture, DateTimeStyles.None, out var instant)
        )
        {
            moment = new(instant.ToUniversalTime().AddTicks(-(instant.Ticks % TimeSpan.TicksPerMicrosecond)), null);
        }
        else if (
            !hasOffset
            && DateTime.TryParseExact(text, FormatsWithOffset(""), culture, DateTimeStyles.None, out var local)
        )
        {
            moment = new(null, local.AddTicks(-(local.Ticks % TimeSpan.TicksPerMicrosecond)));
        }

        // Time zone conversion would overflow near the limits of DateTime.
        var year = moment?.Instant?.Year ?? moment?.Local?.Year;
        if (year is null or < 1900 or >= 9000)
        {
            moment = null;
        }

        return moment is not null;
    }

    private static string[] FormatsWithOffset(string offset) =>
        [$"yyyy-MM-ddTHH:mm{offset}", $"yyyy-MM-ddTHH:mm:ss{offset}", $"yyyy-MM-ddTHH:mm:ss.FFFFFFF{offset}"];
}
