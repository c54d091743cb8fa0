using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Web.Pictures;

namespace NetworkBackend.Api.Pictures;

/// <summary>The pass in the URL of a picture in a members' feed; null for none.</summary>
internal sealed record PicturePass(string? Text, Problem? Problem) : IBoundParameter, IEndpointParameterMetadataProvider
{
    public static ValueTask<PicturePass?> BindAsync(HttpContext http)
    {
        QueryReader query = new(http);
        var text = query.ReadText(PictureUrls.Pass);
        return new(new PicturePass(text, query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentOptionalQueryParameter(
            PictureUrls.Pass,
            "Stands in for the reader's key. The picture URLs in a members' feed have it.",
            maximum: QueryReader.MaxTextLength
        );
}
