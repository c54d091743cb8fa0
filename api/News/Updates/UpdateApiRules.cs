using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Api.Updates;

internal static class UpdateApiRules
{
    public static ApiRule Order => new([UpdateOperations.ListUpdates], """
        Updates are sorted by their publication date, imported ones by that of the original, and drafts by their creation.
        """);
}
