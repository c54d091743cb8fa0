using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Help;

/// <summary>The addresses of the manual for staff.</summary>
internal static class HelpPaths
{
    extension(DeskLinks links)
    {
        public string Help => $"{links.HomePath}/hjelp";
    }
}
