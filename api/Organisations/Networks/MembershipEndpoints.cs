using NetworkBackend.Api.Changes;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Networks;

namespace NetworkBackend.Api.Networks;

internal static class MembershipEndpoints
{
    public static ExportedKind ExportDefinition { get; } =
        ExportedKind.Of<MembershipView>(4, MembershipView.Changes, MembershipResponse.From);

    public static void MapMemberships(this IEndpointRouteBuilder networks)
    {
        networks
            .MapMethods("/{id}/members", Endpoints.GetAndHeadMethods, List)
            .WithOperation(NetworkOperations.ListMemberships);
        networks
            .MapMethods("/{id}/members/{member}", Endpoints.GetAndHeadMethods, Get)
            .WithOperation(NetworkOperations.GetMembership);
        networks.MapPost("/{id}/invitations", Invite).WithOperation(NetworkOperations.InviteMember);
        networks.MapPost("/{id}/applications", ApplyForMembership).WithOperation(NetworkOperations.ApplyForMembership);
        networks.MapPost("/{id}/members/{member}/accept", Accept).WithOperation(NetworkOperations.AcceptMembership);
        networks
            .MapPost("/{id}/members/{member}/record-yes", RecordAcceptanceOnBehalf)
            .WithOperation(NetworkOperations.RecordYes);
        networks.MapPost("/{id}/members/{member}/leave", Leave).WithOperation(NetworkOperations.LeaveNetwork);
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

        var memberships = await grains.NetworkQueries.ListMembershipsOfNetwork(
            id,
            filter.ToFilter(caller),
            filter.Page.After,
            filter.Page.Fetch,
            cancellation
        );
        return filter.Page.ToListResponse(memberships, membership => membership.Member.Value, MembershipResponse.From);
    }

    private static async Task<ApiResult<MembershipResponse>> Get(
        NetworkId id,
        OrganisationId member,
        Caller caller,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.NetworkQueries.GetMembership(caller, id, member, cancellation);
        return outcome.ToResult(MembershipResponse.From);
    }

    private static async Task<ApiResult<MembershipResponse>> Invite(
        NetworkId id,
        Write<MembershipRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        ToCreatedResult(
            id,
            await grains
                .Membership(id, write.Body.Member)
                .InviteOrganisation(write.Command, EnumNames.ApiNameOf(write.Body.Role), cancellation)
        );

    private static async Task<ApiResult<MembershipResponse>> ApplyForMembership(
        NetworkId id,
        Write<MembershipRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        ToCreatedResult(
            id,
            await grains
                .Membership(id, write.Body.Member)
                .ApplyForMembership(write.Command, EnumNames.ApiNameOf(write.Body.Role), cancellation)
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

    private static async Task<ApiResult<MembershipResponse>> RecordAcceptanceOnBehalf(
        NetworkId id,
        OrganisationId member,
        Write<RecordYesRequest> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        RecordedYes yes = new(write.Body.TakesPart);
        var outcome = await grains.Membership(id, member).RecordConsent(write.Command, yes, cancellation);
        return outcome.ToResult(MembershipResponse.From);
    }

    private static async Task<ApiResult<MembershipResponse>> Leave(
        NetworkId id,
        OrganisationId member,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => (await grains.Membership(id, member).End(write.Command, cancellation)).ToResult(MembershipResponse.From);

    private static ApiResult<MembershipResponse> ToCreatedResult(NetworkId id, Outcome<MembershipView> outcome) =>
        outcome.ToResult(MembershipResponse.From) with
        {
            Location = $"/v1/networks/{id}/members",
        };
}
