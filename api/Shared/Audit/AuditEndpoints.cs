using NetworkBackend.Api.Http;

namespace NetworkBackend.Api.Audit;

internal sealed class AuditEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } = new("Audit", "The audit log, and the verification of its integrity.");

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/audit").InChapter(Chapter);
        group.MapMethods("", Endpoints.GetAndHeadMethods, List).WithOperation(AuditOperations.ListAudit);
        group
            .MapMethods("/verify", Endpoints.GetAndHeadMethods, VerifyEventLog)
            .WithOperation(AuditOperations.VerifyAudit);
    }

    private static async Task<ApiResult<AuditListResponse>> List(
        AuditListFilter filter,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.AuditQueries.List(
            caller,
            filter.Filter,
            filter.Before,
            filter.Page.Limit,
            cancellation
        );
        return outcome.Succeeded ? AuditListResponse.From(outcome.Value, filter.Page) : outcome.Refusal.ToProblem();
    }

    private static async Task<ApiResult<VerificationResponse>> VerifyEventLog(
        VerificationFilter filter,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.AuditQueries.VerifyJournal(caller, filter.Stream, filter.Page.After, cancellation);
        return outcome.Succeeded ? VerificationResponse.Of(outcome.Value, filter.Page) : outcome.Refusal.ToProblem();
    }
}
