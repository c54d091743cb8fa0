using System.Text;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Formats.Prose;

/// <summary>
/// A jointly written text in its normal form, in which it is stored, compared and signed: Unicode NFC, line feeds, no
/// empty lines at the end, and no trailing white space except Markdown's hard line breaks. Offsets count UTF-16 code
/// units, as in .NET and JavaScript.
/// </summary>
/// <remarks>
/// <para>Two or more spaces before a continued line are a hard line break, and become exactly two. Elsewhere, white
/// space at the end of a line has no meaning, and editors add and remove it automatically.</para>
/// <para>Rejected alternative: Also removing the two spaces at the end of a line. The line break would disappear,
/// although nobody had edited the text.</para>
/// </remarks>
internal sealed record NormalisedText
{
    private const string LineBreak = "  ";

    private NormalisedText(string text) => Text = text;

    /// <summary>The text. Ends with exactly one line feed, unless it is empty.</summary>
    public string Text { get; }

    /// <summary>
    /// SHA-256 of the text in UTF-8, in lower-case hexadecimal. Signatures refer to it, and anybody with the text can
    /// compute it. The hash of an update (<c>StoredTextFactory.Hash</c>) is different: it includes the title, and its
    /// text is not normalised.
    /// </summary>
    public string Hash => Digest.Of(Text);

    /// <summary>Normalises a text, or returns why it is invalid. A normalised text stays the same.</summary>
    public static (NormalisedText? Text, Refusal? Refusal) Normalise(string written) =>
        Characters.IndexOfFirstInvalid(written) is { } place
            ? (null, TextRefusals.InvalidCharacterAt(place))
            : (
                new(JoinTrimmedLines(written.Normalize(NormalizationForm.FormC).ReplaceLineEndings("\n").Split('\n'))),
                null
            );

    private static string JoinTrimmedLines(string[] lines)
    {
        StringBuilder text = new();
        var last = Array.FindLastIndex(lines, it => !string.IsNullOrWhiteSpace(it));
        for (var i = 0; i <= last; i++)
        {
            var bare = lines[i].AsSpan().TrimEnd();
            var goesOn = i < last && !bare.IsEmpty && !string.IsNullOrWhiteSpace(lines[i + 1]);
            text.Append(bare)
                .Append(goesOn && lines[i].EndsWith(LineBreak, StringComparison.Ordinal) ? LineBreak : "")
                .Append('\n');
        }

        return text.ToString();
    }
}
