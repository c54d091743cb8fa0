using System.Reflection;
using Microsoft.AspNetCore.Http.Metadata;
using NetworkBackend.Api.Http.Documents;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Audit;

namespace NetworkBackend.Api.Audit;

/// <summary>The amount of data that this request verified.</summary>
/// <param name="Streams">The number of streams.</param>
/// <param name="Events">The number of valid events.</param>
/// <param name="Texts">The number of texts that are valid or redacted.</param>
internal sealed record CheckedResponse(long Streams, long Events, long Texts);

/// <summary>The first error that the verification found.</summary>
/// <param name="Stream">The affected stream; null if the error does not concern a single one.</param>
/// <param name="Version">The version in the stream.</param>
/// <param name="Position">The position in the event log, or the missing one.</param>
/// <param name="Problem">A description in one sentence.</param>
internal sealed record FaultResponse(string? Stream, long? Version, long? Position, string Problem);

/// <summary>The result of one step of a verification.</summary>
/// <param name="Checked">The amount of data that this request verified.</param>
/// <param name="From">The stream at which this step continued; null for the first step.</param>
/// <param name="Next">The path of the next step; null at the end and after an error.</param>
/// <param name="Broken">The first error; null if there is none so far.</param>
/// <param name="Left">Checks that take too long for a request; null if there are none.</param>
internal sealed record VerificationResponse(
    CheckedResponse Checked,
    string? From,
    string? Next,
    FaultResponse? Broken,
    string? Left
) : IPaged, ISensitive
{
    public static VerificationResponse Of(VerifiedSlice slice, Page page) =>
        new(
            new CheckedResponse(slice.Streams, slice.Events, slice.Texts),
            slice.From,
            slice.Next is { } next ? page.NextPageUrl(next) : null,
            slice.Broken is { } fault ? new(fault.Stream, fault.Version, fault.Position, fault.Problem) : null,
            slice.Left
        );
}

/// <summary>The scope of a verification.</summary>
internal sealed record VerificationFilter(string? Stream, Page Page)
    : IBoundParameter,
        IEndpointParameterMetadataProvider
{
    public Problem? Problem => Page.Problem;

    public static ValueTask<VerificationFilter?> BindAsync(HttpContext http)
    {
        var query = new QueryReader(http);
        var stream = query.ReadText("stream");
        return new(new VerificationFilter(stream, query.ReadPaginationParameters()));
    }

    public static void PopulateMetadata(ParameterInfo parameter, EndpointBuilder builder)
    {
        builder.DocumentOptionalQueryParameter(
            "stream",
            "Only this stream: the type of resource, a slash and the id, as in `stream` of the audit log."
        );
        builder.DocumentOptionalQueryParameter(
            "cursor",
            "The position from which to continue. Copy it from `next` in the previous response.",
            maximum: Cursor.MaxLength
        );
    }
}
