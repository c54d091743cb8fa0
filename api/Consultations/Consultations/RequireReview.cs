using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Api.Consultations;

/// <summary>Whether possible personal data has to be confirmed first.</summary>
internal sealed record RequireReview(bool IsOn, Problem? Problem) : IBoundParameter, IEndpointParameterMetadataProvider
{
    public static ValueTask<RequireReview?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var isOn = query.ReadEnum<BooleanParameter>("requireReview") == BooleanParameter.True;
        return new(new RequireReview(isOn, query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentOptionalQueryParameter(
            "requireReview",
            "true refuses the request while a section has an unconfirmed finding.",
            typeof(BooleanParameter)
        );
}
