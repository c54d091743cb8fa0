using NetworkBackend.Api.Changes;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Answers;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Problems;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Api.Networks;

internal static class MembershipEndpoints
{
    public static ExportedKind Exported { get; } =
        ExportedKind.Of<MembershipView>(4, MembershipView.Changes, MembershipResponse.From);

    public static void MapMemberships(this IEndpointRouteBuilder networks)
    {
        networks.MapMethods("/{id}/members", Endpoints.Read, List).Is(NetworkOperations.ListMemberships);
        networks.MapMethods("/{id}/members/{member}", Endpoints.Read, Get).Is(NetworkOperations.GetMembership);
        networks.MapPost("/{id}/invitations", Invite).Is(NetworkOperations.InviteMember);
        networks.MapPost("/{id}/applications", Apply).Is(NetworkOperations.ApplyForMembership);
        networks.MapPost("/{id}/members/{member}/accept", Accept).Is(NetworkOperations.AcceptMembership);
        networks.MapPost("/{id}/members/{member}/record-yes", RecordYes).Is(NetworkOperations.RecordYes);
        networks.MapPost("/{id}/members/{member}/leave", Leave).Is(NetworkOperations.LeaveNetwork);
    }

    private static async Task<ApiResult<ListResponse<MembershipResponse>>> List(
        NetworkId id,
        MembershipListFilter filter,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var network = await grains.Network(id).Get(cancellation);
        if (network.Refusal is { } refusal)
        {
            return refusal.ToProblem();
        }

        var memberships = await grains.NetworkQueries.Members(
            id,
            filter.ToFilter(caller),
            filter.Page.After,
            filter.Page.Fetch,
            cancellation
        );
        return filter.Page.Of(memberships, membership => membership.Member.Value, MembershipResponse.From);
    }

    private static async Task<ApiResult<MembershipResponse>> Get(
        NetworkId id,
        OrganisationId member,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.NetworkQueries.MembershipSeenBy(caller, id, member, cancellation);
        return outcome.ToResult(MembershipResponse.From);
    }

    private static async Task<ApiResult<MembershipResponse>> Invite(
        NetworkId id,
        Write<MembershipRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        Created(
            id,
            await grains
                .Membership(id, write.Body.Member)
                .Invite(write.Command, EnumNames.Of(write.Body.Role), cancellation)
        );

    private static async Task<ApiResult<MembershipResponse>> Apply(
        NetworkId id,
        Write<MembershipRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        Created(
            id,
            await grains
                .Membership(id, write.Body.Member)
                .Apply(write.Command, EnumNames.Of(write.Body.Role), cancellation)
        );

    private static async Task<ApiResult<MembershipResponse>> Accept(
        NetworkId id,
        OrganisationId member,
        Write<AcceptRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.Membership(id, member).Accept(write.Command, write.Body.Since, cancellation);
        return outcome.ToResult(MembershipResponse.From);
    }

    private static async Task<ApiResult<MembershipResponse>> RecordYes(
        NetworkId id,
        OrganisationId member,
        Write<RecordYesRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        RecordedYes yes = new(write.Body.TakesPart);
        var outcome = await grains.Membership(id, member).RecordYes(write.Command, yes, cancellation);
        return outcome.ToResult(MembershipResponse.From);
    }

    private static async Task<ApiResult<MembershipResponse>> Leave(
        NetworkId id,
        OrganisationId member,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Membership(id, member).Leave(write.Command, cancellation)).ToResult(MembershipResponse.From);

    private static ApiResult<MembershipResponse> Created(NetworkId id, Outcome<MembershipView> outcome) =>
        outcome.ToResult(MembershipResponse.From) with
        {
            Location = $"/v1/networks/{id}/members",
        };
}
