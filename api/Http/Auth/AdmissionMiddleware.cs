using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Http.Auth;

/// <summary>
/// Admits requests: checks capacity, credential, rate limit and permission. What a role allows for a certain resource
/// is decided by its grain.
/// </summary>
internal sealed class AdmissionMiddleware(
    RequestDelegate next,
    Credentials credentials,
    RateLimits limits,
    RequestLimiter limiter
)
{
    public Task InvokeAsync(HttpContext http) =>
        http.GetEndpoint()?.Metadata.GetMetadata<ExemptFromLimitsMarker>() is not null
            ? next(http)
            : AdmitOrRejectRequest(http);

    private async Task AdmitOrRejectRequest(HttpContext http)
    {
        var slot = limiter.CreateUnacquiredSlot(http);
        try
        {
            var problem = CheckAnonymousRateLimit(http) ?? CheckFailedAuthenticationLimit(http);
            if (problem is null && !await slot.TryAcquire())
            {
                problem = GatewayProblems.Overloaded;
            }

            problem ??= await AuthenticateAndChargeRateLimit(http) ?? CheckPermission(http);
            await (problem?.ExecuteAsync(http) ?? next(http));
        }
        finally
        {
            slot.Release();
        }
    }

    /// <summary>
    /// Applies the rate limit by IP address to requests without a credential, before they take up capacity.
    /// </summary>
    private Problem? CheckAnonymousRateLimit(HttpContext http) =>
        http.Request.Headers.Authorization.Count == 0 ? ChargeRateLimit(http) : null;

    /// <summary>
    /// After too many failed authentications from an IP address, unknown credentials are rejected without a lookup, so
    /// that guesses activate no grains and cause no queries. Credentials that were valid before still work, because
    /// many clients may share the address. Concurrent requests can slightly exceed the limit.
    /// </summary>
    private Problem? CheckFailedAuthenticationLimit(HttpContext http) =>
        http.Request.Headers.Authorization is { Count: > 0 } presented
        && limits.IsExhausted(http, RateLimitKind.Rejection)
        && !credentials.WasValidAtLastLookup(presented)
            ? ChargeFailedAuthenticationLimit(http)
            : null;

    private Problem? ChargeFailedAuthenticationLimit(HttpContext http) =>
        limits.TakeTokensOrGetWait(http, RateLimitKind.Rejection) is > 0 and var seconds
            ? GatewayProblems.TooManyRequests(seconds)
            : null;

    private async ValueTask<Problem?> AuthenticateAndChargeRateLimit(HttpContext http)
    {
        var presented = http.Request.Headers.Authorization;
        if (presented.Count == 0)
        {
            return null;
        }

        var (caller, problem) = await credentials.Authenticate(http.Request.Headers, http.RequestAborted);
        if (caller is { IsOldSession: true } && http.GetEndpoint()?.Metadata.GetMetadata<BrowserEndpoint>() is null)
        {
            caller = null;
            problem = GatewayProblems.AuthInvalid;
        }

        if (caller is not null)
        {
            http.RequestServices.GetRequiredService<CallerOfRequest>().Caller = caller;
            return ChargeRateLimit(http);
        }

        // Only failed authentications count here, so clients with a valid credential are not slowed down by others at
        // the same IP address.
        var overLimit =
            problem!.Status == StatusCodes.Status401Unauthorized
                ? ChargeFailedAuthenticationLimit(http)
                : ChargeRateLimit(http);
        if (overLimit is not null)
        {
            return overLimit;
        }

        // At the desk, people with an expired session see the sign-in page.
        return http.GetEndpoint()?.Metadata.GetMetadata<BrowserEndpoint>() is null ? problem : null;
    }

    private Problem? ChargeRateLimit(HttpContext http)
    {
        var seconds = RateLimits.IsReadOnlyRequest(http.Request)
            ? limits.TakeTokensOrGetWait(http, RateLimitKind.Read, http.Caller(), RequestCosts.RateLimitTokensFor(http))
            : limits.TakeTokensOrGetWait(http, RateLimitKind.Write, http.Caller());
        return seconds > 0 ? GatewayProblems.TooManyRequests(seconds) : null;
    }

    private static Problem? CheckPermission(HttpContext http) =>
        http.GetEndpoint()?.Metadata.GetMetadata<Operation>() switch
        {
            { Permission: not null, NeedsNoKey: false } or { NeedsKey: true } when !http.HasValidCredential() =>
                GatewayProblems.AuthRequired,
            { Permission: Caller.RegistrationsScope } when http.Caller().HasKeyOfFormerLeader =>
                GatewayProblems.OutOfScope with
                {
                    Detail =
                        "The leader who made this key no longer leads the organisation, so it cannot read "
                        + "registrations. Ask a leader to replace it at the desk.",
                },
            { } operation when !operation.IsWithinScopesOf(http.Caller()) => GatewayProblems.OutOfScope,
            _ => null,
        };
}

/// <summary>Exempts an endpoint from all limits, for health checks.</summary>
internal sealed class ExemptFromLimitsMarker;
