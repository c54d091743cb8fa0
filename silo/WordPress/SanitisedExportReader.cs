using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Formats.FeedParsing.Reading.Characters;

namespace NetworkBackend.Silo.WordPress;

/// <summary>
/// Reads a WordPress export as XML that can be parsed. WordPress copies texts into it as they are, also with control
/// characters from Word, which XML forbids. Messages of PHP can stand before the document.
/// </summary>
internal sealed partial class SanitisedExportReader : TextReader
{
    /// <summary>In characters. PHP writes some lines before the document at most.</summary>
    private const int MaxPreambleLength = 64 * 1024;

    private readonly StreamReader _file;
    private readonly char[] _begun = new char[MaxPreambleLength];
    private int _next,
        _end;

    /// <exception cref="DecoderFallbackException">The bytes do not fit the declared character set.</exception>
    public SanitisedExportReader(Stream file)
    {
        _file = DeclaredCharset.OpenStrictReader(file);
        _end = _file.ReadBlock(_begun);
        _next = DocumentStartPattern().Match(new string(_begun, 0, _end)) is { Success: true } match ? match.Index : 0;
    }

    public override int Read(char[] buffer, int index, int count)
    {
        while (true)
        {
            var length = ReadRaw(buffer.AsSpan(index, count));
            var kept = KeepValidXmlCharacters(buffer.AsSpan(index, length));
            if (kept > 0 || length == 0)
            {
                return kept;
            }
        }
    }

    public override int Read()
    {
        var one = new char[1];
        return Read(one, 0, 1) == 0 ? -1 : one[0];
    }

    protected override void Dispose(bool disposing)
    {
        if (disposing)
        {
            _file.Dispose();
        }

        base.Dispose(disposing);
    }

    private int ReadRaw(Span<char> buffer)
    {
        if (_next == _end)
        {
            return _file.Read(buffer);
        }

        var length = Math.Min(buffer.Length, _end - _next);
        _begun.AsSpan(_next, length).CopyTo(buffer);
        _next += length;
        return length;
    }

    /// <summary>Moves the characters that XML allows to the front, and returns how many there are.</summary>
    private static int KeepValidXmlCharacters(Span<char> text)
    {
        var kept = 0;
        foreach (var c in text)
        {
            var meant = ControlCharacters.Repair(c);
            if (meant is (>= ' ' or '\t' or '\n' or '\r') and not ('\uFFFE' or '\uFFFF'))
            {
                text[kept++] = meant;
            }
        }

        return kept;
    }

    [GeneratedRegex(@"<\?xml|<rss")]
    private static partial Regex DocumentStartPattern();
}
