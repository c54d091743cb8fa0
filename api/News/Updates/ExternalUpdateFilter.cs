using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Api.Updates;

/// <summary>Which of a mirror's posts a list has.</summary>
/// <remarks>
/// Posts with erased ids have their own list. In the usual one, a mirror would take them for deleted, and withdraw them.
/// </remarks>
internal sealed record ExternalUpdateFilter(bool HasErasedId, Page Page)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public Problem? Problem => Page.Problem;

    public static ValueTask<ExternalUpdateFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var hasErasedId = query.ReadEnum<BooleanParameter>("erased") == BooleanParameter.True;
        return new(new ExternalUpdateFilter(hasErasedId, query.ReadPaginationParameters()));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter(
            "erased",
            "true lists the posts whose externalId is erased, instead of the others.",
            typeof(BooleanParameter)
        );
        builder.DocumentPaginationParameters();
    }
}
