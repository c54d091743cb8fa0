using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Api.Http.Problems;

namespace NetworkBackend.Api.Http.Auth;

/// <summary>
/// Admits requests: checks capacity, credential, rate limit and permission. What a role allows for a certain resource is decided by its grain.
/// </summary>
internal sealed class AdmissionMiddleware(
    RequestDelegate next,
    Credentials credentials,
    RateLimits limits,
    RequestLimiter limiter
)
{
    public Task InvokeAsync(HttpContext http) =>
        http.GetEndpoint()?.Metadata.GetMetadata<Unlimited>() is not null ? next(http) : Admit(http);

    private async Task Admit(HttpContext http)
    {
        var slot = limiter.For(http);
        try
        {
            var problem = LimitAnonymous(http) ?? LimitFailures(http);
            if (problem is null && !await slot.Take())
            {
                problem = GatewayProblems.Overloaded;
            }

            problem ??= await Authenticate(http) ?? CheckPermission(http);
            await (problem?.ExecuteAsync(http) ?? next(http));
        }
        finally
        {
            slot.Leave();
        }
    }

    /// <summary>Applies the rate limit by IP address to requests without a credential, before they take up capacity.</summary>
    private Problem? LimitAnonymous(HttpContext http) =>
        http.Request.Headers.Authorization.Count == 0 ? Spend(http) : null;

    /// <summary>
    /// After too many failed authentications from an IP address, unknown credentials are rejected without a lookup, so that guesses activate no grains and
    /// cause no queries. Credentials that were valid before still work, because many clients may share the address. Concurrent requests can slightly exceed the
    /// limit.
    /// </summary>
    private Problem? LimitFailures(HttpContext http) =>
        http.Request.Headers.Authorization is { Count: > 0 } presented
        && limits.IsSpent(http, RateLimitKind.Rejection)
        && !credentials.WasValid(presented)
            ? CountFailure(http)
            : null;

    private Problem? CountFailure(HttpContext http) =>
        limits.Take(http, RateLimitKind.Rejection) is > 0 and var seconds ? GatewayProblems.TooMany(seconds) : null;

    private async ValueTask<Problem?> Authenticate(HttpContext http)
    {
        var presented = http.Request.Headers.Authorization;
        if (presented.Count == 0)
        {
            return null;
        }

        var (caller, problem) = await credentials.Authenticate(http.Request.Headers, http.RequestAborted);
        if (caller is { IsOldSession: true } && http.GetEndpoint()?.Metadata.GetMetadata<ForPeople>() is null)
        {
            caller = null;
            problem = GatewayProblems.AuthInvalid;
        }

        if (caller is not null)
        {
            http.RequestServices.GetRequiredService<CallerOfRequest>().Caller = caller;
            return Spend(http);
        }

        // Only failed authentications count here, so clients with a valid credential are not slowed down by others at the same IP address.
        var overLimit = problem!.Status == StatusCodes.Status401Unauthorized ? CountFailure(http) : Spend(http);
        if (overLimit is not null)
        {
            return overLimit;
        }

        // At the desk, people with an expired session see the sign-in page.
        return http.GetEndpoint()?.Metadata.GetMetadata<ForPeople>() is null ? problem : null;
    }

    private Problem? Spend(HttpContext http)
    {
        var seconds = RateLimits.IsRead(http.Request)
            ? limits.Take(http, RateLimitKind.Read, http.Caller(), RequestCosts.Of(http))
            : limits.Take(http, RateLimitKind.Write, http.Caller());
        return seconds > 0 ? GatewayProblems.TooMany(seconds) : null;
    }

    private static Problem? CheckPermission(HttpContext http) =>
        http.GetEndpoint()?.Metadata.GetMetadata<Operation>() switch
        {
            { Permission: not null, NeedsNoKey: false } or { NeedsKey: true } when !http.HasCredential() =>
                GatewayProblems.AuthRequired,
            { } operation when !operation.IsWithin(http.Caller()) => GatewayProblems.OutOfScope,
            _ => null,
        };
}

/// <summary>Exempts an endpoint from all limits, for health checks.</summary>
internal sealed class Unlimited;
