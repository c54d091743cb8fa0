using System.Text;
using System.Text.RegularExpressions;

namespace NetworkBackend.Html.Editing;

/// <summary>Gives a text that was converted from HTML the Markdown marks of the text that it replaces.</summary>
/// <remarks>
/// Markdown has several spellings for bullets, emphasis and line breaks, and the conversion writes only one. A copy
/// that returns from Word would otherwise differ in places that nobody has touched.
/// </remarks>
internal sealed partial class OriginalMarkup
{
    /// <summary>A heading, a paragraph and a list without empty lines between them return as three parts.</summary>
    private const int MaxJoinedParts = 4;

    private readonly EditableText _original;
    private readonly ILookup<string, Range> _placesByAppearance;

    public OriginalMarkup(EditableText original)
    {
        _original = original;
        _placesByAppearance = original.Parts.ToLookup(it => AppearanceOf(it.Html), it => it.Place);
    }

    /// <summary>The conversion numbers heading levels from 2 without gaps, which the original need not do.</summary>
    public string RestoreHeadingLevels(string pasted)
    {
        var tags = HeadingTagPattern().Matches(string.Concat(_original.Html));
        var originalLevels = tags.Select(it => it.Value[^1] - '0').Distinct().Order().ToList();
        var pastedLevels = HeadingMarkPattern().Matches(pasted).Select(it => it.Length).Distinct().Order().ToList();
        if (originalLevels.Count != pastedLevels.Count)
        {
            return pasted;
        }

        var restored = HeadingMarkPattern()
            .Replace(pasted, it => new('#', originalLevels[pastedLevels.IndexOf(it.Length)]));
        var isCopy = FindUnchangedParts(EditableText.Of(restored, _original.AllowsFootnotes)).Any();
        return isCopy ? restored : pasted;
    }

    /// <summary>Returns a text that looks like the edited one, with the original's marks where they fit.</summary>
    public string RestoreIn(string edited)
    {
        var original = _original.Written;
        StringBuilder text = new();
        var originalEnd = 0;
        var editedEnd = 0;
        foreach (var (inOriginal, inEdited) in FindUnchangedParts(EditableText.Of(edited, _original.AllowsFootnotes)))
        {
            var isMovedUp = inOriginal.Start.Value < originalEnd;
            var passage = edited[editedEnd..inEdited.Start];
            text.Append(isMovedUp ? passage : RestoreInPassage(original[originalEnd..inOriginal.Start], passage));
            text.Append(original[inOriginal]);
            originalEnd = inOriginal.End.Value;
            editedEnd = inEdited.End.Value;
        }

        text.Append(RestoreInPassage(original[originalEnd..], edited[editedEnd..]));

        // Parts can affect their neighbours: two lists become one if they get the same bullet.
        var restored = text.ToString();
        return LookAlike(restored, edited) ? restored : edited;
    }

    private IEnumerable<(Range InOriginal, Range InEdited)> FindUnchangedParts(EditableText edited)
    {
        var appearances = edited.Html.Select(AppearanceOf).ToArray();
        var originalEnd = 0;
        for (var first = 0; first < appearances.Length; first++)
        {
            for (var last = first; last < Math.Min(first + MaxJoinedParts, appearances.Length); last++)
            {
                var inEdited = edited.Parts[first].Place.Start..edited.Parts[last].Place.End;
                var appearance = string.Concat(appearances[first..(last + 1)]);
                if (FindOriginalPart(appearance, edited.Written[inEdited], originalEnd) is { } inOriginal)
                {
                    yield return (inOriginal, inEdited);
                    originalEnd = inOriginal.End.Value;
                    first = last;
                    break;
                }
            }
        }
    }

    /// <summary>Among parts that look alike, prefers one with the same marks, and then the next one.</summary>
    private Range? FindOriginalPart(string appearance, string written, int from)
    {
        if (appearance.Length == 0 || !_placesByAppearance.Contains(appearance))
        {
            return null;
        }

        return _placesByAppearance[appearance].MaxBy(it => (HasSameMarks(it), it.Start.Value >= from));

        bool HasSameMarks(Range place) => _original.Written.AsSpan(place).SequenceEqual(written);
    }

    /// <summary>Keeps the original before the first changed word and after the last one.</summary>
    private string RestoreInPassage(string original, string edited)
    {
        if (string.IsNullOrWhiteSpace(original) && string.IsNullOrWhiteSpace(edited))
        {
            return original;
        }

        // Marks have the even indexes, and words the odd ones.
        var before = WordPattern().Split(original);
        var after = WordPattern().Split(edited);
        if (before.Length == 1 || after.Length == 1)
        {
            return edited;
        }

        var leading = CountUntilDifferentWord(before, after);
        var trailing = CountUntilDifferentWord(
            Enumerable.Reverse(before[leading..]),
            Enumerable.Reverse(after[leading..])
        );

        // The marks on either side of the changed words may belong to the change.
        (int Start, int End)[] kept =
        [
            (leading + 1, trailing + 1),
            (leading + 1, trailing),
            (leading, trailing + 1),
            (leading, trailing),
        ];
        var candidates =
            from count in kept
            where count.Start + count.End <= after.Length
            select string.Concat([
                .. before[..count.Start],
                .. after[count.Start..^count.End],
                .. before[^count.End..],
            ]);
        return candidates.FirstOrDefault(it => LookAlike(it, edited)) ?? edited;
    }

    /// <summary>Counts the equal words at the beginning, and the marks before each of them.</summary>
    private static int CountUntilDifferentWord(IEnumerable<string> before, IEnumerable<string> after)
    {
        var words = before.Zip(after).Where((_, index) => int.IsOddInteger(index));
        return 2 * words.TakeWhile(it => it.First == it.Second).Count();
    }

    private bool LookAlike(string one, string other) =>
        one == other || AppearanceOf(_original.Render(one)) == AppearanceOf(_original.Render(other));

    /// <summary>The HTML without what a conversion loses: kinds of white space, and the spacing of lists.</summary>
    private static string AppearanceOf(string html)
    {
        var spaced = WhiteSpacePattern().Replace(WithEmphasisOnEachWord(html), " ");
        var trimmed = BlockTagPattern().Replace(spaced, "$1");
        return OptionalParagraphTagPattern().Replace(trimmed, "").Trim();
    }

    /// <summary>Word does not remember whether bold stood within italics, or italics within bold.</summary>
    private static string WithEmphasisOnEachWord(string html)
    {
        SortedSet<string> open = new(StringComparer.Ordinal);
        return TagOrWordPattern().Replace(html, Rewrite);

        string Rewrite(Match token)
        {
            switch (token.Value)
            {
                case "<strong>" or "<em>":
                    open.Add(token.Value);
                    return "";
                case "</strong>" or "</em>":
                    open.Remove(token.Value.Remove(1, 1));
                    return "";
                case ['<' or '&', ..]:
                    return token.Value;
                default:
                    return open.Count == 0 ? token.Value : $"{string.Concat(open)}{token.Value}</>";
            }
        }
    }

    [GeneratedRegex(@"<[^>]*>|&#?\w+;|\w+")]
    private static partial Regex TagOrWordPattern();

    /// <summary>A word, or a character that is no mark of Markdown.</summary>
    [GeneratedRegex(@"([\p{L}\p{N}]+|[^\s*_\\#<>+•|\[\]()-])")]
    private static partial Regex WordPattern();

    [GeneratedRegex(@"(?:\s|&nbsp;|&#160;)+")]
    private static partial Regex WhiteSpacePattern();

    [GeneratedRegex(@" ?(</?(?:p|br|hr|h[1-6]|[uo]l|li|blockquote|table|thead|tbody|t[rhd])\b[^>]*>) ?")]
    private static partial Regex BlockTagPattern();

    [GeneratedRegex("(?<=<li>)<p>|</p>")]
    private static partial Regex OptionalParagraphTagPattern();

    [GeneratedRegex("<h[1-6]")]
    private static partial Regex HeadingTagPattern();

    [GeneratedRegex("^#{1,6}(?= )", RegexOptions.Multiline)]
    private static partial Regex HeadingMarkPattern();
}
