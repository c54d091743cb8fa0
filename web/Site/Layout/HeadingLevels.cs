using System.Text.RegularExpressions;

namespace NetworkBackend.Web.Layout;

/// <summary>Fits the headings of a written text into the outline of a page.</summary>
internal static partial class HeadingLevels
{
    private const int MaxLevel = 6;

    /// <summary>Shifts the headings of sanitised HTML, so that the highest comes directly below this level.</summary>
    public static string ShiftHeadingsBelowLevel(int level, string html)
    {
        var highest = HeadingLevelDigit().Matches(html).Select(LevelOf).DefaultIfEmpty().Min();
        var shift = level + 1 - highest;
        return HeadingLevelDigit().Replace(html, it => $"{Math.Min(LevelOf(it) + shift, MaxLevel)}");
    }

    private static int LevelOf(Match digit) => digit.Value[0] - '0';

    [GeneratedRegex("(?<=</?h)[1-6](?=[ >])")]
    private static partial Regex HeadingLevelDigit();
}
