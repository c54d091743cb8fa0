using System.Text.RegularExpressions;
using System.Web;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Sources.Recognising;

/// <summary>Identifies a picture's URL from one poll to the next. A digest, because a file can have a name.</summary>
internal static partial class PictureUrlDigest
{
    private const int DigestLength = 16;

    public static string Compute(string url) => Digest.Of(StablePartOf(url, followsProxy: true), DigestLength);

    /// <summary>
    /// Content delivery networks change their hosts and signatures. The query counts only if the path names no
    /// picture, as in <c>image.php?id=5</c>.
    /// </summary>
    private static string StablePartOf(string url, bool followsProxy)
    {
        if (!Uri.TryCreate(url, UriKind.Absolute, out var address))
        {
            return url;
        }

        var query = HttpUtility.ParseQueryString(address.Query);
        if (followsProxy && query["url"] is { Length: > 0 } original)
        {
            return StablePartOf(original, followsProxy: false);
        }

        var namesPicture = PictureFilePattern().IsMatch(address.AbsolutePath);
        var parameters = query
            .AllKeys.Where(name => namesPicture ? name == "id" : !ChangingParameterPattern().IsMatch(name ?? ""))
            .Select(name => $"{name}={query[name]}")
            .Order(StringComparer.Ordinal);
        return $"{address.AbsolutePath}?{string.Join('&', parameters)}";
    }

    [GeneratedRegex(@"\.(?:jpe?g|png|gif|webp|heic|avif|svg)$", RegexOptions.IgnoreCase)]
    private static partial Regex PictureFilePattern();

    /// <summary>Signatures, times, and values that only bypass a cache.</summary>
    [GeneratedRegex(
        "^(?:_.*|x-amz-.*|x-goog-.*|oh|oe|ccb|stp|sig|signature|token|policy|exp|expires|t|ts|timestamp|cb|rand)$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex ChangingParameterPattern();
}
