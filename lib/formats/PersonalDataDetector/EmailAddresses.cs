using NetworkBackend.PersonalData;

namespace NetworkBackend.Formats.PersonalDataDetector;

/// <summary>Finds e-mail addresses, including those obfuscated with (at), (a) or (krøllalfa).</summary>
internal static class EmailAddresses
{
    private const string Reason = "An e-mail address.";
    private const int MaxNameLength = 64;
    private const int MaxDomainLength = 255;

    private static readonly string[] hidden = ["(at)", "[at]", "{at}", "(a)", "[a]", "(krøllalfa)", "[krøllalfa]"];

    public static IEnumerable<PossibleFinding> FindIn(string text)
    {
        for (var at = 0; at < text.Length; at++)
        {
            if (FindAtSign(text, at) is { } sign && FindAddressAround(text, sign.From, sign.To) is { } finding)
            {
                yield return finding;
                at = finding.To - 1;
            }
        }
    }

    private static (int From, int To)? FindAtSign(string text, int at)
    {
        if (text[at] == '@')
        {
            return (at, at + 1);
        }

        foreach (var spelling in text[at] is '(' or '[' or '{' ? hidden : [])
        {
            if (string.Compare(text, at, spelling, 0, spelling.Length, StringComparison.OrdinalIgnoreCase) == 0)
            {
                var to = at + spelling.Length;
                return (at > 0 && text[at - 1] == ' ' ? at - 1 : at, to < text.Length && text[to] == ' ' ? to + 1 : to);
            }
        }

        return null;
    }

    private static PossibleFinding? FindAddressAround(string text, int signFrom, int signTo)
    {
        var from = signFrom;
        while (from > 0 && signFrom - from < MaxNameLength && IsLocalPartCharacter(text[from - 1]))
        {
            from--;
        }

        while (from < signFrom && text[from] is '.' or '-' or '\'')
        {
            from++;
        }

        var to = signTo;
        while (
            to < text.Length
            && to - signTo < MaxDomainLength
            && (char.IsLetterOrDigit(text[to]) || text[to] is '.' or '-')
        )
        {
            to++;
        }

        while (to > signTo && text[to - 1] is '.' or '-')
        {
            to--;
        }

        var domain = text[signTo..to];
        var dot = domain.LastIndexOf('.');
        return from < signFrom && dot > 0 && domain.Length - dot > 2 && domain[(dot + 1)..].All(char.IsLetter)
            ? new(FindingKind.EmailAddress, from, to, Reason, $"{text[from..signFrom]}@{domain}".ToUpperInvariant())
            : null;
    }

    private static bool IsLocalPartCharacter(char character) =>
        char.IsLetterOrDigit(character) || character is '.' or '_' or '-' or '+' or '%' or '\'' or '&';
}
