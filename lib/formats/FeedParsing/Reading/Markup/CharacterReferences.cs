using System.Globalization;
using System.Text;
using AngleSharp.Html;
using NetworkBackend.Formats.FeedParsing.Reading.Characters;

namespace NetworkBackend.Formats.FeedParsing.Reading.Markup;

/// <summary>
/// Resolves the character references of XML and HTML. Entities that a document declares are never resolved.
/// </summary>
internal static class CharacterReferences
{
    /// <summary>The maximum length of a name, longer than any in HTML.</summary>
    private const int MaxNameLength = 34;

    /// <summary>Resolves all references, and removes characters that are not allowed in documents.</summary>
    public static string Resolve(string raw, FlawList flaws)
    {
        if (!raw.Contains('&', StringComparison.Ordinal))
        {
            return RemoveForbiddenCharacters(raw, flaws);
        }

        StringBuilder text = new(raw.Length);
        for (var at = 0; at < raw.Length; )
        {
            var next = raw.IndexOf('&', at);
            if (next < 0)
            {
                text.Append(raw, at, raw.Length - at);
                break;
            }

            text.Append(raw, at, next - at);
            at = next + AppendResolvedReference(raw, next, text, flaws);
        }

        return RemoveForbiddenCharacters(text.ToString(), flaws);
    }

    /// <summary>
    /// Replaces control characters by what was meant, and removes characters that are not allowed in documents.
    /// </summary>
    public static string RemoveForbiddenCharacters(string text, FlawList flaws)
    {
        text = ControlCharacters.Repair(text);
        var first = IndexOfFirstForbidden(text);
        if (first < 0)
        {
            return text;
        }

        flaws.Add(
            FlawCodes.ForbiddenCharacters,
            "The feed has control characters or halves of characters; they were left out."
        );
        StringBuilder allowed = new(text, 0, first, text.Length);
        for (var i = first; i < text.Length; i++)
        {
            if (i + 1 < text.Length && char.IsSurrogatePair(text[i], text[i + 1]))
            {
                allowed.Append(text[i]).Append(text[++i]);
            }
            else if (!IsForbiddenCharacter(text[i]))
            {
                allowed.Append(text[i]);
            }
        }

        return allowed.ToString();
    }

    private static int AppendResolvedReference(string raw, int at, StringBuilder text, FlawList flaws)
    {
        var end = raw.IndexOf(';', at, Math.Min(MaxNameLength, raw.Length - at));
        var name = end < 0 ? "" : raw[(at + 1)..end];
        if (name.StartsWith('#') && ParseCodePoint(name.AsSpan(1)) is { } number)
        {
            text.Append(CharacterOfCodePoint(number));
            return name.Length + 2;
        }

        if (name.Length > 0 && ResolveNamedEntity(name, flaws) is { } known)
        {
            text.Append(known);
            return name.Length + 2;
        }

        flaws.Add(
            FlawCodes.StrayAmpersand,
            "The feed has an ampersand that begins nothing known; it was read as it stands."
        );
        text.Append('&');
        return 1;
    }

    private static string? ResolveNamedEntity(string name, FlawList flaws)
    {
        var predefined = name switch
        {
            "amp" => "&",
            "lt" => "<",
            "gt" => ">",
            "quot" => "\"",
            "apos" => "'",
            _ => null,
        };
        if (predefined is not null)
        {
            return predefined;
        }

        if (HtmlEntityProvider.Resolver.GetSymbol($"{name};") is { } html)
        {
            flaws.Add(FlawCodes.HtmlNames, $"The feed has &{name}; which only HTML knows; it was read as in HTML.");
            return html;
        }

        return null;
    }

    private static int? ParseCodePoint(ReadOnlySpan<char> digits)
    {
        var isHex = digits is ['x' or 'X', ..];
        var style = isHex ? NumberStyles.AllowHexSpecifier : NumberStyles.None;
        return int.TryParse(isHex ? digits[1..] : digits, style, CultureInfo.InvariantCulture, out var value)
            ? value
            : null;
    }

    /// <summary>The character of a number. HTML reads 128 to 159 as bytes of windows-1252.</summary>
    private static string CharacterOfCodePoint(int number) =>
        number switch
        {
            >= 0x80 and <= 0x9F => ControlCharacters.FromWindows1252(number).ToString(),
            _ when Rune.IsValid(number) => new Rune(number).ToString(),
            _ => "\uFFFD",
        };

    private static int IndexOfFirstForbidden(string text)
    {
        for (var i = 0; i < text.Length; i++)
        {
            if (i + 1 < text.Length && char.IsSurrogatePair(text[i], text[i + 1]))
            {
                i++;
            }
            else if (IsForbiddenCharacter(text[i]))
            {
                return i;
            }
        }

        return -1;
    }

    private static bool IsForbiddenCharacter(char c) =>
        c is < ' ' and not ('\t' or '\n' or '\r') or (>= '\u007F' and <= '\u009F') or '\uFFFE' or '\uFFFF'
        || char.IsSurrogate(c);
}
