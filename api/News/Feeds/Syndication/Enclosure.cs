using System.Globalization;
using NetworkBackend.Feeds.Syndication;
using NetworkBackend.Updates;
using NetworkBackend.Web.Materials;

namespace NetworkBackend.Api.Feeds.Syndication;

/// <summary>
/// A file that comes with an entry: the sound of a podcast, or a report. Links to pages with films are none.
/// </summary>
/// <param name="Url">The complete URL.</param>
/// <param name="Length">The size in bytes; null if it is unknown.</param>
/// <param name="Seconds">The length of sound or film.</param>
/// <param name="Title">The file name.</param>
internal sealed record Enclosure(string Url, string MediaType, long? Length, int? Seconds, string? Title)
{
    /// <summary>The size as RSS requires it: 0 if it is unknown.</summary>
    public string LengthOrZero => (Length ?? 0).ToString(CultureInfo.InvariantCulture);

    /// <summary>The files of an entry, sound first.</summary>
    public static ImmutableArray<Enclosure> AllOf(SyndicatedEntry entry, string site) =>
        [
            .. entry
                .Media.Where(it => it.MediaType is not null)
                .OrderByDescending(it => it.Kind == MediaKind.Sound)
                .Select(it => new Enclosure(it.Url, it.MediaType!, it.Length, it.Seconds, null)),
            .. entry.Files.Select(it => new Enclosure(
                site + FileUrls.LatestVersionPath(it),
                it.MediaType,
                it.Length,
                null,
                it.Name
            )),
        ];
}
