using System.Collections.Immutable;
using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Offerings;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Agendas;

/// <summary>What an organisation has said to being named.</summary>
public enum MentionState
{
    /// <summary>It was told, and has not answered.</summary>
    Unanswered,

    /// <summary>It has agreed, or was named before release 0.7.0.</summary>
    Standing,

    /// <summary>It has said no.</summary>
    Declined,
}

/// <summary>Another organisation's activity or offering that names this one as a partner, or names its house.</summary>
/// <param name="Key">Stands for the item without giving its link away.</param>
/// <param name="Owner">The item's owner.</param>
/// <param name="IsHost">True if its house is named.</param>
/// <param name="State">What it has said.</param>
[GenerateSerializer, Immutable, Alias("mention")]
public sealed partial record Mention(string Key, OrganisationId Owner, bool IsHost, MentionState State)
{
    /// <summary>Null, like both ids, if the item is unlisted or only for members.</summary>
    [Id(0)]
    public string? Title { get; init; }

    /// <summary>The activity.</summary>
    [Id(1)]
    public ActivityId? Activity { get; init; }

    /// <summary>The offering.</summary>
    [Id(2)]
    public OfferingId? Offering { get; init; }

    /// <summary>When an activity begins.</summary>
    [Id(3)]
    public DateTimeOffset? Starts { get; init; }

    /// <summary>True if the activity is cancelled.</summary>
    [Id(4)]
    public bool IsCancelled { get; init; }

    /// <summary>When an activity ends; null while it is postponed.</summary>
    [Id(5)]
    public DateTimeOffset? Ends { get; init; }
}

/// <summary>Shows an organisation where others name it. Stateless; any key works.</summary>
[Alias("mentions"), GrainKey('q', "mentions")]
public interface IMentionsGrain : IGrainWithStringKey
{
    /// <summary>
    /// Returns all mentions, or those in one state: unanswered first, then the latest. For its staff.
    /// </summary>
    [Alias("list")] Task<ImmutableArray<Mention>> List(
        Caller by, OrganisationId organisation, MentionState? state, CancellationToken cancellation);

    /// <summary>Agrees or says no. Does nothing if the item no longer names it. For its editors. Idempotent.</summary>
    [Alias("answer")] Task<Refusal?> Answer(
        Command command, OrganisationId organisation, string key, bool agrees, CancellationToken cancellation);
}
