using System.Text.RegularExpressions;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Formats.FeedParsing.Recognising;
using NetworkBackend.Html.Converting;
using NetworkBackend.Updates;

namespace NetworkBackend.Formats.FeedParsing.Cleaning;

/// <summary>Converts the items of a feed to safe texts. Pure; never throws.</summary>
internal static partial class FeedCleaner
{
    /// <summary>If this many items have the same date, to the second, the date is not their publication.</summary>
    private const int TooManyAtOnce = 3;

    /// <summary>Enough for the photos of an update, among icons and repetitions.</summary>
    private const int MaxFigures = 100;

    /// <param name="feed">The parsed feed.</param>
    /// <param name="centre">The centre's name, for the titles of pictures without a text.</param>
    /// <param name="language">The language of generated titles, unless the feed has one.</param>
    public static CleanFeed Clean(ParsedFeed feed, string centre, string language)
    {
        // Atom requires only the time of the last change
        feed = feed with { Items = [.. feed.Items.Select(it => it with { Published = it.Published ?? it.Updated })] };
        var shared = AreAllItemDatesEqual(feed);
        var cleaned = feed
            .Items.Select(it => Clean(shared ? it with { Published = null } : it, centre, language, isWholePost: false))
            .ToImmutableArray();
        return new(
            [.. cleaned.Select(it => it.Item).OfType<CleanItem>()],
            [.. cleaned.Select(it => it.Dropped).OfType<DroppedFeedItem>()],
            shared
        );
    }

    /// <summary>Cleans a post from WordPress's API; null if it is empty.</summary>
    /// <param name="isWholePost">False for its summary.</param>
    public static CleanItem? CleanPost(FeedItem post, string centre, string language, bool isWholePost) =>
        Clean(post, centre, language, isWholePost).Item;

    private static bool AreAllItemDatesEqual(ParsedFeed feed)
    {
        DateTimeOffset[] dates = [.. feed.Items.Select(it => it.Published?.Instant).OfType<DateTimeOffset>()];
        return dates.Length > 1
            && dates.Distinct().Count() == 1
            && (dates.Length >= TooManyAtOnce || dates[0] == feed.GeneratedAt);
    }

    private static (CleanItem? Item, DroppedFeedItem? Dropped) Clean(
        FeedItem original,
        string centre,
        string language,
        bool isWholePost
    )
    {
        var item = VisiblePost.RemoveHiddenParts(original);
        var baseUrl = Uri.TryCreate(item.BaseUrl, UriKind.Absolute, out var given) ? given : null;
        var text = CleanText.FromHtml(item.ContentHtml, baseUrl, item.Url);
        var html = text.IsEmpty ? $"{item.ContentHtml}{item.SummaryHtml}" : item.ContentHtml!;
        if (text.IsEmpty)
        {
            var summary = CleanText.FromHtml(item.SummaryHtml, baseUrl, item.Url);
            text = summary with
            {
                PictureUrls = [.. text.PictureUrls, .. summary.PictureUrls],
                PictureDescriptions = [.. text.PictureDescriptions, .. summary.PictureDescriptions],
                EmbeddedMedia = [.. text.EmbeddedMedia, .. summary.EmbeddedMedia],
            };
        }

        var pictures = text
            .PictureUrls.Concat(item.Media.Where(Enclosures.IsPicture).Select(it => it.Url))
            .Distinct()
            .ToImmutableArray();
        var link = LinkCleaner.RemoveTracking(item.Url);
        if (UnavailableContentNotice.IsAllOf(text.Plain))
        {
            return (null, new(link, DropCodes.Placeholder));
        }

        var plain = text.IsEmpty ? string.Join('\n', text.PictureDescriptions.Select(it => it.Plain)) : text.Plain;
        var title = FeedItemTitles.ChooseTitle(item.Title, plain, HasGeneratedTitle(item));
        if (title is null && !pictures.IsEmpty)
        {
            title = FeedItemTitles.TitleForPictureOnlyItem(centre, item.Published?.Instant, item.Language ?? language);
        }

        var media = MediaLinksOf(item);
        var files = item
            .Media.Concat(text.EmbeddedMedia)
            .ExceptBy(media.Select(it => it.Url), it => TypedLinks.RemoveReaders(it.Url));
        if (title is null)
        {
            return (null, new(link, DropCodes.Empty));
        }

        PostLayout layout = new(HasGeneratedTitle(item) ? null : item.Title, link, baseUrl)
        {
            IsWholePost = isWholePost,
            PlayedUrls = [.. media.Select(it => it.Url)],
        };
        var arranged = layout.MayChange(html, text) ? CleanText.FromHtml(html, baseUrl, item.Url, layout) : text;

        // The keys of an item come from its plain text, so that stays as it was, and without the mark.
        var markdown = text.IsExcerpt ? ExcerptMark.AppendTo(arranged.Markdown) : arranged.Markdown;
        var figures = FiguresOf(html, baseUrl, arranged);
        var body = (text.IsEmpty ? arranged : arranged.WithLinkedAltTextsOnly()) with { Markdown = markdown };
        return (
            new(
                Id: item.Id,
                Title: TypedLinks.RemoveReaders(HeadlineOf(item, title, plain)),
                MarkdownBody: Enclosures.AppendLinks(body.MarkdownWithAltTexts(title), files),
                PlainBody: text.Plain,
                Url: link,
                Published: item.Published?.Instant,
                Language: item.Language,
                AuthorNames: item.AuthorNames,
                PictureUrls: pictures,
                OriginalItemDigest: PolledItemDigests.OriginalDigestOf(original)
            )
            {
                KeyTitle = TypedLinks.RemoveReaders(title),
                PhotoUrls = PhotoUrlsOf(item, figures),
                MediaLinks = media,
                IsProtected = IsBehindPassword(item, text.Plain),
                Figures = figures,
                IsSummary = text.IsExcerpt || item is { ContentHtml: null, SummaryHtml: not null },
            },
            null
        );
    }

    /// <summary>A generated title is a whole sentence of the centre's own words.</summary>
    private static string HeadlineOf(FeedItem item, string title, string plain)
    {
        if (!HasGeneratedTitle(item))
        {
            return title;
        }

        var ownWords = UnavailableContentNotice.RemoveFrom(plain);
        var ownTitle = UnavailableContentNotice.RemoveFrom(title);
        var headline = ownTitle == title ? title : FeedItemTitles.ChooseTitle(given: null, ownWords, isMade: true);
        return FeedItemTitles.CompleteSentence(headline ?? title, ownWords);
    }

    /// <summary>An attached picture usually repeats one in the text, and one without a type is a preview.</summary>
    private static ImmutableArray<string> PhotoUrlsOf(FeedItem item, ImmutableArray<HtmlFigure> figures) =>
        figures.IsEmpty
            ? [.. item.Media.Where(it => it is { IsImage: true, MediaType: not null }).Select(it => it.Url)]
            : [.. figures.Where(it => !it.IsIcon).Select(it => it.Url)];

    /// <summary>The pictures that readers see. A caption that is too long has stayed in the text.</summary>
    private static ImmutableArray<HtmlFigure> FiguresOf(string html, Uri? baseUrl, CleanText text)
    {
        if (text.PictureUrls.IsEmpty)
        {
            return [];
        }

        var beginning = html[..Math.Min(html.Length, CleanText.MaxHtmlLength)];
        return
        [
            .. from figure in HtmlFigures.FindAllIn(beginning, baseUrl, MaxFigures)
            where text.PictureUrls.Contains(figure.Url)
            select figure.Caption?.Length > UpdatePictureLimits.Caption ? figure with { Caption = null } : figure,
        ];
    }

    /// <summary>WordPress sends its form for the password, or only a notice in a feed of excerpts.</summary>
    private static bool IsBehindPassword(FeedItem item, string plain) =>
        PasswordFieldPattern().IsMatch($"{item.ContentHtml}{item.SummaryHtml}")
        || (ProtectedTitlePattern().IsMatch(item.Title ?? "") && ProtectedNoticePattern().IsMatch(plain));

    /// <summary>The sound and films of a podcast, at most as many as an update can have.</summary>
    private static ImmutableArray<MediaLink> MediaLinksOf(FeedItem item)
    {
        var links =
            from file in item.Media
            let kind = file.MediaType?.Split('/')[0].ToLowerInvariant()
            where
                kind is "audio" or "video"
                && file.Url.Length <= MediaLink.LongestUrl
                && file.MediaType!.Length <= MediaLink.LongestType
            select new MediaLink(
                kind == "audio" ? MediaKind.Sound : MediaKind.Film,
                TypedLinks.RemoveReaders(file.Url),
                file.DurationInSeconds,
                null,
                file.MediaType,
                file.Length is > 0 ? file.Length : null
            );
        return [.. links.Take(MediaLink.Most)];
    }

    /// <summary>
    /// True if a program generated the title: posts in social media have none. Elsewhere people write titles.
    /// </summary>
    private static bool HasGeneratedTitle(FeedItem item) =>
        new[] { item.Url, item.Id }.Any(it =>
            Uri.TryCreate(it, UriKind.Absolute, out var uri) && SocialMediaPostUrlPattern().IsMatch(uri.Host)
        )
        || new[] { item.ContentHtml, item.SummaryHtml }.Any(it =>
            it?.Contains("fetchrss", StringComparison.OrdinalIgnoreCase) == true
        );

    [GeneratedRegex(
        @"(?:^|\.)(?:facebook\.com|fb\.(?:com|me|watch)|instagram\.com|threads\.(?:net|com)|fetchrss\.[a-z]+)$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex SocialMediaPostUrlPattern();

    [GeneratedRegex("""<input\b[^<>]*\bname\s*=\s*["']?post_password\b""", RegexOptions.IgnoreCase)]
    private static partial Regex PasswordFieldPattern();

    [GeneratedRegex("^(?:passord)?(?:beskyttet|verna|protected):", RegexOptions.IgnoreCase)]
    private static partial Regex ProtectedTitlePattern();

    /// <summary>A short text that says both that it is protected, and that it lacks an excerpt or a password.</summary>
    [GeneratedRegex(
        "^(?=.{0,200}$)(?=.*(?:beskyttet|verna|protected)).*(?:utdrag|samm?[ae]ndrag|excerpt|passw?ord)",
        RegexOptions.IgnoreCase | RegexOptions.Singleline
    )]
    private static partial Regex ProtectedNoticePattern();
}
