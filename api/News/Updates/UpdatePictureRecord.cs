using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

/// <summary>A picture of an update. <c>GET /v1/pictures/{id}</c> has its description and its URL.</summary>
internal sealed record UpdatePictureRecord
{
    /// <summary>The id of a picture of the update's owner, see <c>POST /v1/pictures</c>.</summary>
    public required PictureId Id { get; init; }

    /// <summary>The text below the picture, as plain text.</summary>
    [StringLength(UpdatePictureLimits.Caption), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Caption { get; init; }

    /// <summary>Who took or made the picture.</summary>
    [StringLength(UpdatePictureLimits.Credit), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Credit { get; init; }

    /// <summary>The pictures of an update; null for none.</summary>
    public static ImmutableArray<UpdatePictureRecord>? AllOf(UpdateContent content)
    {
        if (content.Pictures.IsEmpty)
        {
            return null;
        }

        return
        [
            .. content.Pictures.Select(picture => new UpdatePictureRecord
            {
                Id = picture.Id,
                Caption = picture.Caption,
                Credit = picture.Credit,
            }),
        ];
    }

    public UpdatePicture ToPicture() => new(Id, Caption, Credit);
}
