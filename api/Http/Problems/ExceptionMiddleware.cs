using NetworkBackend.Journals;

namespace NetworkBackend.Api.Http.Problems;

/// <summary>
/// Turns exceptions, and errors that the framework returns without a body, into problems. Details stay in the log.
/// </summary>
internal sealed partial class ExceptionMiddleware(RequestDelegate next, ILogger<ExceptionMiddleware> log)
{
    public async Task InvokeAsync(HttpContext http)
    {
        var response = http.Response;
        try
        {
            await next(http);
        }
        catch (OperationCanceledException) when (http.RequestAborted.IsCancellationRequested)
        {
            return;
        }
        catch (Exception failure) when (!response.HasStarted)
        {
            await LogAndSendProblem(http, ProblemFor(failure), failure);
            return;
        }

        if (response is { HasStarted: false, StatusCode: >= 400, ContentType: null, ContentLength: null })
        {
            await GatewayProblems.ForStatus(response.StatusCode).ExecuteAsync(http);
        }
    }

    /// <summary>The problem for an exception: an outage that will pass, an unreadable request, or a bug.</summary>
    internal static Problem ProblemFor(Exception failure) =>
        failure switch
        {
            StorageException storage => new(503, storage.Code, storage.Message) { RetryAfterSeconds = 2 },
            TimeoutException or OrleansException or OperationCanceledException => GatewayProblems.Unavailable,
            BadHttpRequestException request => GatewayProblems.ForStatus(request.StatusCode),
            _ => GatewayProblems.Unexpected,
        };

    private Task LogAndSendProblem(HttpContext http, Problem problem, Exception failure)
    {
        if (problem.Status >= 500)
        {
            var route = (http.GetEndpoint() as RouteEndpoint)?.RoutePattern.RawText ?? "none";
            if (problem.Status == 500)
            {
                Failed(http.Request.Method, route, failure);
            }
            else
            {
                Unavailable(http.Request.Method, route, failure.GetType().Name);
            }
        }

        // These headers described the response that failed. Headers of every response stay.
        http.Response.Headers.ETag = default;
        http.Response.Headers.Location = default;
        return problem.ExecuteAsync(http);
    }

    [LoggerMessage(1, LogLevel.Error, "{Method} {Route} failed")]
    private partial void Failed(string method, string route, Exception failure);

    [LoggerMessage(2, LogLevel.Warning, "{Method} {Route} not available: {Cause}")]
    private partial void Unavailable(string method, string route, string cause);
}
