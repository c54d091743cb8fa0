using NetworkBackend.DeclaredTexts;
using NetworkBackend.Offerings;

namespace NetworkBackend.Updates;

/// <summary>What kind of material an update is.</summary>
public enum MaterialKind
{
    Report,
    Booklet,

    /// <summary>Reflection cards, exercises and games.</summary>
    Cards,

    /// <summary>How to do something, step by step.</summary>
    Guide,
    Film,
    Podcast,
}

/// <summary>Marks an update as material, which stays in its list however old it is.</summary>
/// <param name="ForWhom">Whom it is for; empty for everybody.</param>
[GenerateSerializer, Immutable, Alias("material")]
public sealed partial record Material(MaterialKind Kind, ImmutableArray<ForWhom> ForWhom);

/// <summary>What a link leads to.</summary>
public enum MediaKind
{
    Film,
    Sound,
}

/// <summary>A film or sound on another website. Readers go there; nothing is loaded from it here.</summary>
/// <param name="Kind">Film or sound.</param>
/// <param name="Seconds">Its length; null if it is unknown.</param>
/// <param name="HasCaptions">True if it has captions, or a text of what is said; null if that is unknown.</param>
/// <param name="MediaType">The media type, if the URL is the file itself, as in podcasts.</param>
/// <param name="Length">The size of that file in bytes.</param>
[GenerateSerializer, Immutable, Alias("media-link")]
public sealed partial record MediaLink(
    MediaKind Kind,
    [Text(MediaLink.LongestUrl, ErasedBy.Redaction, Kind = TextKind.Url, Public = true)] string Url,
    int? Seconds = null,
    bool? HasCaptions = null,
    string? MediaType = null,
    long? Length = null
)
{
    /// <summary>The most links of an update.</summary>
    public const int Most = 20;

    /// <summary>The most characters of a URL.</summary>
    public const int LongestUrl = 2000;

    /// <summary>The most characters of a media type.</summary>
    public const int LongestType = 100;
}
