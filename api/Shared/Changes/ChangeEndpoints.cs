using NetworkBackend.Api.Http;
using NetworkBackend.Changes;
using NetworkBackend.Feeds;
using NetworkBackend.Networks;

namespace NetworkBackend.Api.Changes;

internal sealed class ChangeEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } =
        new("Changes", "All public changes in one sequence, to keep a copy in sync.");

    private static Problem NotFound { get; } =
        new(
            404,
            "changes.not_found",
            "The network does not exist, or you may not see its members' content. Use a key of a member. Public changes are in `/v1/changes`."
        );

    public static Problem ResyncRequired { get; } =
        new(
            410,
            "changes.resync",
            "The server was restored from a backup, and your position is from before. Sync again, from `/v1/export`, or from `/v1/changes` without `after`."
        );

    // csharpier-ignore
    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/changes").InChapter(Chapter);
        group.MapMethods("", Endpoints.GetAndHeadMethods, ListPublic).WithOperation(ChangeOperations.ListChanges);
        group.MapMethods("/networks/{id}/members", Endpoints.GetAndHeadMethods, ListMembersOnlyChanges).WithOperation(ChangeOperations.ListChangesOfMembers);
    }

    private static Task<ApiResult<ChangeListResponse>> ListPublic(
        ChangeFilter filter,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => List(null, filter, grains, cancellation);

    /// <summary>Requires the same permission as the feed for the network's members.</summary>
    private static async Task<ApiResult<ChangeListResponse>> ListMembersOnlyChanges(
        NetworkId id,
        ChangeFilter filter,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (!await grains.FeedQueries.CanRead(caller, FeedId.OfMembers(id), cancellation))
        {
            return NotFound;
        }

        return await List(id, filter, grains, cancellation);
    }

    private static async Task<ApiResult<ChangeListResponse>> List(
        NetworkId? membersOf,
        ChangeFilter filter,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var epoch = await grains.Installation.GetEpoch(cancellation);
        if (filter.Epoch is { } known && known != epoch)
        {
            return ResyncRequired;
        }

        var changes = await grains.ChangeQueries.ListBySelection(
            new ChangeSelection(filter.Seq, filter.Types, membersOf, filter.IsCoalesced, filter.Page.Limit),
            cancellation
        );
        var last = changes.IsEmpty ? filter.Seq : changes[^1].Seq;
        var next = filter.Page.NextPageUrl(ChangeFilter.FormatCursorKey(epoch, last), "after");
        return new ChangeListResponse([.. changes.Select(ChangeResponse.From)], next);
    }
}
