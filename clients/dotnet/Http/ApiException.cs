using System.Collections.ObjectModel;
using System.Net;
using System.Text.Json;

namespace NetworkBackend.ApiClient;

/// <summary>The body of an error (RFC 9457). Quote <c>TraceId</c> to the operator.</summary>
public sealed record Problem(
    string Code,
    string Detail,
    string? TraceId = null,
    string? Permission = null,
    IReadOnlyDictionary<string, string[]>? Errors = null
) : ApiObject;

/// <summary>The server refused a request. Check <see cref="Code"/>, never the message.</summary>
public class ApiException(HttpStatusCode status, Problem problem) : Exception
{
    public HttpStatusCode Status => status;

    public Problem Problem => problem;

    /// <summary>A stable name such as <c>update.not_found</c>; <c>http.502</c> and so on if a proxy answered.</summary>
    public string Code => problem.Code;

    /// <summary>What to do.</summary>
    public string Detail => problem.Detail;

    /// <summary>What is wrong with each field or parameter, by its path.</summary>
    public IReadOnlyDictionary<string, string[]> Errors => problem.Errors ?? ReadOnlyDictionary<string, string[]>.Empty;

    /// <summary>How long the server asked to wait.</summary>
    public TimeSpan? RetryAfter { get; init; }

    public override string Message =>
        $"{(int)status} {Code}: {Detail}{string.Concat(Errors.Select(it => $"\n  {it.Key}: {string.Join("; ", it.Value)}"))}";

    internal static ApiException From(HttpStatusCode status, string body, TimeSpan? retryAfter) =>
        status == HttpStatusCode.PreconditionFailed
            ? new ConflictException(ProblemOf(status, body))
            : new ApiException(status, ProblemOf(status, body)) { RetryAfter = retryAfter };

    private static Problem ProblemOf(HttpStatusCode status, string body)
    {
        try
        {
            if (
                JsonSerializer.Deserialize<Problem>(body, ApiObject.JsonOptions) is
                { Code: not null, Detail: not null } problem
            )
            {
                return problem;
            }
        }
        catch (JsonException)
        {
            // Proxies answer with HTML.
        }

        var detail =
            status < HttpStatusCode.BadRequest
                ? "The server redirects, and the client does not follow. Check its URL, and whether it needs https."
                : "The response is not from the API. Check the server's URL and its proxy.";
        return new($"http.{(int)status}", detail);
    }
}

/// <summary>Somebody changed the resource after you read it (412). Read it again, and repeat your edit.</summary>
public sealed class ConflictException(Problem problem) : ApiException(HttpStatusCode.PreconditionFailed, problem);

/// <summary>No whole response arrived, even after retries. A write may still have been carried out.</summary>
public sealed class ConnectionException(string message) : HttpRequestException(message)
{
    /// <summary>
    /// True if the server has no TLS or an invalid certificate. Retries would hide that for a minute.
    /// </summary>
    internal bool IsPermanent { get; init; }
}
