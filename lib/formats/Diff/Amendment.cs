using System.Collections.Immutable;
using System.Text;

namespace NetworkBackend.Shared.Texts;

/// <summary>A passage that both an amendment and somebody else have changed.</summary>
/// <param name="Wanted">The text that the amendment replaces.</param>
/// <param name="Now">The current text in its place.</param>
/// <param name="From">Its start in the current text.</param>
internal sealed record AmendmentConflict(string Wanted, string Now, int From);

/// <summary>An amendment, merged with the current text.</summary>
/// <param name="Text">The text with the changes of both. In a conflict it has the words of the amendment.</param>
/// <param name="Conflict">The first conflict; null if there is none.</param>
internal sealed record MergedAmendment(string Text, AmendmentConflict? Conflict);

/// <summary>An amendment is the changes that it makes to one version of a text, whatever range it was sent as.</summary>
internal static class Amendment
{
    /// <summary>Merges three ways.</summary>
    /// <param name="basedOn">The text that the amendment is based on.</param>
    /// <param name="proposed">That text with the amendment.</param>
    /// <param name="current">The current text.</param>
    public static MergedAmendment MergeInto(string basedOn, string proposed, string current)
    {
        var theirs = SentenceDifference.Between(basedOn, current);
        var mine = Remaining(basedOn, SentenceDifference.Between(basedOn, proposed), theirs);
        StringBuilder text = new();
        AmendmentConflict? conflict = null;
        var offset = 0;
        foreach (var part in Merge.Of(basedOn, mine, theirs).Parts)
        {
            var both = part is { Kind: PartKind.Conflict, Base: "" } ? InOrder(current.AsSpan(..offset), part) : null;
            if (part.Kind == PartKind.Conflict && both is null)
            {
                conflict ??= new(part.Base, part.Theirs, offset);
            }

            text.Append(both ?? (part.Kind == PartKind.OnlyTheirs ? part.Theirs : part.Mine));
            offset += part.Theirs.Length;
        }

        return new(text.ToString(), conflict);
    }

    /// <summary>The range from the first change to the last, as an amendment is stored; null for equal texts.</summary>
    public static Replacement? Between(string before, string after)
    {
        var changes = Difference.Between(before, after);
        if (changes.IsEmpty)
        {
            return null;
        }

        var (from, to) = (changes[0].From, changes[^1].To);
        return new(from, to, Replacements.Apply(before, from, to, changes));
    }

    /// <summary>
    /// Two insertions at one place, if one is a new sentence and the other begins the sentence after it; else null.
    /// </summary>
    private static string? InOrder(ReadOnlySpan<char> before, MergePart insertions)
    {
        var isMineWhole = EndsASentence(insertions.Mine);
        if (!EndsASentence(before) || isMineWhole == EndsASentence(insertions.Theirs))
        {
            return null;
        }

        return isMineWhole ? insertions.Mine + insertions.Theirs : insertions.Theirs + insertions.Mine;
    }

    private static bool EndsASentence(ReadOnlySpan<char> text) => text is [] or [.., '\n'] or [.., '.' or '!' or '?', ' '];

    /// <summary>The amendment's changes without what a change beside them has done already.</summary>
    private static IEnumerable<Replacement> Remaining(
        string basedOn, ImmutableArray<Replacement> mine, ImmutableArray<Replacement> theirs)
    {
        var first = 0;
        foreach (var change in mine)
        {
            var around = WithSpaces(basedOn, change);
            while (first < theirs.Length && theirs[first].To < around.From)
            {
                first++;
            }

            var neighbours = theirs.Skip(first).TakeWhile(around.Touches).ToArray();
            if (!neighbours.Any(it => IsInsertedBy(change, it)))
            {
                yield return neighbours.Aggregate(change, (rest, other) => WithoutSharedSpace(basedOn, rest, other));
            }
        }
    }

    /// <summary>Words that are inserted before a space, or after it, stand at the same place.</summary>
    private static Replacement WithSpaces(string text, Replacement change) => change with
    {
        From = text.AsSpan(..change.From).TrimEnd(' ').Length,
        To = text.Length - text.AsSpan(change.To..).TrimStart(' ').Length,
    };

    /// <summary>True if somebody inserted the same words at the same place, as part of a longer change.</summary>
    private static bool IsInsertedBy(Replacement change, Replacement other)
    {
        if (change.From != change.To || string.IsNullOrWhiteSpace(change.Text))
        {
            return false;
        }

        var words = $" {change.Text.Trim()} ";
        var written = $" {other.Text.Trim()} ";
        return (other.To <= change.From && written.EndsWith(words, StringComparison.Ordinal))
            || (other.From >= change.From && written.StartsWith(words, StringComparison.Ordinal));
    }

    /// <summary>Two deletions side by side can both include the space between them, which is no conflict.</summary>
    private static Replacement WithoutSharedSpace(string basedOn, Replacement change, Replacement other)
    {
        var from = Math.Max(change.From, other.From);
        var to = Math.Min(change.To, other.To);
        if (change.Text.Length > 0 || other.Text.Length > 0 || from >= to || !basedOn.AsSpan(from..to).IsWhiteSpace())
        {
            return change;
        }

        if (other.From < change.From)
        {
            return change with { From = to };
        }

        return other.To > change.To ? change with { To = from } : change;
    }
}
