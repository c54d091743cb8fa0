using System.Text.RegularExpressions;

namespace NetworkBackend.Formats.FeedParsing.Reading;

/// <summary>Recognises feeds of readers' comments. WordPress has one for the site, and one for each post.</summary>
internal static partial class CommentFeeds
{
    /// <summary>The items decide. Only an empty feed is judged by its title and its address.</summary>
    public static bool IsCommentFeed(ParsedFeed feed, Uri address) =>
        feed.Items.IsEmpty
            ? IsCommentFeedUrl(address.AbsoluteUri) || TitlePattern().IsMatch(feed.Title ?? "")
            : feed.Items.All(it => IsCommentUrl(it.Url) || IsCommentUrl(it.Id));

    public static bool IsCommentFeedUrl(string address) => FeedUrlPattern().IsMatch(address);

    public static bool IsCommentUrl(string? address) => CommentUrlPattern().IsMatch(address ?? "");

    /// <summary>As WordPress and Blogger link to one comment.</summary>
    [GeneratedRegex(@"#comment-\d+$|[?&]showComment=\d")]
    private static partial Regex CommentUrlPattern();

    [GeneratedRegex(@"/comments/feed\b|[?&]feed=comments-|[?&]withcomments=1|/feeds/(?:\d+/)?comments/")]
    private static partial Regex FeedUrlPattern();

    [GeneratedRegex(@"^(?:Kommentar[ae]r (?:til|på|om)|Comments on):|^Comments for ", RegexOptions.IgnoreCase)]
    private static partial Regex TitlePattern();
}
