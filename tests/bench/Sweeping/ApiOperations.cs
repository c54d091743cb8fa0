using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;
using static NetworkBackend.Bench.Sweeping.SweptNetwork;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>The operations of a server's OpenAPI document, so that a new one needs no line here.</summary>
internal sealed partial class ApiOperations(SweptServer server, JsonElement paths)
{
    private static readonly string[] filteredReads =
    [
        $"/v1/updates?centre={MainCentre}",
        $"/v1/updates?network={Id}",
        $"/v1/updates?tag={Prose.CommonWord}&topic=hope",
        "/v1/updates?state=draft",
        "/v1/updates?isMaterial=true",
        "/v1/updates?place=Hamar",
        $"/v1/activities?centre={MainCentre}",
        "/v1/activities?state=held",
        $"/v1/agenda?to={Day(60)}",
        $"/v1/audit?organisation={MainCentre}",
        "/v1/audit?type=nothing",
        "/v1/changes?types=centre.created",
        "/v1/changes?coalesce=true",
        $"/v1/evidence/attendance?centre={MainCentre}",
        $"/v1/responses?q={Prose.CommonWord}",
        $"/v1/search?q={Prose.CommonWord}",
        $"/v1/search?q={Prose.CommonWord}&centre={MainCentre}",
        $"/feeds/all.rss?q={Prose.CommonWord}",
    ];

    private readonly Examples _examples = server.Examples;

    public static async Task<ApiOperations> Load(SweptServer server)
    {
        var document = await server.Api.Get("/openapi/v1.json");
        return new(server, document.Json.GetProperty("paths"));
    }

    /// <summary>Tries each <c>GET</c> with each fitting example, and keeps those that succeed.</summary>
    public async Task<List<Request>> FindReads()
    {
        var export = await server.Api.Get("/v1/export");
        List<string> candidates = [.. filteredReads, .. ExportPart().Matches(export.Text).Select(it => it.Value)];
        foreach (var path in paths.EnumerateObject().Where(it => HasFiniteRead(it.Value)))
        {
            candidates.AddRange(await FillIn(path.Name));
        }

        List<Request> reads = [];
        foreach (var path in candidates)
        {
            var client = NeedsKey().IsMatch(path) ? server.Api : server.Visitor;
            var reply = await client.TryGet(path);
            if (reply.Status == HttpStatusCode.OK)
            {
                reads.Add(new(client.Role, "GET", path));
            }
        }

        return reads;
    }

    public IEnumerable<string> ListUntimed() =>
        from path in paths.EnumerateObject()
        from operation in path.Value.EnumerateObject()
        let method = operation.Name.ToUpperInvariant()
        let pattern = new Regex($@"^{Parameter().Replace(path.Name, "[^/]+")}($|\?)")
        where !server.Timer.Timed.Any(it => it.Method == method && pattern.IsMatch(it.Path))
        select $"{method} {path.Name}";

    private static bool HasFiniteRead(JsonElement path) =>
        path.TryGetProperty("get", out var read)
        && !read.GetProperty("responses").GetRawText().Contains("text/event-stream", StringComparison.Ordinal);

    /// <summary>Every address that the examples give for a path with parameters.</summary>
    private async Task<List<string>> FillIn(string template)
    {
        if (Parameter().Match(template) is not { Success: true } parameter)
        {
            return [template];
        }

        var before = template[..parameter.Index];
        var after = template[(parameter.Index + parameter.Length)..];
        List<string> filled = [];
        foreach (var value in await ListValues(before, parameter.Value))
        {
            filled.AddRange(await FillIn(before + value + after));
        }

        return filled;
    }

    /// <param name="before">The part of the path before the parameter.</param>
    private async Task<IEnumerable<string>> ListValues(string before, string parameter) =>
        parameter switch
        {
            "{id}" => ListIds(before.TrimEnd('/').Split('/')[^1]),
            "{number}" or "{version}" or "{question}" or "{table}" => ["1"],
            "{archive}" => await FindIn(before.Replace("/archives/", ".atom", StringComparison.Ordinal), ArchiveName()),
            "{externalId}" => ["tur"],
            "{centre}" => [Coordinator],
            "{member}" or "{owner}" => [MainCentre],
            "{feed}" => ["all", "joint"],
            "{kind}" => ["centres", "networks", "topics"],
            "{key}" => [MainCentre, Id, "hope"],
            "{format}" => ["rss", "atom", "json", "html"],
            "{name}" => ["rapport.pdf"],
            "{width}" => ["960"],
            "{sha256}" => await FindIn($"/v1/consultations/{_examples["submitted"]}/submission", Hash()),
            _ => await ListFirstItem(before.TrimEnd('/')),
        };

    private IEnumerable<string> ListIds(string collection) =>
        collection switch
        {
            "activities" or "appointments" => Ids("held", "conference", "moved-conference"),
            "consultations" => Ids("response", "submitted", "60-pages", "60-submitted-pages"),
            "updates" => Ids("update", "20-photos", "material"),
            "offerings" => Ids("offering"),
            "files" or "filer" => Ids("file"),
            "pictures" => Ids("picture"),
            "centres" => [MainCentre],
            "members" => ["kommunen"],
            "networks" => [Id],
            "persons" => [_examples.Leaders[MainCentre]],
            "pages" => ["om"],
            _ => [],
        };

    private IEnumerable<string> Ids(params string[] names) => names.Select(it => _examples[it]);

    private async Task<IEnumerable<string>> FindIn(string path, Regex pattern)
    {
        var reply = await server.Api.TryGet(path);
        return pattern.Matches(reply.Text).Select(it => it.Value).Distinct();
    }

    private async Task<IEnumerable<string>> ListFirstItem(string listPath)
    {
        var list = await server.Api.TryGet(listPath);
        if (list.Status != HttpStatusCode.OK || !list.Json.TryGetProperty("items", out var items))
        {
            return [];
        }

        var first = items.EnumerateArray().Take(1).SelectMany(it => it.EnumerateObject());
        return first.Where(it => it.Name == "id").Select(it => it.Value.ToString());
    }

    [GeneratedRegex(@"\{\w+\}")]
    private static partial Regex Parameter();

    [GeneratedRegex("^/v1/|/members")]
    private static partial Regex NeedsKey();

    [GeneratedRegex("/v1/export/[^\"]+")]
    private static partial Regex ExportPart();

    [GeneratedRegex(@"(?<=/archives/)[^/""]+(?=\.atom)")]
    private static partial Regex ArchiveName();

    [GeneratedRegex("[0-9a-f]{64}")]
    private static partial Regex Hash();
}
