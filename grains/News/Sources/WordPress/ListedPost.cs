using NetworkBackend.Formats.FeedParsing.Reading.Formats;
using NetworkBackend.Sources.Recognising;

namespace NetworkBackend.Sources.WordPress;

/// <summary>A post in the list of all posts. It keeps no text of the website, so its size is fixed.</summary>
/// <param name="Id">Its number.</param>
/// <param name="Key">The stored key of its guid.</param>
/// <param name="Modified">When it was last saved; null if that is not known.</param>
/// <param name="Stamp">Changes with the post and with its featured image.</param>
internal sealed record ListedPost(long Id, string Key, DateTimeOffset? Modified, string Stamp)
{
    public static ListedPost From(WordPressPost post, SourceId source) =>
        new(
            post.Id,
            StoredKeyPrefixes.Guid + ItemKeys.DigestOfGuid(source.Value, post.FeedId),
            post.Modified,
            post.Stamp
        );
}
