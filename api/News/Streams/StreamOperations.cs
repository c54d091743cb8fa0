using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Streams;

internal static class StreamOperations
{
    private static readonly Access staff = Access.RoleInOrganisationOrOperator(Role.Reader, "a member of the network");

    public static Operation StreamChanges { get; } = Operation.CreateRead("streamChanges", "Streams public changes (server-sent events).") with { IsProtocol = true };
    public static Operation StreamJointFeed { get; } = Operation.CreateRead(
        "streamJointFeed", "Streams changes to the feed of joint updates (server-sent events).") with { IsProtocol = true };
    public static Operation StreamAllFeed { get; } = Operation.CreateRead(
        "streamAllFeed", "Streams changes to the feed of all updates (server-sent events).") with { IsProtocol = true };
    public static Operation StreamFeedOf { get; } = Operation.CreateRead(
        "streamFeedOf", "Streams changes to the feed of a centre, a network or a topic (server-sent events).") with { IsProtocol = true };
    public static Operation StreamFeedOfMembers { get; } = Operation.CreateRead(
        "streamFeedOfMembers", "Streams changes to the feed for a network's members (server-sent events). Only for its members.").WithAccess(staff)
        with { PermissionForMore = UpdatePermissions.Read, IsProtocol = true };
}
