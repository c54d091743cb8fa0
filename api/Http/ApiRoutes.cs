namespace NetworkBackend.Api.Http;

/// <summary>The endpoints of a concept. Found by type.</summary>
internal interface IEndpoints
{
    static abstract void Map(ApiRoutes routes);
}

/// <summary>The places for endpoints.</summary>
/// <param name="V1">Resources as JSON, below <c>/v1</c>.</param>
/// <param name="Files">Files and pages, from the root.</param>
/// <param name="Callbacks">
/// Requests of other servers, from the root. They may have parameters that the gateway does not know.
/// </param>
internal sealed record ApiRoutes(RouteGroupBuilder V1, RouteGroupBuilder Files, RouteGroupBuilder Callbacks);

/// <summary>A chapter of the API's reference. Found by type.</summary>
/// <param name="Name">Its heading.</param>
/// <param name="Description">One or two sentences.</param>
internal sealed record ApiChapter(string Name, string Description);
