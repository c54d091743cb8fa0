using System.Text;
using System.Text.RegularExpressions;

namespace NetworkBackend.Html.Footnotes;

/// <summary>Finds footnotes that stand inside their sentences, as in pandoc's <c>^[…]</c>.</summary>
/// <remarks>A note has no stored number, so it can be added, moved and deleted with its sentence alone.</remarks>
internal static partial class FootnoteSyntax
{
    private const string Opening = "^[";

    public static string Format(string note) => $"{Opening}{note}]";

    /// <summary>The notes in order, with their brackets. One that is empty, unclosed or in another is text.</summary>
    public static List<Range> FindIn(string markdown)
    {
        List<Range> notes = [];
        if (!markdown.Contains(Opening, StringComparison.Ordinal))
        {
            return notes;
        }

        Stack<(int Start, int NotesBefore)> brackets = new();
        foreach (var token in TokenPattern().EnumerateMatches(markdown))
        {
            switch (markdown.AsSpan(token.Index, token.Length))
            {
                case "[" or Opening:
                    brackets.Push((token.Index, notes.Count));
                    break;
                case "]" when brackets.TryPop(out var open) && IsNote(markdown.AsSpan(open.Start..token.Index)):
                    notes.RemoveRange(open.NotesBefore, notes.Count - open.NotesBefore);
                    notes.Add(open.Start..(token.Index + 1));
                    break;
                case "\n":
                    brackets.Clear();
                    break;
            }
        }

        return notes;
    }

    /// <param name="replace">Gets the Markdown between a note's brackets, and returns what stands for the note.</param>
    public static string Replace(string markdown, Func<string, string> replace)
    {
        StringBuilder? text = null;
        Index end = 0;
        foreach (var note in FindIn(markdown))
        {
            text ??= new();
            text.Append(markdown[end..note.Start]).Append(replace(markdown[note][Opening.Length..^1]));
            end = note.End;
        }

        return text is null ? markdown : text.Append(markdown[end..]).ToString();
    }

    public static string RemoveFrom(string markdown) => Replace(markdown, _ => "");

    /// <summary>Turns each note into ordinary words in brackets, for a passage that has no list of notes.</summary>
    /// <remarks>The invisible tag keeps the bracket out of a web address that ends the note.</remarks>
    public static string SpellOut(string markdown, string? label = null)
    {
        var prefix = label is null ? "" : $"{label}: ";
        return Replace(markdown, it => $@" \[{prefix}{it.Replace("<br>", " / ", StringComparison.Ordinal)}<wbr>\]");
    }

    private static bool IsNote(ReadOnlySpan<char> opened) =>
        opened.StartsWith(Opening) && !opened[Opening.Length..].IsWhiteSpace();

    /// <summary>Escapes, code and superscripts, which hide brackets; brackets; and a line feed that ends a block.</summary>
    [GeneratedRegex(
        """
            \\. | ^[ >]*```[^`\n]*\n(?s:.*?)(?:^[ >]*```|\z) | ``[^\n]{1,500}?`` | `[^`\n]{1,500}`
            | (?<=[\w)])\^[\w+−()-]{1,12}\^
            | \^?\[ | \]
            | \n(?=[ \t\r]*(?:\n|[|>\#]|(?:[-*+–—•]|[0-9]{1,3}[.)]|[a-z]\))[ \t]))
            """,
        RegexOptions.Multiline | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex TokenPattern();
}
