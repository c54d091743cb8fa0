using System.Globalization;
using NetworkBackend.Feeds.Syndication;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>
/// Parses the names of archives: a number, followed by the feed's version when content was last removed from the
/// archive.
/// </summary>
internal static class ArchiveName
{
    /// <summary>The number, if the name consists of nothing else; otherwise null.</summary>
    public static long? ParseNumber(string name) =>
        long.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var n) && name[0] != '0' ? n : null;

    public static ArchiveLink? Parse(string name)
    {
        if (
            name.Split('-') is not [var first, var second]
            || !long.TryParse(first, NumberStyles.None, CultureInfo.InvariantCulture, out var number)
            || !long.TryParse(second, NumberStyles.None, CultureInfo.InvariantCulture, out var cleared)
        )
        {
            return null;
        }

        var isCanonical = name == string.Create(CultureInfo.InvariantCulture, $"{number}-{cleared}");
        return isCanonical ? new(number, cleared) : null;
    }
}
