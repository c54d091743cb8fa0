using System.Text.Json.Serialization;

namespace NetworkBackend.Updates;

/// <summary>The tags of some writings were erased. Those that an earlier release put into an event are hidden.</summary>
/// <param name="Writings">Their numbers, as <see cref="Update.WriteCount"/> has them.</param>
/// <param name="Writers">Who added each tag that the update keeps, which the erased writings no longer tell.</param>
/// <param name="RefusesNewTags">True if staff had removed one of them, which a website could send again.</param>
internal sealed record TagErasure(
    ImmutableArray<int> Writings,
    ImmutableArray<PostWriter> Writers,
    bool RefusesNewTags
);

/// <summary>The erasure of tags. Each writing has its tags stored beside its event, as one text.</summary>
internal sealed partial record Update
{
    /// <summary>What an event has in the place of each tag, once its tags are erased.</summary>
    public const string ErasedTag = "";

    /// <summary>Matches the stored tags of an event, for queries that leave them out.</summary>
    public const string StoredTagsPattern = "{\"said\":%";

    public ImmutableArray<TagErasure> TagErasures { get; init; } = [];

    /// <summary>True if all its current texts are erased.</summary>
    [JsonIgnore]
    public bool HasNoTextLeft => !Redactions.IsEmpty && UnredactedTexts.IsEmpty;

    /// <summary>True if its website can only keep or remove tags.</summary>
    [JsonIgnore]
    public bool RefusesNewTags => TagErasures.Any(it => it.RefusesNewTags);

    public bool HasErasedTagsOf(int writing) => TagErasures.Any(it => it.Writings.Contains(writing));

    /// <summary>Earlier releases erased an update without its tags.</summary>
    public bool HidesTagsOf(int writing) => HasNoTextLeft || HasErasedTagsOf(writing);

    /// <param name="latest">This state, or a later one.</param>
    public Update WithoutTagsHiddenBy(Update latest) =>
        !Hashes.Tags.IsEmpty && latest.HidesTagsOf(WriteCount)
            ? this with
            {
                Hashes = Hashes with { Tags = [] },
            }
            : this;
}
