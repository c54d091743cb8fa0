using System.Text.RegularExpressions;
using AngleSharp.Dom;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Html.Converting;

namespace NetworkBackend.Formats.FeedParsing.Cleaning;

/// <summary>Keeps the files and players of an item, which a text cannot contain, as links.</summary>
internal static partial class Enclosures
{
    private const int MaxPlayers = 100;

    /// <summary>True for a picture, also if only its name says so.</summary>
    public static bool IsPicture(FeedMedia file) =>
        file.IsImage
        || (file.MediaType is null or "" or "application/octet-stream" && PictureNamePattern().IsMatch(file.Url));

    /// <summary>The sound and films that play within a text.</summary>
    public static ImmutableArray<FeedMedia> FindEmbeddedMedia(IElement body, Uri? baseUrl) =>
        [
            .. FindPlayers(body, baseUrl, includesAllFrames: false)
                .Select(it => new FeedMedia(it.Url, MediaType: null, Length: null, IsImage: false, Title: null)),
        ];

    /// <summary>The elements that play sound or film, each with the address to link to.</summary>
    /// <param name="includesAllFrames">
    /// True to count forms and maps too. In a feed, other frames are advertisements and trackers as often as not.
    /// </param>
    public static ImmutableArray<(IElement Element, string Url)> FindPlayers(
        IElement body,
        Uri? baseUrl,
        bool includesAllFrames
    ) =>
        [
            .. from player in body.QuerySelectorAll("audio, video, iframe").Take(MaxPlayers)
            where !player.GetInclusiveAncestors().OfType<IElement>().Any(HtmlStyle.IsHidden)
            let address = SourceUrlOf(player, baseUrl)
            where address is not null && LinkCleaner.IsWebUrl(address)
            let isPlayer = player.LocalName != "iframe" || PlayerHostPattern().IsMatch(address.Host)
            where isPlayer || (includesAllFrames && IsVisibleFrame(player))
            select (player, YouTubePlayerPattern().Replace(address.AbsoluteUri, "https://www.youtube.com/watch?v=$1")),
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

    /// <summary>The name of the file at an address, or else the address.</summary>
    public static string FileNameOf(string address)
    {
        var name = Uri.TryCreate(address, UriKind.Absolute, out var absolute)
            ? Uri.UnescapeDataString(absolute.Segments[^1])
            : "";
        return Path.HasExtension(name) && !name.Any(char.IsControl) ? name : address;
    }

    /// <summary>WordPress's frame for another site's post stands beside a link to that post.</summary>
    private static bool IsVisibleFrame(IElement frame) =>
        frame.GetAttribute("width") is not ("0" or "1")
        && frame.GetAttribute("height") is not ("0" or "1")
        && !frame.ClassList.Contains("wp-embedded-content");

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
