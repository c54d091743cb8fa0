using NetworkBackend.Files;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Pages;

/// <summary>The facts that the grain loads for a decision about a page.</summary>
/// <param name="MayEditAllPages">
/// True for operators, and for editors of a centre that coordinates the national network.
/// </param>
internal sealed record PageContext(Caller By, bool MayEditAllPages)
{
    /// <summary>The current texts. One that is stored already may exceed its limit.</summary>
    public ImmutableArray<UpdateText> StoredTexts { get; init; } = [];

    /// <summary>
    /// True if a requested file does not exist, or is new on the page and belongs to a centre that the caller does not
    /// edit for.
    /// </summary>
    public bool HasUnavailableFile { get; init; }

    /// <summary>True if two requested files are versions of the same one.</summary>
    public bool HasFileTwice { get; init; }

    /// <summary>True if a new page is for a centre that exists and has not closed down.</summary>
    public bool IsForActiveCentre { get; init; }
}

/// <summary>The content that a command asks for.</summary>
/// <param name="Hashes">The hashes of the texts. Events hold only these, so that the texts can be erased.</param>
/// <param name="NewOwnerCentre">The centre that the page belongs to from now on; null to change nothing.</param>
/// <param name="ReplacementFiles">Its files from now on; null to change nothing.</param>
/// <param name="ErasesEarlier">True to erase all other texts of the page, and the files that only they had.</param>
/// <param name="Slug">The address of a new page; null if that is its id.</param>
internal sealed record RequestedPageContent(
    ImmutableArray<UpdateText> Texts,
    ImmutableArray<TextHash> Hashes,
    OrganisationId? NewOwnerCentre = null,
    ImmutableArray<FileId>? ReplacementFiles = null,
    bool ErasesEarlier = false,
    PageId? Slug = null
);
