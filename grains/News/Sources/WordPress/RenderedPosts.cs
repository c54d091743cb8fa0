using NetworkBackend.Sources.Cleaning;
using NetworkBackend.Sources.Reading;
using NetworkBackend.Sources.Reading.Formats;

namespace NetworkBackend.Sources.WordPress;

/// <summary>Replaces the API's text of a post if it has <see cref="RawShortcodes"/>. Pure.</summary>
internal static class RenderedPosts
{
    public static bool IsTextInDoubt(WordPressPost post) => !RawShortcodes.NamesIn(post.Item.ContentHtml).IsEmpty;

    /// <param name="inFeed">The same post in a feed; null if no feed has it.</param>
    public static WordPressPost TakeTextFromFeed(WordPressPost post, FeedItem? inFeed)
    {
        // Codes that the feed has too belong to no plugin, so the website shows them as they are.
        var codes = RawShortcodes.NamesIn(post.Item.ContentHtml);
        if (codes.IsSubsetOf(RawShortcodes.NamesIn(inFeed?.ContentHtml)))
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
