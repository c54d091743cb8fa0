using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.UnsavedTexts;

/// <summary>The addresses of unsaved texts.</summary>
internal static class UnsavedTextPaths
{
    extension(DeskLinks links)
    {
        public string KeepText => $"{links.Home}/ulagret";

        public string DiscardText => $"{links.KeepText}/kast";
    }
}
