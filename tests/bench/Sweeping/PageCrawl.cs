using System.Net;
using System.Text.RegularExpressions;
using static NetworkBackend.Bench.Sweeping.SweptNetwork;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>Finds one address of each kind of page of the site and the desk, by following links.</summary>
/// <remarks>A broken link ends the crawl with an error.</remarks>
internal sealed partial class PageCrawl(SweptServer server, AddressShapes shapes)
{
    /// <summary>A kind of page can redirect for some items, and show for others.</summary>
    private const int MaxTries = 5;

    private readonly Examples _examples = server.Examples;

    public async Task<List<Request>> FindPages()
    {
        string[] programme =
        [
            .. Paths("/aktiviteter", "activity", "held", "conference", "moved-conference", "held-conference"),
            .. Paths("/tilbud", "offering"),
        ];
        string[] site =
        [
            .. "/ /en /nn /docs /sitemap.xml /openapi/v1.json /sentre?sted=Elverum /tilbud?sted=Elverum".Split(' '),
            $"/sok?q={Prose.CommonWord}",
            "/sok?q=noen+å+snakke+med&sted=Hamar",
            $"/sentre/{MainCentre}",
            $"/nettverk/{Id}",
            .. programme,
            .. Paths("/nyheter", "update", "20-photos", "material"),
            .. Paths("/horingssvar", "submitted", "60-submitted-pages"),
        ];
        string[] ownItems =
        [
            "",
            .. programme,
            .. Paths("/saker", "update", "draft", "20-photos"),
            .. Paths("/svar", "response", "submitted", "60-pages", "60-submitted-pages"),
        ];

        var desk = $"/desk/{MainCentre}";
        var coordinatorsDesk = $"/desk/{Coordinator}";
        string[] asParty = [coordinatorsDesk, .. Paths($"{coordinatorsDesk}/svar", "response", "60-pages")];
        return
        [
            .. await Crawl(server.Visitor, site, "^/(?!(desk|drift|logg-inn|en|nn|v1)\\b)"),
            .. await Crawl(server.Leader, [.. ownItems.Select(it => desk + it)], $"^{desk}\\b"),
            .. await Crawl(server.NetworkCoordinator, asParty, $"^{coordinatorsDesk}/(nettverk|svar)\\b"),
            .. await Crawl(server.Operator, ["/drift"], "^/drift(?!/orleans)"),
        ];
    }

    private IEnumerable<string> Paths(string folder, params string[] names) =>
        names.Select(it => $"{folder}/{_examples[it]}");

    /// <param name="inside">A pattern for the links to follow.</param>
    private async Task<List<Request>> Crawl(Client browser, string[] starts, string inside)
    {
        List<Request> found = [];
        Queue<string> waiting = new(starts);
        HashSet<string> queued = [.. starts];
        Dictionary<string, int> triesByShape = [];
        while (waiting.TryDequeue(out var path))
        {
            var shape = shapes.ShapeOf(path);
            var tries = triesByShape.GetValueOrDefault(shape);
            if (tries == MaxTries)
            {
                continue;
            }

            var page = await browser.Get(path);
            triesByShape[shape] = page.Status == HttpStatusCode.OK ? MaxTries : tries + 1;
            if (page.Status == HttpStatusCode.OK)
            {
                found.Add(new(browser.Role, "GET", path));
            }

            var links = await ListLinks(browser, page);
            var followed = links.Where(it => Regex.IsMatch(it, inside) && !Unfollowed().IsMatch(it));
            foreach (var link in followed.Where(queued.Add))
            {
                waiting.Enqueue(link);
            }
        }

        return found;
    }

    /// <summary>Only links to the same server.</summary>
    private static async Task<IEnumerable<string>> ListLinks(Client browser, Reply page)
    {
        List<string?> links = [page.Location];
        if (page.MediaType is "text/html" or "application/xml")
        {
            using var document = await browser.Parse(page);
            links.AddRange(document.QuerySelectorAll("[href]").Select(it => it.GetAttribute("href")));
            links.AddRange(document.QuerySelectorAll("[src]").Select(it => it.GetAttribute("src")));
            links.AddRange(document.QuerySelectorAll("sitemap loc").Select(it => it.TextContent));
        }

        Uri address = new(browser.Http.BaseAddress!, page.Path);
        return links
            .Select(it => Uri.TryCreate(address, it, out var target) ? target : address)
            .Where(it => it.Scheme == address.Scheme && it.Authority == address.Authority)
            .Select(it => it.PathAndQuery);
    }

    /// <summary>Combined filters, which have no end; switches of the language; and streams of events.</summary>
    [GeneratedRegex("&|sprak=|/stream")]
    private static partial Regex Unfollowed();
}
