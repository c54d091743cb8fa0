using NetworkBackend.Pictures;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Updates;

namespace NetworkBackend.Web.Desk.Pictures;

/// <summary>The addresses of pictures.</summary>
internal static class PicturePaths
{
    extension(DeskLinks links)
    {
        public string Pictures => $"{links.HomePath}/bilder";

        public string ErasePicture(PictureId id) => $"{links.Updates}/bilder/{id}";
    }
}
