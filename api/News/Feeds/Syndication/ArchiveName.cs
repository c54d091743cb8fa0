using System.Globalization;
using NetworkBackend.Feeds.Syndication;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>Parses the names of archives: a number, followed by the feed's version when content was last removed from the archive.</summary>
internal static class ArchiveName
{
    /// <summary>The number, if the name consists of nothing else; otherwise null.</summary>
    public static long? ReadNumber(string name) =>
        long.TryParse(name, NumberStyles.None, CultureInfo.InvariantCulture, out var n) && name[0] != '0' ? n : null;

    public static ArchiveLink? Read(string name) =>
        name.Split('-') is [var number, var cleared]
        && long.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var n)
        && long.TryParse(cleared, NumberStyles.None, CultureInfo.InvariantCulture, out var c)
        && name == string.Create(CultureInfo.InvariantCulture, $"{n}-{c}")
            ? new(n, c)
            : null;
}
