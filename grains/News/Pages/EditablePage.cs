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
    ImmutableArray<TextHash> Texts,
    DateTimeOffset At,
    OrganisationId? Centre = null,
    ImmutableArray<FileId>? Files = null
) : PageEvent;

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
    /// <param name="centre">The centre that it belongs to from now on; null to change nothing.</param>
    /// <param name="files">Its files from now on; null to change nothing.</param>
    public Decision<PageEvent> Write(
        bool isEditor,
        ImmutableArray<TextHash> texts,
        DateTimeOffset now,
        OrganisationId? centre = null,
        NewPageFiles? files = null
    )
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

    private static Refusal? CheckContent(ImmutableArray<TextHash> texts, NewPageFiles? files) =>
        files switch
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

    public EditablePage With(PageEvent change) =>
        change switch
        {
            PageWritten written => this with
            {
                Texts = written.Texts,
                Changed = written.At,
                Centre = written.Centre ?? Centre,
                Files = written.Files ?? [],
            },
            PageRemoved => this with { Texts = [], Centre = null, Files = [] },
            _ => this,
        };
}

/// <summary>Files that somebody wants on a page.</summary>
/// <param name="AreMissing">True if one does not exist, or if the caller may not publish it.</param>
/// <param name="AreTwice">True if two are versions of the same one.</param>
internal sealed record NewPageFiles(ImmutableArray<FileId> Ids, bool AreMissing = false, bool AreTwice = false);
