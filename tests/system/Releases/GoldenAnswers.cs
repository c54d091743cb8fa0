using System.Net.Http.Headers;
using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Releases;

/// <summary>
/// What a process answers to requests that change nothing: to everything that its own answers lead to.
/// </summary>
internal static partial class GoldenAnswers
{
    public const string Public = "public";
    public const string Operator = "operator";

    // The days since something happened or until it does, when a key was used, a number for each request, sentences for
    // people (programs have a code beside them, or the type of an event), and where a page for people is. Its earlier
    // address has the same page. The audit log shows events without their retired fields.
    private static readonly string[] changing =
    [
        "silentDays",
        "daysLeft",
        "lastUsed",
        "traceId",
        "detail",
        "sentence",
        "page",
        .. RememberingEveryEvent.RetiredFields,
    ];

    // csharpier-ignore
    private static readonly string[] begin =
    [
        "/v1/topics", "/v1/wall", "/v1/wall?lang=nn", "/v1/centres?limit=10", "/v1/members?limit=10", "/v1/networks", "/v1/feeds?limit=100",
        "/v1/updates?limit=20",
        "/v1/changes?limit=100", "/v1/changes?types=update.withdrawn,update.redacted", "/v1/keys", "/v1/audit?limit=100", "/v1/consultations",
        "/v1/activities?limit=100", "/v1/pages", "/v1/offerings?limit=100", "/v1/help-words", "/v1/responses", "/v1/tags",
        $"/v1/external-offerings/{GoldenStory.SendingCentre}", $"/v1/external-activities/{GoldenStory.SendingCentre}",
        $"/v1/centres/{GoldenStory.SendingCentre}/visits",
    ];

    private static readonly JsonSerializerOptions readable = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>
    /// Asks, goes on by what the answers name, and gives all of it as a text with an answer for each line.
    /// </summary>
    public static async Task<string> Gather(Server server, string key, string audience)
    {
        using var client = Client(server, key, audience);
        SortedDictionary<string, JsonNode> answers = new(StringComparer.Ordinal);
        Queue<string> waiting = new(begin);
        while (waiting.TryDequeue(out var address))
        {
            if (!answers.ContainsKey(address))
            {
                answers[address] = await Ask(client, address);
                Ways.From(address, answers[address]["body"]).ToList().ForEach(waiting.Enqueue);
            }
        }

        return $"{{\n{string.Join(",\n", answers.Select(it => $"{JsonSerializer.Serialize(it.Key)}: {it.Value.ToJsonString(readable)}"))}\n}}\n";
    }

    /// <summary>
    /// When a release gave its answers: just after its last event. Later, offers of seats run out and opening hours
    /// grow old, and the same data has other ones.
    /// </summary>
    public static DateTimeOffset TimeOf(Release release, string variant = "") =>
        JsonNode.Parse(File.ReadAllText(release.Answers(Operator, variant)))!["/v1/audit?limit=100"]!["body"]![
            "items"
        ]![0]!["at"]!
            .GetValue<DateTimeOffset>()
            .AddSeconds(1);

    /// <summary>What is not answered as it was, a line each.</summary>
    public static async Task<string> Compare(Release release, Server server, string key, string variant = "")
    {
        List<string> differences = [];
        var ofOperator = JsonNode.Parse(await File.ReadAllTextAsync(release.Answers(Operator, variant)))!.AsObject();
        ConvertedResponses converted = new(ofOperator);
        foreach (var audience in new[] { Public, Operator })
        {
            using var client = Client(server, key, audience);
            var answers = JsonNode.Parse(await File.ReadAllTextAsync(release.Answers(audience, variant)))!.AsObject();
            EarlierRevisions earlierRevisions = new(answers, client);
            foreach (var (address, golden) in answers)
            {
                if (audience == Public && address.StartsWith("/v1/networks/", StringComparison.Ordinal))
                {
                    RemovePendingMemberships(golden);
                }

                if (audience == Public && earlierRevisions.AreAt(address))
                {
                    differences.AddRange(await earlierRevisions.ListStillPublic(address));
                    continue;
                }

                if (audience == Operator && IsUnsentFileAt(address, answers))
                {
                    continue;
                }

                if (audience == Operator && address.EndsWith("/registrations", StringComparison.Ordinal))
                {
                    RemoveErasureDatesOfErased(golden);
                    RemoveDeadlinesOfOffersByTelephone(golden, release);
                }

                if (address == "/v1/responses" && Version.Parse(release.Version) < new Version(0, 14, 0))
                {
                    NameLastSignerInReservations(golden);
                }

                var answer = await Ask(client, address);
                converted.Reconcile(golden, answer);
                differences.AddRange(
                    Differences.Of($"{audience}: {address}", WithoutErasedTags(golden), answer, changing)
                );
            }
        }

        if (Version.Parse(release.Version) < new Version(0, 11, 0))
        {
            differences.RemoveAll(OfANetworksNewsFigures().IsMatch);
        }

        var hasEarlierJointFeed = Version.Parse(release.Version) < new Version(0, 4, 0);
        return string.Join('\n', differences.Where(it => !(hasEarlierJointFeed && OfTheJointFeed().IsMatch(it))));
    }

    /// <summary>
    /// Releases before 0.4.0 had updates in the joint feed that only one centre published. The first start takes them
    /// out.
    /// </summary>
    [GeneratedRegex(
        @"^\w+: (/v1/feeds/joint|/v1/wall(\?lang=nn)?\.body\.joint|/v1/feeds\?limit=100\.body\.items\[1[45]\]\.(version|entries) )"
    )]
    private static partial Regex OfTheJointFeed();

    /// <summary>Releases before 0.11.0 counted announcements of activities as news in a network's report.</summary>
    [GeneratedRegex(@"^\w+: /v1/networks/[\w-]+/report\S*\.body\.updates\.(count|first|last) was ")]
    private static partial Regex OfANetworksNewsFigures();

    /// <summary>Releases before 0.6.0 showed the tags of a revision whose text was erased.</summary>
    private static JsonNode? WithoutErasedTags(JsonNode? answer)
    {
        if (
            answer?["body"] is JsonObject body
            && body["redacted"] is JsonArray { Count: > 0 }
            && body["tags"] is JsonArray tags
        )
        {
            tags.Clear();
        }

        return answer;
    }

    /// <summary>Releases up to 0.12.0 gave a future date of erasure for a participant who was erased already.</summary>
    private static void RemoveErasureDatesOfErased(JsonNode? answer)
    {
        var rows = answer?["body"]?["items"]?.AsArray().OfType<JsonObject>() ?? [];
        foreach (var row in rows.Where(it => it["name"] is null && it["person"] is null))
        {
            row.Remove("detailsUntil");
        }
    }

    /// <summary>Releases before 0.15.0 let an offer expire that a program's participant could only hear of by a call.</summary>
    private static void RemoveDeadlinesOfOffersByTelephone(JsonNode? answer, Release release)
    {
        if (Version.Parse(release.Version) >= new Version(0, 15, 0))
        {
            return;
        }

        var rows = answer?["body"]?["items"]?.AsArray().OfType<JsonObject>() ?? [];
        foreach (var row in rows.Where(it => (string?)it["state"] == "offered" && it["phone"] is not null))
        {
            row.Remove("offerExpires");
        }
    }

    /// <summary>Releases before 0.14.0 wrote the last signer's reservation as if all signers had it.</summary>
    private static void NameLastSignerInReservations(JsonNode? answer)
    {
        foreach (var response in answer?["body"]?["items"]?.AsArray().OfType<JsonObject>() ?? [])
        {
            if ((string?)response["summary"] is { } summary)
            {
                response["summary"] = summary.Replace(
                    "(med forbehold) har svart",
                    "(sistnevnte med forbehold) har svart",
                    StringComparison.Ordinal
                );
            }
        }
    }

    /// <summary>Releases before 0.8.0 showed applications and invitations to everybody.</summary>
    private static void RemovePendingMemberships(JsonNode? answer)
    {
        if (answer?["body"]?["items"] is JsonArray items)
        {
            items.RemoveAll(it => (string?)it!["state"] is "applied" or "invited");
        }
    }

    /// <summary>Releases before 0.15.0 did not show the operator a file that waited to be sent.</summary>
    private static bool IsUnsentFileAt(string address, JsonObject answers) =>
        address.Split("/submission") is [var consultation, ""]
        && answers[$"{consultation}/response"]?["body"]?["fixedFile"] is not null
        && (int?)answers[address]?["status"] == 404;

    private static HttpClient Client(Server server, string key, string audience)
    {
        var client = server.CreateClient(null);
        client.DefaultRequestHeaders.Authorization =
            audience == Operator ? new AuthenticationHeaderValue("Bearer", key) : null;
        return client;
    }

    private static async Task<JsonNode> Ask(HttpClient client, string address)
    {
        using var answer = await client.GetAsync(address);
        return new JsonObject
        {
            ["status"] = (int)answer.StatusCode,
            ["body"] = JsonNode.Parse(await answer.Content.ReadAsStringAsync()),
        };
    }
}
