using System.Text.RegularExpressions;
using AngleSharp.Dom;

namespace NetworkBackend.Html.Footnotes;

/// <summary>Renders Markdown as sanitised HTML in which each footnote is an element inside its sentence.</summary>
/// <remarks>The editor shows that HTML as it is. <see cref="FootnoteList"/> numbers the notes for readers.</remarks>
internal static partial class FootnoteHtml
{
    public const string Element = "small";
    public const string Attribute = "data-footnote";

    /// <summary>Invisible. It gives the editor's cursor a place at the start of a note, and after it.</summary>
    public const string CursorStop = "\uFEFF";

    /// <summary>Each note is rendered on its own. A text with more shows them as they are written.</summary>
    private const int MaxNotes = 1000;

    private const string Placeholder = "\uE010";

    /// <summary>A tag ends a web address or emphasis before it, as a note does.</summary>
    private const string Mark = $"<sup>{Placeholder}</sup>";

    public static bool IsFootnote(IElement element) => element.LocalName == Element && element.HasAttribute(Attribute);

    /// <param name="allowsFootnotes">False to show <c>^[</c> as text.</param>
    public static string RenderMarkdown(string written, bool allowsFootnotes = true) =>
        (allowsFootnotes ? RenderWithNotes(written) : null) ?? HtmlSanitizer.RenderMarkdown(written);

    /// <param name="replace">Gets the HTML of a note's words, and returns what stands for the note.</param>
    public static string Replace(string html, Func<string, string> replace) =>
        NotePattern().Replace(html, it => replace(it.Groups[1].Value));

    public static string AddCursorStops(string html) =>
        Replace(html, words => Enclose(CursorStop + words) + CursorStop);

    /// <summary>Null if there are no notes, or one stands where it would be lost, such as in a link's address.</summary>
    private static string? RenderWithNotes(string written)
    {
        List<string> notes = [];
        var marked = FootnoteSyntax.Replace(written, note =>
        {
            notes.Add(note);
            return Mark;
        });
        if (notes.Count is 0 or > MaxNotes)
        {
            return null;
        }

        var html = LinkPattern().Replace(HtmlSanitizer.RenderMarkdown(marked), MoveMarksBehindLink);
        var passages = html.Split(Mark);
        if (passages.Length != notes.Count + 1)
        {
            return null;
        }

        // Notes 1 and 2 at one place must not read as note 12.
        var separated = passages.Select(it => it.Length == 0 ? " " : it);
        return string.Concat(separated.Zip(notes, (passage, note) => passage + RenderNote(note))) + passages[^1];
    }

    /// <summary>A note's mark is a link itself, and links cannot be nested.</summary>
    private static string MoveMarksBehindLink(Match link)
    {
        var pieces = link.Value.Split(Mark);
        return string.Concat(pieces.Concat(Enumerable.Repeat(Mark, pieces.Length - 1)));
    }

    private static string RenderNote(string note)
    {
        // After a first word, nothing in the note can begin a heading or a list.
        var html = HtmlSanitizer.RenderMarkdown($"{Placeholder} {note.ReplaceLineEndings(" ")}");
        var words = BlockTagPattern().Replace(html, " ").Replace(Placeholder, "", StringComparison.Ordinal);
        return Enclose(words.Trim());
    }

    private static string Enclose(string words) => $"<{Element} {Attribute}=\"\">{words}</{Element}>";

    [GeneratedRegex($"<{Element} {Attribute}=\"\">(.*?)</{Element}>", RegexOptions.Singleline)]
    private static partial Regex NotePattern();

    [GeneratedRegex("<a .*?</a>", RegexOptions.Singleline)]
    private static partial Regex LinkPattern();

    [GeneratedRegex(@"</?(?:p|pre|blockquote|h[1-6r]|[uod]l|li|d[dt]|table|thead|tbody|t[rhd])\b[^>]*>")]
    private static partial Regex BlockTagPattern();
}
