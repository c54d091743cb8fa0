using NetworkBackend.Files;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Facts from other grains that an update needs for a decision.</summary>
/// <param name="NonCentres">
/// The owner and invited organisations that are not centres. An owner that is a member organisation is left out.
/// </param>
/// <param name="UnknownNetworks">The named networks that do not exist.</param>
internal sealed record UpdateContext(
    ImmutableArray<OrganisationId> NonCentres,
    ImmutableArray<NetworkId> UnknownNetworks
)
{
    /// <summary>Nothing is missing or closed.</summary>
    public static UpdateContext None { get; } = new(NonCentres: [], UnknownNetworks: []);

    /// <summary>
    /// The owner and invited centres that have closed down. Empty when the installation itself is the caller.
    /// </summary>
    public ImmutableArray<OrganisationId> ClosedCentres { get; init; } = [];

    /// <summary>The pictures whose alternative texts change with the command.</summary>
    public AltTextChange AltTextChanges { get; init; } = new();

    /// <summary>The texts that a new draft names by hash. Some are salted, so a decision cannot make them.</summary>
    public ImmutableArray<StoredText> DraftTexts { get; init; } = [];

    /// <summary>Null unless a program publishes or schedules a new update with an identity number.</summary>
    public Refusal? IdentityNumberRefusal { get; init; }

    /// <summary>True if the owner is a member organisation.</summary>
    public bool IsOwnedByMember { get; init; }

    /// <summary>True if one of the named networks does not let members publish.</summary>
    public bool HasCentresOnlyNetwork { get; init; }

    /// <summary>True if an organisation that is invited as a member is none.</summary>
    public bool InvitesNonMember { get; init; }

    /// <summary>The named networks that have ended.</summary>
    public ImmutableArray<NetworkId> ClosedNetworks { get; init; } = [];

    /// <summary>The named networks of which the owner is not a member.</summary>
    public ImmutableArray<NetworkId> NetworksOwnerHasNotJoined { get; init; } = [];

    /// <summary>True if the owner does not have the requested picture.</summary>
    public bool IsRequestedPictureMissing { get; init; }

    /// <summary>True if the owner does not have one of the requested files.</summary>
    public bool IsRequestedFileMissing { get; init; }
}

/// <summary>The facts for the answer to an invitation.</summary>
/// <param name="ReadWritingNumber">The number of the text that the centre has read; null for the current one.</param>
/// <param name="Comment">Its salted comment to the owner; null for none.</param>
internal sealed record ConsentContext(
    int? ReadWritingNumber,
    StoredText? Comment,
    ImmutableArray<OrganisationId> AnsweringCentreIfClosedDown
);

/// <summary>What a redaction erases, as found in the update's history.</summary>
/// <param name="TextsToErase">All texts that the revision ever had in the requested languages.</param>
/// <param name="SearchedWritingCount">The number of writings that were searched.</param>
internal sealed record RedactionContext(ImmutableArray<TextHash> TextsToErase, int SearchedWritingCount)
{
    /// <summary>The pictures that the revision ever had, except those that a later revision shows.</summary>
    public ImmutableArray<PictureId> PicturesToErase { get; init; } = [];

    /// <summary>The same for files.</summary>
    public ImmutableArray<FileId> FilesToErase { get; init; } = [];

    /// <summary>The same for the hashes of captions and <see cref="Attachments"/>.</summary>
    public ImmutableArray<string> AttachmentHashesToErase { get; init; } = [];

    /// <summary>The <see cref="Update.OriginHashes"/>, if no text is left that they belong to.</summary>
    public ImmutableArray<string> OriginsToErase { get; init; } = [];

    /// <summary>The hashes of all stored texts that go, also those that an earlier redaction has listed.</summary>
    public ImmutableArray<string> AllHashesToErase() =>
        [.. TextsToErase.Select(it => it.Hash), .. OriginsToErase, .. AttachmentHashesToErase];
}
