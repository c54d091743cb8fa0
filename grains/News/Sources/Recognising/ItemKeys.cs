using System.Text.RegularExpressions;
using NetworkBackend.Formats.FeedParsing.Cleaning;
using NetworkBackend.Formats.FeedParsing.Recognising;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Html.Converting;

namespace NetworkBackend.Sources.Recognising;

/// <summary>A key by which an item is recognised.</summary>
/// <param name="DigestHex">Its digest: 128 bits in lower-case hex.</param>
internal sealed record ItemKey(KeyKind Kind, string DigestHex);

/// <summary>The kinds of keys, the most reliable first.</summary>
internal enum KeyKind
{
    /// <summary>The number of a Facebook post, which is the same everywhere. Two numbers are two posts.</summary>
    Post,

    /// <summary>The id in the feed.</summary>
    Guid,

    /// <summary>The same id, if another id proves another item.</summary>
    Id,

    /// <summary>The URL, without parts that change with each request.</summary>
    Address,

    /// <summary>Title, text and time, for items without an id.</summary>
    Said,

    Text,
}

/// <summary>
/// Computes the keys of items. Ids and URLs alone are not enough: Facebook creates a new URL for a post with each
/// request (RSS-Bridge #2866), and one post appears in several feeds.
/// </summary>
internal static partial class ItemKeys
{
    /// <summary>In letters and digits. Shorter texts are repeated on other days.</summary>
    private const int MinTextLength = 25;

    /// <summary>The query parameters in which Facebook has the number of a post.</summary>
    private static readonly string[] numbers = ["story_fbid", "fbid", "v"];

    /// <summary>The keys of each item, the most reliable first.</summary>
    /// <param name="items">
    /// The items of a feed. An id or URL that several of them share is not used: some sites have all their news on one
    /// page.
    /// </param>
    /// <param name="scope">The scope of the feed's ids, which stays the same if its URL changes.</param>
    public static ImmutableArray<ImmutableArray<ItemKey>> Compute(ImmutableArray<CleanItem> items, string scope)
    {
        var twice = items
            .GroupBy(it => it.Id)
            .Where(it => it.Select(one => one.Url ?? one.KeyTitle).Distinct().Count() > 1)
            .Select(it => it.Key)
            .OfType<string>()
            .ToHashSet();
        var shared = FindSharedAddresses(items);
        return
        [
            .. items.Select(item =>
                Compute(
                    item,
                    scope,
                    item.Id is { } id && !twice.Contains(id),
                    IdentifyingAddressOf(item.Url) is { } address && !shared.Contains(address) ? address : null
                )
            ),
        ];
    }

    /// <summary>The digest of the URL that each item shares with others; null for an item with its own.</summary>
    public static ImmutableArray<string?> SharedPageDigests(ImmutableArray<CleanItem> items)
    {
        var shared = FindSharedAddresses(items);
        return
        [
            .. items.Select(it =>
                IdentifyingAddressOf(it.Url) is { } address && shared.Contains(address) ? Digest.Of(address, 32) : null
            ),
        ];
    }

    /// <summary>The digest that an item with this URL has in its key; null if the URL identifies nothing.</summary>
    public static string? DigestOfAddress(string? link) =>
        IdentifyingAddressOf(LinkCleaner.RemoveTracking(link)) is { } address ? Digest.Of(address, 32) : null;

    /// <summary>The digest that an item with this id has in its key.</summary>
    /// <param name="scope">The scope of the feed's ids.</param>
    public static string DigestOfGuid(string scope, string id) => Digest.Of(ScopedId(scope, id), 32);

    private static string ScopedId(string scope, string? id) => $"{scope}\n{id}";

    private static HashSet<string> FindSharedAddresses(ImmutableArray<CleanItem> items) =>
        [
            .. items
                .GroupBy(it => IdentifyingAddressOf(it.Url))
                .Where(it =>
                    it.Select(one => one.Id ?? $"{one.KeyTitle}\n{NormalisedTextOf(one)}").Distinct().Count() > 1
                )
                .Select(it => it.Key)
                .OfType<string>(),
        ];

    private static ImmutableArray<ItemKey> Compute(CleanItem item, string scope, bool hasId, string? address)
    {
        var post = FacebookPostNumberOf(item.Url) ?? FacebookPostNumberOf(item.Id);
        var wording = NormalisedTextOf(item);
        var guid = hasId && !IsUnstableFacebookUrl(item.Id!) ? ScopedId(scope, item.Id) : null;
        var isNamed = guid is not null && !IsUnstableFacebookUrl(item.Url ?? ""); // a program that invents URLs derives ids from them
        var hasNoOtherKey = post is null && guid is null && address is null;
        var text = wording.Length switch
        {
            >= MinTextLength => wording,
            _ when hasNoOtherKey => $"{wording}\n{item.Published:O}\n{string.Join('\n', item.PictureUrls)}",
            _ => null,
        };
        return
        [
            .. HashedKeyIfPresent(KeyKind.Post, post),
            .. HashedKeyIfPresent(KeyKind.Guid, guid),
            .. HashedKeyIfPresent(KeyKind.Id, isNamed ? guid : null),
            .. HashedKeyIfPresent(KeyKind.Address, address),
            .. HashedKeyIfPresent(
                KeyKind.Said,
                isNamed || wording.Length == 0
                    ? null
                    : $"{Fingerprint.Normalise(item.KeyTitle)}\n{wording}\n{item.Published:O}"
            ),
            .. HashedKeyIfPresent(KeyKind.Text, text),
        ];
    }

    private static string NormalisedTextOf(CleanItem item) =>
        Fingerprint.Normalise(item.PlainBody.Length == 0 ? item.KeyTitle : item.PlainBody);

    private static ImmutableArray<ItemKey> HashedKeyIfPresent(KeyKind kind, string? name) =>
        name is null ? [] : [new(kind, Digest.Of(name, 32))];

    /// <summary>The number of a Facebook post, from any of its URLs.</summary>
    private static string? FacebookPostNumberOf(string? address)
    {
        if (!IsFacebook(address, out var uri))
        {
            return null;
        }

        var number = numbers
            .Select(it => LinkCleaner.QueryParameter(uri, it))
            .FirstOrDefault(it => it is not null && FacebookPostNumberPattern().IsMatch(it))
            ?? (
                FacebookPostPathPattern().Match(uri.AbsolutePath) is { Success: true } match
                    ? match.Groups[1].Value
                    : null
            );
        return number is null ? null : $"facebook:{number.TrimStart('0')}";
    }

    /// <summary>A URL that identifies an item; null for one that changes, and for the front page of a site.</summary>
    private static string? IdentifyingAddressOf(string? link)
    {
        if (link is null || !Uri.TryCreate(link, UriKind.Absolute, out var uri) || IsUnstableFacebookUrl(link))
        {
            return null;
        }

        var host = uri.Host.StartsWith("www.", StringComparison.OrdinalIgnoreCase) ? uri.Host[4..] : uri.Host;
        var path = uri.AbsolutePath.TrimEnd('/');
        var isFacebookProfile = IsFacebook(link, out _) && path.Trim('/').Split('/').Length == 1;
        var isFrontPage = path.Length == 0 || isFacebookProfile;
        var hasQuery = uri.Query.Length > 1;
        if (isFrontPage && !hasQuery)
        {
            return null;
        }

        var hashbang = uri.Fragment.StartsWith("#!", StringComparison.Ordinal) ? uri.Fragment : "";
        return $"{host.ToLowerInvariant()}{path}{uri.Query}{hashbang}";
    }

    private static bool IsUnstableFacebookUrl(string address) => address.Contains("pfbid", StringComparison.Ordinal);

    private static bool IsFacebook(string? address, out Uri uri) =>
        Uri.TryCreate(address, UriKind.Absolute, out uri!)
        && (
            uri.Host == "facebook.com"
            || uri.Host.EndsWith(".facebook.com", StringComparison.Ordinal)
            || uri.Host is "fb.com" or "fb.watch"
        );

    [GeneratedRegex(@"^\d{1,25}$")]
    private static partial Regex FacebookPostNumberPattern();

    [GeneratedRegex(
        @"/(?:posts|videos|reel|reels|events|photos(?:/[^/]+)?|permalink|notes)/(?:[^/]*?[-/])??(\d{1,25})/?$"
    )]
    private static partial Regex FacebookPostPathPattern();
}
