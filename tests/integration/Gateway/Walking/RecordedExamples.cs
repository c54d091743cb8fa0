using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using NetworkBackend.Tests.Gateway.Described;

namespace NetworkBackend.Tests.Gateway.Walking;

/// <summary>
/// What is sent and answered in a story, as examples for the API's description: the fullest body of each operation, and
/// the fullest answer of each record. What differs from run to run, such as ids and times, is always the same here, and
/// lists are short.
/// </summary>
internal sealed partial class RecordedExamples(Description description)
{
    private const string ListOf = "ListResponseOf";
    private const int MaxElements = 5;
    private const int MaxListLength = 500;

    private static readonly JsonSerializerOptions readable = new(JsonSerializerDefaults.Web)
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <summary>
    /// What stands instead of the values that <see cref="Changing"/> finds, by group, in the order in which they appear
    /// in an example.
    /// </summary>
    private static readonly Dictionary<string, string[]> instead = new(StringComparer.Ordinal)
    {
        ["id"] = ["k3v9x2m7q4w8", "q4w8k3v9x2m7", "x2m7q4w8k3v9", "m7q4w8k3v9x2"],
        ["centre"] = ["sagatun", "kbt", "varres", "trondheim"],
        ["network"] = ["knutepunkt", "erfaring-i-bruk"],
        ["member"] = ["kommunen", "napha"],
        ["page"] = ["om"],
        ["person"] = ["Kari Nordmann", "Ola Nordmann", "Anne Hansen"],
        ["year"] = ["2026"],
        ["minute"] = ["00:00"],
        ["second"] = ["00"],
        ["poll"] = ["10:00:00"],
        ["number"] = ["42"],
        ["hash"] = ["9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08"],
        ["link"] = ["9f86d081884c7d659a2feaa0c55ad015a3bf4f1b"],
        ["trial"] = ["0f5d4f0baa7b64cfc1fa57027ac8ece0"],
        ["position"] = ["AQIDBAUGBzEgNDI"],
        ["code"] = ["7K2M-Q4W8-X3V9-B5TN", "X3V9-B5TN-7K2M-Q4W8"],
        ["host"] = ["https://example.org"],
        ["key"] = ["rbs_k3v9x2m7q4w8_{secret}"],
        ["secret"] = ["whsec_{secret}"],
        ["token"] =
        [
            "eyJhbGciOiJSUzI1NiIsImtpZCI6IjEifQ.eyJpc3MiOiJodHRwczovL2Fuc2F0dHBvcnRlbi5leGFtcGxlIn0.c2lnbmF0dXI",
        ],
    };

    private readonly SortedDictionary<string, string> _requests = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, string> _responses = new(StringComparer.Ordinal);
    private readonly SortedDictionary<string, string> _calls = new(StringComparer.Ordinal);

    public void Keep(string operation, object body) =>
        Keep(_requests, operation, JsonSerializer.SerializeToNode(body, readable)!);

    public void Keep(string operation, object? body, Reply reply)
    {
        if (body is not (null or byte[]))
        {
            Keep(operation, body);
        }

        if (
            reply.Header("Content-Type") != "application/json"
            || reply.Body.Length == 0
            || RecordOf(operation, reply.Status) is not { } record
        )
        {
            return;
        }

        // The description makes the example of a list from that of its elements.
        var isList = record.StartsWith(ListOf, StringComparison.Ordinal);
        foreach (var shown in isList ? reply.Items : [reply.Json])
        {
            Keep(_responses, isList ? record[ListOf.Length..] : record, JsonNode.Parse(shown.GetRawText())!);
        }
    }

    /// <summary>Keeps a request together with its response: an operation's first write, or its fullest read.</summary>
    public void KeepCall(string operation, string path, object? body, Reply reply, bool withKey)
    {
        var call = WithFixedValues(FormatCall(path, body, reply, withKey));
        var isRead = description.Operations.Single(it => it.Name == operation).Method == "GET";
        if (!_calls.TryGetValue(operation, out var before) || (isRead && call.Length > before.Length))
        {
            _calls[operation] = call;
        }
    }

    /// <summary>Replaces the story's call of an operation.</summary>
    /// <param name="replacements">What stands instead of certain values, so that several calls agree.</param>
    public void ReplaceCall(
        string operation,
        string path,
        object? body,
        Reply reply,
        IReadOnlyDictionary<string, string> replacements
    ) => _calls[operation] = WithFixedValues(FormatCall(path, body, reply, withKey: false), replacements);

    private static string FormatCall(string path, object? body, Reply reply, bool withKey)
    {
        var response =
            reply.Header("Content-Type") == "application/json" && reply.Body.Length > 0
                ? JsonNode.Parse(reply.Body)
                : null;
        Shorten(response);
        var sent = JsonSerializer.Serialize(body is not byte[] and not null ? body : null, readable);
        var keyField = withKey ? " \"withKey\": true," : "";
        var pathJson = JsonSerializer.Serialize(path, readable);
        return $$"""
            {
                  "path": {{pathJson}}, "status": {{reply.Status}},{{keyField}} "body": {{sent}},
                  "response": {{JsonSerializer.Serialize(response, readable)}}
                }
            """;
    }

    /// <summary>One line for each body.</summary>
    public override string ToString() =>
        $$"""
            {
              "requests": {
            {{Lines(_requests)}}
              },
              "responses": {
            {{Lines(_responses)}}
              },
              "calls": {
            {{Lines(_calls)}}
              }
            }

            """;

    private static string Lines(SortedDictionary<string, string> examples) =>
        string.Join(",\n", examples.Select(it => $"    \"{it.Key}\": {it.Value}"));

    private static void Keep(SortedDictionary<string, string> examples, string name, JsonNode body)
    {
        Shorten(body);
        var text = WithFixedValues(body.ToJsonString(readable));
        examples[name] = examples.TryGetValue(name, out var before) && Weight(before) >= Weight(text) ? before : text;
    }

    private static string WithFixedValues(string text, IEnumerable<KeyValuePair<string, string>>? replacements = null)
    {
        Dictionary<string, string> given = new(replacements ?? [], StringComparer.Ordinal);
        return Changing()
            .Replace(text, it =>
                given.TryGetValue(it.Value, out var known) ? known : given[it.Value] = Instead(it, given)
            );
    }

    /// <summary>How much an example says.</summary>
    private static int Weight(string example) => example.Length - (20 * Null().Count(example));

    private static string Instead(Match value, Dictionary<string, string> given)
    {
        var choice = instead[value.Groups.Values.Skip(1).Single(it => it.Success).Name];
        return choice.FirstOrDefault(it => !given.ContainsValue(it)) ?? choice[^1];
    }

    /// <summary>The record that an operation answers with.</summary>
    private string? RecordOf(string operation, int status) =>
        description
            .Responses(description.Operations.Single(it => it.Name == operation))
            .Single(it => it.Status == $"{status}")
            .Response.GetProperty("content")
            .GetProperty("application/json")
            .GetProperty("schema")
            .TryGetProperty("$ref", out var reference)
            ? reference.GetString()!.Split('/')[^1]
            : null;

    private static void Shorten(JsonNode? at)
    {
        if (at is JsonObject members)
        {
            foreach (var (_, member) in members)
            {
                Shorten(member);
            }
        }
        else if (at is JsonArray list)
        {
            // What has an id of its own comes in the order of the ids, which are others each time.
            if (list.Count > 1 && list.All(it => it is JsonObject { Count: > 0 } one && Id().IsMatch($"{one[0]}")))
            {
                JsonNode[] ordered =
                [
                    .. list.OrderByDescending(it => Weight(Changing().Replace(it!.ToJsonString(readable), "")))!,
                ];
                list.Clear();
                ordered.ToList().ForEach(list.Add);
            }

            foreach (var element in list)
            {
                Shorten(element);
            }

            while (list.Count > MaxElements || (list.Count > 1 && list.ToJsonString(readable).Length > MaxListLength))
            {
                list.RemoveAt(list.Count - 1);
            }
        }
    }

    [GeneratedRegex(
        """
            (?<centre>centre-[0-9]+) | (?<network>network-[0-9]+) | (?<member>member-[0-9]+) | (?<page>side-[0-9]+) | (?<person>Person-[0-9]+)
            | (?<=\b[a-z]{3}-)(?<id>[a-z0-9]{12,}) \b
            | (?<year>2099) (?=-) | (?<="nextPoll":"[^"]{11}) (?<poll>[0-9:.]+) | \b (?<trial>[0-9a-f]{32}) \b
            | (?<=T[0-9]{2}:) (?<minute>0[0-9]:[0-9]{2}(\.[0-9]+)?) | (?<=T[0-9]{2}:[0-9]{2}:) (?<second>[0-9]{2}(\.[0-9]+)?)
            | (?<="(seq|position|tookMilliseconds|daysLeft)":) (?<number>[0-9]+) | (?<=chg-[0-9]-) (?<number>[0-9]+)
            | \b (?<hash>[0-9a-f]{64}) \b | \b (?<link>[0-9a-f]{40}) \b | (?<=(after|cursor)=) (?<position>[\w-]+)
            | (?<code>[0-9A-Z]{4}(-[0-9A-Z]{4}){3}) | (?<host>http://127\.0\.0\.1:[0-9]+)
            | (?<key>rbs_\w+) | (?<secret>whsec_[^"]+) | (?<token>eyJ[^"]+)
            """,
        RegexOptions.IgnorePatternWhitespace | RegexOptions.ExplicitCapture
    )]
    private static partial Regex Changing();

    [GeneratedRegex("^[a-z]{3}-[a-z0-9]{12,}$")]
    private static partial Regex Id();

    [GeneratedRegex(":null")]
    private static partial Regex Null();
}
