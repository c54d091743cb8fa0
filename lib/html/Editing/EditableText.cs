using System.Collections.Immutable;
using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Html.Converting;
using NetworkBackend.Html.Footnotes;

namespace NetworkBackend.Html.Editing;

/// <summary>
/// A text that people edit as it looks. It is divided into parts at its empty lines. A part that was not changed keeps
/// its bytes, because signatures and suggested changes refer to them.
/// </summary>
public sealed partial class EditableText
{
    /// <summary>
    /// How many places are tried to divide a text. Otherwise it is one part, such as a long list with empty lines.
    /// </summary>
    private const int MaxTries = 40;

    /// <summary>A text with more paragraphs is one part, because each part is rendered on its own.</summary>
    private const int MaxParagraphs = 5000;

    private readonly string _written;

    /// <summary>The parts, in order and without the empty lines between them.</summary>
    private readonly ImmutableArray<(Range Place, string Html)> _parts;

    private EditableText(string written, bool allowsFootnotes)
    {
        AllowsFootnotes = allowsFootnotes;
        _written = written;
        _parts = SplitIntoParts(written);
    }

    /// <summary>Each part as it looks, as sanitised HTML.</summary>
    public IEnumerable<string> Html => _parts.Select(it => it.Html);

    internal bool AllowsFootnotes { get; }

    internal string Written => _written;

    internal ImmutableArray<(Range Place, string Html)> Parts => _parts;

    /// <param name="written">The text as it is stored, with line feeds.</param>
    public static EditableText Of(string written) => new(written, allowsFootnotes: false);

    /// <summary>The same for a text whose HTML can have the footnotes of <see cref="FootnoteHtml"/>.</summary>
    internal static EditableText Of(string written, bool allowsFootnotes) => new(written, allowsFootnotes);

    /// <summary>Renders any Markdown by the rules of this text.</summary>
    internal string Render(string markdown) =>
        RenderedHtmlCache.GetOrCreate(
            AllowsFootnotes ? "with footnotes" : "without footnotes",
            markdown,
            () => FootnoteHtml.RenderMarkdown(markdown, AllowsFootnotes),
            it => it.Length
        );

    /// <summary>The index of the part that has this offset, or else of the last part before it.</summary>
    internal int IndexOfPartAt(int offset) => Math.Max(0, _parts.Count(it => it.Place.Start.Value <= offset) - 1);

    /// <summary>The text after it was edited. Only changed parts are written anew.</summary>
    /// <param name="edited">
    /// The parts in their new order: the number of an unchanged one, or the HTML of a changed or new one.
    /// </param>
    /// <param name="longest">It stops as soon as the text is longer than this, and returns what it has.</param>
    public string With(IEnumerable<EditedPart> edited, int longest = int.MaxValue)
    {
        const int newPart = int.MinValue; // no part's number follows it
        StringBuilder text = new();
        var last = -1;
        foreach (var part in edited.TakeWhile(_ => text.Length <= longest))
        {
            if (part.Number is { } number && number >= 0 && number < _parts.Length)
            {
                if (number == last + 1)
                {
                    // The empty lines between two parts belong to them.
                    var gapStart = last < 0 ? 0 : _parts[last].Place.End;
                    text.Append(_written[gapStart.._parts[number].Place.Start]);
                }
                else if (text.Length > 0)
                {
                    text.Append("\n\n");
                }

                text.Append(_written[_parts[number].Place]);
                last = number;
            }
            else if (part.Html is { } html && ToMarkdown(html) is { Length: > 0 } markdown)
            {
                text.Append(text.Length == 0 ? "" : "\n\n").Append(markdown);
                last = newPart;
            }
        }

        if (last >= 0 && last == _parts.Length - 1)
        {
            text.Append(_written[_parts[last].Place.End..]);
        }

        return text.ToString();
    }

    private string ToMarkdown(string html)
    {
        var converted = ClipboardText.Convert(html, AllowsFootnotes);
        if (converted.Losses.Contains(ConversionLoss.RefusedTable))
        {
            return html; // a text can have HTML, so its writer loses nothing
        }

        var markdown = converted.Markdown ?? "";

        // The conversion gives a lone heading level 2. One that was only corrected keeps its own.
        return
            HeadingPattern().Match(html) is { Success: true, Groups: var groups }
            && markdown.StartsWith("## ", StringComparison.Ordinal)
            ? new string('#', groups["level"].Value[0] - '0') + markdown[2..]
            : markdown;
    }

    private ImmutableArray<(Range Place, string Html)> SplitIntoParts(string written)
    {
        ImmutableArray<Range> paragraphs =
        [
            .. ParagraphPattern().Matches(written).Select(it => it.Index..(it.Index + it.Length)),
        ];
        var parts = ImmutableArray.CreateBuilder<(Range Place, string Html)>();
        DivideParagraphs(
            written,
            paragraphs.Length > MaxParagraphs ? [paragraphs[0].Start..paragraphs[^1].End] : paragraphs,
            parts
        );
        return parts.ToImmutable();
    }

    /// <summary>
    /// Divides paragraphs where the parts look alike on their own and together. Items of one list with empty lines
    /// between them, for example, stay together.
    /// </summary>
    private void DivideParagraphs(
        string written,
        ImmutableArray<Range> paragraphs,
        ImmutableArray<(Range Place, string Html)>.Builder parts
    )
    {
        if (paragraphs.IsEmpty)
        {
            return;
        }

        Range whole = paragraphs[0].Start..paragraphs[^1].End;
        var html = Render(written[whole]).Trim();
        ImmutableArray<string> each = [.. paragraphs.Select(it => Render(written[it]).Trim())];
        if (paragraphs.Length == 1 || RendersSameAsParts(html, each))
        {
            parts.AddRange(paragraphs.Zip(each));
            return;
        }

        // The first place from the middle on at which the text can be divided.
        for (var i = 0; i < Math.Min(paragraphs.Length - 1, MaxTries); i++)
        {
            var at = 1 + ((((paragraphs.Length - 2) / 2) + i) % (paragraphs.Length - 1));
            var before = written[whole.Start..paragraphs[at - 1].End];
            var after = written[paragraphs[at].Start..whole.End];
            if (RendersSameAsParts(html, [Render(before), Render(after)]))
            {
                DivideParagraphs(written, paragraphs[..at], parts);
                DivideParagraphs(written, paragraphs[at..], parts);
                return;
            }
        }

        parts.Add((whole, html));
    }

    private static bool RendersSameAsParts(string html, IEnumerable<string> parts) =>
        WithoutWhiteSpace(html) == WithoutWhiteSpace(string.Concat(parts));

    private static string WithoutWhiteSpace(string html)
    {
        StringBuilder visible = new(html.Length);
        foreach (var character in html)
        {
            if (!char.IsWhiteSpace(character))
            {
                visible.Append(character);
            }
        }

        return visible.ToString();
    }

    /// <summary>Lines up to the next empty one, without the line feed at their end.</summary>
    [GeneratedRegex(@"^[^\S\n]*\S.*(?:\n[^\S\n]*\S.*)*", RegexOptions.Multiline)]
    private static partial Regex ParagraphPattern();

    [GeneratedRegex("^<h(?<level>[1-6])[ >]")]
    private static partial Regex HeadingPattern();
}

/// <summary>A part of an edited text.</summary>
/// <param name="Number">The number of an unchanged part, from 0.</param>
/// <param name="Html">The HTML of a changed or new one.</param>
public sealed record EditedPart(int? Number, string? Html);
