using NetworkBackend.Consultations;

namespace NetworkBackend.Api.Consultations;

internal static class AmendmentResults
{
    /// <summary>Answers a command with the amendment's changes, which the grain computes only on request.</summary>
    public static async Task<ApiResult<AmendmentShownResponse>> ToResultWithDiff(
        this Outcome<AmendmentView> outcome,
        IConsultationGrain consultation,
        Caller by,
        CancellationToken cancellation
    )
    {
        var found = outcome.Refusal ?? await consultation.GetAmendment(by, outcome.Value!.Id, cancellation);
        var answer = found with { Position = outcome.Position, Replayed = outcome.Replayed };
        return answer.ToResult(AmendmentShownResponse.From);
    }
}
