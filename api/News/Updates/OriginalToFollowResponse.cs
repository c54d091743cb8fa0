using System.Text.Json.Serialization;
using NetworkBackend.Api.Files;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

/// <summary>What an update that is taken over says and shows if it follows its original again.</summary>
/// <param name="Texts">The texts, one for each language.</param>
/// <param name="Pictures">Its pictures in their order.</param>
/// <param name="Byline">Who wrote it.</param>
/// <param name="Files">Its files in their order.</param>
/// <param name="Media">Films and sound on other websites.</param>
internal sealed record OriginalToFollowResponse(
    ImmutableArray<TextResponse> Texts,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        ImmutableArray<UpdatePictureRecord>? Pictures,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Byline,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<AttachedFileResponse>? Files,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] ImmutableArray<MediaRecord>? Media
)
{
    public static OriginalToFollowResponse From(UpdateContent content) =>
        new(
            Texts: [.. content.Texts.Select(TextResponse.From)],
            UpdatePictureRecord.AllOf(content),
            content.Byline,
            UpdateResponse.FilesOf(content),
            UpdateResponse.MediaOf(content)
        );
}
