using System.Net;

namespace NetworkBackend.Html.Footnotes;

/// <summary>Numbers the footnotes of one page in the order in which it shows them.</summary>
internal sealed class FootnoteList
{
    private readonly List<string> _notes = [];

    /// <summary>Renders a text that is the only one with footnotes on its page.</summary>
    public static string RenderWithNotesBelow(string markdown, bool allowsFootnotes, string label)
    {
        FootnoteList footnotes = new();
        var text = footnotes.TakeNotesFrom(FootnoteHtml.RenderMarkdown(markdown, allowsFootnotes));
        return text + footnotes.Render(label);
    }

    /// <summary>Moves the notes of a passage to this list, and leaves links with their numbers.</summary>
    /// <param name="html">A result of <see cref="FootnoteHtml.RenderMarkdown"/>.</param>
    public string TakeNotesFrom(string html) => FootnoteHtml.Replace(html, Add);

    /// <summary>The notes, each with a link back to its mark; empty if there are none.</summary>
    /// <param name="label">The list's name for screen readers.</param>
    public string Render(string label)
    {
        if (_notes is [])
        {
            return "";
        }

        var items = string.Concat(_notes.Select((note, index) => RenderItem(index + 1, note)));
        return $"""<section class="text footnotes" aria-label="{WebUtility.HtmlEncode(label)}"><hr>{items}</section>""";
    }

    private string Add(string note)
    {
        _notes.Add(note);
        var number = _notes.Count;
        return $"""<sup><a id="fotnotemerke-{number}" href="#fotnote-{number}" role="doc-noteref">{number}</a></sup>""";
    }

    private static string RenderItem(int number, string note) =>
        $"""<p id="fotnote-{number}"><a href="#fotnotemerke-{number}" role="doc-backlink">{number}.</a> {note}</p>""";
}
