using System.Text.RegularExpressions;
using NetworkBackend.Shared.Texts.Merging;

namespace NetworkBackend.Web.Desk.Responses.Sections;

/// <summary>The letter prints its own title, which a pasted draft often has as its first heading too.</summary>
internal static partial class RepeatedTitle
{
    /// <summary>The draft without such a heading; null if it has none, or nothing else.</summary>
    public static string? RemoveFrom(string draft, string title)
    {
        if (BlockText.Of(draft).Blocks is not [var first, var second, ..])
        {
            return null;
        }

        var isHeading = first.IsHeading || first is { IsItem: false, Body: ['*', '*', .., '*', '*'] };
        return isHeading && SubjectOf(first.Body) == SubjectOf(title) ? draft[second.From..] : null;
    }

    private static string SubjectOf(string title)
    {
        var words = PunctuationPattern().Replace(title, " ").Trim().ToUpperInvariant();
        return KindOfTextPattern().Replace(words, "");
    }

    [GeneratedRegex(@"[\W_]+")]
    private static partial Regex PunctuationPattern();

    /// <summary>Words such as "Høringssvar til", of which the printed title has its own.</summary>
    [GeneratedRegex(
        @"\A(?:(?:FELLES|SVAR|HØY?RING\w*|NOTAT|MUNTLIG|MUNNLEG|KRONIKK|JOINT|CONSULTATION|RESPONSE) (?:(?:TIL|OM|PÅ|AV|TO|ON) )?)+"
    )]
    private static partial Regex KindOfTextPattern();
}
