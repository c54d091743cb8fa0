using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff;
using NetworkBackend.Formats.Diff.Merging;
using NetworkBackend.Html;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Responses.Outlines;
using NetworkBackend.Web.Desk.Versions;

namespace NetworkBackend.Web.Desk.Responses.Paragraphs;

/// <summary>Why the editor must see what her wording replaces before it is saved.</summary>
internal enum WordingCollision
{
    None,

    /// <summary>Others have changed the same words since the card was opened.</summary>
    WithOthers,

    /// <summary>She has corrected the paragraph herself since then.</summary>
    WithOwnCorrection,
}

/// <summary>A section with the new wording of one paragraph.</summary>
/// <param name="ChangeToShow">In a collision: what has been done to the paragraph.</param>
internal sealed record MergedWording(
    string Text,
    WordingCollision Collision = WordingCollision.None,
    PassageChange? ChangeToShow = null
)
{
    public bool Collides => Collision != WordingCollision.None;
}

/// <summary>The card in which somebody changes one paragraph of a joint text.</summary>
/// <param name="Key">The paragraph, in the version that the field starts with.</param>
/// <param name="Read">That version.</param>
/// <param name="Current">The section as the page shows it.</param>
/// <param name="CurrentOffset">Where the paragraph now begins; null if it is gone.</param>
public sealed record ParagraphForm(
    ParagraphKey Key,
    DiscussedSection Read,
    DiscussedSection Current,
    int? CurrentOffset
)
{
    public const string KeyField = "endret-avsnitt";
    public const string TextField = "tekst-avsnitt";
    public const string ReasonField = "begrunnelse";

    /// <summary>The hidden field with the version whose colliding words the editor has seen, and means to replace.</summary>
    public const string SeenVersionField = "sett-versjon";

    private const string AutosavePrefix = "endre-";

    public string AutosaveName => $"{AutosavePrefix}{Key}";

    /// <summary>
    /// The text after the editor's own corrections of this paragraph since <see cref="Read"/>; null if there are none.
    /// She has then gone back to the card, so her wording replaces them. A merge would keep both.
    /// </summary>
    internal string? TextWithOwnCorrection { get; private init; }

    internal EditedParagraph Paragraph => field ??= new(Read, Key.Offset);

    /// <summary>The indexes of the page's parts that the card replaces. If it replaces none, where it stands.</summary>
    internal Range Parts
    {
        get
        {
            var parts = Current.Paragraphs;
            if (CurrentOffset is not { } offset)
            {
                var nearest = parts.IndexOfPartAt(Key.Offset);
                return nearest..nearest;
            }

            EditedParagraph shown = new(Current, offset);
            return parts.IndexOfPartAt(shown.From)..(parts.IndexOfPartAt(shown.To) + 1);
        }
    }

    public static bool IsFormKey(string key) => key.Contains($"#{AutosavePrefix}", StringComparison.Ordinal);

    internal static string ReadWording(DeskRequest request) => request.ReadText(TextField).NormalizeLeniently();

    /// <summary>Merges a wording with what others have changed since. Where they collide, the wording wins.</summary>
    internal MergedWording Merge(string wording)
    {
        var edited = Paragraph.ApplyWording(wording);
        var merged = MergeWithCurrent(TextWithOwnCorrection ?? Read.Text, edited);
        if (merged.Collides || merged.Text == Current.Text || TextWithOwnCorrection is null)
        {
            return merged;
        }

        // Her correction may also come from another tab, so she sees it before it is replaced.
        var corrected = Paragraph.FindReplacementIn(TextWithOwnCorrection)!;
        PassageChange saved = new(Paragraph.From, Paragraph.Original, corrected);
        return new(merged.Text, WordingCollision.WithOwnCorrection, saved);
    }

    /// <summary>Null if the version that it needs is erased, or the paragraph is gone before anything is typed.</summary>
    internal static async Task<ParagraphForm?> Load(
        DeskRequest request,
        IConsultationGrain grain,
        PageFocus focus,
        IEnumerable<DiscussedSection> sections,
        CancellationToken cancellation
    )
    {
        var current = sections.FirstOrDefault(it => it.Section.Number == focus.Editing?.Section && !it.IsErased);
        if (focus.Editing is not { } key || current is null)
        {
            return null;
        }

        if (key.Version == current.Section.Version)
        {
            return new(key, current, current, key.Offset);
        }

        NewComment place = new(key.Section, Thread: null, Text: "") { Paragraph = key.Position };
        var preview = await grain.PreviewComment(request.By, place, cancellation);
        var offset = preview.Value?.Paragraph?.Offset;
        if (!focus.HasTypedWording)
        {
            var currentKey = key with { Version = current.Section.Version, Offset = offset ?? 0 };
            return offset is null ? null : new(currentKey, current, current, offset);
        }

        var read = await grain.GetSectionAtVersion(request.By, key.Section, key.Version, cancellation);
        if (read.Value is not { Text.Length: > 0 } version)
        {
            return null;
        }

        ParagraphForm form = new(key, new DiscussedSection(version.Section, version.Text), current, offset);
        return form with { TextWithOwnCorrection = await form.FindOwnCorrection(request.By, grain, cancellation) };
    }

    private MergedWording MergeWithCurrent(string basedOn, string edited)
    {
        if (basedOn == Current.Text)
        {
            return new(edited);
        }

        AmendedExcerpt change = new(BlockText.Of(basedOn), new Replacement(0, basedOn.Length, edited));
        AmendmentMerger merger = new(BlockText.Of(Current.Text));
        var merged = merger.Merge(change);
        return merged.Conflict is null
            ? new(merger.Current.With(merged.Passages))
            : new(
                merger.Current.With(merged.Proposals),
                WordingCollision.WithOthers,
                ChangesSinceBase.Find(merger, change)
            );
    }

    private async Task<string?> FindOwnCorrection(Caller by, IConsultationGrain grain, CancellationToken cancellation)
    {
        var laterCount = Current.Section.Version - Key.Version;
        var later = await grain.ListSectionVersions(by, Key.Section, after: Key.Version, laterCount, cancellation);
        var own = later.OrEmpty().TakeWhile(it => IsWrittenBy(by, it));

        string? corrected = null;
        foreach (var version in own)
        {
            var section = await grain.GetSectionAtVersion(by, Key.Section, version.Number, cancellation);
            if (!section.Succeeded || Paragraph.FindReplacementIn(section.Value.Text) is null)
            {
                break;
            }

            corrected = section.Value.Text;
        }

        return corrected == Read.Text ? null : corrected;
    }

    private static bool IsWrittenBy(Caller by, SectionVersion version) =>
        version is { IsErased: false, IsFromAmendment: false }
        && version.Person == by.Person
        && version.Organisation == by.Organisation;
}
