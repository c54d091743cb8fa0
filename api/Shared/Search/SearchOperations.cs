using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Search;

internal static class SearchOperations
{
    public static Operation Search { get; } = Operation.CreateRead(
        "search", "Searches everything that the caller may see. Sorted by relevance, then by date.")
        with { Cost = 100, PermissionForMore = UpdatePermissions.Read };
}
