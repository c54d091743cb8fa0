using NetworkBackend.DeclaredTexts;
using NetworkBackend.Files;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;

namespace NetworkBackend.Updates;

/// <summary>
/// Who can read a published update: everybody, or only members of its networks and the centres involved.
/// </summary>
public enum Audience
{
    /// <summary>Everybody.</summary>
    Public,

    /// <summary>
    /// The members of its networks, its owner, and the invited centres (docs/design/feeds.md#members-only-feeds).
    /// </summary>
    Members,
}

/// <summary>An update's text in one language.</summary>
/// <param name="Language"><c>nb</c>, <c>nn</c>, <c>se</c>, <c>en</c> or <c>nb-x-lettlest</c>.</param>
/// <param name="Title">Plain text.</param>
/// <param name="Body">Markdown; may be empty.</param>
[GenerateSerializer, Immutable, Alias("update-text")]
public sealed partial record UpdateText(
    string Language,
    [Text(300, ErasedBy.Redaction, Public = true, Searched = true)] string Title,
    [Text(200_000, ErasedBy.Redaction, Kind = TextKind.Paragraphs, Public = true, Searched = true)] string Body
);

/// <summary>The content of an update. Lists have no duplicates.</summary>
/// <param name="Texts">At least one; each language once.</param>
/// <param name="Topics">Keys of the recovery topics.</param>
/// <param name="Tags">Free tags.</param>
/// <param name="Networks">The networks in whose feeds it appears.</param>
/// <param name="Audience">Who may read it; <see cref="Audience.Members"/> requires a network.</param>
/// <param name="Picture">The lead picture.</param>
[GenerateSerializer, Immutable, Alias("update-content")]
public sealed partial record UpdateContent(
    ImmutableArray<UpdateText> Texts,
    ImmutableArray<string> Topics,
    [Text(60, ErasedBy.Redaction, MaxItems = 50, Kind = TextKind.Key, Public = true)] ImmutableArray<string> Tags,
    ImmutableArray<NetworkId> Networks,
    Audience Audience = Audience.Public,
    PictureId? Picture = null
)
{
    /// <summary>
    /// Its pictures; empty if it has only a lead picture without caption and credit. Use <see cref="UpdatePictures"/>
    /// to read and change them.
    /// </summary>
    [Id(30)]
    public ImmutableArray<UpdatePicture> Gallery { get; init; } = [];

    /// <summary>Who wrote it.</summary>
    [Id(31), Text(200, ErasedBy.Redaction, Public = true)]
    public string? Byline { get; init; }

    /// <summary>Its files, in their order. In a request, only their ids count.</summary>
    [Id(0)]
    public ImmutableArray<AttachedFile> Files { get; init; } = [];

    /// <summary>Films and sound elsewhere.</summary>
    [Id(1)]
    public ImmutableArray<MediaLink> Media { get; init; } = [];

    /// <summary>Where it was first published.</summary>
    [Id(15), Text(2000, ErasedBy.Redaction, Kind = TextKind.Url, Public = true)]
    public string? OriginalUrl { get; init; }

    /// <summary>When it was first published elsewhere. This becomes its time of publication. Null in lists.</summary>
    [Id(16)]
    public DateTimeOffset? OriginalDate { get; init; }

    /// <summary>What kind of material it is; null for news.</summary>
    [Id(2)]
    public Material? Material { get; init; }
}
