using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Agendas;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Api.Agendas.Reconciling;

/// <summary>Which of a program's items a list has.</summary>
internal sealed record ExternalItemFilter(bool IncludesPast, Page Page)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public Problem? Problem => Page.Problem;

    public static ValueTask<ExternalItemFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var includesPast = query.ReadEnum<BooleanParameter>("all") == BooleanParameter.True;
        return new(new ExternalItemFilter(includesPast, query.ReadPaginationParameters()));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter(
            "all",
            "true also lists what has ended, is cancelled or has begun.",
            typeof(BooleanParameter)
        );
        builder.DocumentPaginationParameters();
    }

    public ExternalItemQuery ToQuery(bool ofActivities) => new(ofActivities, IncludesPast, Page.After, Page.Fetch);
}
