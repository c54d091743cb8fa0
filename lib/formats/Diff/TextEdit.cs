using System.Collections.Immutable;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Shared.Texts;

/// <summary>An edit that creates the next version of a text.</summary>
/// <param name="Text">The next version.</param>
/// <param name="Replacements">The changes, with offsets into the previous version. Open amendments are rebased on them.</param>
internal sealed record TextEdit(NormalisedText Text, ImmutableArray<Replacement> Replacements)
{
    /// <summary>An edit that replaces the whole text.</summary>
    public static TextEdit Write(NormalisedText before, NormalisedText after) => new(after, Difference.Between(before.Text, after.Text));

    /// <summary>An edit that applies one replacement, such as an accepted amendment, or the reason why it is invalid.</summary>
    public static (TextEdit? Edit, Refusal? Refusal) Replace(NormalisedText before, Replacement replacement)
    {
        if (replacement.Check(before.Text) is { } refusal)
        {
            return (null, refusal);
        }

        var written = Texts.Replacements.Apply(before.Text, replacement);
        var (after, unwritable) = NormalisedText.Of(written);

        // Normalisation changed more than the replacement, so the changes must come from a comparison.
        return after is null ? (null, unwritable)
            : after.Text == written && written != before.Text ? (new(after, [replacement]), null)
            : (Write(before, after), null);
    }
}
