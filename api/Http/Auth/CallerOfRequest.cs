namespace NetworkBackend.Api.Http.Auth;

/// <summary>The authenticated caller of a request. One instance for each request.</summary>
internal sealed class CallerOfRequest
{
    public Caller Caller { get; set; } = Caller.Public;
}

internal static class CallerExtensions
{
    public static Caller Caller(this HttpContext http) =>
        http.RequestServices.GetRequiredService<CallerOfRequest>().Caller;

    /// <summary>True if the request has a valid credential.</summary>
    public static bool HasValidCredential(this HttpContext http) => http.Caller() != Callers.Caller.Public;
}
