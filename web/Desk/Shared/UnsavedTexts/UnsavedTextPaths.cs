using NetworkBackend.Web.Desk.Layout;

namespace NetworkBackend.Web.Desk.UnsavedTexts;

/// <summary>The addresses of unsaved texts.</summary>
internal static class UnsavedTextPaths
{
    extension(DeskLinks links)
    {
        public string AutosaveText => $"{links.HomePath}/ulagret";

        public string DiscardText => $"{links.AutosaveText}/kast";
    }
}
