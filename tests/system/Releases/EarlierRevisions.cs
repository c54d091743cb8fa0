using System.Net;
using System.Text.Json.Nodes;

namespace NetworkBackend.Tests.Releases;

/// <summary>Releases before 0.15.0 showed the public an update's earlier revisions, and their files.</summary>
/// <param name="answers">What a release answered to the public, by address.</param>
internal sealed class EarlierRevisions(JsonObject answers, HttpClient visitor)
{
    /// <summary>True for an address in the history of an update that has been revised.</summary>
    public bool AreAt(string address) => (int?)CurrentUpdateOf(address)?["revision"] > 1;

    /// <summary>What a visitor can still read of the earlier revisions at an address, a line each.</summary>
    public async Task<List<string>> ListStillPublic(string address)
    {
        var current = CurrentUpdateOf(address)!;
        using var response = await visitor.GetAsync(address);
        var body = JsonNode.Parse(await response.Content.ReadAsStringAsync())!;
        IEnumerable<JsonNode?> revisions = body["items"] is JsonArray items ? items : [body];
        var earlier = revisions.Where(it => (int?)it!["number"] < (int)current["revision"]!);
        List<string> found = [.. earlier.Select(it => $"{address} has revision {it!["number"]}")];

        foreach (var file in FilesOf(answers[address]!["body"]!).Except(FilesOf(current)))
        {
            using var download = await visitor.GetAsync(file);
            if (download.StatusCode != HttpStatusCode.NotFound)
            {
                found.Add($"{file} answers {download.StatusCode}");
            }
        }

        return found;
    }

    private static IEnumerable<string> FilesOf(JsonNode content) =>
        (content["files"]?.AsArray() ?? []).Select(it => (string)it!["versionUrl"]!);

    private JsonNode? CurrentUpdateOf(string address) =>
        address.Split("/revisions") is [var update, _] ? answers[update]?["body"] : null;
}
