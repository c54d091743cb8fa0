using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Callers;
using NetworkBackend.Files;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Pages;

/// <summary>The events of a page. Their names are stored in the journal permanently.</summary>
[JsonDerivedType(typeof(PageWritten), "page.written")]
[JsonDerivedType(typeof(PageRemoved), "page.removed")]
internal abstract record PageEvent;

/// <param name="Texts">The hashes of the new texts, by language.</param>
/// <param name="At">The time of the edit.</param>
/// <param name="Centre">The centre that it belongs to from now on; null if that has not changed.</param>
/// <param name="Files">Its files; null for none.</param>
internal sealed record PageWritten(
    ImmutableArray<TextHash> Texts, DateTimeOffset At, OrganisationId? Centre = null, ImmutableArray<FileId>? Files = null) : PageEvent;

internal sealed record PageRemoved : PageEvent;

/// <summary>The state of a page.</summary>
internal sealed record EditablePage
{
    public static EditablePage None { get; } = new();

    /// <summary>The hashes of the current texts, by language; empty if the page does not exist.</summary>
    public ImmutableArray<TextHash> Texts { get; init; } = [];

    public DateTimeOffset Changed { get; init; }

    /// <summary>The centre that it belongs to; null for a page of the whole network.</summary>
    public OrganisationId? Centre { get; init; }

    /// <summary>Its files, in their order.</summary>
    public ImmutableArray<FileId> Files { get; init; } = [];

    /// <summary>True for editors of the centre that it belongs to.</summary>
    public bool IsOf(Caller by) => Centre is { } centre && by.MayEditFor(centre);

    /// <param name="isEditor">True for operators, and for editors of a centre that coordinates the national network, or that the page belongs to.</param>
    /// <param name="texts">The hashes of the new texts, by language.</param>
    /// <param name="now">The current time.</param>
    /// <param name="centre">The centre that it belongs to from now on; null to change nothing.</param>
    /// <param name="files">Its files from now on; null to change nothing.</param>
    public Decision<PageEvent> Write(
        bool isEditor, ImmutableArray<TextHash> texts, DateTimeOffset now, OrganisationId? centre = null, NewPageFiles? files = null)
    {
        if (!isEditor)
        {
            return PageRefusals.NotAnEditor;
        }

        if (CheckContent(texts, files) is { } refusal)
        {
            return refusal;
        }

        var fileIds = files?.Ids ?? Files;
        var keepsCentre = centre is null || centre == Centre;
        var isUnchanged = keepsCentre && texts.SequenceEqual(Texts) && fileIds.SequenceEqual(Files);
        return isUnchanged ? Decision.AlreadySo : new PageWritten(texts, now, centre, fileIds.IsEmpty ? null : fileIds);
    }

    private static Refusal? CheckContent(ImmutableArray<TextHash> texts, NewPageFiles? files) => files switch
    {
        _ when texts.IsEmpty => PageRefusals.NoText,
        _ when texts.DistinctBy(it => it.Language).Count() != texts.Length => PageRefusals.LanguageTwice,
        { AreMissing: true } => PageRefusals.NoSuchFile,
        { AreTwice: true } => PageRefusals.FileTwice,
        _ => null,
    };

    /// <inheritdoc cref="Write"/>
    public Decision<PageEvent> Remove(bool isEditor) =>
        !isEditor ? PageRefusals.NotAnEditor
        : Texts.IsEmpty ? PageRefusals.NotFound
        : new PageRemoved();

    public EditablePage With(PageEvent change) => change switch
    {
        PageWritten it => this with { Texts = it.Texts, Changed = it.At, Centre = it.Centre ?? Centre, Files = it.Files ?? [] },
        PageRemoved => this with { Texts = [], Centre = null, Files = [] },
        _ => this,
    };
}

/// <summary>Files that somebody wants on a page.</summary>
/// <param name="Ids">Their ids.</param>
/// <param name="AreMissing">True if one does not exist, or if the caller may not publish it.</param>
/// <param name="AreTwice">True if two are versions of the same one.</param>
internal sealed record NewPageFiles(ImmutableArray<FileId> Ids, bool AreMissing = false, bool AreTwice = false);

/// <summary>The refusals for pages. Their codes are public and never change.</summary>
internal static class PageRefusals
{
    public static Refusal NotFound { get; } = new(
        RefusalKind.NotFound, "page.not_found", "The page does not exist. `/v1/pages` lists the pages. The site itself starts at `/`.");
    public static Refusal NotAnEditor { get; } = new(
        RefusalKind.Forbidden, "page.not_editor",
        "Editors and leaders of the national network's coordinators can edit the site's pages, and those of a centre its own pages. "
        + "Use a key with one of these roles.");
    public static Refusal NoText { get; } = new(
        RefusalKind.Invalid, "page.no_text", "A page needs a text in at least one language. To remove the page from the site, use `DELETE`.");
    public static Refusal LanguageTwice { get; } = new(
        RefusalKind.Invalid, "page.language_twice", "A page has one text for each language. Remove the duplicate.");
    public static Refusal NoSuchFile { get; } = new(
        RefusalKind.Invalid, "page.no_such_file",
        "One of the `files` does not exist, or belongs to a centre that you do not edit for. Upload it for your own centre with `POST /v1/files`.");
    public static Refusal FileTwice { get; } = new(
        RefusalKind.Invalid, "page.file_twice", "Two of the `files` are versions of the same one. Send the newer one only.");
}
