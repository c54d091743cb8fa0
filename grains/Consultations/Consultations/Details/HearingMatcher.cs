using System.Text.RegularExpressions;

namespace NetworkBackend.Consultations;

/// <summary>
/// Recognises a hearing that is registered already, by the URL of one of its documents or by its issuer's reference.
/// </summary>
internal static partial class HearingMatcher
{
    public static bool IsSameHearing(ConsultationProfile knownProfile, string? url, string? reference) =>
        (NormalisePageUrl(url) is { } page && knownProfile.Documents.Any(it => NormalisePageUrl(it.Url) == page))
        || (CaseNumberOf(reference) is { Length: > 0 } number && CaseNumberOf(knownProfile.Reference) == number);

    /// <summary>
    /// The page without what differs between copies of its URL: the scheme, "www.", a final slash, the fragment and
    /// tracking parameters. Pages of the government lose all parameters, which only select their parts.
    /// </summary>
    private static string? NormalisePageUrl(string? url)
    {
        if (!Uri.TryCreate(url?.Trim(), UriKind.Absolute, out var uri))
        {
            return null;
        }

        var host = uri.IdnHost.StartsWith("www.", StringComparison.Ordinal)
            ? uri.IdnHost["www.".Length..]
            : uri.IdnHost;
        var isGovernmentPage = host == "regjeringen.no";
        var query = uri
            .Query.TrimStart('?')
            .Split('&', StringSplitOptions.RemoveEmptyEntries)
            .Where(part => !isGovernmentPage && !TrackingParameterPattern().IsMatch(part))
            .Order(StringComparer.Ordinal);
        var port = uri.IsDefaultPort ? "" : $":{uri.Port}";
        var path = uri.AbsolutePath.TrimEnd('/');
        return $"{host}{port}{path}?{string.Join('&', query)}".ToLowerInvariant();
    }

    /// <summary>The number of the case, without that of the document: 26/4711 for 26/4711-3.</summary>
    private static string? CaseNumberOf(string? reference) =>
        reference is null
            ? null
            : DocumentNumberSuffixPattern()
                .Replace(string.Concat(reference.Where(it => !char.IsWhiteSpace(it))), "")
                .ToLowerInvariant();

    [GeneratedRegex("^(utm_|fbclid|gclid|mc_)", RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex TrackingParameterPattern();

    [GeneratedRegex(@"(?<=/\d+)-\d+$", RegexOptions.CultureInvariant)]
    private static partial Regex DocumentNumberSuffixPattern();
}
