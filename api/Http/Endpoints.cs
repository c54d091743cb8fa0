using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http;

/// <summary>Connects endpoints with their operations.</summary>
internal static class Endpoints
{
    /// <summary>The methods of a read.</summary>
    public static IReadOnlyList<string> GetAndHeadMethods { get; } = [HttpMethods.Get, HttpMethods.Head];

    /// <summary>Sets the operation of an endpoint.</summary>
    public static RouteHandlerBuilder WithOperation(this RouteHandlerBuilder endpoint, Operation operation) =>
        endpoint.WithMetadata(operation).WithSummary(operation.Summary);

    /// <summary>Sets the chapter of the reference that describes the endpoints.</summary>
    public static T InChapter<T>(this T endpoints, ApiChapter chapter)
        where T : IEndpointConventionBuilder => endpoints.WithTags(chapter.Name);
}
