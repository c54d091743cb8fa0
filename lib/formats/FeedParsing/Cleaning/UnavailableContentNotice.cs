using System.Text.RegularExpressions;
using AngleSharp.Dom;

namespace NetworkBackend.Formats.FeedParsing.Cleaning;

/// <summary>What Facebook writes instead of a shared post that is not public. The sharer's words precede it.</summary>
internal static partial class UnavailableContentNotice
{
    /// <summary>In characters. A longer text is never only the notice.</summary>
    private const int MaxLength = 400;

    public static bool IsIn(string plain) => NoticePattern().IsMatch(plain);

    /// <summary>True for a short text without any words before the notice. Its explanation can vary.</summary>
    public static bool IsAllOf(string plain) =>
        plain.Length < MaxLength
        && NoticePattern().Match(plain) is { Success: true } notice
        && !plain[..notice.Index].Any(char.IsLetterOrDigit);

    public static string RemoveFrom(string plain) => IsIn(plain) ? NoticePattern().Replace(plain, "").Trim() : plain;

    public static void RemoveFrom(IElement body)
    {
        foreach (var text in body.Descendants<IText>())
        {
            text.Data = NoticePattern().Replace(text.Data, "");
        }
    }

    /// <summary>Its heading, which ends a line or precedes the explanation, and that explanation.</summary>
    [GeneratedRegex(
        """
            (?:This\ content\ isn['’]t\ available|Dette\ innh[oa]ldet\ er\ ikkj?e\ tilgjengel[ie]g)
              (?:\ (?:right\ now|at\ the\ moment|at\ this\ time|for\ øyeblikket|for\ augneblinken|(?:akkurat\ )?n[åo]))?
              \.?(?=[^\S\n]{0,9}(?:$|When\ this\ happens|Når\ dette\ skjer))
            | (?:When\ this\ happens,\s)?it['’]s\susually\sbecause\sthe\sowner\sonly\sshared\sit\swith\sa\ssmall\sgroup
              [^.\n]{0,100}\.?
            | Når\ dette\ skjer,[^.\n]{0,40}\ fordi\ (?:eieren|eigaren)\ [^.\n]{0,40}\ (?:liten|lita)\ gruppe
              [^.\n]{0,120}\.?
            """,
        RegexOptions.IgnoreCase
            | RegexOptions.CultureInvariant
            | RegexOptions.IgnorePatternWhitespace
            | RegexOptions.Multiline
    )]
    private static partial Regex NoticePattern();
}
