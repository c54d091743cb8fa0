using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Conditionals;

namespace NetworkBackend.Api.Http.Problems;

/// <summary>Turns the refusals of grains into problems.</summary>
internal static class RefusalProblems
{
    public static Problem ToProblem(this Refusal refusal, string? variant = null) =>
        refusal is { Kind: RefusalKind.Stale, CurrentVersion: 0 }
            ? GatewayProblems.PreconditionFailed
            : CreateProblem(refusal, variant);

    private static Problem CreateProblem(Refusal refusal, string? variant) =>
        new(HttpStatusOf(refusal.Kind), refusal.Code, refusal.Detail)
        {
            Current = refusal is { Kind: RefusalKind.Stale, CurrentVersion: > 0 }
                ? EntityTag.Of(refusal.CurrentVersion.Value, variant)
                : null,
            Since = refusal.Since.IsDefaultOrEmpty ? null : [.. refusal.Since.Select(SinceBody.From)],
            Difference = refusal.Difference.IsDefaultOrEmpty
                ? null
                : [.. refusal.Difference.Select(DifferenceBody.From)],
            Challenge = refusal.Kind == RefusalKind.Unauthenticated ? AuthenticationChallenges.Rejected : null,
            RetryAfterSeconds = refusal.Kind == RefusalKind.InProgress ? 1 : null,
        };

    public static int HttpStatusOf(RefusalKind kind) =>
        kind switch
        {
            RefusalKind.Invalid => 422,
            RefusalKind.NotFound => 404,
            RefusalKind.Forbidden => 403,
            RefusalKind.Conflict => 409,
            RefusalKind.Gone => 410,
            RefusalKind.Stale => 412,
            RefusalKind.Mismatch => 422,
            RefusalKind.InProgress => 409,
            RefusalKind.Unauthenticated => 401,
            _ => 500,
        };
}
