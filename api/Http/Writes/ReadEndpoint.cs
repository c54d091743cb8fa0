using System.Text.Json;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Conditionals;

namespace NetworkBackend.Api.Http.Writes;

/// <summary>The <c>GET</c> at the path of a write.</summary>
/// <param name="Response">Its response record.</param>
internal sealed record ReadEndpoint(RouteEndpoint Endpoint, Type Response)
{
    /// <summary>Null if nothing can be read at that path.</summary>
    public static ReadEndpoint? FindAtSamePath(RouteEndpoint write, EndpointDataSource all) =>
        (
            from endpoint in all.Endpoints.OfType<RouteEndpoint>()
            where endpoint.RoutePattern.RawText == write.RoutePattern.RawText
            where endpoint.Metadata.GetRequiredMetadata<HttpMethodMetadata>().HttpMethods.Contains(HttpMethods.Get)
            from produced in endpoint.Metadata.GetOrderedMetadata<IProducesResponseTypeMetadata>()
            where produced.ContentTypes.Contains("application/json")
            select new ReadEndpoint(endpoint, produced.Type!)
        ).FirstOrDefault();

    /// <summary>False for a key whose scopes hide the resource, or a part of it.</summary>
    public bool IsWhollyReadableBy(Caller caller)
    {
        var operation = Endpoint.Metadata.GetRequiredMetadata<Operation>();
        var seesAll = operation.PermissionForMore is not { } permission || caller.HasScope(permission);
        return seesAll && operation.IsWithinScopesOf(caller);
    }

    /// <summary>What the caller of a write would read now; null if they would get an error.</summary>
    public async Task<(JsonElement Body, long? Version)?> ReadCurrentResourceAsCaller(HttpContext write)
    {
        // Otherwise a key that only writes could find out a value by guessing it.
        if (!Endpoint.Metadata.GetRequiredMetadata<Operation>().IsWithinScopesOf(write.Caller()))
        {
            return null;
        }

        using MemoryStream body = new();
        DefaultHttpContext read = new()
        {
            RequestServices = write.RequestServices,
            RequestAborted = write.RequestAborted,
            Request =
            {
                Method = HttpMethods.Get,
                Path = write.Request.Path,
                RouteValues = write.Request.RouteValues,
            },
            Response = { Body = body },
        };
        read.SetEndpoint(Endpoint);
        await Endpoint.RequestDelegate!(read);
        await read.Response.CompleteAsync();
        return read.Response.StatusCode == StatusCodes.Status200OK
            ? (JsonElement.Parse(body.ToArray()), EntityTag.HighestVersionInIfMatch(read.Response.Headers.ETag))
            : null;
    }
}
