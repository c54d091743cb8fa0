using System.Text.RegularExpressions;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>Where the addresses lead that the manual had in earlier releases.</summary>
internal static partial class MovedPages
{
    private static readonly Dictionary<string, string> moved = new(StringComparer.Ordinal)
    {
        ["/docs/manual/adr/README"] = "/docs/manual#contributors",
        ["/docs/manual/api"] = "/docs/manual/api/conventions",
        ["/docs/manual/api/agenda"] = "/docs/manual/partners/feeds#lists-and-formats",
        ["/docs/manual/api/essentials"] = "/docs/manual/api/quickstart",
        ["/docs/manual/api/feeds"] = "/docs/manual/partners/feeds",
        ["/docs/manual/api/search"] = "/docs/manual/partners/feeds",
        ["/docs/manual/api/selections"] = "/docs/manual/partners/feeds#selections",
        ["/docs/manual/api/status"] = "/docs/manual/operate/monitoring",
        ["/docs/manual/api/audit"] = "/docs/audit",
        ["/docs/manual/api/files"] = "/docs/manual/api/updates#attach-a-file",
        ["/docs/manual/api/hours"] = "/docs/centres",
        ["/docs/manual/api/offerings"] = "/docs/manual/api/activities#weekly-offerings",
        ["/docs/manual/api/organisations"] = "/docs/centres",
        ["/docs/manual/api/sources"] = "/docs/manual/api/mirror#add-a-source",
        ["/docs/manual/api/webhooks"] = "/docs/manual/api/changes#webhooks",
        ["/docs/manual/backup"] = "/docs/manual/operate/backup",
        ["/docs/manual/configuration"] = "/docs/manual/reference/configuration",
        ["/docs/manual/demo"] = "/docs/manual/trial#the-demo",
        ["/docs/manual/deployment"] = "/docs/manual/operate/install",
        ["/docs/manual/design"] = "/docs/manual#contributors",
        ["/docs/manual/design/access"] = "/docs/manual/design/privacy",
        ["/docs/manual/design/cluster"] = "/docs/manual/design/storage",
        ["/docs/manual/design/code"] = "/docs/manual/architecture",
        ["/docs/manual/design/site"] = "/docs/manual/design/feeds",
        ["/docs/manual/design/texts"] = "/docs/manual/design/feeds",
        ["/docs/manual/desk"] = "/docs/manual/concepts#the-desk",
        ["/docs/manual/first-steps"] = "/docs/manual/operate/setup",
        ["/docs/manual/languages"] = "/docs/manual/concepts#languages",
        ["/docs/manual/managed-database"] = "/docs/manual/operate/postgresql",
        ["/docs/manual/networks"] = "/docs/manual/concepts#networks-and-members",
        ["/docs/manual/operate/kubernetes"] = "/docs/manual/operate/containers#clusters",
        ["/docs/manual/operate/scripts"] = "/docs/manual#operators",
        ["/docs/manual/operations"] = "/docs/manual#operators",
        ["/docs/manual/partners/agenda"] = "/docs/manual/partners/feeds#lists-and-formats",
        ["/docs/manual/partners/places"] = "/docs/manual/partners/feeds#parameters",
        ["/docs/manual/partners/search"] = "/docs/manual/partners/feeds",
        ["/docs/manual/partners/selections"] = "/docs/manual/partners/feeds#selections",
        ["/docs/manual/permissions"] = "/docs/manual/concepts#roles",
        ["/docs/manual/places"] = "/docs/manual/partners/feeds#parameters",
        ["/docs/manual/requests"] = "/docs/manual/privacy/requests",
        ["/docs/manual/runbook"] = "/docs/manual/operate/runbook",
        ["/docs/manual/site"] = "/docs/manual/operate/site",
        ["/docs/start/centres"] = "/docs/manual/concepts#the-desk",
        ["/docs/start/integrators"] = "/docs/manual/api/quickstart",
        ["/docs/start/organisations"] = "/docs/manual/partners/embed",
        ["/docs/manual/tour"] = "/docs/manual/api/quickstart",
        ["/docs/manual/upgrade"] = "/docs/manual/operate/upgrade",
    };

    /// <summary>
    /// The section that has each numbered decision, or the nearest page if the reasons are beside the code. Released
    /// migrations cite these numbers, and cannot be edited. New decisions get no number.
    /// </summary>
    private static readonly Dictionary<string, string> decisions = new(StringComparer.Ordinal)
    {
        ["1"] = "design/storage#the-event-log",
        ["3"] = "design/storage",
        ["4"] = "design/storage",
        ["5"] = "design/storage#positions",
        ["6"] = "design/storage#the-lock-on-the-database",
        ["7"] = "design/storage#restores",
        ["8"] = "design/feeds#members-only-feeds",
        ["9"] = "design/storage",
        ["10"] = "design/storage",
        ["11"] = "design/storage",
        ["12"] = "design/storage#two-releases-at-once",
        ["13"] = "design/feeds#conflicts-and-signatures",
        ["14"] = "design/feeds",
        ["15"] = "design/storage",
        ["17"] = "design/privacy#participants",
        ["18"] = "design/feeds",
        ["19"] = "design/privacy#evaluations",
        ["20"] = "design/feeds", // The reasons are in SearchTerms.
        ["21"] = "design/feeds",
        ["22"] = "design/feeds",
        ["23"] = "design/feeds",
        ["24"] = "design/privacy",
        ["25"] = "design/feeds",
        ["26"] = "design/feeds",
        ["27"] = "design/feeds#feeds-change-with-their-updates",
        ["33"] = "design/storage",
        ["34"] = "design/feeds",
        ["35"] = "design/privacy#sessions",
        ["37"] = "design/privacy#texts-beside-events",
        ["38"] = "design/feeds",
        ["39"] = "architecture",
        ["40"] = "design/storage#files",
        ["41"] = "design/privacy",
        ["42"] = "architecture",
        ["43"] = "design/privacy#private-links",
        ["44"] = "design/privacy#repeated-sign-ups",
        ["45"] = "design/feeds#the-agenda",
        ["46"] = "design/feeds",
        ["47"] = "design/feeds",
        ["48"] = "design/storage",
        ["49"] = "design/storage#the-limit-of-one-log",
        ["50"] = "design/storage",
        ["51"] = "design/feeds",
        ["52"] = "design/storage",
        ["53"] = "architecture",
        ["54"] = "design/privacy#copies-of-erased-texts",
        ["55"] = "design/feeds",
        ["57"] = "design/feeds",
        ["58"] = "design/feeds",
        ["59"] = "architecture",
        ["60"] = "design/storage",
        ["62"] = "design/feeds",
        ["63"] = "design/feeds",
        ["64"] = "design/feeds",
    };

    /// <summary>Today's address of a page that has moved; null for any other address.</summary>
    public static string? FindNewAddress(string address)
    {
        var decision = DecisionRecordPathPattern().Match(address);
        if (!decision.Success)
        {
            return moved.GetValueOrDefault(address);
        }

        var section = decisions.GetValueOrDefault(decision.Groups["number"].Value);
        return section is null ? null : $"/docs/manual/{section}";
    }

    [GeneratedRegex("^/docs/manual/adr/0{0,3}(?<number>[0-9]{1,4})(-[a-z-]+)?$")]
    private static partial Regex DecisionRecordPathPattern();
}
