using System.Collections.Frozen;
using System.Text.RegularExpressions;

namespace NetworkBackend.Html.Converting;

/// <summary>Removes tracking from URLs.</summary>
internal static partial class LinkCleaner
{
    /// <summary>Each forwarding of an e-mail can wrap its links once more.</summary>
    private const int MaxWrappings = 10;

    // csharpier-ignore
    private static readonly FrozenSet<string> tracking = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase,
        "fbclid", "gclid", "gclsrc", "dclid", "gbraid", "wbraid", "msclkid", "yclid", "twclid", "ttclid", "igshid", "igsh", "mibextid", "mkt_tok", "mc_cid",
        "oly_anon_id", "oly_enc_id", "rb_clickid", "s_cid", "vero_id", "vero_conv", "wickedid", "_hsenc", "_hsmi", "__hssc", "__hstc",
        "__hsfp", "hsctatracking", "_openstat",
        "__xts__", "__tn__", "__eep__", "__cft__", "_rdr", "rdid", "share_url", "paipv", "eav", "ref_src", "ref_url", "spm", "sc_lid", "sb_referer_host",
        "guccounter", "guce_referrer", "guce_referrer_sig");

    // csharpier-ignore
    /// <summary>Newsletters name a reader in these, and so do Outlook and Teams in links into SharePoint.</summary>
    private static readonly FrozenSet<string> readers = FrozenSet.Create(
        StringComparer.OrdinalIgnoreCase, "mc_eid", "ml_subscriber", "ml_subscriber_hash", "xsdata", "ovuser");

    /// <summary>True for an absolute http or https URL without a user name.</summary>
    public static bool IsWebUrl(Uri address) =>
        address is { IsAbsoluteUri: true, Host.Length: > 0, UserInfo.Length: 0 }
        && (address.Scheme == Uri.UriSchemeHttp || address.Scheme == Uri.UriSchemeHttps);

    /// <summary>True for an http or https URL with a tracking parameter or a redirect.</summary>
    public static bool HasTracking(string address) =>
        Uri.TryCreate(address, UriKind.Absolute, out var uri)
        && IsWebUrl(uri)
        && (UnwrapRedirect(uri) is not null || QueryParameters(uri).Any(it => IsTracking(uri, it)));

    /// <summary>The URL without tracking parameters and redirects; null if it is not http or https.</summary>
    public static string? RemoveTracking(string? address)
    {
        if (!Uri.TryCreate(address, UriKind.Absolute, out var uri) || !IsWebUrl(uri))
        {
            return null;
        }

        var target = UnwrapAllRedirects(uri);
        var kept = QueryParameters(target).Where(it => !IsTracking(target, it)).Select(it => it.Whole);
        UriBuilder clean = new(target) { Query = string.Join('&', kept) };
        if (clean.Fragment is "#" or "" || clean.Fragment.StartsWith("#xtor=", StringComparison.OrdinalIgnoreCase))
        {
            clean.Fragment = "";
        }

        return clean.Uri.AbsoluteUri;
    }

    /// <summary>The target of a link that names its reader, with all other parameters; null for other links.</summary>
    public static string? RemoveReader(string address)
    {
        if (!Uri.TryCreate(address, UriKind.Absolute, out var uri) || !IsWebUrl(uri))
        {
            return null;
        }

        if (!FollowRedirects(uri).Any(link => QueryParameters(link).Any(it => NamesReader(link, it))))
        {
            return null;
        }

        var target = UnwrapAllRedirects(uri);
        var kept = QueryParameters(target).Where(it => !NamesReader(target, it) && !IsReaderSignature(it.Name));
        UriBuilder clean = new(target) { Query = string.Join('&', kept.Select(it => it.Whole)) };
        return ContactLinkNormaliser.Normalise(RedirectTarget(target)) ?? clean.Uri.AbsoluteUri;
    }

    /// <summary>The target of a link as an absolute URL without tracking; null if it is invalid.</summary>
    /// <param name="reference">The link's <c>href</c>.</param>
    /// <param name="baseUrl">The base URL; null if it is unknown.</param>
    public static string? ResolveWithoutTracking(string? reference, Uri? baseUrl)
    {
        var completed = AddMissingScheme(reference?.Trim() ?? "");
        if (completed.Length == 0)
        {
            return null;
        }

        if (ContactLinkNormaliser.Normalise(completed) is { } contact)
        {
            return contact;
        }

        if (!Uri.TryCreate(baseUrl, completed, out var uri) && !Uri.TryCreate(completed, UriKind.Absolute, out uri))
        {
            return null;
        }

        if (!IsWebUrl(uri))
        {
            return null;
        }

        var wrappedContact = ContactLinkNormaliser.Normalise(RedirectTarget(UnwrapAllRedirects(uri)));
        return wrappedContact ?? RemoveTracking(uri.AbsoluteUri);
    }

    /// <summary>Adds the scheme that people leave out: http:// before www, mailto: before an e-mail address.</summary>
    public static string AddMissingScheme(string address)
    {
        if (address.StartsWith("www.", StringComparison.OrdinalIgnoreCase))
        {
            return $"http://{address}";
        }

        return ContactLinkNormaliser.IsEmailAddress(address) ? $"mailto:{address}" : address;
    }

    /// <summary>True for links that share the text on social media.</summary>
    public static bool IsShareButton(string? reference) =>
        Uri.TryCreate(reference?.Trim(), UriKind.Absolute, out var address)
        && (address.Host.ToLowerInvariant(), address.AbsolutePath.ToLowerInvariant()) switch
        {
            _ when address.Scheme == Uri.UriSchemeMailto => address.OriginalString.StartsWith(
                "mailto:?",
                StringComparison.OrdinalIgnoreCase
            ),
            (
                "www.facebook.com"
                    or "facebook.com"
                    or "m.facebook.com",
                "/sharer.php"
                    or "/sharer/sharer.php"
                    or "/share.php"
                    or "/dialog/share"
                    or "/dialog/feed"
            ) => true,
            ("twitter.com" or "www.twitter.com" or "x.com", "/share" or "/intent/tweet" or "/intent/post") => true,
            ("www.linkedin.com" or "linkedin.com", "/sharearticle" or "/cws/share" or "/sharing/share-offsite/") =>
                true,
            ("pinterest.com" or "www.pinterest.com", "/pin/create/button/" or "/pin/create/link/") => true,
            ("api.whatsapp.com", "/send") => true,
            ("t.me" or "telegram.me", "/share/url") => true,
            ("bsky.app", "/intent/compose") => true,
            ("getpocket.com" or "www.reddit.com" or "reddit.com", "/save" or "/edit" or "/submit") => true,
            _ => false,
        };

    /// <summary>The decoded value of a query parameter; null if it is missing.</summary>
    public static string? QueryParameter(Uri address, string name) =>
        QueryParameters(address)
            .Where(it => it.Name.Equals(name, StringComparison.OrdinalIgnoreCase))
            .Select(it => Uri.UnescapeDataString(it.Value.Replace('+', ' ')))
            .FirstOrDefault();

    /// <summary>
    /// True for Microsoft's Safe Links, which hold their reader's e-mail address. Each region and national cloud has
    /// its own host, and Teams and Outlook on the web use a page.
    /// </summary>
    private static bool IsSafeLink(Uri address) =>
        $".{address.Host}".Contains(".safelinks.protection.", StringComparison.OrdinalIgnoreCase)
        || address.Segments is [.., "atp-safelinks.html" or "safelink.html"];

    private static Uri UnwrapAllRedirects(Uri address) => FollowRedirects(address).Last();

    /// <summary>The address, and each one that is wrapped in it.</summary>
    private static IEnumerable<Uri> FollowRedirects(Uri address)
    {
        yield return address;
        for (var i = 0; i < MaxWrappings && UnwrapRedirect(address) is { } wrapped; i++)
        {
            address = wrapped;
            yield return address;
        }
    }

    /// <summary>Null unless the address redirects to an http or https URL.</summary>
    private static Uri? UnwrapRedirect(Uri address) =>
        Uri.TryCreate(RedirectTarget(address), UriKind.Absolute, out var wrapped) && IsWebUrl(wrapped) ? wrapped : null;

    /// <summary>The target in any scheme; null if the address is no redirect.</summary>
    private static string? RedirectTarget(Uri address)
    {
        var parameter = (address.Host.ToLowerInvariant(), address.AbsolutePath) switch
        {
            (
                "l.facebook.com"
                    or "lm.facebook.com"
                    or "l.instagram.com"
                    or "l.messenger.com"
                    or "www.facebook.com",
                "/l.php"
                    or "/"
            ) => "u",
            ("www.google.com" or "google.com" or "www.google.no", "/url") => QueryParameter(address, "q") is null
                ? "url"
                : "q",
            ("out.reddit.com" or "www.youtube.com", "/redirect") => "q",
            _ when IsSafeLink(address) => "url",
            _ => null,
        };
        return parameter is null ? null : AddMissingScheme(QueryParameter(address, parameter) ?? "");
    }

    /// <summary>
    /// Safe Links has its reader in <c>data</c>. That remains if the target cannot be unwrapped, if somebody has
    /// unwrapped it by hand, or if another filter has wrapped the link again.
    /// </summary>
    private static bool NamesReader(Uri address, (string Name, string Value, string Whole) parameter) =>
        parameter.Name == "data"
            ? IsSafeLink(address) || ReaderPattern().IsMatch(parameter.Value)
            : readers.Contains(parameter.Name);

    /// <summary>Microsoft signs the reader's address in this parameter.</summary>
    private static bool IsReaderSignature(string name) => name.Equals("sdata", StringComparison.OrdinalIgnoreCase);

    private static bool IsTracking(Uri address, (string Name, string Value, string Whole) parameter) =>
        NamesReader(address, parameter) || IsReaderSignature(parameter.Name) || IsTrackingParameter(parameter.Name);

    private static bool IsTrackingParameter(string name) =>
        tracking.Contains(name)
        || name.StartsWith("utm_", StringComparison.OrdinalIgnoreCase)
        || name.StartsWith("mtm_", StringComparison.OrdinalIgnoreCase)
        || name.StartsWith("pk_", StringComparison.OrdinalIgnoreCase)
        || name.StartsWith("matomo_", StringComparison.OrdinalIgnoreCase)
        || name.StartsWith("__cft__", StringComparison.OrdinalIgnoreCase)
        || name.StartsWith("__xts__", StringComparison.OrdinalIgnoreCase);

    private static IEnumerable<(string Name, string Value, string Whole)> QueryParameters(Uri address)
    {
        foreach (var part in address.Query.TrimStart('?').Split('&', StringSplitOptions.RemoveEmptyEntries))
        {
            var pair = part.Split('=', 2);
            yield return (Uri.UnescapeDataString(pair[0]), pair.Length > 1 ? pair[1] : "", part);
        }
    }

    /// <summary>A version, a bar, and later an e-mail address. Some filters escape with an asterisk.</summary>
    [GeneratedRegex(@"^\d\d(?:\||[%*]7C).*(?:@|[%*]40)", RegexOptions.IgnoreCase)]
    private static partial Regex ReaderPattern();
}
