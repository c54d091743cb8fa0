using NetworkBackend.Formats.Prose;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Formats.Diff;

/// <summary>A replacement of a range of text. An empty range makes it an insertion, an empty text a deletion.</summary>
/// <param name="From">The start of the range, in UTF-16 code units from 0.</param>
/// <param name="To">The end of the range, exclusive.</param>
/// <param name="Text">The new text.</param>
internal readonly record struct Replacement(int From, int To, string Text)
{
    /// <summary>Why the replacement is invalid for this text; null if it is valid.</summary>
    public Refusal? CheckAppliesTo(string text)
    {
        if (From < 0 || To < From || To > text.Length)
        {
            return TextRefusals.OutOfRange(text.Length);
        }

        if (Characters.IsInsideSurrogatePair(text, From))
        {
            return TextRefusals.InsideACharacter(From);
        }

        if (Characters.IsInsideSurrogatePair(text, To))
        {
            return TextRefusals.InsideACharacter(To);
        }

        return Characters.IndexOfFirstInvalid(Text) is { } place ? TextRefusals.InvalidCharacterAt(place) : null;
    }

    /// <summary>
    /// True if the replacements conflict: their ranges overlap, one inserts inside the other, or both insert at the
    /// same position. Adjacent ranges do not conflict, because both changes are kept and their order is clear.
    /// </summary>
    public bool CollidesWith(Replacement other) =>
        (From < other.To && other.From < To)
        || (From == To && this.HasSameRange(other) && Text.Length > 0 && other.Text.Length > 0);

    /// <summary>The shortest replacement with the same effect on a text. It can begin within a character.</summary>
    public Replacement WithoutUnchangedEnds(string text)
    {
        var replaced = text.AsSpan(From..To);
        var start = replaced.CommonPrefixLength(Text);
        var end = 0;
        while (start + end < Math.Min(replaced.Length, Text.Length) && replaced[^(end + 1)] == Text[^(end + 1)])
        {
            end++;
        }

        return new(From + start, To - end, Text[start..^end]);
    }

    public Replacement ShiftedBy(int offset) => new(From + offset, To + offset, Text);

    private bool HasSameRange(Replacement other) => From == other.From && To == other.To;
}
