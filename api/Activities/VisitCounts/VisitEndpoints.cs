using NetworkBackend.Api.Centres;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Writes;

namespace NetworkBackend.Api.VisitCounts;

internal sealed class VisitEndpoints : IEndpoints
{
    private static readonly Problem noSuchPeriod = new(
        422,
        "visits.no_such_period",
        "The calendar has no such day or month, for example 31 February. `errors` names the field."
    );

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/centres").InChapter(CentreEndpoints.Chapter);
        group.MapMethods("/{id}/visits", Endpoints.GetAndHeadMethods, Get).WithOperation(VisitOperations.GetVisits);
        group.MapPost("/{id}/visits", Count).WithOperation(VisitOperations.CountVisits);
    }

    private static async Task<ApiResult<VisitYearResponse>> Get(
        OrganisationId id,
        VisitYearFilter filter,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.VisitCounts(id).Get(caller, filter.Year, cancellation);
        return outcome.ToResult(VisitYearResponse.Of);
    }

    private static async Task<ApiResult<VisitYearResponse>> Count(
        OrganisationId id,
        Write<VisitCountsRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var changes = write.Body.ToChanges();
        var impossible = changes.Where(it => it.Change is null).Select(it => it.Path).ToArray();
        if (impossible.Length > 0)
        {
            return NameFields(noSuchPeriod, impossible, "is not in the calendar");
        }

        var outcome = await grains
            .VisitCounts(id)
            .RecordCounts(write.Command, [.. changes.Select(it => it.Change!)], cancellation);
        return outcome.Refusal is { Elements: { } refused } refusal
            ? NameFields(refusal.ToProblem(), refused.Select(it => changes[it].Path), refusal.Detail)
            : outcome.ToResult(VisitYearResponse.Of);
    }

    private static Problem NameFields(Problem problem, IEnumerable<string> paths, string error) =>
        problem.WithErrors([.. paths.Select(it => KeyValuePair.Create(it, ImmutableArray.Create(error)))]);
}
