using NetworkBackend.Changes;
using NetworkBackend.DeclaredTexts;
using NetworkBackend.Ids;

namespace NetworkBackend.Pictures;

/// <summary>The id of a picture, e.g. <c>pic-3f9k…</c>.</summary>
[GenerateSerializer, Immutable, Alias("picture-id"), PrefixedFormat("pic")]
public readonly partial record struct PictureId(string Value);

/// <summary>
/// Who may see a picture, because something that they may see shows it. Each includes those before it.
/// </summary>
public enum PictureAudience
{
    /// <summary>Nothing shows it any more.</summary>
    Nobody,

    /// <summary>Only something unpublished shows it.</summary>
    Staff,

    /// <summary>Members' news shows it.</summary>
    Members,

    /// <summary>Something public shows it.</summary>
    Everybody,
}

/// <summary>The alternative text and focal point of a picture.</summary>
/// <param name="Alt">The alternative text; empty for a decorative picture.</param>
/// <param name="FocusX">
/// The focal point, which stays visible when a page crops the picture, in percent from the left edge.
/// </param>
/// <param name="FocusY">The focal point in percent from the top edge.</param>
[GenerateSerializer, Immutable, Alias("picture-caption")]
public sealed partial record PictureCaption(
    [Text(1000, ErasedBy.Deletion, Public = true)] string Alt,
    int FocusX = 50,
    int FocusY = 50
);

/// <summary>The alternative text that a picture is to have.</summary>
[GenerateSerializer, Immutable, Alias("alt-text")]
public sealed partial record AltText(PictureId Picture, string Text);

/// <summary>A picture in one size, as JPEG without metadata about place and time.</summary>
/// <param name="Width">In pixels.</param>
/// <param name="Height">In pixels.</param>
/// <param name="Content">The bytes.</param>
[GenerateSerializer, Immutable, Alias("picture-file")]
public sealed partial record PictureFile(int Width, int Height, ImmutableArray<byte> Content);

/// <summary>A picture for display on pages and in feeds.</summary>
/// <param name="Caption">Its alternative text and focal point.</param>
/// <param name="Widths">The available widths in pixels, smallest first.</param>
/// <param name="Height">The height of the largest size, in pixels.</param>
[GenerateSerializer, Immutable, Alias("shown-picture")]
public sealed partial record ShownPicture(PictureId Id, PictureCaption Caption, ImmutableArray<int> Widths, int Height)
{
    /// <summary>The width of the largest size, in pixels.</summary>
    public int Width => Widths[^1];

    /// <summary>In a members' feed, what its URL needs for the reader, see <see cref="IPicturePasses"/>.</summary>
    [Id(0)]
    public string? Pass { get; init; }
}

/// <summary>A picture with its owner.</summary>
/// <param name="Owner">The centre that uploaded it.</param>
/// <param name="Version">Increases with every change.</param>
[GenerateSerializer, Immutable, Alias("picture-view")]
public sealed partial record PictureView(OrganisationId Owner, long Version, ShownPicture Picture)
{
    /// <summary>True for an upload that was not stored, because the owner has erased that photo.</summary>
    [Id(0)]
    public bool IsErased { get; init; }

    /// <summary>Its changes, as the API reports them.</summary>
    public static ChangedThing Changes { get; } =
        new("picture", "/v1/pictures/{id}", "picture.described", "picture.removed");
}
