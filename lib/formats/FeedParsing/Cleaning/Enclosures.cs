using System.Text.RegularExpressions;
using AngleSharp.Dom;
using NetworkBackend.Html.Converting;
using NetworkBackend.Sources.Reading;

namespace NetworkBackend.Sources.Cleaning;

/// <summary>Keeps the files and players of an item, which a text cannot contain, as links.</summary>
internal static partial class Enclosures
{
    private const int MaxPlayers = 100;

    /// <summary>True for a picture, also if only its name says so.</summary>
    public static bool IsPicture(FeedMedia file) =>
        file.IsImage
        || (file.MediaType is null or "" or "application/octet-stream" && PictureNamePattern().IsMatch(file.Url));

    /// <summary>
    /// The sound and films that play within a text. Other frames are advertisements and trackers as often as not.
    /// </summary>
    public static ImmutableArray<FeedMedia> FindEmbeddedMedia(INode body, Uri? baseUrl) =>
        [
            .. from player in ((IParentNode)body).QuerySelectorAll("audio, video, iframe").Take(MaxPlayers)
            where !player.GetInclusiveAncestors().OfType<IElement>().Any(HtmlStyle.IsHidden)
            let address = SourceUrlOf(player, baseUrl)
            where address is not null && LinkCleaner.IsWebUrl(address)
            where player.LocalName != "iframe" || PlayerHostPattern().IsMatch(address.Host)
            select new FeedMedia(
                YouTubePlayerPattern().Replace(address.AbsoluteUri, "https://www.youtube.com/watch?v=$1"),
                MediaType: null,
                Length: null,
                IsImage: false,
                Title: null
            ),
        ];

    /// <summary>Adds a link below a text for each file that it does not link to yet, as far as there is room.</summary>
    public static string AppendLinks(string markdown, IEnumerable<FeedMedia> files)
    {
        // YouTube's feeds name a player that no browser has any more.
        foreach (var file in files.Where(it => !IsPicture(it) && it.MediaType != "application/x-shockwave-flash"))
        {
            if (
                LinkCleaner.RemoveTracking(file.Url) is not { } address
                || markdown.Contains($"<{address}>", StringComparison.Ordinal)
            )
            {
                continue;
            }

            var name = file.Title ?? FileNameOf(address);
            var link = MarkdownSyntax.FormatLink(MarkdownSyntax.Escape(name), name, address);
            if (markdown.Length + link.Length + 2 <= CleanText.MaxBodyLength)
            {
                markdown = markdown.Length == 0 ? link : $"{markdown}\n\n{link}";
            }
        }

        return markdown;
    }

    private static string FileNameOf(string address)
    {
        var name = Uri.TryCreate(address, UriKind.Absolute, out var absolute)
            ? Uri.UnescapeDataString(absolute.Segments[^1])
            : "";
        return Path.HasExtension(name) && !name.Any(char.IsControl) ? name : address;
    }

    private static Uri? SourceUrlOf(IElement player, Uri? baseUrl)
    {
        var source = player.GetAttribute("data-src")
            ?? player.GetAttribute("src")
            ?? player.QuerySelector("source")?.GetAttribute("src");
        return !string.IsNullOrWhiteSpace(source) && Uri.TryCreate(baseUrl, source, out var address) ? address : null;
    }

    [GeneratedRegex(@"\.(?:jpe?g|png|gif|webp)(?:\?|$)", RegexOptions.IgnoreCase)]
    private static partial Regex PictureNamePattern();

    [GeneratedRegex(@"(?:^|\.)(?:youtube|youtube-nocookie|vimeo|spotify|soundcloud)\.com$")]
    private static partial Regex PlayerHostPattern();

    [GeneratedRegex(@"^https?://(?:www\.)?youtube(?:-nocookie)?\.com/embed/(?!videoseries)([\w-]+).*$")]
    private static partial Regex YouTubePlayerPattern();
}
