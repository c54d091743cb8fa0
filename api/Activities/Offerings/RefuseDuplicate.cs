using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;

namespace NetworkBackend.Api.Offerings;

/// <summary>Whether an offering that the centre has already is refused.</summary>
internal sealed record RefuseDuplicate(bool IsOn, Problem? Problem) : IBound, IEndpointParameterMetadataProvider
{
    public static ValueTask<RefuseDuplicate?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var isOn = query.Word<YesOrNo>("refuseDuplicate") == YesOrNo.True;
        return new(new RefuseDuplicate(isOn, query.Problem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.Takes(
            "refuseDuplicate",
            "true refuses the request if the centre has an offering with this title, town and schedule.",
            typeof(YesOrNo)
        );
}
