using System.Text.Json.Nodes;
using Microsoft.OpenApi;

namespace NetworkBackend.Api.Http.Documents;

/// <summary>Describes the response headers for the OpenAPI document.</summary>
internal static class OpenApiResponseHeaders
{
    private static readonly OpenApiSchema text = new() { Type = JsonSchemaType.String };
    private static readonly OpenApiSchema number = new() { Type = JsonSchemaType.Integer };

    public static IReadOnlyDictionary<string, OpenApiHeader> All { get; } =
        new Dictionary<string, OpenApiHeader>(StringComparer.Ordinal)
        {
            ["ETag"] = CreateHeader(
                "The version of this representation. Send it as If-None-Match to read, or as If-Match to change. A 412 has the current version.",
                text
            ),
            ["Idempotency-Replayed"] = CreateHeader(
                "Present if this is the stored response to an earlier identical request.",
                new OpenApiSchema { Type = JsonSchemaType.String, Enum = [JsonValue.Create("true")] }
            ),
            ["Link"] = CreateHeader(
                "The next page, with rel=\"next\"; absent on the last page. For feeds also their own URL, with rel=\"self\", and the hub, with rel=\"hub\". "
                    + "For an earlier version of a file the newest one, with rel=\"latest-version\".",
                text
            ),
            ["Location"] = CreateHeader("The URL of the created resource, or the target of the redirect.", text),
            ["RateLimit"] = CreateHeader(
                "The remaining quota, and the seconds until it resets (draft-ietf-httpapi-ratelimit-headers).",
                text
            ),
            ["RateLimit-Policy"] = CreateHeader("The rate limit that applies to the request.", text),
            ["Retry-After"] = CreateHeader("The number of seconds to wait before a retry.", number),
            ["WWW-Authenticate"] = CreateHeader("How to authenticate.", text),
            ["X-Position"] = CreateHeader(
                "The position of the change in the event log, for If-Position. Absent if nothing was recorded.",
                number
            ),
            ["X-Trace-Id"] = CreateHeader(
                "The id of the request. Quote it when you ask for support.",
                new OpenApiSchema { Type = JsonSchemaType.String, Pattern = "^[0-9a-f]{32}$" }
            ),
        };

    private static OpenApiHeader CreateHeader(string description, OpenApiSchema schema) =>
        new() { Description = description, Schema = schema };
}
