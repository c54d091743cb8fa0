using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Pictures;
using NetworkBackend.Web.Pictures;

namespace NetworkBackend.Api.Pictures;

/// <summary>The picture of an update, an activity or a centre.</summary>
/// <param name="Id">Identifies the picture in <c>GET /v1/pictures/{id}</c>.</param>
/// <param name="Alt">The alternative text; empty for a decorative picture.</param>
/// <param name="FocusX">The horizontal position of the focal point, in percent from the left edge.</param>
/// <param name="FocusY">The vertical position of the focal point, in percent from the top edge.</param>
/// <param name="Url">The URL of a version that is about 960 pixels wide.</param>
/// <param name="Sizes">The available widths in pixels. The URL of each version ends with its width.</param>
/// <param name="Width">The width of the largest in pixels.</param>
/// <param name="Height">The height of the largest in pixels.</param>
internal sealed record ShownPictureResponse(
    PictureId Id,
    string Alt,
    int FocusX,
    int FocusY,
    string Url,
    ImmutableArray<int> Sizes,
    int Width,
    int Height
)
{
    public static ShownPictureResponse From(ShownPicture picture) =>
        new(
            picture.Id,
            picture.Caption.Alt,
            picture.Caption.FocusX,
            picture.Caption.FocusY,
            PictureUrls.PathOf(picture),
            picture.Widths,
            picture.Width,
            picture.Height
        );
}

/// <summary>A picture with its owner.</summary>
internal sealed record PictureResponse(
    OrganisationId Owner,
    PictureId Id,
    string Alt,
    int FocusX,
    int FocusY,
    string Url,
    ImmutableArray<int> Sizes,
    int Width,
    int Height
) : IHasEntityTag
{
    /// <summary>
    /// True if the upload was not stored, because the owner has erased the same photo. An update that names this id is
    /// saved without the picture.
    /// </summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Erased { get; init; }

    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static PictureResponse From(PictureView view)
    {
        var response = ShownPictureResponse.From(view.Picture);
        return new(
            Owner: view.Owner,
            Id: response.Id,
            Alt: response.Alt,
            FocusX: response.FocusX,
            FocusY: response.FocusY,
            Url: response.Url,
            Sizes: response.Sizes,
            Width: response.Width,
            Height: response.Height
        )
        {
            Erased = view.IsErased ? true : null,
            Tag = EntityTag.Of(view.Version),
        };
    }
}

/// <summary>Changes to a picture. Omitted fields keep their value.</summary>
[FixedField("externalId", "upload the picture again with the other id")]
internal sealed record PicturePatch : IMergePatch
{
    /// <summary>The alternative text; empty for a decorative picture.</summary>
    [StringLength(PictureCaptionLimits.Alt)]
    public string? Alt { get; init; }

    [Range(0, 100)]
    public int? FocusX { get; init; }

    [Range(0, 100)]
    public int? FocusY { get; init; }

    public PictureCaption ApplyToCaption(PictureCaption current) =>
        new(Alt ?? current.Alt, FocusX ?? current.FocusX, FocusY ?? current.FocusY);
}
