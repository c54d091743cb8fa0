using System.Text.Json.Serialization;
using NetworkBackend.Pictures;
using NetworkBackend.Sources.Recognising;

namespace NetworkBackend.Sources;

/// <summary>A stored picture, with the digest of the URL from which it was downloaded.</summary>
internal sealed record CopiedPicture(PictureId Id, string UrlDigest)
{
    /// <summary>The digest of the alternative text that its original had; null for none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? AltDigest { get; init; }
}

/// <summary>What a poll records of one item's pictures. Pure.</summary>
/// <param name="UrlDigests">The digests of the URLs from which its picture is chosen.</param>
internal sealed record PolledPictures(ImmutableArray<string> UrlDigests)
{
    /// <summary>The number of pictures to try for each item, because it may begin with icons.</summary>
    public const int MaxCandidates = 3;

    /// <summary>Null if none of them was downloaded.</summary>
    public CopiedPicture? Copy { get; init; }

    /// <summary>True if an earlier release may have copied one of them, without recording which.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsCopyUnknown { get; init; }

    /// <summary>True if the item no longer has a picture that its update may show.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool HasLostPicture { get; init; }

    /// <summary>True if the download was interrupted, so that the next poll tries again.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsWaiting { get; init; }

    /// <summary>The record of an item that has none yet.</summary>
    public static PolledPictures Of(ImmutableArray<string> urls) =>
        new([.. urls.Take(MaxCandidates).Select(PictureUrlDigest.Compute)]) { HasLostPicture = urls.IsEmpty };

    /// <summary>The record for the item's current URLs; the same instance if its update need not change.</summary>
    public PolledPictures Follow(ImmutableArray<string> urls)
    {
        var digests = urls.Select(PictureUrlDigest.Compute).ToList();
        var possiblyShown = Copy is null ? UrlDigests : [Copy.UrlDigest];
        if (!possiblyShown.All(digests.Contains))
        {
            return Of(urls) with { HasLostPicture = true };
        }

        var lacksCopy = Copy is null && !IsCopyUnknown;
        var hasNewCandidate = digests.Take(MaxCandidates).Except(UrlDigests).Any();
        return lacksCopy && (hasNewCandidate || IsWaiting) ? Of(urls) with { HasLostPicture = HasLostPicture } : this;
    }
}
