using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Api.Consultations;

/// <summary>A parameter that programs still send. Findings hold a signing whatever it says.</summary>
internal sealed record RequireReview(Problem? Problem) : IBoundParameter, IEndpointParameterMetadataProvider
{
    public static ValueTask<RequireReview?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        query.ReadEnum<BooleanParameter>("requireReview");
        return new(new RequireReview(query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentOptionalQueryParameter(
            "requireReview",
            "Has no effect: an unconfirmed finding always holds the signing.",
            typeof(BooleanParameter)
        );
}
