using System.Text.RegularExpressions;
using NetworkBackend.Formats.Diff;
using NetworkBackend.Formats.Diff.Merging;

namespace NetworkBackend.Web.Desk.Responses.Paragraphs;

internal enum ParagraphKind
{
    Ordinary,
    Heading,
    List,
    Table,
}

/// <summary>What one card replaces in a text: a paragraph, a heading, a table, or a list with its introduction.</summary>
internal sealed partial class EditedParagraph
{
    private readonly BlockText _text;
    private readonly BlockRange _blocks;

    /// <param name="offset">Any offset in the paragraph.</param>
    public EditedParagraph(DiscussedSection section, int offset)
    {
        _text = BlockText.Of(section.Text);

        // The page can show several paragraphs as one part, which the card hides as a whole.
        var parts = section.Paragraphs.Parts;
        var shown = parts.IsEmpty ? 0..0 : parts[section.Paragraphs.IndexOfPartAt(offset)].Place;
        var first = _text.ParagraphAt(_text.CountBlocksBefore(shown.Start.Value + 1) - 1);
        var last = _text.ParagraphAt(_text.CountBlocksBefore(shown.End.Value) - 1);
        _blocks = first.Including(last);
    }

    public int From => _text.OffsetOf(_blocks);

    public int To => From + Original.Length;

    public ParagraphKind Kind =>
        _text[_blocks] switch
        {
            [{ IsHeading: true }] => ParagraphKind.Heading,
            [{ Body: ['|', ..] }] => ParagraphKind.Table,
            var blocks when blocks.Exists(it => it.IsItem) => ParagraphKind.List,
            _ => ParagraphKind.Ordinary,
        };

    /// <summary>What its field starts with. A heading keeps its level, so the field lacks its marks.</summary>
    public string Wording => Original[HeadingMarks.Length..];

    public string Original => _text.TextOf(_blocks);

    private string HeadingMarks =>
        Kind == ParagraphKind.Heading ? Original[..(Original.IndexOf(' ', StringComparison.Ordinal) + 1)] : "";

    /// <summary>The whole text with a wording in place of the paragraph. An empty one deletes it.</summary>
    public string ApplyWording(string typed)
    {
        var wording = typed.Trim('\n').TrimEnd();
        if (wording == Wording)
        {
            return _text.Text;
        }

        var hasOwnMarks = BlockText.Of(wording).Blocks is [] or [{ IsHeading: true }, ..];
        var markdown = hasOwnMarks ? wording : HeadingMarks + wording;

        // Where lines were wrapped within a block before, their ends cannot be told from new ones.
        var wasWrapped = _text[_blocks].Exists(it => WrappedLinePattern().IsMatch(it.Body));
        BlockEdits edits = new(_text);
        edits.Rewrite(new Replacement(From, To, wasWrapped ? markdown : SeparateLines(markdown)));
        return _text.With(edits.ToPassages());
    }

    /// <summary>What another version has in the paragraph's place; null if it also differs elsewhere.</summary>
    public string? FindReplacementIn(string version)
    {
        var before = _text.Text[..From];
        var after = _text.Text[To..];
        var keepsRest =
            version.StartsWith(before, StringComparison.Ordinal)
            && version[From..].EndsWith(after, StringComparison.Ordinal);
        return keepsRest ? version[From..^after.Length] : null;
    }

    /// <summary>Markdown joins lines, but in a plain field a new line means a new paragraph or item.</summary>
    private static string SeparateLines(string markdown) =>
        BlockText.Join([.. BlockText.Of(markdown).Blocks.Select(SeparateLines)]);

    private static MarkdownBlock SeparateLines(MarkdownBlock block)
    {
        var separator = block.IsItem ? $"\n{block.Marker}" : $"\n\n{block.Marker}";
        var isHtmlOrCode = block.Body is ['<' or '`', ..];
        return isHtmlOrCode ? block : block with { Body = WrappedLinePattern().Replace(block.Body, _ => separator) };
    }

    /// <summary>A line feed that is no line break of Markdown's, and begins no row or line of a quotation.</summary>
    [GeneratedRegex(@"(?<!\\|  )\n(?! *[|>]) *")]
    private static partial Regex WrappedLinePattern();
}
