using System.Text;
using System.Text.Json;
using System.Text.RegularExpressions;
using Microsoft.AspNetCore.Http;
using NetworkBackend.Tests.Gateway.Described;

namespace NetworkBackend.Tests.Gateway.Fuzzing;

/// <summary>What holds of an answer whatever was asked.</summary>
internal static partial class Verdict
{
    /// <summary>What the server itself answers to what is no request.</summary>
    private static readonly int[] bare = [400, 405, 408, 411, 413, 414, 417, 431, 501, 505];

    /// <summary>Where an answer is not as it must be; null when it is.</summary>
    public static string? Of(Attempt attempt, IReadOnlyList<Reply> replies, Description description) =>
        replies.Count == 0
            ? attempt.IsBroken
                ? null
                : "closed without an answer"
            : replies
                .Select(reply =>
                    Of(attempt, reply)
                    ?? (
                        attempt.IsBroken || reply.Header("Content-Type") == "text/event-stream"
                            ? null
                            : description
                                .Drift(new(attempt.Method, attempt.Target.TrimEnd('?'), null, null), reply)
                                .FirstOrDefault()
                    )
                )
                .FirstOrDefault(it => it is not null);

    private static string? Of(Attempt attempt, Reply reply)
    {
        // Where a bit is another, nobody knows what was asked.
        var untold =
            attempt.Framing == Framing.Flipped
                ? null
                : Browsers.Faults(attempt.Method.ToUpperInvariant(), reply).FirstOrDefault();
        if (reply.Status < 400)
        {
            return untold;
        }

        if (reply.Header("X-Trace-Id") is not { } trace)
        {
            return attempt.IsBroken && bare.Contains(reply.Status) && reply.Body.Length == 0
                ? null
                : $"a bare {reply.Status}";
        }

        var text = Encoding.UTF8.GetString(reply.Body) + string.Join('\n', reply.Headers);
        return reply switch
        {
            { Status: 503 } when reply.Header("Retry-After") is null => "503 without Retry-After",
            { Status: >= 500 and not 503 } => $"{reply.Status}",
            _ when Internals().Match(text) is { Success: true } leak => $"{reply.Status} that tells of '{leak}'",
            _ when untold is not null => untold,
            _ when attempt.Method == "HEAD" => null,
            _ when reply.Header("Content-Type") == "text/html; charset=utf-8" && HttpMethods.IsGet(attempt.Method) =>
                text.Contains(trace, StringComparison.Ordinal) ? null : $"{reply.Status} with a page that is not whole",
            _ when reply.Header("Content-Type") != "application/problem+json" =>
                $"{reply.Status} of the type {reply.Header("Content-Type")}",
            _ => OfProblem(reply, trace),
        };
    }

    private static string? OfProblem(Reply reply, string trace)
    {
        try
        {
            return
                reply.Json.GetProperty("status").GetInt32() == reply.Status
                && reply.Text("traceId") == trace
                && reply.Text("type") == $"/problems/{reply.Code}"
                && reply.Text("detail").Length > 0
                ? null
                : $"{reply.Status} with a problem that is not whole";
        }
        catch (Exception e) when (e is JsonException or KeyNotFoundException or InvalidOperationException)
        {
            return $"{reply.Status} with what is no problem: {e.Message}";
        }
    }

    [GeneratedRegex(
        @"\bat [A-Z]\w+\.\w|Exception|StackTrace|NetworkBackend|Microsoft|Npgsql|SQLite|Orleans|Kestrel|\bSystem\.|\.cs\b|/home/|/tmp/|SELECT |INSERT "
    )]
    private static partial Regex Internals();
}
