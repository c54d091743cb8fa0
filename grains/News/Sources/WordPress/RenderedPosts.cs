using System.Net;
using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Formats.FeedParsing.Reading.Formats;

namespace NetworkBackend.Sources.WordPress;

/// <summary>Replaces the API's text of a post where it may have more than the website shows. Pure.</summary>
internal static class RenderedPosts
{
    /// <summary>The length of WordPress's own summaries.</summary>
    private const int SummaryWords = 55;

    public static bool IsTextInDoubt(WordPressPost post) => !RawShortcodes.NamesIn(post.Item.ContentHtml).IsEmpty;

    /// <summary>
    /// WordPress makes a summary from all the words of a post, also from hidden ones. Such a post gets its visible
    /// beginning instead.
    /// </summary>
    /// <param name="stored">The post as the API gave it.</param>
    public static WordPressPost WithVisibleSummary(WordPressPost post, WordPressPost stored)
    {
        FeedItem content = new() { Title = "-", ContentHtml = RawShortcodes.CutAtFirst(stored.Item.ContentHtml) };
        if (!VisiblePost.HasHiddenParts(content with { ContentHtml = stored.Item.ContentHtml }))
        {
            return post;
        }

        var visible = FeedCleaner.CleanPost(content, centre: "", language: "nb", isWholePost: true)?.PlainBody ?? "";
        var words = visible
            .Replace(VisiblePost.Ellipsis, " ", StringComparison.Ordinal)
            .Split(default(char[]), StringSplitOptions.RemoveEmptyEntries);
        var summary = WebUtility.HtmlEncode(string.Join(' ', words.Take(SummaryWords).Append(VisiblePost.Ellipsis)));
        return post with { Item = post.Item with { SummaryHtml = summary }, HasReplacedSummary = true };
    }

    /// <param name="inFeed">The same post in a feed; null if no feed has it.</param>
    public static WordPressPost TakeTextFromFeed(WordPressPost post, FeedItem? inFeed)
    {
        // Codes that the feed has too belong to no plugin, so the website shows them as they are.
        var codes = RawShortcodes.NamesIn(post.Item.ContentHtml);
        var isReplacedInFeed = RawShortcodes.HasCodeThatIsMissingIn(post.Item.ContentHtml, inFeed?.ContentHtml);
        if (!isReplacedInFeed && codes.IsSubsetOf(RawShortcodes.NamesIn(inFeed?.ContentHtml)))
        {
            return post;
        }

        // Without a feed, only the words before the first code are known to be public.
        var beginning = RawShortcodes.CutAtFirst(post.Item.ContentHtml);
        var item = inFeed is null
            ? post.Item with
            {
                ContentHtml = beginning,
                SummaryHtml = VisiblePost.Ellipsis,
            }
            : post.Item with
            {
                ContentHtml = inFeed.ContentHtml,
                SummaryHtml = inFeed.SummaryHtml,
            };
        return post with { Item = item, HasReplacedText = true };
    }
}
