using NetworkBackend.Keys;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Programs;

/// <summary>The addresses of connected programs.</summary>
internal static class ProgramPaths
{
    extension(DeskLinks links)
    {
        public string Programs => $"{links.HomePath}/programmer";

        public string Program(KeyId id) => $"{links.Programs}/{id}";
    }
}
