using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>The original that staff must compare an update with. One that is taken over is hidden meanwhile.</summary>
/// <param name="Number">Rises whenever the original loses more. Staff name it to end the comparison.</param>
/// <param name="Content">
/// What its website has now; without texts if a restore has lost that. The original of a source has no pictures here,
/// because these leave the update by themselves.
/// </param>
/// <param name="IsPartial">
/// True if words were erased from the update. The website may still have them, so the content then has only the
/// words that both share.
/// </param>
/// <param name="MissingWords">The words that the update has more often than its original, in their order.</param>
/// <param name="MissingPictures">The pictures that the update has, and its original lacks.</param>
[GenerateSerializer, Immutable, Alias("changed-original")]
public sealed partial record ChangedOriginal(
    int Number,
    UpdateContent Content,
    bool IsPartial,
    ImmutableArray<string> MissingWords,
    ImmutableArray<PictureId> MissingPictures
);

/// <summary>How a source has read an item. A change of that is no change on the website.</summary>
/// <param name="IsSummary">True if the source gave only a summary, or the beginning.</param>
/// <param name="WasSummary">The same for the reading before this one.</param>
/// <param name="IsRepeated">True if it was read again without any sign that the website has changed it.</param>
[GenerateSerializer, Immutable, Alias("item-reading")]
public sealed partial record ItemReading(bool IsSummary, bool WasSummary, bool IsRepeated)
{
    /// <summary>A whole post, as before.</summary>
    public static ItemReading Whole { get; } = new(IsSummary: false, WasSummary: false, IsRepeated: false);

    /// <summary>True if it names all the post's photos, as WordPress's API does. A feed gives one at most.</summary>
    [Id(0)]
    public bool HasAllPhotos { get; init; }
}
