using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http.Answers;

/// <summary>Redirects to another URL: temporarily (302) or permanently (301).</summary>
/// <param name="Location">The path on this site.</param>
/// <param name="IsPermanent">True if the old URL will never be used again.</param>
internal sealed record RedirectResult(string Location, bool IsPermanent = false) : IResult
{
    public Task ExecuteAsync(HttpContext http)
    {
        http.Response.StatusCode = IsPermanent ? StatusCodes.Status301MovedPermanently : StatusCodes.Status302Found;
        http.Response.Headers.Location = Location;
        http.Response.Headers.CacheControl =
            $"{(http.HasValidCredential() ? "private" : "public")}, {(IsPermanent ? "max-age=86400" : "no-cache")}";
        return Task.CompletedTask;
    }
}
