using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;

namespace NetworkBackend.Api.Consultations;

/// <summary>Whether possible personal data has to be confirmed first.</summary>
internal sealed record RequireReview(bool IsOn, Problem? Problem) : IBound, IEndpointParameterMetadataProvider
{
    public static ValueTask<RequireReview?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var isOn = query.Word<YesOrNo>("requireReview") == YesOrNo.True;
        return new(new RequireReview(isOn, query.Problem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.Takes(
            "requireReview",
            "true refuses the request while a section has an unconfirmed finding.",
            typeof(YesOrNo)
        );
}
