using System.Globalization;
using System.Security.Cryptography;
using Microsoft.Extensions.Primitives;
using Microsoft.Net.Http.Headers;

namespace NetworkBackend.Api.Http.Conditionals;

/// <summary>
/// A strong entity tag in quotes: a version, a variant if callers see different representations, and the content
/// coding, e.g. <c>"7"</c>, <c>"7-full"</c>, <c>"7-full-br"</c>. Without a version it is a digest of the bytes.
/// </summary>
/// <param name="Value">The value of the header, with quotes.</param>
internal readonly record struct EntityTag(string Value)
{
    /// <summary>The tag of a version, and optionally a variant.</summary>
    public static EntityTag Of(long version, string? variant = null) =>
        new(
            variant is null
                ? string.Create(CultureInfo.InvariantCulture, $"\"{version}\"")
                : string.Create(CultureInfo.InvariantCulture, $"\"{version}-{variant}\"")
        );

    /// <summary>The tag of bytes without a version.</summary>
    public static EntityTag Of(ReadOnlySpan<byte> body)
    {
        Span<byte> digest = stackalloc byte[SHA256.HashSizeInBytes];
        SHA256.HashData(body, digest);
        return new($"\"{Convert.ToHexStringLower(digest[..12])}\"");
    }

    /// <summary>The tag of a representation with a further part, which can change within a version.</summary>
    public EntityTag WithDigestOf(ReadOnlySpan<byte> part) => new($"{Value[..^1]}-{Of(part).Value[1..]}");

    /// <summary>The tag of the same representation with a content coding.</summary>
    public EntityTag WithContentCoding(string? coding) => coding is null ? this : new($"{Value[..^1]}-{coding}\"");

    /// <summary>
    /// The tag in <c>If-None-Match</c> that stands for this representation in any coding (weak comparison, RFC 9110,
    /// 13.1.2); null if there is none.
    /// </summary>
    public string? FindMatchingClientTag(StringValues ifNoneMatch)
    {
        if (!EntityTagHeaderValue.TryParseList(ifNoneMatch, out var tags))
        {
            return null;
        }

        foreach (var tag in tags.Select(it => it.Tag))
        {
            if (tag == "*" || MatchesInAnyCoding(tag))
            {
                return tag == "*" ? Value : tag.ToString();
            }
        }

        return null;
    }

    private bool MatchesInAnyCoding(ReadOnlySpan<char> tag)
    {
        var stem = Value.AsSpan(0, Value.Length - 1);
        return tag.StartsWith(stem) && tag[stem.Length..] is "\"" or "-gzip\"" or "-br\"";
    }

    /// <summary>
    /// The version in <c>If-Match</c> (RFC 9110, 13.1.1); -1 if no version can match; null if it is not a list of tags.
    /// Versions only rise, so of several tags only the highest can be current.
    /// </summary>
    public static long? HighestVersionInIfMatch(StringValues ifMatch) =>
        EntityTagHeaderValue.TryParseStrictList(ifMatch, out var tags)
        && tags.Count > 0
        && !tags.Contains(EntityTagHeaderValue.Any)
            ? tags.Max(it => ParseVersion(it.ToString()) ?? -1)
            : null;

    /// <summary>
    /// The version in a tag of this server; -1 for any other valid tag, which matches nothing; null for an invalid one.
    /// </summary>
    /// <remarks>
    /// RFC 9110 lets no weak tag match. But proxies weaken the tags of what they compress, and the version in one is
    /// still exact.
    /// </remarks>
    public static long? ParseVersion(string text)
    {
        if (!EntityTagHeaderValue.TryParse(text, out var tag) || tag.Tag == "*")
        {
            return null;
        }

        var inner = tag.Tag.AsSpan()[1..^1];
        var dash = inner.IndexOf('-');
        var digits = dash < 0 ? inner : inner[..dash];
        return long.TryParse(digits, NumberStyles.None, CultureInfo.InvariantCulture, out var version) && version > 0
            ? version
            : -1;
    }
}
