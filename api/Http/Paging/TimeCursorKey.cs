using System.Globalization;
using NetworkBackend.Ids;

namespace NetworkBackend.Api.Http.Paging;

/// <summary>The cursor key of lists in order of time: a time and an id.</summary>
internal static class TimeCursorKey
{
    public static string Format(DateTimeOffset time, string id) =>
        string.Create(CultureInfo.InvariantCulture, $"{time.UtcTicks} {id}");

    /// <summary>Null if the key is invalid.</summary>
    public static (DateTimeOffset Time, TId Id)? Parse<TId>(string? key)
        where TId : struct, IId<TId>
    {
        if (key?.Split(' ') is not [var ticks, var text] || !TId.TryFrom(text, out var id))
        {
            return null;
        }

        var isTime =
            long.TryParse(ticks, NumberStyles.None, CultureInfo.InvariantCulture, out var utc)
            && utc <= DateTimeOffset.MaxValue.UtcTicks;
        return isTime ? (new DateTimeOffset(utc, TimeSpan.Zero), id) : null;
    }
}
