using System.ComponentModel.DataAnnotations;
using NetworkBackend.Activities;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.DeclaredTexts;

namespace NetworkBackend.Api.Activities;

/// <summary>
/// Sent messages and all earlier descriptions, programmes and reasons are erased permanently. Correct the current ones
/// first.
/// </summary>
internal sealed record RedactActivityRequest
{
    /// <summary>The reason, for the audit log. It must not repeat the erased content.</summary>
    [StringLength(CommandTextLimits.RedactionReason, MinimumLength = 1)]
    public required string Reason { get; init; }
}

internal static class RedactionEndpoints
{
    public static void MapRedactions(this RouteGroupBuilder group) =>
        group.MapPost("/{id}/redactions", Redact).WithOperation(ActivityOperations.RedactActivity);

    private static async Task<ApiResult<ActivityResponse>> Redact(
        ActivityId id,
        Write<RedactActivityRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Activity(id).RedactEarlierTexts(write.Command, write.Body.Reason, cancellation);
        return await ActivityEndpoints.LoadResultWithDayWarnings(outcome, grains, cancellation);
    }
}
