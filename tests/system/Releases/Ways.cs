using System.Text.Json.Nodes;

namespace NetworkBackend.Tests.Releases;

/// <summary>The addresses that an answer leads to.</summary>
internal static class Ways
{
    /// <summary>The next page, and what stands at the addresses of a list's items.</summary>
    public static IEnumerable<string> From(string address, JsonNode? answer)
    {
        var list = address.Split('?')[0];
        IEnumerable<JsonNode> items = answer?["items"] is JsonArray found ? found.OfType<JsonNode>() : [];
        return [.. Next(list, answer), .. items.SelectMany(it => Into(list, it))];
    }

    // Feeds and histories go on for long with more of the same.
    private static IEnumerable<string> Next(string list, JsonNode? answer) =>
        answer is JsonObject page
        && page["next"] is JsonValue next
        && !list.StartsWith("/v1/feeds/", StringComparison.Ordinal)
        && !list.EndsWith("/revisions", StringComparison.Ordinal)
        && !(list == "/v1/changes" && page["items"]!.AsArray().Count == 0)
            ? [next.GetValue<string>()]
            : [];

    private static string[] Into(string list, JsonNode item)
    {
        string Id() => item["id"]!.GetValue<string>();
        return list switch
        {
            "/v1/centres" => [$"{list}/{Id()}", $"{list}/{Id()}/staff", $"{list}/{Id()}/hours"],
            "/v1/members" => [$"{list}/{Id()}"],
            "/v1/networks" => [$"{list}/{Id()}", $"{list}/{Id()}/members", $"{list}/{Id()}/report"],
            "/v1/feeds" => [$"{list}/{item["feed"]}?limit=3"],
            "/v1/updates" => [$"{list}/{Id()}", $"{list}/{Id()}/revisions?limit=2", $"{list}/{Id()}/revisions/1"],
            "/v1/activities" =>
            [
                $"{list}/{Id()}",
                $"{list}/{Id()}/registrations",
                $"{list}/{Id()}/minutes",
                $"{list}/{Id()}/groupwork",
            ],
            "/v1/consultations" =>
            [
                $"{list}/{Id()}",
                $"{list}/{Id()}/response",
                $"{list}/{Id()}/response/sections/1",
                $"{list}/{Id()}/submission",
            ],
            "/v1/pages" => [$"{list}/{Id()}"],
            "/v1/audit" => OfStream(item["stream"]!.GetValue<string>()),
            "/v1/changes" when item["type"]!.GetValue<string>() == "update.withdrawn" => [$"/v1/updates/{Id()}"],
            _ => [],
        };
    }

    /// <summary>The audit log also names the things that no list has, or no longer has.</summary>
    private static string[] OfStream(string stream) =>
        stream.Split('/') switch
        {
            ["person", var id] => [$"/v1/persons/{id}", $"/v1/persons/{id}/export"],
            ["offering", var id] => [$"/v1/offerings/{id}"],
            ["file", var id] => [$"/v1/files/{id}"],
            ["picture", var id] => [$"/v1/pictures/{id}"],
            ["evaluation", var id] => [$"/v1/activities/{id}/evaluation", $"/v1/activities/{id}/evaluation/results"],
            ["recommendations", var id] => [$"/v1/updates/{id}/recommendations"],
            _ => [],
        };
}
