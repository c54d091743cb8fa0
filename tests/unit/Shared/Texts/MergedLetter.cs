using NetworkBackend.Formats.Diff;
using NetworkBackend.Formats.Diff.Merging;

namespace NetworkBackend.Tests.Texts;

/// <summary>The result of merging whole texts.</summary>
internal sealed record MergedLetter(string Text, AmendmentConflict? Conflict)
{
    public static MergedLetter Of(string basedOn, string proposed, string current)
    {
        var merged = Merge(basedOn, proposed, current);
        return new(BlockText.Of(current).With(merged.Passages), merged.Conflict);
    }

    public static MergedAmendment Merge(string basedOn, string proposed, string current)
    {
        AmendedExcerpt amendment = new(BlockText.Of(basedOn), new Replacement(0, basedOn.Length, proposed));
        return new AmendmentMerger(BlockText.Of(current)).Merge(amendment);
    }
}
