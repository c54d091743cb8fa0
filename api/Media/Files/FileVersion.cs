using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Web.Materials;

namespace NetworkBackend.Api.Files;

/// <summary>The wanted version of a file; null for the newest.</summary>
internal sealed record FileVersion(int? Number, Problem? Problem) : IBoundParameter, IEndpointParameterMetadataProvider
{
    public static ValueTask<FileVersion?> BindAsync(HttpContext http)
    {
        QueryReader query = new(http);
        var number = query.ReadInteger(FileUrls.Version, 1);
        return new(new FileVersion(number, query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentOptionalQueryParameter(
            FileUrls.Version,
            "The number of a version. One that is no longer attached needs a key of its owner.",
            typeof(int)
        );
}
