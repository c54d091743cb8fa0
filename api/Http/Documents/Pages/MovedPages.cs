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

    /// <summary>The section of the design pages that has each numbered decision.</summary>
    private static readonly Dictionary<string, string> decisions = new(StringComparer.Ordinal)
    {
        ["1"] = "storage#the-event-log",
        ["3"] = "storage#ids-and-names",
        ["4"] = "storage#the-schema",
        ["5"] = "storage#positions",
        ["6"] = "cluster#the-lock-on-the-database",
        ["7"] = "storage#restores",
        ["8"] = "feeds#feeds-for-members",
        ["9"] = "storage#deadlines",
        ["10"] = "cluster#roles",
        ["11"] = "storage#from-sqlite-to-postgresql",
        ["12"] = "cluster#two-releases-at-once",
        ["13"] = "texts#conflicts-and-signatures",
        ["14"] = "texts#submitted-files",
        ["15"] = "cluster#standbys",
        ["17"] = "privacy#participants",
        ["18"] = "feeds#announcements-of-activities",
        ["19"] = "privacy#evaluations",
        ["20"] = "feeds#search",
        ["21"] = "feeds#archives",
        ["22"] = "feeds#imported-news",
        ["23"] = "feeds#websub",
        ["24"] = "access#keys-and-tokens",
        ["25"] = "feeds#webhooks",
        ["26"] = "feeds#exports",
        ["27"] = "feeds#feeds-change-with-their-updates",
        ["33"] = "cluster#roles",
        ["34"] = "site#rendering-and-caching",
        ["35"] = "access#sessions",
        ["37"] = "privacy#texts-beside-events",
        ["38"] = "texts#unsaved-text",
        ["39"] = "code#concepts-are-found-by-type",
        ["40"] = "storage#files",
        ["41"] = "access#the-link-for-the-door",
        ["42"] = "code#the-clock-in-tests",
        ["43"] = "access#private-links",
        ["44"] = "privacy#repeated-sign-ups",
        ["45"] = "site#the-agenda",
        ["46"] = "texts#lists-of-offerings",
        ["47"] = "site#telephone-number-and-address",
        ["48"] = "storage#the-time-under-the-lock",
        ["49"] = "storage#the-limit-of-one-log",
        ["50"] = "cluster#probes",
        ["51"] = "site#doors-during-an-outage",
        ["52"] = "cluster#what-operators-see",
        ["53"] = "code#a-text-is-declared-once",
        ["54"] = "privacy#copies-of-erased-texts",
        ["55"] = "texts#forms",
        ["57"] = "feeds#selections",
        ["58"] = "feeds#webhooks-with-a-selection",
        ["59"] = "code#clients",
        ["60"] = "cluster#connections",
        ["62"] = "site#the-demo",
        ["63"] = "site#languages",
        ["64"] = "texts#attachments",
    };

    /// <summary>Today's address of a page that has moved; null for any other address.</summary>
    public static string? Find(string address)
    {
        var decision = DecisionAddress().Match(address);
        if (!decision.Success)
        {
            return moved.GetValueOrDefault(address);
        }

        var section = decisions.GetValueOrDefault(decision.Groups["number"].Value);
        return section is null ? null : $"/docs/manual/design/{section}";
    }

    [GeneratedRegex("^/docs/manual/adr/0{0,3}(?<number>[0-9]{1,4})(-[a-z-]+)?$")]
    private static partial Regex DecisionAddress();
}
