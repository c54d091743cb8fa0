using System.Globalization;
using System.Text.RegularExpressions;

namespace NetworkBackend.Formats.Diff.Merging;

/// <summary>A paragraph, a heading, a table or one item of a list.</summary>
/// <param name="Source">The text that it was read from. Its offsets refer to that, also in an edited copy.</param>
/// <param name="Gap">The white space between it and the block before it.</param>
/// <param name="Marker">Its indentation, and an item's bullet or number with the space after it.</param>
/// <param name="Body">All that follows the marker.</param>
internal sealed partial record MarkdownBlock(string Source, int From, int To, string Gap, string Marker, string Body)
{
    private const int LettersInAlphabet = 26;

    /// <summary>The first number of its list; null if it has no number.</summary>
    public int? ListStart { get; init; }

    /// <summary>True if its list counts up by one. Other numbers, as in "3. etasje, 5. etasje", are content.</summary>
    public bool IsCounted { get; init; }

    /// <summary>The white space between the items of its list; null if it has no neighbour there.</summary>
    public string? ItemGap { get; init; }

    public bool IsHeading => Body.StartsWith('#') && HeadingPattern().IsMatch(Body);

    public bool IsItem => !string.IsNullOrWhiteSpace(Marker);

    /// <summary>True also for an indented paragraph, which continues an item.</summary>
    public bool IsInList => Marker.Length > 0;

    public int Indent => Marker.Length - Marker.AsSpan().TrimStart().Length;

    /// <summary>An item's number, where "a" is 1; null for bullets and other blocks.</summary>
    public int? Number =>
        Counter switch
        {
            "" => null,
            [>= 'a' and var letter] => letter - 'a' + 1,
            var digits => int.Parse(digits, CultureInfo.InvariantCulture),
        };

    /// <summary>The same for all items of one list.</summary>
    public string MarkerStyle => WithNumber(1).Marker.Replace("\\", "", StringComparison.Ordinal).TrimEnd();

    private string Counter => IsItem ? CounterPattern().Match(Marker).Value : "";

    public MarkdownBlock WithNumber(int number)
    {
        var isLetter = Counter is [>= 'a'] && number <= LettersInAlphabet;
        var counter = isLetter ? $"{(char)('a' + number - 1)}" : number.ToString(CultureInfo.InvariantCulture);
        return this with { Marker = CounterPattern().Replace(Marker, counter) };
    }

    public MarkdownBlock WithMarkerOf(MarkdownBlock other) =>
        this with
        {
            Marker = other.Marker,
            ListStart = other.ListStart,
            IsCounted = other.IsCounted,
            ItemGap = other.ItemGap,
        };

    /// <summary>False if its number differs only because other items were added, moved or removed.</summary>
    public bool HasOtherMarkerThan(MarkdownBlock original)
    {
        var hasOtherNumber =
            IsCounted && original.IsCounted ? ListStart != original.ListStart : Number != original.Number;
        return hasOtherNumber || (Marker != original.Marker && MarkerStyle != original.MarkerStyle);
    }

    /// <summary>The white space that it needs after another block. Neighbours keep what they had.</summary>
    public string GapAfter(MarkdownBlock previous)
    {
        var areItems = IsItem && previous.IsItem;
        var wereNeighbours = ReferenceEquals(Source, previous.Source) && previous.To + Gap.Length == From;
        var wouldRunTogether = !IsItem && !IsHeading && !previous.IsHeading && !HasEmptyLineBefore;
        if (wereNeighbours && !wouldRunTogether)
        {
            return Gap;
        }

        return areItems ? ItemGap ?? previous.ItemGap ?? "\n" : "\n\n";
    }

    public bool HasEmptyLineBefore => Gap.AsSpan().Count('\n') > 1;

    [GeneratedRegex("[0-9]+|[a-z]")]
    private static partial Regex CounterPattern();

    [GeneratedRegex(@"\A#{1,6} ")]
    private static partial Regex HeadingPattern();
}
