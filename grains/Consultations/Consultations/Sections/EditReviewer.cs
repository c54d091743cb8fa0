using NetworkBackend.Formats.Diff.Merging;
using NetworkBackend.Formats.Diff.Reviewing;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Consultations;

/// <summary>A version of a section with its text, which is empty if it is erased.</summary>
internal sealed record VersionWithText(SectionVersion Version, string Text);

/// <summary>Decides whether somebody must see the changes of a whole section before they go out. Pure.</summary>
/// <param name="versions">All versions of the section, oldest first.</param>
internal sealed class EditReviewer(List<VersionWithText> versions)
{
    /// <summary>An editor remembers this many changes of her own, and more can hide one that is not.</summary>
    private const int MaxUnlistedChanges = 3;

    private bool HasErasedVersion => versions.Exists(it => it.Version.IsErased);

    public Outcome<EditReview> Review(EditToReview edit)
    {
        var (text, invalid) = NormalisedText.Normalise(edit.Text);
        if (text is null)
        {
            return invalid!;
        }

        if (versions.Find(it => it.Version.Number == edit.BasedOn) is not { } requested)
        {
            return ConsultationRefusals.NoSectionVersion;
        }

        var basedOn = requested.Version.IsErased ? versions[^1] : requested;
        var before = BlockText.Of(basedOn.Text);
        ReviewedEdit reviewed = new(before, text, HistoryAround(basedOn.Version.Number, before));
        var changes = reviewed.ListChanges();
        if (HasErasedVersion)
        {
            changes = [.. changes.Select(it => it with { Doubt = ChangeDoubt.ErasedHistory })];
        }

        var hasManyChanges = reviewed.IsRewrite || changes.Length > MaxUnlistedChanges;
        var hasDoubts = changes.Any(it => it.Doubt != ChangeDoubt.None);
        var isFirstDraft = !HasErasedVersion && versions.TrueForAll(it => it.Text.Length == 0);
        var mustBeShown = !isFirstDraft && (hasManyChanges || hasDoubts);
        var result = reviewed.Apply(edit.ChosenKeys, edit.KeysKeepingBoth);
        return new EditReview(basedOn.Version.Number, changes, mustBeShown, result);
    }

    private WordingHistory HistoryAround(int number, BlockText text)
    {
        var sinceFirstDraft = versions.SkipWhile(it => it.Text.Length == 0).ToList();
        var earlier = sinceFirstDraft.Where(it => it.Version.Number < number).Select(it => it.Text);
        var later = sinceFirstDraft.Where(it => it.Version.Number > number).Select(it => it.Text);
        return new(text, earlier, [.. later]);
    }
}
