using System.Text.RegularExpressions;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Html;
using NetworkBackend.Updates;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>Gives a text without a title its first sentence. The script <c>titling.js</c> has the same rule.</summary>
internal static partial class SuggestedTitles
{
    private const int MaxLength = 100;

    /// <summary>The empty title fields of a form, with what they should have.</summary>
    public static ImmutableArray<(string Name, StringValues Title)> ForEmptyFields(UpdateContent typed) =>
        [
            .. from text in typed.Texts
            where text.Title.Length == 0
            let title = FirstSentenceOf(text.Body)
            where title.Length > 0
            select ($"tittel-{text.Language}", new StringValues(title)),
        ];

    /// <summary>Plain text without the full stop, shortened if it is long; empty for a text without words.</summary>
    public static string FirstSentenceOf(string markdown)
    {
        var firstLine = markdown.Split('\n').FirstOrDefault(it => it.Any(char.IsLetterOrDigit)) ?? "";

        // A text that begins with "17. mai" is no numbered list, whose number would be left out.
        var plain = HtmlSanitizer.RenderMarkdownAsPlainText(LeadingNumber().Replace(firstLine, @"$1\"));
        var line = string.Join(' ', plain.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
        var end = SentenceEnd().Matches(line).FirstOrDefault(it => !Abbreviation().IsMatch(it.Value));
        var sentence = (end is null ? line : line[..(end.Index + end.Length)]).TrimEnd('.', ' ');
        if (sentence.Length <= MaxLength)
        {
            return sentence;
        }

        var lastSpace = sentence.LastIndexOf(' ', MaxLength);
        return lastSpace < 0 ? "" : $"{sentence[..lastSpace]} …";
    }

    [GeneratedRegex(@"^(\d+)(?=\. )")]
    private static partial Regex LeadingNumber();

    /// <summary>A word with a closing mark, unless a small letter or a digit continues after a full stop.</summary>
    [GeneratedRegex(@"(?:^| )\S*(?:[!?](?= )|\.(?= [^\p{Ll}\d]))")]
    private static partial Regex SentenceEnd();

    [GeneratedRegex(
        @"^ ?(?:\p{L}|st|dr|mr|mrs|ms|ca|kl|nr|inkl|pga|bl\.a|m\.a|f\.eks|t\.d|e\.g)\.$|^\d+\.$",
        RegexOptions.IgnoreCase
    )]
    private static partial Regex Abbreviation();
}
