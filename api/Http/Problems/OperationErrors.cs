using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Api.Http.Conditionals;

namespace NetworkBackend.Api.Http.Problems;

/// <summary>
/// The error codes of each operation: those that all operations of its kind share, and its own, from
/// <see cref="Explanations"/>.
/// </summary>
internal static class OperationErrors
{
    // csharpier-ignore
    private static readonly string[] ofEvery =
    [
        "query.invalid", "request.malformed", "auth.invalid", "auth.invalid_key", "auth.invalid_token", "auth.acting_for", "auth.acts_for_nobody",
        "auth.no_scope", "auth.not_acting_there", "auth.not_linked", "auth.unknown_organisation", "auth.issuer_unreachable", "accept.unsupported",
        "rate.limited", "service.failed", "service.overloaded", "service.unavailable", "storage.contended", "storage.full", "storage.unavailable",
    ];

    private static readonly string[] ofProtected = ["auth.required", "auth.out_of_scope"];

    private static readonly string[] ofReads = ["position.invalid", "position.not_reached"];

    private static readonly string[] ofWrites =
    [
        "body.invalid",
        "body.malformed",
        "idempotency.key_invalid",
        "precondition.invalid",
        "body.too_slow",
        "idempotency.in_progress",
        "precondition.failed",
        "body.too_large",
        "body.content_encoding",
        "body.media_type",
        "idempotency.mismatch",
    ];

    /// <summary>The codes that many operations share, each group with the requests that can return it.</summary>
    public static IReadOnlyList<(string Requests, string[] Codes)> SharedCodeGroups { get; } =
    [("all requests", ofEvery), ("protected requests", ofProtected), ("reads", ofReads), ("writes", ofWrites)];

    /// <summary>All error codes of an operation, its own first.</summary>
    /// <param name="hasIds">True if its path has ids.</param>
    public static IEnumerable<string> AllCodesOf(Operation operation, string method, bool hasIds) =>
        new IEnumerable<string>[]
        {
            Explanations.All.Operations.GetValueOrDefault(operation.Name, []),
            hasIds ? [HttpMethods.IsPut(method) ? "id.invalid" : "id.malformed"] : [],
            CodesForPrecondition(operation.Precondition),
            HttpMethods.IsPatch(method) ? ["patch.null"] : [],
            SharedCodesOf(operation, method),
        }
            .SelectMany(it => it)
            .Distinct(StringComparer.Ordinal);

    /// <summary>The codes that all operations of the same kind share.</summary>
    public static IEnumerable<string> SharedCodesOf(Operation operation, string method) =>
        [.. ofEvery, .. CodesForAccess(operation), .. CodesForMethod(operation, method)];

    private static string[] CodesForAccess(Operation operation) =>
        operation switch
        {
            { Permission: not null, NeedsNoKey: false } => ofProtected,
            { NeedsKey: true } => ["auth.required"],
            _ => [],
        };

    private static string[] CodesForMethod(Operation operation, string method)
    {
        if (HttpMethods.IsGet(method))
        {
            return ofReads;
        }

        return operation.IsProtocol ? [] : ofWrites;
    }

    private static string[] CodesForPrecondition(PreconditionRule rule) =>
        rule switch
        {
            PreconditionRule.Match => ["precondition.required"],
            PreconditionRule.MatchOrCreate => ["precondition.required", "precondition.exists"],
            _ => [],
        };
}
