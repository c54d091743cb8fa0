using NetworkBackend.Formats.Diff;
using NetworkBackend.Formats.Diff.Merging;

namespace NetworkBackend.Consultations;

/// <summary>Works out what amendments mean for the current text of one section. Pure.</summary>
internal sealed class SectionReview
{
    private readonly Dictionary<int, BlockText> _versions;
    private readonly AmendmentMerger _merger;
    private readonly AcceptedWording _wording;

    /// <param name="versions">The texts that <see cref="VersionsNeededFor"/> names, without erased ones.</param>
    public SectionReview(string current, Dictionary<int, string> versions)
    {
        _versions = versions.ToDictionary(it => it.Key, it => BlockText.Of(it.Value));
        _merger = new(BlockText.Of(current));
        _wording = new(_merger);
    }

    private string CurrentText => _merger.Current.Text;

    public static int[] VersionsNeededFor(AmendmentView amendment, Amendments amendments) =>
        amendments.RewordedIn.TryGetValue(amendment.Id, out var reworded)
            ? [amendment.Amendment.BasedOn, reworded - 1, reworded]
            : [amendment.Amendment.BasedOn];

    public ReviewedAmendment Review(AmendmentView amendment, bool isErased, Amendments amendments)
    {
        var (basedOn, from, to, text) = amendment.Amendment;
        var excerpt = isErased ? null : FindExcerpt(basedOn, new Replacement(from, to, text));
        ReviewedAmendment reviewed = new(amendment, ToChange(excerpt));
        if (amendments.RewordedIn.TryGetValue(amendment.Id, out var version))
        {
            var rewording = isErased ? null : FindChangeOfVersion(version);
            return WithStateSinceAcceptance(reviewed with { Result = ToChange(rewording) }, rewording);
        }

        return amendment.State switch
        {
            AmendmentState.Open when excerpt is null => reviewed with
            {
                Conflict = new(ConflictCause.ErasedBase, Passages: [], [text.Trim()]),
            },
            AmendmentState.Open => WithMerge(reviewed, excerpt),
            AmendmentState.Accepted => WithStateSinceAcceptance(reviewed, excerpt),
            _ => reviewed,
        };
    }

    private ReviewedAmendment WithMerge(ReviewedAmendment reviewed, AmendedExcerpt excerpt)
    {
        var merged = _merger.Merge(excerpt);
        if (merged.Conflict is { } conflict)
        {
            ConflictView view = new(conflict.Cause, [.. merged.Drafts.Select(ToChange)], merged.UnplacedTexts)
            {
                Merged = [.. merged.Proposals.Select(ToChange)],
                ChangedSince = ChangesSinceBase.Find(_merger, excerpt),
            };
            return reviewed with { Conflict = view, Offset = conflict.From };
        }

        if (merged.Passages.IsEmpty)
        {
            return reviewed with { Result = new(From: 0, Before: "", After: "") };
        }

        var result = TrimToNeighbours(ToChange(Replacements.Combine(CurrentText, merged.Passages)));
        return reviewed with { Result = result, Offset = FindFirstChange(result) };
    }

    private ReviewedAmendment WithStateSinceAcceptance(ReviewedAmendment reviewed, AmendedExcerpt? accepted)
    {
        if (accepted is null)
        {
            return reviewed with { SinceAcceptance = AcceptedTextState.Unknown };
        }

        return reviewed with
        {
            SinceAcceptance = _wording.HasChanged(accepted) ? AcceptedTextState.Changed : AcceptedTextState.Unchanged,
            CurrentWording = _wording.QuoteCurrentSentences(accepted),
        };
    }

    /// <summary>Keeps one unchanged block on each side, because a whole letter can be one numbered list.</summary>
    private static PassageChange TrimToNeighbours(PassageChange change)
    {
        var changed = new Replacement(0, change.Before.Length, change.After).WithoutUnchangedEnds(change.Before);
        var text = BlockText.Of(change.Before);
        var from = text.Blocks.ElementAtOrDefault(text.CountBlocksBefore(changed.From + 1) - 2)?.From ?? 0;
        var to = text.Blocks.ElementAtOrDefault(text.CountBlocksBefore(changed.To + 1))?.To ?? change.Before.Length;
        return new(change.From + from, change.Before[from..to], Replacements.Apply(change.Before, from, to, [changed]));
    }

    /// <summary>A new paragraph belongs to the one that it follows.</summary>
    private static int FindFirstChange(PassageChange change)
    {
        BlockAlignment alignment = new(BlockText.Of(change.Before), BlockText.Of(change.After), isOneEdit: true);
        var blocks = alignment.Before.Blocks;
        var position = 0;
        while (IsKept(position) && alignment.PairOfOld(position)!.New.Start == position)
        {
            position++;
        }

        var isAddition = position == blocks.Count || IsKept(position);
        var block = blocks.ElementAtOrDefault(isAddition ? position - 1 : position);
        return change.From + (block?.From ?? 0);

        bool IsKept(int old) => alignment.PairOfOld(old) is { IsMoved: false } pair && !alignment.IsEdited(pair);
    }

    private AmendedExcerpt? FindChangeOfVersion(int version) =>
        _versions.TryGetValue(version - 1, out var before) && _versions.TryGetValue(version, out var after)
            ? new AmendedExcerpt(before, new Replacement(0, before.Text.Length, after.Text))
            : null;

    private AmendedExcerpt? FindExcerpt(int version, Replacement change) =>
        _versions.TryGetValue(version, out var text) ? new AmendedExcerpt(text, change) : null;

    private PassageChange ToChange(Replacement replacement) =>
        new(replacement.From, CurrentText[replacement.From..replacement.To], replacement.Text);

    private static PassageChange? ToChange(AmendedExcerpt? excerpt) =>
        excerpt is null
            ? null
            : TrimToNeighbours(new(excerpt.BasedOn.OffsetOf(excerpt.Range), excerpt.Before.Text, excerpt.After.Text));
}
