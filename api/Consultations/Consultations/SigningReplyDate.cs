using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;

namespace NetworkBackend.Api.Consultations;

/// <summary>When the lead wants the verdicts.</summary>
/// <remarks>It is in the query, because a body would add an argument in generated clients.</remarks>
internal sealed record SigningReplyDate(DateOnly? Day, Problem? Problem)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public static ValueTask<SigningReplyDate?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var day = query.ReadDate("replyBy");
        return new(new SigningReplyDate(day, query.CombinedErrorsProblem));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder) =>
        builder.DocumentOptionalQueryParameter(
            "replyBy",
            "The last day for verdicts, in Norwegian time. It locks nothing.",
            typeof(DateOnly)
        );
}
