using System.Collections.Concurrent;
using System.Text.Json;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Bodies;

namespace NetworkBackend.Api.Http.Writes;

/// <summary>
/// Lets every <c>PUT</c> and <c>PATCH</c> take what the <c>GET</c> of its path returns
/// (docs/api/conventions.md#send-back-what-you-read).
/// </summary>
/// <remarks>
/// <para>A client can send back the JSON that it has read. The gateway ignores the read-only fields in it.</para>
/// <para>A <c>PATCH</c> never silently ignores an edit to a writable field. Some fields, such as <c>organisers</c>,
/// have different shapes in requests and responses. The gateway ignores such a field if the client sends it back
/// unchanged, but refuses an edited value in the response's shape. Otherwise the edit would be lost although the server
/// answered <c>200</c>. The same holds for <see cref="FixedFields"/>, which only other requests can set.</para>
/// <para>The request schemas do not list read-only fields, so a strict validator rejects some requests that the server
/// accepts.</para>
/// <para>Rejected alternative: Declaring each read-only field as an ignored property of the request. Every new field of
/// a response would need such a property, and generated clients would present it as writable.</para>
/// <para>Rejected alternative: Ignoring all unknown fields. A misspelt field would be ignored silently.</para>
/// </remarks>
internal sealed class RoundTrips(EndpointDataSource endpoints) : ISingleton
{
    private readonly ConcurrentDictionary<RouteEndpoint, (ReadEndpoint Get, ReadOnlyFields Fields)?> _pairs = new();

    /// <summary>A field of a body that was sent back, also a read-only one; undefined if there is none.</summary>
    public static JsonElement GetSentBackField(HttpContext http, string name) =>
        http.Items[typeof(RoundTrips)] is JsonElement body && body.TryGetProperty(name, out var field)
            ? field
            : default;

    /// <summary>A body without what only a response has. The result still has to be validated.</summary>
    /// <param name="body">Its body, which does not match the request record as it is.</param>
    /// <param name="request">The request record.</param>
    /// <param name="expected">The version in <c>If-Match</c>.</param>
    public async Task<ReadBody> RemoveReadOnlyFields(HttpContext http, JsonElement body, Type request, long? expected)
    {
        var isPatch = HttpMethods.IsPatch(http.Request.Method);
        var applies =
            (isPatch || HttpMethods.IsPut(http.Request.Method))
            && body.ValueKind == JsonValueKind.Object
            && IsValidUnicode(body);
        if (
            !applies
            || _pairs.GetOrAdd((RouteEndpoint)http.GetEndpoint()!, FindReadEndpointAndFields, request)
                is not var (get, fields)
        )
        {
            return new(body, null);
        }

        http.Items[typeof(RoundTrips)] = body;
        return isPatch
            ? await RemoveUnchangedFields(http, body, request, expected, (get, fields))
            : new(fields.RemoveFrom(body), null);
    }

    /// <summary>
    /// The problem with the result of <see cref="RemoveReadOnlyFields"/>, or null. The desk and imports can have stored
    /// a text that the request record does not allow, and whoever read it can send it back.
    /// </summary>
    public async Task<Problem?> ValidateAllowingStoredTexts(HttpContext http, JsonElement body, Type request)
    {
        var problem = BodyValidator.Validate(body, request);
        return
            problem is not null
            && _pairs.GetValueOrDefault((RouteEndpoint)http.GetEndpoint()!) is var (get, _)
            && await get.ReadCurrentResourceAsCaller(http) is var (stored, _)
            ? BodyValidator.Validate(body, request, stored)
            : problem;
    }

    /// <summary>
    /// A patch without the fields that it only sends back, or the problem with an edit that would be lost.
    /// </summary>
    private static async Task<ReadBody> RemoveUnchangedFields(
        HttpContext http,
        JsonElement body,
        Type patch,
        long? expected,
        (ReadEndpoint Get, ReadOnlyFields Fields) pair
    )
    {
        var (get, readOnly) = pair;
        FixedFields fixedFields = new(patch);
        var writable = readOnly.RemoveFrom(body);

        // No response has a field such as "publish", so it was not sent back.
        var onlyForCreation = writable.EnumerateObject().Where(fixedFields.IsDeclared).ToArray();
        if (onlyForCreation.Length > 0)
        {
            return fixedFields.Refuse(onlyForCreation);
        }

        if (!body.EnumerateObject().Any(readOnly.Contains))
        {
            return new(writable, null);
        }

        // A patch such as { "state": "withdrawn" } would succeed without doing what its sender believes.
        if (writable.GetPropertyCount() == 0)
        {
            return fixedFields.Refuse(body.EnumerateObject());
        }

        var sentFixed = body.EnumerateObject().Where(readOnly.Contains).Where(fixedFields.Contains).ToArray();
        var invalid = writable.EnumerateObject().Where(it => IsInvalidPatchField(it, patch)).ToArray();
        if (sentFixed.Length == 0 && invalid.Length == 0)
        {
            return new(writable, null);
        }

        if (await get.ReadCurrentResourceAsCaller(http) is not var (current, version))
        {
            // A key that only writes cannot show that it sends a field unchanged. For others, the write fails too.
            var cannotCompare = sentFixed.Length > 0 && !get.IsWhollyReadableBy(http.Caller());
            return cannotCompare ? fixedFields.Refuse(sentFixed) : new ReadBody(writable, null);
        }

        // An older version cannot be compared, and need not be: the grain answers 412, or repeats its first response.
        var isStale = expected < version;
        if (!isStale && fixedFields.CheckUnchanged(sentFixed, current) is { } problem)
        {
            return problem;
        }

        // Nulls, and values in the form of a response, are dropped if they are unchanged.
        var stored = readOnly.RemoveFrom(current);
        var unchanged = invalid.Select(it => it.Name).Where(it => isStale || IsFieldUnchanged(it, writable, stored));
        return new(readOnly.RemoveFrom(writable, [.. unchanged]), null);
    }

    private (ReadEndpoint, ReadOnlyFields)? FindReadEndpointAndFields(RouteEndpoint write, Type request) =>
        ReadEndpoint.FindAtSamePath(write, endpoints) is { } get ? (get, new(request, get.Response)) : null;

    /// <summary>True for a known field with a value that the patch does not take.</summary>
    private static bool IsInvalidPatchField(JsonProperty field, Type patch) =>
        Json.Options.GetTypeInfo(patch).Properties.Any(it => field.NameEquals(it.Name))
        && BodyValidator.Validate(JsonElement.Parse($"{{{field}}}"), patch) is not null;

    private static bool IsFieldUnchanged(string name, JsonElement sent, JsonElement stored) =>
        stored.TryGetProperty(name, out var value)
        && sent.EnumerateObject()
            .Where(it => it.NameEquals(name))
            .All(it => CanonicalJson.Serialise(it.Value).SequenceEqual(CanonicalJson.Serialise(value)));

    /// <summary>False for a lone surrogate in a name or a text. JSON allows it, but it cannot be copied.</summary>
    private static bool IsValidUnicode(JsonElement body)
    {
        try
        {
            return !CanonicalJson.Serialise(body).IsEmpty;
        }
        catch (InvalidOperationException)
        {
            return false;
        }
    }
}
