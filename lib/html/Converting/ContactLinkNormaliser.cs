using System.Text.RegularExpressions;

namespace NetworkBackend.Html.Converting;

/// <summary>
/// Cleans links to e-mail addresses and telephone numbers. Behind a name, they are often the only way to sign up.
/// </summary>
internal static partial class ContactLinkNormaliser
{
    /// <summary>Enough for an international number with an extension.</summary>
    private const int MaxDigits = 25;

    /// <summary>
    /// A normalised mailto, tel or sms link with its subject and text; null for other links and for invalid recipients.
    /// </summary>
    public static string? Normalise(string? reference)
    {
        var match = ContactLinkPattern().Match(reference?.Trim() ?? "");
        if (!match.Success)
        {
            return null;
        }

        var scheme = match.Groups["scheme"].Value.ToLowerInvariant() switch
        {
            "callto" => "tel",
            "smsto" => "sms",
            var other => other,
        };
        var recipients = Uri.UnescapeDataString(match.Groups["to"].Value)
            .Split([',', ';'])
            .Select(it => scheme == "mailto" ? EncodeEmailAddress(it) : NormaliseTelephoneNumber(it))
            .OfType<string>()
            .ToArray();
        var parameters = match
            .Groups["rest"]
            .Value.Split(['?', '&', ';'], StringSplitOptions.RemoveEmptyEntries)
            .Select(it => it.Split('=', 2))
            .Where(it => it is [var name, { Length: > 0 }] && IsKept(name.ToLowerInvariant()))
            .Select(it => $"{it[0].ToLowerInvariant()}={Uri.EscapeDataString(Uri.UnescapeDataString(it[1]))}")
            .ToArray();
        if (recipients.Length == 0)
        {
            return null;
        }

        var query = parameters.Length == 0 || scheme == "tel" ? "" : $"?{string.Join('&', parameters)}";
        return $"{scheme}:{string.Join(',', recipients)}{query}";

        bool IsKept(string parameter) => parameter == "body" || (scheme == "mailto" && parameter == "subject");
    }

    /// <summary>True for a plain e-mail address such as post@example.org.</summary>
    public static bool IsEmailAddress(string text) => EmailAddressPattern().IsMatch(text);

    private static string? EncodeEmailAddress(string text) =>
        IsEmailAddress(text.Trim())
            ? Uri.EscapeDataString(text.Trim())
                .Replace("%40", "@", StringComparison.Ordinal)
                .Replace("%2B", "+", StringComparison.Ordinal)
            : null;

    private static string? NormaliseTelephoneNumber(string text)
    {
        var digits = string.Concat(
            text.Where((c, i) => char.IsAsciiDigit(c) || c is '*' or '#' || (c == '+' && text[..i].Trim().Length == 0))
        );
        return digits.Count(char.IsAsciiDigit) is >= 3 and <= MaxDigits
            ? digits.Replace("#", "%23", StringComparison.Ordinal)
            : null;
    }

    [GeneratedRegex(
        @"^(?<scheme>mailto|tel|callto|sms|smsto):(?://)?(?<to>[^?&]*?)(?<rest>(?:[?&]|;\s*body=).*)?$",
        RegexOptions.IgnoreCase | RegexOptions.Singleline
    )]
    private static partial Regex ContactLinkPattern();

    [GeneratedRegex(@"^[^\s@<>()\[\],;:""/\\?#]+@[\w-]+(?:\.[\w-]+)+$")]
    private static partial Regex EmailAddressPattern();
}
