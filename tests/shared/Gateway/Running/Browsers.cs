namespace NetworkBackend.Tests.Gateway.Running;

/// <summary>What every answer of the gateway tells browsers, whatever it is an answer to.</summary>
internal static class Browsers
{
    /// <summary>What is missing from it, or is there and must not be.</summary>
    public static IEnumerable<string> Faults(string method, Reply reply)
    {
        var isRead = method is "GET" or "HEAD";
        (string Field, string? Value)[] rules =
        [
            ("X-Content-Type-Options", "nosniff"),
            ("Referrer-Policy", "no-referrer"),
            ("Cross-Origin-Resource-Policy", isRead ? "cross-origin" : "same-origin"),
            ("Access-Control-Allow-Credentials", null),
            ("Set-Cookie", null),
            ("Server", null),
            ("X-Powered-By", null),
            .. method == "OPTIONS" ? [] : new[] { ("Access-Control-Allow-Origin", isRead ? "*" : null) },
        ];
        foreach (var (field, value) in rules.Where(it => reply.Header(it.Field) != it.Value))
        {
            yield return $"{method}, {reply.Status}: {field} is {reply.Header(field) ?? "missing"}, not {value ?? "missing"}";
        }

        var policy = reply.Header("Content-Security-Policy") ?? "";
        if (
            !policy.Contains("default-src 'none'", StringComparison.Ordinal)
            || !policy.Contains("frame-ancestors 'none'", StringComparison.Ordinal)
            || (policy.Contains("script-src", StringComparison.Ordinal) && !IsPageOfWeek(method, reply, policy))
        )
        {
            yield return $"{method}, {reply.Status}: the policy is '{policy}'";
        }
    }

    /// <summary>The only public page with a script. A response without a body cannot show which page it is.</summary>
    private static bool IsPageOfWeek(string method, Reply reply, string policy) =>
        policy.EndsWith("; script-src 'self'", StringComparison.Ordinal)
        && (method == "HEAD" || reply.Status == 304 || reply.Body.AsSpan().IndexOf("/site/share.js"u8) >= 0);
}
