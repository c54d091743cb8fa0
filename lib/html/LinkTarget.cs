using System.Collections.Frozen;
using System.Globalization;
using System.Text;
using System.Text.RegularExpressions;

namespace NetworkBackend.Html;

/// <summary>Normalises and validates link targets: web, e-mail and telephone. Adds a missing scheme.</summary>
internal static partial class LinkTarget
{
    private static readonly FrozenSet<string> schemes = FrozenSet.Create(
        StringComparer.Ordinal,
        "http",
        "https",
        "mailto",
        "tel",
        "sms"
    );

    /// <summary>
    /// Returns the absolute URL, limited to schemes that cannot execute code; null for an invalid target.
    /// </summary>
    public static string? Normalise(string? href)
    {
        var address = AddMissingScheme(DecodeEmailAddress(href?.Trim() ?? ""));
        if (!Uri.TryCreate(address, UriKind.Absolute, out var uri) || !schemes.Contains(uri.Scheme))
        {
            return null;
        }

        if (uri.UserInfo.Length > 0 && uri.Scheme != "mailto")
        {
            return null;
        }

        return HostPattern().IsMatch(uri.Host) && HasAsciiForm(uri.Host) ? uri.AbsoluteUri : null;
    }

    private static string AddMissingScheme(string written)
    {
        if (EmailAddressPattern().IsMatch(written))
        {
            return $"mailto:{written}";
        }

        if (WebsitePattern().IsMatch(written))
        {
            return $"https://{written}";
        }

        return TelephonePattern().IsMatch(written)
            ? $"tel:{string.Concat(written.Where(it => it == '+' || char.IsAsciiDigit(it)))}"
            : written;
    }

    /// <summary>
    /// False for an international name that no browser can look up, for example because a label is too long in Punycode
    /// (RFC 5890).
    /// </summary>
    private static bool HasAsciiForm(string host)
    {
        try
        {
            return Ascii.IsValid(host) || new IdnMapping().GetAscii(host).Length > 0;
        }
        catch (ArgumentException)
        {
            return false;
        }
    }

    /// <summary>
    /// Decodes an e-mail address that Markdown has percent-encoded, e.g. <c>post@blåkors.no</c>. The query part stays
    /// encoded.
    /// </summary>
    private static string DecodeEmailAddress(string written)
    {
        var end = written.IndexOf('?', StringComparison.Ordinal) is >= 0 and var query ? query : written.Length;
        return
            written.Contains('%', StringComparison.Ordinal)
            && written.Contains('@', StringComparison.Ordinal)
            && !written.Contains("://", StringComparison.Ordinal)
            ? Uri.UnescapeDataString(written[..end]) + written[end..]
            : written;
    }

    /// <summary>
    /// Returns an invalid link target as text, so that readers still see it; null if there is nothing to show.
    /// </summary>
    public static string? InvalidTargetAsText(string? href) =>
        href?.Trim() is { Length: > 0 and <= 300 } written && !FragmentOrScriptPattern().IsMatch(written)
            ? written
            : null;

    [GeneratedRegex(@"^[\w.+'-]{1,64}@[\w-]+(?:\.[\w-]+)+(?:\?\S*)?$", RegexOptions.CultureInvariant)]
    private static partial Regex EmailAddressPattern();

    [GeneratedRegex(
        @"^(?:www\.[\w-]+\.|(?:[\w-]+\.){1,4}(?:no|com|org|net|info|eu|se|dk|fi|uk|io|app)(?=$|[/?#:]))\S*$",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex WebsitePattern();

    /// <summary>
    /// A name, which can have letters of any language, or an IP address. Empty for telephone numbers.
    /// </summary>
    [GeneratedRegex(
        @"^(?:[\p{L}\p{M}\p{N}_](?:[\p{L}\p{M}\p{N}_-]*[\p{L}\p{M}\p{N}_])?(?:\.(?!$)|$))*$|^\[[0-9a-f:.]+\]$"
    )]
    private static partial Regex HostPattern();

    [GeneratedRegex(@"^\+?[0-9][0-9 \u00A0()-]{3,20}$")]
    private static partial Regex TelephonePattern();

    /// <summary>Matches fragments of the same page, and code that must not be shown.</summary>
    [GeneratedRegex(@"^#|script\s*:|^\s*data\s*:|[\x00-\x1F]", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex FragmentOrScriptPattern();
}
