using System.Text;
using System.Text.RegularExpressions;
using NetworkBackend.Sources.Reading.Characters;

namespace NetworkBackend.Silo.WordPress;

/// <summary>
/// Reads a WordPress export as XML that can be parsed. WordPress copies texts into it as they are, also with control
/// characters from Word, which XML forbids, and with bytes that are not UTF-8. Messages of PHP can stand before the
/// document.
/// </summary>
internal sealed partial class SanitisedExportReader : TextReader
{
    /// <summary>In characters. PHP writes some lines before the document at most.</summary>
    private const int MaxPreambleLength = 64 * 1024;

    private readonly StreamReader _file;
    private readonly char[] _begun = new char[MaxPreambleLength];
    private int _next,
        _end;

    public SanitisedExportReader(Stream file)
    {
        _file = new(
            file,
            Encoding.GetEncoding("utf-8", EncoderFallback.ReplacementFallback, new Windows1252Fallback())
        );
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

    /// <summary>Reads bytes that are not UTF-8 as windows-1252, as old texts in a newer database are.</summary>
    private sealed class Windows1252Fallback : DecoderFallback
    {
        public override int MaxCharCount => 4;

        public override DecoderFallbackBuffer CreateFallbackBuffer() => new Buffer();

        private sealed class Buffer : DecoderFallbackBuffer
        {
            private string _text = "";
            private int _place;

            public override int Remaining => _text.Length - _place;

            public override bool Fallback(byte[] bytesUnknown, int index)
            {
                _text = string.Concat(bytesUnknown.Select(it => ControlCharacters.FromWindows1252(it)));
                _place = 0;
                return true;
            }

            public override char GetNextChar() => _place < _text.Length ? _text[_place++] : '\0';

            public override bool MovePrevious()
            {
                var isPossible = _place > 0;
                _place -= isPossible ? 1 : 0;
                return isPossible;
            }

            public override void Reset()
            {
                _text = "";
                _place = 0;
            }
        }
    }
}
