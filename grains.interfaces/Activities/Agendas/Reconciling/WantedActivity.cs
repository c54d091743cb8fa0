using NetworkBackend.Activities;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;

namespace NetworkBackend.Agendas;

/// <summary>
/// How a sender wants an activity to be. Null says nothing about a field, and an empty text or list removes it.
/// </summary>
[GenerateSerializer, Immutable, Alias("wanted-activity")]
public sealed partial record WantedActivity
{
    /// <summary>A new activity needs one.</summary>
    [Id(0)]
    public string? Title { get; init; }

    [Id(1)]
    public string? Summary { get; init; }

    /// <summary>A new activity is in Bokmål by default.</summary>
    [Id(2)]
    public string? Language { get; init; }

    /// <summary>A new activity is a gathering by default.</summary>
    [Id(3)]
    public ActivityKind? Kind { get; init; }

    /// <summary>A new activity needs one. A start without an end keeps the length of an existing one.</summary>
    [Id(4)]
    public ActivityTime? Time { get; init; }

    /// <summary>The sessions, said only with <see cref="Time"/>. A course moves only with them.</summary>
    [Id(5)]
    public ImmutableArray<ProgrammeSession>? Sessions { get; init; }

    /// <summary>A new activity is on site by default.</summary>
    [Id(6)]
    public ActivityFormat? Format { get; init; }

    [Id(7)]
    public string? Place { get; init; }

    /// <summary>Whether the place is in a centre's house.</summary>
    [Id(8)]
    public Location? Location { get; init; }

    [Id(9)]
    public string? Price { get; init; }

    /// <summary>By default, people just come to a new activity that has neither seats nor a link for signing up.</summary>
    [Id(10)]
    public OfferingAccess? Access { get; init; }

    [Id(11)]
    public string? SignUpUrl { get; init; }

    /// <summary>True if the sign-up at <see cref="SignUpUrl"/> has no seats left.</summary>
    [Id(12)]
    public bool? IsFull { get; init; }

    /// <summary>The number of seats on site, or online if it is only there; 0 for no limit.</summary>
    [Id(13)]
    public int? Seats { get; init; }

    [Id(14)]
    public string? Url { get; init; }

    /// <summary>The link of the online meeting.</summary>
    [Id(15)]
    public string? Meeting { get; init; }

    [Id(16)]
    public ImmutableArray<string>? Topics { get; init; }

    [Id(17)]
    public ImmutableArray<string>? Tags { get; init; }

    [Id(18)]
    public NetworkId? Network { get; init; }

    [Id(19)]
    public bool? IsUnlisted { get; init; }

    /// <summary>A new activity is published by default.</summary>
    [Id(20)]
    public WantedState? State { get; init; }

    /// <summary>True to announce it in the news when this publishes it.</summary>
    [Id(21)]
    public bool Announces { get; init; }

    /// <summary>The reason for a move or a cancellation; null for a general sentence.</summary>
    [Id(22)]
    public string? Reason { get; init; }

    /// <summary>See <see cref="ScheduleChange.ReasonIsPublic"/>.</summary>
    [Id(23)]
    public bool? ReasonIsPublic { get; init; }
}
