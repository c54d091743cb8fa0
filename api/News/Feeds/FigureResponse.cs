using NetworkBackend.Pictures;
using NetworkBackend.Updates;
using NetworkBackend.Web.Pictures;

namespace NetworkBackend.Api.Feeds;

/// <summary>A picture of a feed's entry.</summary>
/// <param name="Id">Identifies the picture in <c>GET /v1/pictures/{id}</c>.</param>
/// <param name="Url">The URL of a version that is about 960 pixels wide.</param>
/// <param name="Alt">The alternative text; empty if the picture is decorative, or its caption describes it.</param>
/// <param name="Caption">The text below the picture.</param>
/// <param name="Credit">Who took or made the picture.</param>
/// <param name="Width">The width of the largest version in pixels.</param>
/// <param name="Height">Its height in pixels.</param>
internal sealed record FigureResponse(
    PictureId Id,
    string Url,
    string Alt,
    string? Caption,
    string? Credit,
    int Width,
    int Height
)
{
    public static FigureResponse From(Figure figure)
    {
        var (picture, caption, credit) = figure;
        return new(
            picture.Id,
            PictureUrls.PathOf(picture),
            picture.Caption.Alt,
            caption,
            credit,
            picture.Width,
            picture.Height
        );
    }
}
