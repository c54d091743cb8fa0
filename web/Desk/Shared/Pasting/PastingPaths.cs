using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.Pasting;

/// <summary>The addresses of the conversion of pasted text.</summary>
internal static class PastingPaths
{
    extension(DeskLinks links)
    {
        public string ConvertPastedText => $"{links.HomePath}/innliming";
    }
}
