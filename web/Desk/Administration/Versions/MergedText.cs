using System.Text;

namespace NetworkBackend.Web.Desk.Versions;

/// <summary>A text with the changes of two people.</summary>
/// <param name="TextWithBothVersions">
/// The text. Where both changed the same paragraph, it has that of the caller, and then that of the other.
/// </param>
/// <param name="TextPreferringMine">The same with the caller's paragraphs alone.</param>
/// <param name="TextPreferringTheirs">The same with the other's paragraphs alone.</param>
/// <param name="ConflictingParagraphs">Those paragraphs.</param>
internal sealed record MergedText(
    string TextWithBothVersions,
    string TextPreferringMine,
    string TextPreferringTheirs,
    ImmutableArray<(string Mine, string Theirs)> ConflictingParagraphs
)
{
    /// <summary>
    /// Merges a comparison. Words of two people in one sentence make no sense, so a conflict has whole paragraphs, as
    /// each wrote them.
    /// </summary>
    public static MergedText FromDifferences(ImmutableArray<DifferencePart> parts)
    {
        StringBuilder both = new(),
            allMine = new(),
            allTheirs = new();
        StringBuilder merged = new(),
            mine = new(),
            theirs = new();
        var isConflict = false;
        var places = ImmutableArray.CreateBuilder<(string, string)>();
        foreach (var part in parts)
        {
            var rest = part;

            // A paragraph ends where both texts have the same line end.
            while (
                rest.Kind is DifferenceKind.Unchanged or DifferenceKind.Same
                && rest.Yours.IndexOf('\n', StringComparison.Ordinal) is >= 0 and var end
            )
            {
                Add(rest.Yours[..end], rest.Yours[..end], rest.Yours[..end]);
                Finish("\n");
                rest = rest with { Yours = rest.Yours[(end + 1)..], Theirs = rest.Theirs[(end + 1)..] };
            }

            isConflict |= rest.Kind == DifferenceKind.Conflict;
            Add(rest.Kind == DifferenceKind.Theirs ? rest.Theirs : rest.Yours, rest.Yours, rest.Theirs);
        }

        Finish("");
        return new(both.ToString(), allMine.ToString(), allTheirs.ToString(), places.ToImmutable());

        void Add(string text, string yours, string other)
        {
            merged.Append(text);
            mine.Append(yours);
            theirs.Append(other);
        }

        void Finish(string end)
        {
            var text = merged.ToString();
            var one = mine.ToString();
            var other = theirs.ToString();
            if (isConflict)
            {
                places.Add((one.Trim(), other.Trim()));
                text = (one.Trim(), other.Trim()) switch
                {
                    ("", _) => other,
                    (_, "") => one,
                    _ => $"{one.TrimEnd()}\n\n{other.TrimStart()}",
                };
            }

            both.Append(text).Append(end);
            allMine.Append(isConflict ? one : text).Append(end);
            allTheirs.Append(isConflict ? other : text).Append(end);
            isConflict = false;
            merged.Clear();
            mine.Clear();
            theirs.Clear();
        }
    }
}
