using NetworkBackend.Sources;
using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Sources;

/// <summary>The addresses of sources.</summary>
internal static class SourcePaths
{
    extension(DeskLinks links)
    {
        public string Sources => $"{links.HomePath}/kilder";

        public string Source(SourceId id) => $"{links.Sources}/{id}";
    }
}
