using System.Diagnostics;

namespace NetworkBackend.Api.Http.Traces;

/// <summary>The trace id of a request: from the client's <c>traceparent</c>, or a new one.</summary>
internal static class TraceIds
{
    public const string Header = "X-Trace-Id";

    public static string GetOrAssign(HttpContext http) =>
        http.Response.Headers.TryGetValue(Header, out var given) ? given.ToString() : AssignToResponse(http);

    /// <summary>Chooses the trace id and adds it to the response.</summary>
    public static string AssignToResponse(HttpContext http)
    {
        var id = Activity.Current is { IdFormat: ActivityIdFormat.W3C } activity
            ? activity.TraceId.ToHexString()
            : ParseTraceParent(http.Request.Headers.TraceParent.ToString())
                ?? ActivityTraceId.CreateRandom().ToHexString();
        http.Response.Headers[Header] = id;
        return id;
    }

    /// <summary>The trace id in a <c>traceparent</c> header; null if it has none.</summary>
    internal static string? ParseTraceParent(string parent) =>
        ActivityContext.TryParse(parent, null, out var context) && context.TraceId != default
            ? context.TraceId.ToHexString()
            : null;
}
