using System.Text.RegularExpressions;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>Where the addresses lead that the manual had in earlier releases.</summary>
internal static partial class MovedPages
{
    private static readonly Dictionary<string, string> moved = new(StringComparer.Ordinal)
    {
        ["/docs/manual/adr/README"] = "/docs/manual/design",
        ["/docs/manual/api"] = "/docs/manual/api/conventions",
        ["/docs/manual/api/agenda"] = "/docs/manual/partners/agenda",
        ["/docs/manual/api/essentials"] = "/docs/manual/api/quickstart",
        ["/docs/manual/api/feeds"] = "/docs/manual/partners/feeds",
        ["/docs/manual/api/search"] = "/docs/manual/partners/search",
        ["/docs/manual/api/selections"] = "/docs/manual/partners/selections",
        ["/docs/manual/api/status"] = "/docs/manual/operate/monitoring",
        ["/docs/manual/backup"] = "/docs/manual/operate/backup",
        ["/docs/manual/configuration"] = "/docs/manual/reference/configuration",
        ["/docs/manual/deployment"] = "/docs/manual/operate/install",
        ["/docs/manual/desk"] = "/docs/manual/concepts#the-desk",
        ["/docs/manual/first-steps"] = "/docs/manual/operate/setup",
        ["/docs/manual/managed-database"] = "/docs/manual/operate/postgresql",
        ["/docs/manual/operations"] = "/docs/manual#operators",
        ["/docs/manual/permissions"] = "/docs/manual/concepts#roles",
        ["/docs/manual/places"] = "/docs/manual/partners/places",
        ["/docs/manual/requests"] = "/docs/manual/privacy/requests",
        ["/docs/manual/runbook"] = "/docs/manual/operate/runbook",
        ["/docs/manual/site"] = "/docs/manual/operate/site",
        ["/docs/start/centres"] = "/docs/manual/concepts#the-desk",
        ["/docs/start/integrators"] = "/docs/manual/api/quickstart",
        ["/docs/start/organisations"] = "/docs/manual/partners/embed",
        ["/docs/manual/tour"] = "/docs/manual/api/quickstart",
        ["/docs/manual/upgrade"] = "/docs/manual/operate/upgrade",
    };

    /// <summary>Today's address of a page that has moved; null for any other address.</summary>
    public static string? Find(string address)
    {
        var decision = DecisionAddress().Match(address);
        if (!decision.Success)
        {
            return moved.GetValueOrDefault(address);
        }

        var rows = IndexRow().Matches(Manual.Pages["docs/design/README.md"].Html);
        var row = rows.FirstOrDefault(it => it.Groups["number"].Value == decision.Groups["number"].Value);
        return row?.Groups["address"].Value;
    }

    [GeneratedRegex("^/docs/manual/adr/0{0,3}(?<number>[0-9]{1,4})(-[a-z-]+)?$")]
    private static partial Regex DecisionAddress();

    [GeneratedRegex("""<td>(?<number>[0-9]+)</td>\s*<td><a href="(?<address>[^"]+)">""")]
    private static partial Regex IndexRow();
}
