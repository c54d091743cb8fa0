using NetworkBackend.Restores;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Restores;

/// <summary>The addresses of the tasks after a restore.</summary>
internal static class RestorePaths
{
    extension(DeskLinks links)
    {
        public string AfterRestore => $"{links.HomePath}/{RestoreTaskTypes.Page}";
    }
}
