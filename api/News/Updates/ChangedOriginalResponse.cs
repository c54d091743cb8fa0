using System.Text.Json.Serialization;
using NetworkBackend.Pictures;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

/// <summary>What the website has now of an update that must be compared with it.</summary>
/// <param name="Number">Send it as <c>comparedOriginal</c> to end the comparison.</param>
/// <param name="Texts">Empty if a restore has lost them.</param>
/// <param name="Pictures">Left out for a source, whose pictures leave the update by themselves.</param>
/// <param name="Byline">Who wrote it.</param>
/// <param name="Partial">True if the texts have only words that the update has too, because others were erased.</param>
/// <param name="MissingWords">The words that the update has more often than the original.</param>
/// <param name="MissingPictures">The pictures that the update has, and the original lacks.</param>
internal sealed record ChangedOriginalResponse(
    int Number,
    ImmutableArray<TextResponse> Texts,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
        ImmutableArray<UpdatePictureRecord>? Pictures,
    [property: JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)] string? Byline,
    bool Partial,
    ImmutableArray<string> MissingWords,
    ImmutableArray<PictureId> MissingPictures
)
{
    public static ChangedOriginalResponse From(ChangedOriginal original) =>
        new(
            original.Number,
            Texts: [.. original.Content.Texts.Select(TextResponse.From)],
            UpdatePictureRecord.AllOf(original.Content),
            original.Content.Byline,
            original.IsPartial,
            original.MissingWords,
            original.MissingPictures
        );
}
