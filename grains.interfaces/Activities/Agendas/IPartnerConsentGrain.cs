using NetworkBackend.Activities;
using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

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

/// <summary>A time at which an activity or an offering uses another centre's house.</summary>
/// <param name="IsCancelled">True if it no longer takes place.</param>
/// <param name="IsDespiteClosing">True if it takes place although the house is closed.</param>
/// <param name="IsWeekly">True if it follows from an offering's usual times alone.</param>
[GenerateSerializer, Immutable, Alias("hosted-day")]
public sealed partial record HostedDay(
    DateTimeOffset Starts,
    DateTimeOffset Ends,
    bool IsCancelled,
    bool IsDespiteClosing,
    bool IsWeekly = false
);

/// <summary>Another organisation's activity or offering that names this one as a partner, or names its house.</summary>
/// <param name="Key">Stands for the item without giving its link away.</param>
/// <param name="IsHost">True if its house is named.</param>
/// <param name="State">What it has said.</param>
[GenerateSerializer, Immutable, Alias("mention")]
public sealed partial record Mention(string Key, OrganisationId Owner, bool IsHost, MentionState State)
{
    /// <summary>Null, like both ids, if the item is unlisted or only for members.</summary>
    [Id(0)]
    public string? Title { get; init; }

    [Id(1)]
    public ActivityId? Activity { get; init; }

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

    /// <summary>For a host, the days that are not over. An offering has those of about a year.</summary>
    [Id(6)]
    public ImmutableArray<HostedDay> Days { get; init; } = [];

    /// <summary>For a host, the usual times of an offering, without exceptions.</summary>
    [Id(7)]
    public WeeklyTimes? Weekly { get; init; }

    /// <summary>True if the activity is postponed, or the offering paused.</summary>
    [Id(8)]
    public bool IsPaused { get; init; }

    /// <summary>True if the item has left the house. The host sees this until it has answered.</summary>
    [Id(9)]
    public bool HasLeft { get; init; }

    /// <summary>True while a no applies, also if the host is asked about new days.</summary>
    [Id(10)]
    public bool IsDeclined { get; init; }

    /// <summary>Rises each time the host is told of a change; 0 before the first.</summary>
    [Id(11)]
    public int Changes { get; init; }

    /// <summary>True if the host is only told that its house is not needed.</summary>
    public bool IsNotice => Changes > 0 && (IsCancelled || IsPaused || HasLeft);
}

/// <summary>Shows an organisation where others name it. Stateless; any key works.</summary>
[Alias("mentions"), GrainKey('q', "mentions")]
public interface IPartnerConsentGrain : IGrainWithStringKey
{
    /// <summary>
    /// Returns all mentions, or those in one state: unanswered first, then the latest. For its staff.
    /// </summary>
    [Alias("list")]
    Task<ImmutableArray<Mention>> List(
        Caller by,
        OrganisationId organisation,
        MentionState? state,
        CancellationToken cancellation
    );

    /// <summary>Agrees or says no. Does nothing if the item no longer names it. For its editors. Idempotent.</summary>
    [Alias("answer")]
    Task<Refusal?> AnswerConsentRequest(
        Command command,
        OrganisationId organisation,
        string key,
        bool agrees,
        CancellationToken cancellation
    );

    /// <summary>Agrees like <see cref="AnswerConsentRequest"/>, but is refused as stale after a further change.</summary>
    [Alias("agree")]
    Task<Refusal?> GiveConsent(
        Command command,
        OrganisationId organisation,
        string key,
        int changesSeen,
        CancellationToken cancellation
    );
}
