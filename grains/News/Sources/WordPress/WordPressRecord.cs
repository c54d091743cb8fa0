using System.Text.Json.Serialization;
using NetworkBackend.Sources.Fetching;

namespace NetworkBackend.Sources.WordPress;

/// <summary>What a poll records of a source whose website is WordPress.</summary>
/// <param name="Api">The root of its REST API, at the host of the feed.</param>
internal sealed record WordPressRecord(string Api)
{
    /// <summary>When its posts were last listed, or that was tried; null if the next poll must do so.</summary>
    public DateTimeOffset? Checked { get; init; }

    /// <summary>True if the API answered then.</summary>
    public bool IsOpen { get; init; }

    /// <summary>The imported posts by the stored key of their guid.</summary>
    public ImmutableDictionary<string, FollowedPost> Posts { get; init; } = [];

    /// <summary>The root of the API that a response names; null if it names none at its own host.</summary>
    public static string? ApiNamedBy(FetchResult.Content response) =>
        response
            .LinkHeaderTargets.Where(it => it.Relation == "https://api.w.org/")
            .Select(it => it.Address)
            .FirstOrDefault(it => new Uri(it).IdnHost == response.FinalAddress.IdnHost);

    /// <summary>The record after a feed was read. A plugin that closes the API may also stop naming it.</summary>
    /// <param name="earlier">The record so far; null for none.</param>
    /// <param name="hasMoved">True if the source has another address than at the last poll.</param>
    public static WordPressRecord? AfterReadingFeed(FetchResult.Content feed, WordPressRecord? earlier, bool hasMoved)
    {
        if (ApiNamedBy(feed) is not { } api)
        {
            return hasMoved ? null : earlier;
        }

        // The numbers of posts mean nothing on another site.
        return api == earlier?.Api ? earlier : new(api);
    }

    /// <summary>The record after staff have chosen between summaries and whole posts.</summary>
    public WordPressRecord WithSummariesOutdated()
    {
        var summaries = Posts.Where(it => it.Value.IsSummary);
        var outdated = summaries.Select(it => KeyValuePair.Create(it.Key, it.Value with { Stamp = null }));
        return this with { Posts = Posts.SetItems(outdated) };
    }

    /// <summary>The first poll of each day lists the posts, so that needs no poll of its own.</summary>
    public bool IsDue(DateTimeOffset now) => Checked?.UtcDateTime.Date != now.UtcDateTime.Date;
}

/// <summary>What is known of the original of an imported post.</summary>
/// <param name="Id">Its number in WordPress; null if it has only been seen in the feed.</param>
/// <param name="Stamp">Its stamp in the list when it was last read; null if it must be read again.</param>
internal sealed record FollowedPost(long? Id, string? Stamp)
{
    /// <summary>True if the feed gave only its summary.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsSummary { get; init; }

    /// <summary>True if the feed asks for a password that the API knows nothing of, as with some plugins.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsProtectedInFeedOnly { get; init; }

    /// <summary>False until it has been read by a release that leaves out raw shortcodes and hidden parts.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsScreened { get; init; }

    /// <summary>The copies of its photos; null if it has at most the one picture that the feed gave it.</summary>
    public ImmutableArray<CopiedPicture>? Photos { get; init; }

    /// <summary>The digest of its featured image's URL, which no feed has; null for none.</summary>
    public string? FeaturedDigest { get; init; }
}
