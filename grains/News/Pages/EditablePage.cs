using System.Text.Json.Serialization;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Files;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Pages;

/// <summary>The state of a page, and the decisions that hold all its rules.</summary>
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

    /// <summary>True if only its editors can read it.</summary>
    public bool IsHidden { get; init; }

    [JsonIgnore]
    public bool Exists => !Texts.IsEmpty;

    [JsonIgnore]
    public bool IsPublic => Exists && !IsHidden;

    /// <summary>True for editors of the centre that it belongs to.</summary>
    public bool IsCentreEditor(Caller by) => Centre is { } centre && by.MayEditFor(centre);

    /// <summary>
    /// The content that a change asks for. Files that stay as they are need no check, and are left out.
    /// </summary>
    public RequestedPageContent ToRequestedContent(PageChange change, OrganisationId? newOwnerCentre)
    {
        ImmutableArray<FileId>? replacementFiles =
            change.Files is { } files && !files.SequenceEqual(Files) ? [.. files.Distinct()] : null;
        var hashes = change.Texts.ToTextHashes();
        return new(change.Texts, hashes, newOwnerCentre, replacementFiles, change.ErasesEarlier, change.Slug);
    }

    /// <summary>Creates the page, and never replaces one.</summary>
    public Decision<PageEvent> Create(
        PageContext context,
        PageId id,
        RequestedPageContent requested,
        DateTimeOffset now
    )
    {
        if (!MayCreate(context, id, requested.NewOwnerCentre))
        {
            return PageRefusals.NotAnEditor;
        }

        return Exists || PageId.Fixed.Contains(id) ? PageRefusals.IdTaken : SetContent(context, id, requested, now);
    }

    /// <summary>Creates the page, or replaces its content. An editor thereby publishes a hidden page again.</summary>
    public Decision<PageEvent> Write(PageContext context, PageId id, RequestedPageContent requested, DateTimeOffset now)
    {
        var decision = CheckEditor(context) ?? SetContent(context, id, requested, now);
        if (IsHidden && context.By != Caller.System)
        {
            decision = decision.Then(_ => new PageShown());
        }

        return requested.ErasesEarlier
            ? EraseOtherContent(decision, id, requested.Hashes, requested.ReplacementFiles ?? Files)
            : decision;
    }

    public Decision<PageEvent> Hide(PageContext context)
    {
        if (CheckEditorOfExistingPage(context) is { } refusal)
        {
            return refusal;
        }

        return IsHidden ? Decision.AlreadySo : new PageHidden();
    }

    public Decision<PageEvent> Remove(PageContext context, PageId id) =>
        CheckEditorOfExistingPage(context) ?? EraseOtherContent(RemoveWithSlug(id), id, keptTexts: [], keptFiles: []);

    public static Decision<PageEvent> RemoveWithSlug(PageId id) =>
        Decision.Of<PageEvent>(new PageRemoved()).Writing(PageSlugRows.EraseStatements(id));

    /// <summary>Why the caller cannot hide or remove the page, or read its earlier versions; null if they can.</summary>
    public Refusal? CheckEditorOfExistingPage(PageContext context) =>
        CheckEditor(context) ?? (Exists ? null : PageRefusals.NotFound);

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
            PageRemoved => this with { Texts = [], Centre = null, Files = [], IsHidden = false },
            PageHidden => this with { IsHidden = true },
            PageShown => this with { IsHidden = false },
            _ => this,
        };

    private Decision<PageEvent> SetContent(
        PageContext context,
        PageId id,
        RequestedPageContent requested,
        DateTimeOffset now
    )
    {
        var refusal = CheckLanguages(requested.Texts) ?? CheckFiles(context) ?? CheckLengths(requested.Texts, context);
        if (refusal is not null)
        {
            return refusal;
        }

        var files = requested.ReplacementFiles ?? Files;
        var keepsCentre = requested.NewOwnerCentre is null || requested.NewOwnerCentre == Centre;
        if (keepsCentre && requested.Hashes.SequenceEqual(Texts) && files.SequenceEqual(Files))
        {
            return Decision.AlreadySo;
        }

        PageWritten written = new(requested.Hashes, now, requested.NewOwnerCentre, files.IsEmpty ? null : files);
        var texts = requested.Texts.Select(it => StoredTextFactory.ToSearchable(it.Title, it.Body));
        return Decision.Of<PageEvent>(written).Storing(texts).Writing(PageSlugRows.SaveStatements(id, requested.Slug));
    }

    private static Decision<PageEvent> EraseOtherContent(
        Decision<PageEvent> decision,
        PageId id,
        ImmutableArray<TextHash> keptTexts,
        ImmutableArray<FileId> keptFiles
    ) =>
        decision
            .DeletingAllExcept([.. keptTexts.Select(it => it.Hash)])
            .Writing(FileTables.EraseUnusedFilesStatements(id, keptFiles));

    private static bool MayCreate(PageContext context, PageId id, OrganisationId? owner)
    {
        if (owner is not { } centre)
        {
            return context.MayEditAllPages;
        }

        var hasPrefix = id.Value.StartsWith(PageId.PrefixOf(centre), StringComparison.Ordinal);
        return hasPrefix && context.IsForActiveCentre && context.By.MayEditFor(centre);
    }

    private Refusal? CheckEditor(PageContext context) =>
        context.MayEditAllPages || IsCentreEditor(context.By) ? null : PageRefusals.NotAnEditor;

    private static Refusal? CheckLanguages(ImmutableArray<UpdateText> texts)
    {
        if (texts.IsEmpty)
        {
            return PageRefusals.NoText;
        }

        var hasLanguageTwice = texts.DistinctBy(it => it.Language).Count() < texts.Length;
        return hasLanguageTwice ? PageRefusals.LanguageTwice : null;
    }

    private static Refusal? CheckFiles(PageContext context) =>
        context switch
        {
            { HasUnavailableFile: true } => PageRefusals.NoSuchFile,
            { HasFileTwice: true } => PageRefusals.FileTwice,
            _ => null,
        };

    private static Refusal? CheckLengths(ImmutableArray<UpdateText> texts, PageContext context) =>
        UpdateTextFields.All.CheckEach(texts, context.StoredTexts);
}
