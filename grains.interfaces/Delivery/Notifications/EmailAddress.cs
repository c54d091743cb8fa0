using System.Globalization;
using System.Text.RegularExpressions;

namespace NetworkBackend.Notifications;

/// <summary>Cleans and checks e-mail addresses as people type and paste them.</summary>
public static partial class EmailAddress
{
    private const int MaxLength = 254;
    private const string Scheme = "mailto:";

    /// <summary>
    /// Extracts the address from a link (<c>mailto:</c>), a name with an address
    /// (<c>Kari &lt;kari@senteret.example&gt;</c>), a list or a sentence. It never guesses: a typing mistake stays.
    /// </summary>
    public static string Clean(string text)
    {
        var visible = string.Concat(text.Where(it => char.GetUnicodeCategory(it) != UnicodeCategory.Format));
        var bare = TrimTrailingPunctuation(visible);
        if (EnclosedAddressPattern().Match(bare) is { Success: true } match)
        {
            bare = match.Groups["address"].Value.Trim();
        }

        return bare.StartsWith(Scheme, StringComparison.OrdinalIgnoreCase)
            ? TrimTrailingPunctuation(Uri.UnescapeDataString(bare[Scheme.Length..].Split('?')[0]))
            : bare;
    }

    /// <summary>
    /// True if the text is a single address that can exist, and that cannot inject a mail header. Its server is not
    /// asked.
    /// </summary>
    public static bool IsPossible(string? text) =>
        text is { Length: <= MaxLength } && PlausibleAddressPattern().IsMatch(text);

    private static string TrimTrailingPunctuation(string text) => text.Trim().TrimEnd(',', ';', '.').TrimEnd();

    /// <summary>
    /// Angle brackets after an optional name, or quotation marks or parentheses around the whole text.
    /// </summary>
    [GeneratedRegex(
        """\A(?:[^<>]*<(?<address>[^<>]+)>|["'«“(](?<address>[^"«»“”()]+)["'»”)])\z""",
        RegexOptions.CultureInvariant
    )]
    private static partial Regex EnclosedAddressPattern();

    /// <summary>Words between single dots, and a top-level domain of two characters or more.</summary>
    [GeneratedRegex(
        """\A(?!.*[\s\p{C}<>,;:"()\\])[^@.]+(?:\.[^@.]+)*@(?:[^@.]+\.)+[^@.]{2,}\z""",
        RegexOptions.CultureInvariant | RegexOptions.Singleline
    )]
    private static partial Regex PlausibleAddressPattern();
}
