using System.Collections.Immutable;
using System.Text.RegularExpressions;
using NetworkBackend.Html.Converting;
using NetworkBackend.Sources.Reading;
using NetworkBackend.Sources.Recognising;
using NetworkBackend.Updates;

namespace NetworkBackend.Sources.Cleaning;

/// <summary>Converts the items of a feed to safe texts. Pure; never throws.</summary>
internal static partial class FeedCleaner
{
    /// <summary>If this many items have the same date, to the second, the date is not their publication.</summary>
    private const int TooManyAtOnce = 3;

    /// <param name="feed">The parsed feed.</param>
    /// <param name="centre">The centre's name, for the titles of pictures without a text.</param>
    /// <param name="language">The language of generated titles, unless the feed has one.</param>
    public static CleanFeed Clean(ParsedFeed feed, string centre, string language)
    {
        // Atom requires only the time of the last change
        feed = feed with { Items = [.. feed.Items.Select(it => it with { Published = it.Published ?? it.Updated })] };
        var shared = HasSharedDates(feed);
        var cleaned = feed
            .Items.Select(it => Clean(shared ? it with { Published = null } : it, centre, language))
            .ToImmutableArray();
        return new(
            [.. cleaned.Select(it => it.Item).OfType<CleanItem>()],
            [.. cleaned.Select(it => it.Dropped).OfType<Dropped>()],
            shared
        );
    }

    private static bool HasSharedDates(ParsedFeed feed)
    {
        DateTimeOffset[] dates = [.. feed.Items.Select(it => it.Published?.Instant).OfType<DateTimeOffset>()];
        return dates.Length > 1
            && dates.Distinct().Count() == 1
            && (dates.Length >= TooManyAtOnce || dates[0] == feed.Written);
    }

    private static (CleanItem? Item, Dropped? Dropped) Clean(FeedItem item, string centre, string language)
    {
        var at = Uri.TryCreate(item.Base, UriKind.Absolute, out var given) ? given : null;
        var text = CleanText.Of(item.Content, at, item.Address);
        if (text.IsEmpty)
        {
            var summary = CleanText.Of(item.Summary, at, item.Address);
            text = summary with
            {
                Pictures = [.. text.Pictures, .. summary.Pictures],
                Descriptions = [.. text.Descriptions, .. summary.Descriptions],
                Players = [.. text.Players, .. summary.Players],
            };
        }

        var pictures = text
            .Pictures.Concat(item.Media.Where(Enclosures.IsPicture).Select(it => it.Address))
            .Distinct()
            .ToImmutableArray();
        var link = Links.Clean(item.Address);
        if (Boilerplate.IsPlaceholder(text.Plain))
        {
            return (null, new(link, DropCodes.Placeholder));
        }

        var plain = text.IsEmpty ? string.Join('\n', text.Descriptions.Select(it => it.Plain)) : text.Plain;
        var title = Titles.Of(item.Title, plain, HasMadeTitle(item));
        if (title is null && !pictures.IsEmpty)
        {
            title = Titles.OfPictures(centre, item.Published?.Instant, item.Language ?? language);
        }

        var media = Media(item);
        var files = item.Media.Concat(text.Players).ExceptBy(media.Select(it => it.Url), it => it.Address);
        if (title is null)
        {
            return (null, new(link, DropCodes.Empty));
        }

        return (
            new(
                Id: item.Id,
                Title: title,
                Body: Enclosures.AppendLinks(text.WithDescriptions(title), files),
                Plain: text.Plain,
                Link: link,
                Published: item.Published?.Instant,
                Language: item.Language,
                Authors: item.Authors,
                Pictures: pictures,
                Digest: ReadItems.DigestOf(item)
            )
            {
                Media = media,
            },
            null
        );
    }

    /// <summary>The sound and films of a podcast, at most as many as an update can have.</summary>
    private static ImmutableArray<MediaLink> Media(FeedItem item)
    {
        var links =
            from file in item.Media
            let kind = file.Type?.Split('/')[0].ToLowerInvariant()
            where
                kind is "audio" or "video"
                && file.Address.Length <= MediaLink.LongestUrl
                && file.Type!.Length <= MediaLink.LongestType
            select new MediaLink(
                kind == "audio" ? MediaKind.Sound : MediaKind.Film,
                file.Address,
                file.Seconds,
                null,
                file.Type,
                file.Length is > 0 ? file.Length : null
            );
        return [.. links.Take(MediaLink.Most)];
    }

    /// <summary>True if a program generated the title: posts in social media have none. Elsewhere people write titles.</summary>
    private static bool HasMadeTitle(FeedItem item) =>
        new[] { item.Address, item.Id }.Any(it =>
            Uri.TryCreate(it, UriKind.Absolute, out var uri) && PostsWithoutTitles().IsMatch(uri.Host)
        )
        || new[] { item.Content, item.Summary }.Any(it =>
            it?.Contains("fetchrss", StringComparison.OrdinalIgnoreCase) == true
        );

    [GeneratedRegex(
        @"(?:^|\.)(?:facebook\.com|fb\.(?:com|me|watch)|instagram\.com|threads\.(?:net|com)|fetchrss\.[a-z]+)$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex PostsWithoutTitles();
}
