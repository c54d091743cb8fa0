using NetworkBackend.Pictures;

namespace NetworkBackend.Web.Layout;

/// <summary>Decides how a picture fits into a frame of 3:2.</summary>
internal static class PictureShape
{
    /// <summary>The width of a picture beside a teaser, as in the style sheet. Phones take the smallest file.</summary>
    public const string TeaserSizes = "(max-width: 44rem) 32vw, 14rem";

    /// <summary>Photographs are wider than this, relative to their height. Posters and logos are not.</summary>
    private const double Photograph = 1.2;

    /// <summary>Banners and wide logos are wider than this, and would lose their ends.</summary>
    private const double Banner = 1.9;

    /// <summary>
    /// Returns the CSS classes of a picture in a list: photographs are cropped around their focal point, posters and
    /// logos shown whole.
    /// </summary>
    public static string CssClassesFor(ShownPicture picture) =>
        (double)picture.Width / picture.Height is < Photograph or > Banner ? "thumb whole" : "thumb";
}
