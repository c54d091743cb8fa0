using NetworkBackend.Activities;
using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Web.Desk.Activities;

namespace NetworkBackend.Api.Activities;

/// <summary>The link for volunteers at the door.</summary>
/// <param name="Link">
/// The path of the page that records attendance. Whoever has it sees the names of the participants, so give it to
/// nobody else.
/// </param>
/// <param name="Until">When it ends; null while the activity is postponed or cancelled.</param>
internal sealed record DoorLinkResponse(string Link, DateTimeOffset? Until) : ISensitive
{
    /// <summary>Omits the link, so that it never ends up in logs.</summary>
    public override string ToString() => $"DoorLinkResponse {{ Until = {Until} }}";
}

/// <remarks>
/// <para>Volunteers record attendance with a link that belongs to one activity, and that is not an API key.</para>
/// <para>An API key would give volunteers too much access, because the lowest role that can record attendance can also
/// publish news. Scopes can limit a key to certain operations, but they cannot limit it to one activity, or hide the
/// participants' telephone numbers. The link's expiry is computed from the date for which the activity is currently
/// scheduled, so the link still works after a postponement.</para>
/// <para><c>/v1/keys</c> does not list the link.</para>
/// <para>Rejected alternative: A key with a new role or scope. Every operation that needs no particular permission, and
/// every rule that compares roles, would need an exception for that key.</para>
/// </remarks>
internal static class CheckInLinkEndpoints
{
    private static readonly Problem namesOutOfScope = new(
        403,
        "registration.names_out_of_scope",
        "The link shows the names of the participants, and the key's scopes do not. Use a key that also has the scope `registrations.read`."
    );

    public static void MapDoorLink(this RouteGroupBuilder group)
    {
        group.MapPost("/{id}/door-link", CreateDoorLink).WithOperation(ActivityOperations.MakeDoorLink);
        group.MapDelete("/{id}/door-link", WithdrawDoorLink).WithOperation(ActivityOperations.WithdrawDoorLink);
    }

    /// <summary>The link shows names, so that a key with scopes needs the permission to read them, too.</summary>
    private static async Task<ApiResult<DoorLinkResponse>> CreateDoorLink(
        ActivityId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (!ActivityOperations.ListRegistrations.IsWithinScopesOf(write.Command.By))
        {
            return namesOutOfScope;
        }

        var outcome = await grains.Activity(id).CreateCheckInLink(write.Command, cancellation);
        return outcome.ToResult(it => new DoorLinkResponse(ActivityPaths.DoorLinkPath(id, it.Code), it.Until)) with
        {
            Status = StatusCodes.Status201Created,
        };
    }

    private static async Task<ApiResult<NoContent>> WithdrawDoorLink(
        ActivityId id,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    ) =>
        await grains.Activity(id).RevokeCheckInLink(write.Command, cancellation) is { } refusal
            ? refusal.ToProblem()
            : NoContent.Instance;
}
