using System.Security.Cryptography;

namespace NetworkBackend.Pictures;

/// <summary>An organisation's pictures with the same pixels are copies of one photo.</summary>
/// <param name="Owner">The organisation.</param>
/// <param name="Pixels">
/// The SHA-256 of the widest size, in lower-case hex. That file is encoded from the decoded pixels alone, so the
/// upload's metadata and the caption make no difference.
/// </param>
[GenerateSerializer, Immutable, Alias("photo")]
public sealed partial record Photo(OrganisationId Owner, string Pixels)
{
    /// <summary>The photo in a picture's files, which are ordered from the smallest to the largest.</summary>
    public static Photo Of(OrganisationId owner, ImmutableArray<PictureFile> files) =>
        new(owner, Convert.ToHexStringLower(SHA256.HashData(files[^1].Content.AsSpan())));
}

/// <summary>Where an item has a photo.</summary>
public enum PhotoPlace
{
    Update,

    Activity,

    /// <summary>On a centre's page.</summary>
    CentreProfile,

    /// <summary>As the logo of a centre or a member.</summary>
    OrganisationLogo,

    NetworkLogo,
}

/// <summary>An item that has a copy of a photo.</summary>
/// <param name="Place">The kind of item.</param>
/// <param name="Item">Its id.</param>
/// <param name="Title">The title of an update or an activity; null if it has none that the caller may read.</param>
/// <param name="IsCurrent">False if only its earlier versions have the photo.</param>
[GenerateSerializer, Immutable, Alias("photo-use")]
public sealed partial record PhotoUse(PhotoPlace Place, string Item, string? Title, bool IsCurrent);
