using NetworkBackend.Api.Http;
using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Keys;

namespace NetworkBackend.Api.Keys;

internal sealed class KeyEndpoints : IEndpoints
{
    public static ApiChapter Chapter { get; } = new("Keys", "API keys for people and machine clients.");

    /// <summary>
    /// Returned for a repeated request whose key is no longer valid, instead of a secret that cannot be used.
    /// </summary>
    internal static Problem KeyGone { get; } =
        new(
            410,
            "key.gone",
            "The key that this request issued is no longer valid: "
                + "it was revoked, has expired, or its person lost the role. Issue a new one, with another `Idempotency-Key`."
        );

    public static void Map(ApiRoutes routes)
    {
        var group = routes.V1.MapGroup("/keys").InChapter(Chapter);
        group.MapMethods("", Endpoints.GetAndHeadMethods, List).WithOperation(KeyOperations.ListKeys);
        group.MapPost("", Issue).WithOperation(KeyOperations.IssueKey);
        group
            .MapMethods("/current", Endpoints.GetAndHeadMethods, GetCallersKeyAndPermissions)
            .WithOperation(KeyOperations.GetCurrentKey);
        group.MapPost("/{id}/rotate", Rotate).WithOperation(KeyOperations.RotateKey);
        group.MapDelete("/{id}", Revoke).WithOperation(KeyOperations.RevokeKey);
    }

    private static async Task<ApiResult<KeyListResponse>> List(
        Caller caller,
        Page page,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var outcome = await grains.KeyQueries.List(caller, page.After, page.Fetch, cancellation);
        return outcome.Succeeded
            ? KeyListResponse.From(page.ToListResponse(outcome.Value, key => key.Id.Value, KeyResponse.From))
            : outcome.Refusal.ToProblem();
    }

    private static async Task<ApiResult<CurrentKeyResponse>> GetCallersKeyAndPermissions(
        Caller caller,
        IGrainFactory grains,
        ApiOperations operations,
        CancellationToken cancellation
    ) =>
        CurrentKeyResponse.Of(
            caller,
            caller.Key is { } key ? (await grains.ApiKey(key).GetOwn(caller, cancellation)).Value : null,
            operations
        );

    private static async Task<ApiResult<KeyResponse>> Issue(
        Write<KeyBody> write,
        IGrainFactory grains,
        ApiOperations operations,
        CancellationToken cancellation
    )
    {
        if (write.Body.CheckScopesFitRole(operations) is { } problem)
        {
            return problem;
        }

        var id = write.DeriveId<KeyId>("key");
        return await ToIssuedKeyResult(
            id,
            await grains.ApiKey(id).Issue(write.Command, write.Body.ToGrainKeyRequest(), cancellation),
            grains,
            cancellation
        );
    }

    private static async Task<ApiResult<KeyResponse>> Rotate(
        KeyId id,
        Write<KeyRotation> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var successor = write.DeriveId<KeyId>("key");
        return await ToIssuedKeyResult(
            successor,
            await grains
                .ApiKey(id)
                .Rotate(
                    write.Command,
                    successor,
                    TimeSpan.FromHours(write.Body.OverlapHours ?? KeyRotation.UsualHours),
                    cancellation
                ),
            grains,
            cancellation
        );
    }

    private static async Task<ApiResult<KeyResponse>> ToIssuedKeyResult(
        KeyId id,
        Outcome<KeyView> outcome,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        if (
            outcome is { Replayed: true, Value.Secret: var secret }
            && !await IsSecretValid(id, secret, grains, cancellation)
        )
        {
            return KeyGone;
        }

        return outcome.ToResult(KeyResponse.From) with
        {
            Location = $"/v1/keys/{id}",
        };
    }

    private static async Task<bool> IsSecretValid(
        KeyId id,
        string? secret,
        IGrainFactory grains,
        CancellationToken cancellation
    ) => secret is not null && (await grains.ApiKey(id).Authenticate(secret, cancellation)).Succeeded;

    private static async Task<ApiResult<NoContent>> Revoke(
        KeyId id,
        KeyRevocation which,
        Write<Nothing> write,
        IGrainFactory grains,
        CancellationToken cancellation
    )
    {
        var key = grains.ApiKey(id);
        var outcome = which.WithSuccessors
            ? await key.RevokeWithSuccessors(write.Command, cancellation)
            : await key.Revoke(write.Command, cancellation);
        return outcome.ToResult(_ => NoContent.Instance);
    }
}
