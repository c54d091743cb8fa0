using NetworkBackend.Pictures;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Updates;

/// <summary>Staff took the update over, or let it follow its original again. Their edit also takes it over.</summary>
internal sealed record FollowingChanged(bool IsTakenOver) : UpdateEvent;

/// <summary>A source has found the original of an update that came from a WordPress export.</summary>
/// <param name="Imported">Its origin from now on.</param>
/// <param name="Pictures">The export's pictures that it shows, or that staff have removed.</param>
/// <param name="IsTakenOver">True if staff had edited it, or erased words from it.</param>
internal sealed record SourceAttached(ImportedFrom Imported, ImmutableArray<PictureId> Pictures, bool IsTakenOver)
    : UpdateEvent;

/// <summary>Staff do not want the translations that wait for them.</summary>
internal sealed record TranslationsDiscarded : UpdateEvent;

/// <summary>What staff have done with an update that a website writes. Pure.</summary>
internal sealed record FollowingState
{
    public static FollowingState None { get; } = new();

    /// <summary>True once they have changed more than its labels and translations, until it follows again.</summary>
    public bool IsEditedByStaff { get; init; }

    /// <summary>True if it came from a WordPress export, and a source has found it since.</summary>
    public bool IsFromExport { get; init; }

    /// <summary>The languages that staff have added.</summary>
    public ImmutableArray<string> Translations { get; init; } = [];

    /// <summary>The translations that left when the original's text changed.</summary>
    public ImmutableArray<TextHash> OutdatedTranslations { get; init; } = [];

    public ImmutableArray<TextHash> WithoutTranslations(ImmutableArray<TextHash> texts) =>
        texts.RemoveAll(it => Translations.Contains(it.Language));

    public ImmutableArray<UpdateText> WithoutTranslations(ImmutableArray<UpdateText> texts) =>
        texts.RemoveAll(it => Translations.Contains(it.Language));

    /// <param name="before">The update before the event.</param>
    public FollowingState With(UpdateEvent change, Update before) =>
        change switch
        {
            UpdateEdited edited => WithEdit(before.Hashes, edited.Said, edited.AtSource),
            UpdateRevised revised => WithEdit(before.Hashes, revised.Said, revised.AtSource),
            FollowingChanged changed => this with { IsEditedByStaff = changed.IsTakenOver },
            SourceAttached attached => this with { IsEditedByStaff = attached.IsTakenOver, IsFromExport = true },
            TranslationsDiscarded => this with { OutdatedTranslations = [] },

            // The revisions of an early release's import look like those of staff, and this event knows better.
            ExternalIdAssigned { Locked: false } when before.Mirror is null => this with { IsEditedByStaff = false },
            _ => this,
        };

    private FollowingState WithEdit(ContentHashes before, ContentHashes after, bool isAtSource)
    {
        var edited = isAtSource ? WithEditAtSource(before, after) : WithEditByStaff(before, after);
        var stillMissing = edited.OutdatedTranslations.RemoveAll(it => HasLanguage(after, it.Language));
        return edited with { OutdatedTranslations = stillMissing };
    }

    private FollowingState WithEditByStaff(ContentHashes before, ContentHashes after)
    {
        var originals = WithoutTranslations(before.Texts);
        var withoutAdditions = after with
        {
            Texts = before.Texts,
            Topics = before.Topics,
            Tags = before.Tags,
            Networks = before.Networks,
            Material = before.Material,
        };
        var keepsOriginal = withoutAdditions.Equals(before) && !originals.Except(after.Texts).Any();

        // A restore by an earlier release repeated a takeover as an edit that changes nothing.
        var changesNothing = after.Equals(before) && !before.Tags.Contains(Update.ErasedTag);
        var takesOver = !keepsOriginal || changesNothing;
        return this with
        {
            IsEditedByStaff = IsEditedByStaff || takesOver,
            Translations = [.. after.Texts.Select(it => it.Language).Except(originals.Select(it => it.Language))],
        };
    }

    /// <summary>A website that sends a translation's language writes that from now on.</summary>
    private FollowingState WithEditAtSource(ContentHashes before, ContentHashes after)
    {
        var translations = before.Texts.RemoveAll(it => !Translations.Contains(it.Language));
        var dropped = translations.RemoveAll(it => HasLanguage(after, it.Language));
        var kept = IsEditedByStaff ? translations.Except(dropped) : translations.Intersect(after.Texts);
        return this with
        {
            Translations = [.. kept.Select(it => it.Language)],
            OutdatedTranslations = OutdatedTranslations.AddRange(dropped),
        };
    }

    private static bool HasLanguage(ContentHashes content, string language) =>
        content.Texts.Any(it => it.Language == language);
}
