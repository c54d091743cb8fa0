using System.Globalization;
using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http.Positions;

/// <summary>Lets a read wait until it includes a write that another server may have processed.</summary>
internal sealed class ReadYourWritesMiddleware(RequestDelegate next, IGrainFactory grains)
{
    /// <summary>Response header of a write: the position of its last event. Missing if nothing was recorded.</summary>
    public const string Header = "X-Position";

    /// <summary>Request header of a read: the position that the response must include.</summary>
    public const string Condition = "If-Position";

    public Task InvokeAsync(HttpContext http) =>
        http.Request.Headers.ContainsKey(Condition)
        && (HttpMethods.IsGet(http.Request.Method) || HttpMethods.IsHead(http.Request.Method))
            ? WaitForPositionThenContinue(http)
            : next(http);

    private async Task WaitForPositionThenContinue(HttpContext http)
    {
        var header = http.Request.Headers[Condition];
        if (!long.TryParse(header, NumberStyles.None, CultureInfo.InvariantCulture, out var position))
        {
            await GatewayProblems.PositionInvalid.ExecuteAsync(http);
        }
        else if (
            position > 0
            && !await grains.Installation.HasReachedPosition(http.Caller(), position, http.RequestAborted)
        )
        {
            await GatewayProblems.PositionNotReached.ExecuteAsync(http);
        }
        else
        {
            await next(http);
        }
    }
}
