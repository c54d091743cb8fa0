using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Api.Offerings;

/// <summary>Whether an offering that the centre has already is refused.</summary>
internal sealed record RefuseDuplicate(bool IsOn, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public static ValueTask<RefuseDuplicate?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var isOn = query.ReadEnum<BooleanParameter>("refuseDuplicate") == BooleanParameter.True;
        return new(new RefuseDuplicate(isOn, query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentOptionalQueryParameter(
            "refuseDuplicate",
            "true refuses the request if the centre has an offering with this title, town and schedule.",
            typeof(BooleanParameter)
        );
}
