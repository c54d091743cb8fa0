using System.Collections.Frozen;
using Microsoft.AspNetCore.Http.Features;

namespace NetworkBackend.Api.Http.Addresses;

/// <summary>
/// Query parameters that social networks, newsletters, search engines and advertisers add to links. They are ignored on
/// reads, and never appear in responses.
/// </summary>
internal static class TrackingParameters
{
    // csharpier-ignore
    /// <summary>The common beginnings of related names.</summary>
    private static readonly string[] beginnings =
    [
        "utm_", "mc_", "pk_", "mtm_", "matomo_", "piwik_", "hsa_", "_hs", "__hs", "_ga", "gad_", "ga_", "fb_", "__cft__", "__twitter_", "vero_", "oly_", "ml_",
        "ck_",
        "bsft_", "sfmc_", "elq", "trk_", "itm_", "stm_", "rb_", "at_", "ns_", "wt_", "wt.", "cm_", "sc_", "dm_", "_bta_", "_branch_", "uta_", "guce_", "mkt_",
        "li_", "tt_", "hmb_",
    ];

    // csharpier-ignore
    private static readonly FrozenSet<string> names = new[]
    {
        "fbclid", "gclid", "gclsrc", "dclid", "gbraid", "wbraid", "srsltid", "_gl", "msclkid", "twclid", "ttclid", "yclid", "ysclid", "igsh", "igshid",
        "mibextid", "rdid", "share_url",
        "__tn__", "epik", "rdt_cid", "sccid", "scid", "irclickid", "clickid", "awc", "cjevent", "_openstat", "_kx", "_ke", "s_cid", "s_kwcid", "ef_id", "cmpid",
        "ncid", "xtor",
        "wickedid", "hsctatracking", "spmailingid", "spuserid", "spjobid", "spreportid", "guccounter", "trkcampaign", "trk", "smid", "smtyp", "si", "ref",
        "ref_src", "ref_url",
        "referrer", "referer", "recipient_id", "campaign_id", "emailid", "nlid", "__s", "apsis", "sharetype", "feature",
    }.ToFrozenSet(StringComparer.OrdinalIgnoreCase);

    /// <summary>Removes them from a read, before anything else reads the query.</summary>
    public static void RemoveFromRequest(HttpRequest request)
    {
        if (!request.QueryString.HasValue || !(HttpMethods.IsGet(request.Method) || HttpMethods.IsHead(request.Method)))
        {
            return;
        }

        var query = request.QueryString.Value!;
        var kept = RemoveFromQuery(query);
        if (kept.Length == query.Length)
        {
            return;
        }

        request.QueryString = new(kept);

        // Otherwise caches that use the original URL would store one copy for each reader.
        var sent = request.HttpContext.Features.GetRequiredFeature<IHttpRequestFeature>();
        if (sent.RawTarget.EndsWith(query, StringComparison.Ordinal))
        {
            sent.RawTarget = sent.RawTarget[..^query.Length] + kept;
        }
    }

    /// <summary>The query without them: with its question mark, or empty.</summary>
    internal static string RemoveFromQuery(string query)
    {
        // Links are copied from HTML, where & is written as &amp;.
        query = query.Replace("&amp;", "&", StringComparison.Ordinal);
        var all = query[1..].Split('&');
        var kept = all.Where(it => !IsTrackingParameter(it.Split('=', 2)[0])).ToArray();
        if (kept.Length == all.Length)
        {
            return query;
        }

        return kept.All(it => it.Length == 0) ? "" : $"?{string.Join('&', kept)}";
    }

    /// <summary>True for the name of such a parameter, as written in the URL.</summary>
    internal static bool IsTrackingParameter(string written)
    {
        var name = Uri.UnescapeDataString(written);
        return names.Contains(name) || beginnings.Any(it => name.StartsWith(it, StringComparison.OrdinalIgnoreCase));
    }
}
