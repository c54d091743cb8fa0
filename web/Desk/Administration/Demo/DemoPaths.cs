using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Demo;

/// <summary>The addresses of the demo.</summary>
internal static class DemoPaths
{
    public const string SignIn = $"{DeskLinks.SignIn}/demo";
}
