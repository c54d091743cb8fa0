using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Centres;

namespace NetworkBackend.Api.Centres;

/// <summary>Which centres to list.</summary>
internal sealed record CentreFilter(CentreKind? Kind, string? Region, bool Closed, Page Page)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public Problem? Problem => Page.Problem;

    public static ValueTask<CentreFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        return new(
            new CentreFilter(
                query.ReadEnum<CentreKind>("kind"),
                query.ReadText("region"),
                query.ReadEnum<BooleanParameter>("closed") == BooleanParameter.True,
                query.ReadPaginationParameters()
            )
        );
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter("kind", "Only centres of this kind.", typeof(CentreKind));
        builder.DocumentOptionalQueryParameter(
            "region",
            "Only centres that serve this region, as in `region` of the centre but in any letter case, for example Midt-Norge."
        );
        builder.DocumentOptionalQueryParameter(
            "closed",
            "`true` lists only centres that are closed. They are in no other list.",
            typeof(BooleanParameter)
        );
        builder.DocumentPaginationParameters();
    }
}
