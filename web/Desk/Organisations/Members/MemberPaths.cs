using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Members;

/// <summary>The addresses of a member organisation's profile.</summary>
internal static class MemberPaths
{
    extension(DeskLinks links)
    {
        public string MemberProfile => $"{links.HomePath}/organisasjonen";
    }
}
