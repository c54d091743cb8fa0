using System.ComponentModel.DataAnnotations;
using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Sources;

namespace NetworkBackend.Api.Sources;

/// <summary>A source to register.</summary>
internal sealed record NewsSourceRequest
{
    /// <summary>The URL of the feed: RSS, RDF, Atom or JSON Feed.</summary>
    [StringLength(SourceDraftLimits.Address, MinimumLength = 1)]
    public required string Address { get; init; }

    /// <summary>A label chosen by the centre.</summary>
    [StringLength(SourceDraftLimits.Label, MinimumLength = 1)]
    public required string Label { get; init; }

    /// <summary>The language of items that do not declare one.</summary>
    [OneOf("nb", "nn", "se", "en")]
    public string Language { get; init; } = "nb";

    /// <summary>True to keep new items as drafts until staff publish them.</summary>
    public bool Held { get; init; }

    public SourceDraft ToDraft(OrganisationId centre) => new(centre, Address, Label, Language, Held);
}

/// <summary>A change to a source, as a JSON merge patch. Omitted fields stay the same.</summary>
[FixedField("state", "send stopped")]
[FixedField("centre", "register a new source for the other centre")]
internal sealed record NewsSourcePatch : IMergePatch
{
    /// <summary>The new URL of the feed.</summary>
    [StringLength(SourceDraftLimits.Address, MinimumLength = 1)]
    public string? Address { get; init; }

    /// <summary>A label chosen by the centre.</summary>
    [StringLength(SourceDraftLimits.Label, MinimumLength = 1)]
    public string? Label { get; init; }

    /// <summary>The language of items that do not declare one.</summary>
    [OneOf("nb", "nn", "se", "en")]
    public string? Language { get; init; }

    /// <summary>True to keep new items as drafts until staff publish them.</summary>
    public bool? Held { get; init; }

    /// <summary>True to stop reading the source, false to resume.</summary>
    public bool? Stopped { get; init; }

    public SourceChange ToChange() => new(Address, Label, Language, Held, Stopped);
}

/// <summary>
/// A source of news. Visible to the centre's staff. <c>reason</c> says why it fails or was stopped automatically, or
/// that its feed is empty.
/// </summary>
internal sealed record NewsSourceResponse(
    SourceId Id,
    OrganisationId Centre,
    string Address,
    string Label,
    string Language,
    bool Held,
    SourceState State,
    string? Reason,
    DateTimeOffset Registered
) : IHasEntityTag
{
    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    public static NewsSourceResponse From(SourceView source) =>
        new(
            Id: source.Id,
            Centre: source.Centre,
            Address: source.Address,
            Label: source.Label,
            Language: source.Language,
            Held: source.IsHeld,
            State: source.State,
            Reason: source.Reason,
            Registered: source.Registered
        )
        {
            Tag = EntityTag.Of(source.Version),
        };
}

/// <summary>Why a source could not be read, and how to fix it.</summary>
internal sealed record SourceErrorResponse(string Code, string Detail, DateTimeOffset At);

/// <summary>An error in a document that was read nevertheless.</summary>
internal sealed record SourceFlawResponse(string Code, string Detail);

/// <summary>An item that was not imported, with the reason.</summary>
internal sealed record DroppedItemResponse(string? Link, string Code);

/// <summary>
/// The health of a source. <c>usualInterval</c> is the median time between two items in seconds; null if there are too
/// few items.
/// </summary>
internal sealed record SourceHealthResponse(
    SourceState State,
    DateTimeOffset? LastAttempt,
    DateTimeOffset? LastSuccess,
    SourceErrorResponse? LastError,
    int Failures,
    DateTimeOffset? NextPoll,
    string? Format,
    long ItemsSeen,
    int ItemsNew,
    DateTimeOffset? LastItem,
    long? UsualInterval,
    ImmutableArray<SourceFlawResponse> Flaws,
    ImmutableArray<DroppedItemResponse> Dropped
)
{
    public static SourceHealthResponse From(SourceHealth health) =>
        new(
            State: health.State,
            LastAttempt: health.LastAttempt,
            LastSuccess: health.LastSuccess,
            LastError: health.LastError is { } error ? new(error.Code, error.Detail, error.At) : null,
            Failures: health.Failures,
            NextPoll: health.NextPoll,
            Format: health.Format,
            ItemsSeen: health.ItemsSeen,
            ItemsNew: health.ItemsNew,
            LastItem: health.LastItem,
            UsualInterval: (long?)health.UsualInterval?.TotalSeconds,
            Flaws: [.. health.Flaws.Select(flaw => new SourceFlawResponse(flaw.Code, flaw.Detail))],
            Dropped: [.. health.Dropped.Select(item => new DroppedItemResponse(item.Link, item.Code))]
        );
}
