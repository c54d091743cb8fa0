using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;

namespace NetworkBackend.Api.Updates;

/// <summary>What kind of material an update is.</summary>
internal sealed record MaterialRecord
{
    /// <summary>
    /// <c>cards</c> covers reflection cards, exercises and games. A <c>guide</c> shows how to do something, step by
    /// step.
    /// </summary>
    public required MaterialKind Kind { get; init; }

    /// <summary>Whom it is for; empty for everybody.</summary>
    [MaxLength(4), Distinct]
    public ImmutableArray<ForWhom> ForWhom { get; init; } = [];

    public Material ToMaterial() => new(Kind, ForWhom);

    public static MaterialRecord? From(Material? material) =>
        material is null ? null : new() { Kind = material.Kind, ForWhom = material.ForWhom };
}

/// <summary>A change to what kind of material an update is.</summary>
internal sealed record MaterialPatch : IMergePatch
{
    /// <summary>
    /// <c>cards</c> covers reflection cards, exercises and games. A <c>guide</c> shows how to do something, step by
    /// step.
    /// </summary>
    public required MaterialKind Kind { get; init; }

    /// <summary>
    /// All whom it is for; empty for everybody. Those that you leave out are removed. Without this field, they stay.
    /// </summary>
    [MaxLength(4), Distinct]
    public ImmutableArray<ForWhom>? ForWhom { get; init; }

    public Material ToMaterial() => new(Kind, ForWhom ?? []);
}

/// <summary>A film or sound on another website.</summary>
internal sealed record MediaRecord
{
    /// <summary>Film or sound.</summary>
    public required MediaKind Kind { get; init; }

    /// <summary>The address of a page that plays the film or sound, or of the file itself.</summary>
    [StringLength(MediaLink.LongestUrl, MinimumLength = 8)]
    public required string Url { get; init; }

    /// <summary>Its length.</summary>
    [Range(1, 604_800), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public int? Seconds { get; init; }

    /// <summary>True if it has captions, or a text of what is said.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? Captions { get; init; }

    /// <summary>The media type, if the URL is the file itself. Feeds then offer it as a podcast.</summary>
    [StringLength(MediaLink.LongestType), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? MediaType { get; init; }

    /// <summary>The size of that file.</summary>
    [Range(1, long.MaxValue), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public long? Bytes { get; init; }

    public MediaLink ToLink() => new(Kind, Url, Seconds, Captions, MediaType, Bytes);

    public static MediaRecord From(MediaLink link) =>
        new()
        {
            Kind = link.Kind,
            Url = link.Url,
            Seconds = link.Seconds,
            Captions = link.HasCaptions,
            MediaType = link.MediaType,
            Bytes = link.Length,
        };
}
