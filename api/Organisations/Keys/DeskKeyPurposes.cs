using NetworkBackend.Api.Http.Auth;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.Programs;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Api.Keys;

/// <summary>Tells readers of the reference which checkbox at the desk gives them a key for an operation.</summary>
internal static class DeskKeyPurposes
{
    /// <summary>The English labels of the purposes that allow an operation; empty if the desk has none.</summary>
    public static IReadOnlyList<string> PurposeLabelsAllowing(Operation operation)
    {
        var words = DeskWords.ForLanguage("en");
        return [.. ProgramPurpose.All.Where(it => Allows(it, operation)).Select(it => it.Label(words))];
    }

    private static bool Allows(ProgramPurpose purpose, Operation operation)
    {
        Caller key = new(Person: null, Organisation: null, Role.Editor, purpose.Scopes, Key: null);
        var hasPermission =
            operation.PermissionForMore == UpdatePermissions.Read
                ? key.MayReadUpdates()
                : operation.IsWithinScopesOf(key);
        return hasPermission && operation.Access.Allows(key.Role, isOwn: true);
    }
}
