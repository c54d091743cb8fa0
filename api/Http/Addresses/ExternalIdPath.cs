using Microsoft.AspNetCore.Http.Features;

namespace NetworkBackend.Api.Http.Addresses;

/// <summary>
/// A path that ends in an id from another system. That is often a URL, so it can have any encoded character.
/// </summary>
internal static class ExternalIdPath
{
    private const int MaxIdLength = 500;

    public static bool EndsInExternalId(string path) =>
        path.Split('/')
            is ["", "v1", "external-updates" or "external-offerings" or "external-activities", not "", not ""];

    public static bool IsValid(string externalId) =>
        !string.IsNullOrWhiteSpace(externalId) && externalId.Length <= MaxIdLength && !externalId.Any(char.IsControl);

    /// <summary>
    /// The route value will not do: it has <c>%2F</c> both for a slash and for those three characters.
    /// </summary>
    public static string ExternalIdInRawPath(HttpContext http)
    {
        var target = http.Features.GetRequiredFeature<IHttpRequestFeature>().RawTarget;
        var path = target.Split('?')[0];
        return Uri.UnescapeDataString(path.Split('/')[^1]);
    }
}
