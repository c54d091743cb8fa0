using System.Text.RegularExpressions;
using NetworkBackend.Formats.Diff.Merging;

namespace NetworkBackend.Web.Desk.Responses.Sections;

/// <summary>The letter prints its own title, which a pasted draft often has as its first heading too.</summary>
internal static partial class RepeatedTitle
{
    /// <summary>An addressee, a date and a reference can stand above the heading.</summary>
    private const int MaxBlocksAbove = 8;

    private const int MaxHeadLineLength = 80;

    /// <summary>The draft without such a heading; null if it has none, or nothing else.</summary>
    public static string? RemoveFrom(string draft, string title)
    {
        var blocks = BlockText.Of(draft).Blocks;
        foreach (var (block, next) in blocks.Zip(blocks.Skip(1)).Take(MaxBlocksAbove + 1))
        {
            var isHeading = block.IsHeading || block is { IsItem: false, Body: ['*', '*', .., '*', '*'] };
            if (isHeading && SubjectOf(block.Body) == SubjectOf(title))
            {
                return draft[..block.From].TrimStart() + draft[next.From..];
            }

            if (!MayBelongToLetterhead(block))
            {
                break;
            }
        }

        return null;
    }

    private static bool MayBelongToLetterhead(MarkdownBlock block) =>
        block is { IsHeading: false, IsItem: false, Body: not [.., '.' or '!' or '?'] }
        && block.Body.Split('\n').All(it => it.Length <= MaxHeadLineLength);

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
