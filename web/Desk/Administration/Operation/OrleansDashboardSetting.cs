using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Operation;

/// <summary>Whether this gateway serves Orleans' dashboard, and where.</summary>
internal sealed record OrleansDashboardSetting(bool IsOn)
{
    public const string Folder = $"{DeskLinks.Operation}/orleans";

    /// <summary>Its links are relative, and this site has no paths that end with a slash.</summary>
    public const string Page = "index.html";
}
