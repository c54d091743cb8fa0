using System.Text.Json.Serialization;
using NetworkBackend.Updates;

namespace NetworkBackend.Sources;

/// <summary>
/// The events of a source. Their names are stored in the event log and never change. Single polls are not events.
/// </summary>
[JsonDerivedType(typeof(SourceRegistered), "source.registered")]
[JsonDerivedType(typeof(SourceChanged), "source.changed")]
[JsonDerivedType(typeof(SourceMoved), "source.moved")]
[JsonDerivedType(typeof(SourceStopped), "source.stopped")]
[JsonDerivedType(typeof(SourceResumed), "source.resumed")]
[JsonDerivedType(typeof(SourceFailing), "source.failing")]
[JsonDerivedType(typeof(SourceSilent), "source.silent")]
[JsonDerivedType(typeof(SourceHealthy), "source.healthy")]
[JsonDerivedType(typeof(SourceRemoved), "source.removed")]
[JsonDerivedType(typeof(SourcePostsListed), "source.posts_listed")]
[JsonDerivedType(typeof(SourcePostsKept), "source.posts_kept")]
internal abstract record SourceEvent;

internal sealed record SourceRegistered(OrganisationId Centre, SourceSettings Settings, DateTimeOffset At)
    : SourceEvent;

internal sealed record SourceChanged(SourceSettings Settings) : SourceEvent;

/// <summary>Its server has redirected it permanently.</summary>
internal sealed record SourceMoved(string Address) : SourceEvent;

/// <summary>It is no longer polled.</summary>
/// <param name="Code">The reason; null if the centre stopped it.</param>
internal sealed record SourceStopped(string? Code) : SourceEvent;

internal sealed record SourceResumed : SourceEvent;

/// <summary>Several polls in a row have failed.</summary>
internal sealed record SourceFailing(string Code) : SourceEvent;

/// <summary>It has had no new items for much longer than usual, or has none at all.</summary>
/// <param name="LastItem">When its newest item was published; null if the feed is empty.</param>
internal sealed record SourceSilent(DateTimeOffset? LastItem) : SourceEvent;

/// <summary>It works: for the first time, or again.</summary>
internal sealed record SourceHealthy : SourceEvent;

internal sealed record SourceRemoved : SourceEvent;

/// <summary>These are now the posts about which staff decide: readers' comments, or missing posts.</summary>
internal sealed record SourcePostsListed(ImmutableArray<UpdateId> Updates) : SourceEvent;

/// <summary>Staff keep some of those posts.</summary>
internal sealed record SourcePostsKept(ImmutableArray<UpdateId> Updates) : SourceEvent;

/// <summary>The settings of a source.</summary>
/// <param name="Address">Its URL.</param>
/// <param name="Label">The centre's name for it.</param>
/// <param name="Language">The language of items that do not name theirs.</param>
/// <param name="IsHeld">True if new items stay drafts until somebody publishes them.</param>
internal sealed record SourceSettings(string Address, string Label, string Language, bool IsHeld)
{
    /// <inheritdoc cref="SourceView.TakesWholePosts"/>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool TakesWholePosts { get; init; }

    /// <summary>The language of an item that names this one, or none.</summary>
    public string LanguageFor(string? named) =>
        named is not null && Source.SupportedLanguages.Contains(named) ? named : Language;
}
