using System.Text.Json.Nodes;

namespace NetworkBackend.Tests.Releases;

/// <summary>
/// Releases before 0.15.0 had joint responses with a timetable. The first start converts the unfinished ones, and
/// records that as events.
/// </summary>
internal sealed class ConvertedResponses
{
    private readonly HashSet<string> _ids;
    private readonly long _lastPosition;

    /// <param name="answers">The release's answers to the operator.</param>
    public ConvertedResponses(JsonObject answers)
    {
        var bodies = answers
            .Where(it => it.Key.EndsWith("/response", StringComparison.Ordinal))
            .Select(it => it.Value!["body"]!);
        _ids = [.. bodies.Where(IsUnfinishedWithTimetable).Select(it => (string)it["consultation"]!)];
        _lastPosition = (long)answers["/v1/audit?limit=100"]!["body"]!["items"]![0]!["position"]!;
    }

    /// <summary>Makes a recorded answer expect the conversion, and takes its events out of the current one.</summary>
    public void Reconcile(JsonNode? golden, JsonNode current)
    {
        if (golden?["body"] is not JsonObject body)
        {
            return;
        }

        (body["allowedOperations"] as JsonArray)?.RemoveAll(it => (string?)it is "freezeResponse" or "endSigning");
        if (body.ContainsKey("verdicts") && _ids.Contains($"{body["consultation"]}"))
        {
            body["leadFinishes"] = true;
        }

        var items = body["items"] as JsonArray ?? [];
        foreach (var consultation in items.OfType<JsonObject>().Append(body).Where(MayLoseStops))
        {
            consultation.Remove("plan");
        }

        // The new entries are the last of the change log, and push the audit log's oldest off its first page.
        if (current["body"]?["items"] is JsonArray entries && entries.RemoveAll(IsEntryOfConversion) > 0)
        {
            body.Remove("next");
            if (items is [JsonObject first, ..] && first.ContainsKey("position"))
            {
                items.RemoveRange(entries.Count, items.Count - entries.Count);
            }
        }
    }

    private static bool IsUnfinishedWithTimetable(JsonNode response) =>
        (string?)response["state"] is "drafting" or "frozen" or "signing" or "ready"
        && response["leadFinishes"] is null;

    /// <summary>A consultation names its response only once that is submitted.</summary>
    private bool MayLoseStops(JsonObject consultation)
    {
        var mayHaveUnfinished = (string?)consultation["state"] == "open" && consultation["response"] is null;
        return consultation.ContainsKey("plan") && (mayHaveUnfinished || _ids.Contains($"{consultation["id"]}"));
    }

    /// <summary>The operator cannot read every draft, so its answers do not name all that is converted.</summary>
    private bool IsEntryOfConversion(JsonNode? entry)
    {
        var id = $"{entry!["stream"] ?? entry["id"]}".Split('/')[^1];
        var isOfConsultation = id.StartsWith("con-", StringComparison.Ordinal);
        return isOfConsultation && (long?)(entry["position"] ?? entry["seq"]) > _lastPosition;
    }
}
