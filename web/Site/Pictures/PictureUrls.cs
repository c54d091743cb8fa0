using System.Globalization;
using NetworkBackend.Pictures;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Pictures;

namespace NetworkBackend.Web.Pictures;

/// <summary>
/// The URLs of pictures. Public ones work only while something public shows the picture; those of the desk need a
/// sign-in.
/// </summary>
public static class PictureUrls
{
    /// <summary>The default width in pixels, for feeds and link previews.</summary>
    public const int Usual = 960;

    /// <summary>The query parameter with a <see cref="ShownPicture.Pass"/>.</summary>
    public const string Pass = "pass";

    /// <summary>The width of previews at the desk, which browsers may not keep.</summary>
    internal const int Preview = 480;

    private const string Public = "/pictures";

    /// <summary>Returns the path of a picture in the default width.</summary>
    public static string PathOf(PictureId picture) => $"{Public}/{picture}-{Usual}.jpg";

    /// <summary>
    /// Returns the path of the smallest size that is at least <paramref name="width"/> pixels wide, else of the
    /// largest.
    /// </summary>
    /// <param name="width">The width in pixels.</param>
    /// <param name="desk">
    /// The start page of an organisation's desk, for a URL below it; null for the public one.
    /// </param>
    public static string PathOf(ShownPicture picture, int width = Usual, string? desk = null)
    {
        var folder = desk is null ? Public : new DeskLinks(desk).Pictures;
        var size = picture.Widths.FirstOrDefault(it => it >= width, picture.Width);
        var query = picture.Pass is null ? "" : $"?{Pass}={picture.Pass}";
        return string.Create(CultureInfo.InvariantCulture, $"{folder}/{picture.Id}-{size}.jpg{query}");
    }

    /// <summary>Returns the HTML attribute <c>srcset</c> with the sizes up to a width, and at least one.</summary>
    public static string SrcSetOf(ShownPicture picture, string? desk = null, int maxWidth = int.MaxValue)
    {
        var widths = picture.Widths.Where((width, index) => index == 0 || width <= maxWidth);
        return string.Join(
            ", ",
            widths.Select(it => FormattableString.Invariant($"{PathOf(picture, it, desk)} {it}w"))
        );
    }
}
