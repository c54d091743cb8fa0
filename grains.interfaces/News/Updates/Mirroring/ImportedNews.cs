using NetworkBackend.Pictures;
using NetworkBackend.Sources;

namespace NetworkBackend.Updates;

/// <summary>The origin of an imported update.</summary>
/// <param name="Link">Its original URL; null in lists, or if it has none.</param>
[GenerateSerializer, Immutable, Alias("update-import")]
public sealed partial record UpdateImport(SourceId Source, string? Link)
{
    /// <summary>True if readers find more pictures at the link; false in lists.</summary>
    [Id(0)]
    public bool HasMorePictures { get; init; }

    /// <summary>True if it came from a WordPress export, so that it can have co-publishers; false in lists.</summary>
    [Id(1)]
    public bool IsFromExport { get; init; }
}

/// <summary>The current content of an item in an external source.</summary>
/// <param name="Owner">The centre that the source belongs to.</param>
/// <param name="Link">Its original URL.</param>
/// <param name="Published">When it was published there; null if the source's date is not reliable.</param>
/// <param name="IsHeld">True if the centre's staff must approve it before publication.</param>
/// <param name="InPlaceOf">The stopped source that provided it until now; null if there is none.</param>
/// <param name="Picture">The copy of its picture, instead of an earlier one. The centre's own pictures stay.</param>
[GenerateSerializer, Immutable, Alias("imported-news")]
public sealed partial record ImportedNews(
    OrganisationId Owner,
    SourceId Source,
    UpdateText Text,
    string? Link,
    DateTimeOffset? Published,
    bool IsHeld,
    SourceId? InPlaceOf = null,
    PictureId? Picture = null
)
{
    /// <summary>Its sound and films; null if they are not known, as in WordPress's API.</summary>
    [Id(0)]
    public ImmutableArray<MediaLink>? Media { get; init; }

    /// <summary>True while its website asks for a password. The text is then only the notice of that.</summary>
    [Id(1)]
    public bool IsProtected { get; init; }

    /// <summary>True if the source has not changed the text, even if this release reads it differently.</summary>
    [Id(2)]
    public bool HasSameText { get; init; }

    /// <summary>True if an earlier copy of its picture must be hidden, also without a replacement.</summary>
    [Id(3)]
    public bool HasLostPicture { get; init; }

    /// <summary>
    /// All the photos that it shows, the leading one first; null to go by <see cref="Picture"/> and
    /// <see cref="HasLostPicture"/>.
    /// </summary>
    [Id(4)]
    public ImmutableArray<ImportedPhoto>? Photos { get; init; }

    /// <summary>How its text was read.</summary>
    [Id(5)]
    public ItemReading Reading { get; init; } = ItemReading.Whole;

    /// <summary>True if it has more pictures than were copied; null if that was not looked at.</summary>
    [Id(6)]
    public bool? LacksPictures { get; init; }
}

/// <summary>The copy of a photo in an external source.</summary>
/// <param name="Id">The stored picture.</param>
/// <param name="Caption">Its caption there; empty for none, and null if that is not known.</param>
[GenerateSerializer, Immutable, Alias("imported-photo")]
public sealed partial record ImportedPhoto(PictureId Id, string? Caption);
