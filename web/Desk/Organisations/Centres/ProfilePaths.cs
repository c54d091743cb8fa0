using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Centres;

/// <summary>The addresses of a centre's profile.</summary>
internal static class ProfilePaths
{
    /// <summary>The last part of the path, by which a form names the page to return to.</summary>
    public const string Segment = "senteret";

    extension(DeskLinks links)
    {
        public string CentreProfile => $"{links.HomePath}/{Segment}";
    }
}
