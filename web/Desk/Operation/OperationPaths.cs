using NetworkBackend.Keys;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>The addresses of the operators' forms.</summary>
internal static class OperationPaths
{
    public const string Clock = $"{DeskLinks.Operation}/klokke";

    public const string Backups = $"{DeskLinks.Operation}/kopier";

    public const string Passkey = $"{DeskLinks.Operation}/passnokkel";

    public const string PasskeyChallenge = $"{Passkey}/start";

    public const string Centres = $"{DeskLinks.Operation}/sentre";

    public const string Organisations = $"{DeskLinks.Operation}/organisasjoner";

    public static string RevokeKey(KeyId id) => $"{DeskLinks.Operation}/nokler/{id}";
}
