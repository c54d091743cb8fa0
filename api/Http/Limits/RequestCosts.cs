using NetworkBackend.Api.Http.Auth;

namespace NetworkBackend.Api.Http.Limits;

/// <summary>
/// The rate limit tokens that a read costs: one for data in memory, otherwise in proportion to the processor time of
/// gateway, silo and database (tests/bench/README.md). The OpenAPI document has the cost of each operation,
/// docs/api/conventions.md an overview.
/// </summary>
internal static class RequestCosts
{
    /// <summary>The cost of a page from the database: lists and older pages of feeds.</summary>
    public const int Page = 10;

    /// <summary>The text for the OpenAPI document; null for operations that cost one token.</summary>
    public static string? DescribeCost(Operation operation) =>
        operation switch
        {
            { HasNewestInMemory: true } =>
                $"Costs 1 token of the rate limit for reads, or {operation.Cost} for older pages and filtered requests.",
            { Cost: > 1 } => $"Costs {operation.Cost} tokens of the rate limit for reads.",
            _ => null,
        };

    /// <summary>
    /// The cost of this request. The newest page of a feed is in memory; older pages and selections are not.
    /// </summary>
    public static int RateLimitTokensFor(HttpContext http)
    {
        if (http.GetEndpoint()?.Metadata.GetMetadata<Operation>() is not { } operation)
        {
            return 1;
        }

        var isInMemory = operation.HasNewestInMemory && http.Request.Query.Keys.All(it => it is "lang" or "limit");
        return isInMemory ? 1 : operation.Cost;
    }
}
