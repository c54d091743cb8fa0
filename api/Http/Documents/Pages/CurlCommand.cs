using System.Text.Encodings.Web;
using System.Text.Json;
using System.Text.Json.Nodes;

namespace NetworkBackend.Api.Http.Documents.Pages;

/// <summary>Writes a call for a POSIX shell, in which <c>$api</c>, <c>$key</c> and <c>$etag</c> are set.</summary>
internal static class CurlCommand
{
    private static readonly JsonSerializerOptions indented = new()
    {
        WriteIndented = true,
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
    };

    /// <param name="step">Its step in a main job, whose calls need no read in between; null for other calls.</param>
    public static string Build(Entry operation, RecordedCall call, MainJobStep? step)
    {
        var method = operation.Method == "GET" ? "" : $"-X {operation.Method} ";
        var escapedPath = new Uri($"http://localhost{call.Path}").PathAndQuery;
        string[] parts =
        [
            $"curl {method}\"$api{escapedPath}\"",
            .. HeaderArguments(operation, call, step),
            .. BodyArguments(operation, call),
            .. step?.OutputFile is { } file ? [$"--output {file}"] : Array.Empty<string>(),
        ];
        return string.Join(" \\\n  ", parts);
    }

    /// <summary>JSON with line breaks. An example in another format is a string, and stays as it is.</summary>
    public static string FormatBody(JsonNode body) => body is JsonValue ? body.ToString() : body.ToJsonString(indented);

    private static IEnumerable<string> HeaderArguments(Entry operation, RecordedCall call, MainJobStep? step)
    {
        if (RequiresCredential(operation) || call.WithKey)
        {
            var variable = step is { IsByInvitedCentre: true } ? "$other_key" : "$key";
            yield return $"-H \"Authorization: Bearer {variable}\"";
        }

        var canCreate =
            operation.Method == "PUT" && operation.Parameters.Any(it => HasParameterName(it, "If-None-Match"));
        if (canCreate && call.Status == StatusCodes.Status201Created)
        {
            yield return "-H 'If-None-Match: *'";
        }
        else if (
            canCreate || operation.Parameters.Any(it => HasParameterName(it, "If-Match") && FieldTable.IsRequired(it))
        )
        {
            yield return step is null ? "-H \"If-Match: $etag\"" : "-H 'If-Match: *'";
        }
    }

    private static IEnumerable<string> BodyArguments(Entry operation, RecordedCall call)
    {
        var mediaType = operation.Bodies.Select(it => it.Name).FirstOrDefault();
        return (mediaType, call.Body) switch
        {
            (null, _) or ("application/json", null) => [],
            ("application/x-www-form-urlencoded", JsonObject form) => form.Select(it =>
                $"--data-urlencode {QuoteForShell($"{it.Key}={it.Value}")}"
            ),
            (_, JsonObject json) => [$"--json {QuoteForShell(FormatBody(json).ReplaceLineEndings("\n  "))}"],
            _ => [$"-H 'Content-Type: {mediaType}'", "--data-binary @file"],
        };
    }

    /// <summary>In OpenAPI, an empty requirement means that a caller needs no credential.</summary>
    private static bool RequiresCredential(Entry operation) =>
        operation.Described.TryGetProperty("security", out var requirements)
        && requirements.GetArrayLength() > 0
        && requirements.EnumerateArray().All(it => it.GetPropertyCount() > 0);

    private static bool HasParameterName(JsonElement parameter, string name) =>
        parameter.GetProperty("name").ValueEquals(name);

    private static string QuoteForShell(string text) => $"'{text.Replace("'", @"'\''", StringComparison.Ordinal)}'";
}
