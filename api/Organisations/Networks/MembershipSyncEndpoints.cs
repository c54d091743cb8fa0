using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Networks;

namespace NetworkBackend.Api.Networks;

internal static class MembershipSyncEndpoints
{
    public static void MapSync(this IEndpointRouteBuilder networks) =>
        networks.MapPut("/{id}/members:sync", SyncMemberships).WithOperation(NetworkOperations.SyncMemberships);

    private static async Task<ApiResult<SyncResponse>> SyncMemberships(
        NetworkId id,
        Write<SyncRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains
            .MembershipSync(id, write.Command)
            .SyncMembers(write.Command, write.Body.ToEntries(), cancellation);
        return outcome.Refusal is { Elements: { } elements } refusal
            ? refusal.ToProblem().WithErrors(ErrorsByField(refusal, elements))
            : outcome.ToResult(SyncResponse.From);
    }

    private static IEnumerable<KeyValuePair<string, ImmutableArray<string>>> ErrorsByField(
        Refusal refusal,
        ImmutableArray<int> elements
    ) =>
        elements.Select(it =>
            KeyValuePair.Create(
                $"$.members[{it}].{FieldNameForCode(refusal.Code)}",
                ImmutableArray.Create(refusal.Detail)
            )
        );

    private static string FieldNameForCode(string code) =>
        code switch
        {
            "membership.unknown_role" => "role",
            "membership.since_not_allowed" or "membership.since_in_the_future" => "since",
            _ => "member",
        };
}
