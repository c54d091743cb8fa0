using Markdig.Helpers;
using Markdig.Parsers;
using Markdig.Syntax.Inlines;

namespace NetworkBackend.Html.Reading;

/// <summary>
/// Hides the backslash in <c>\www.example.org</c>, which the imports of earlier releases stored. Markdown would show
/// it, because a letter cannot be escaped. Inline parsers do not read code, so a path such as
/// <c>\\www.example.org\share</c> stays whole there.
/// </summary>
internal sealed class EscapedAddressParser : InlineParser
{
    private const string Prefix = "www.";

    public EscapedAddressParser() => OpeningCharacters = ['\\'];

    public override bool Match(InlineProcessor processor, ref StringSlice slice)
    {
        if (!slice.Match(Prefix, offset: 1))
        {
            return false;
        }

        processor.Inline = new LiteralInline(Prefix);
        slice.Start += 1 + Prefix.Length;
        return true;
    }
}
