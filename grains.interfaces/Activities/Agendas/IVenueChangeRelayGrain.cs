using System.Text.Json.Serialization;
using NetworkBackend.Offerings;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>
/// What the dates of others depend on, of a centre's house or of an offering. It has no reasons or titles.
/// </summary>
/// <param name="Centre">The centre, or the offering's owner.</param>
/// <param name="Times">The opening hours or the offering's times, with the days that differ. A paused one has none.</param>
/// <param name="Address">The centre's visiting address.</param>
[GenerateSerializer, Immutable, Alias("watched-facts")]
public sealed partial record WatchedFacts(
    OrganisationId Centre,
    WeeklyTimes? Times,
    string? Town = null,
    string? Region = null,
    string? Address = null
)
{
    /// <summary>The amounts in the offering's price; empty if it is free, and null if unknown.</summary>
    [Id(0), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Price { get; init; }

    /// <summary>True if only the members of some networks see the offering.</summary>
    [Id(1), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingDefault)]
    public bool IsForMembers { get; init; }

    /// <summary>The offering's place; null for a house, and in facts that an earlier release has stored.</summary>
    [Id(2), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public WatchedPlace? Place { get; init; }

    /// <summary>
    /// Digests of each street in the offering's place, with its number and without, separated by spaces; null for none.
    /// </summary>
    [Id(3), JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Streets { get; init; }
}

/// <summary>Identifies an offering's place without keeping its texts, which staff may erase.</summary>
/// <param name="Venue">A digest of each part of the venue between commas, separated by spaces.</param>
/// <param name="Address">The same for the address and the town.</param>
[GenerateSerializer, Immutable, Alias("watched-place")]
public sealed partial record WatchedPlace(string Venue, string Address, bool IsOnline, Location? Location);

/// <summary>A change to a centre's house or to an offering.</summary>
/// <param name="Centre">The centre, or the offering's owner.</param>
/// <param name="Offering">The offering; null if the house has changed.</param>
/// <param name="Before">Null if the centre was closed down, or if the offering is new.</param>
/// <param name="After">The same after the change.</param>
/// <param name="IsCorrection">True if staff have said that the address only has a new spelling.</param>
[GenerateSerializer, Immutable, Alias("watched-change")]
public sealed partial record WatchedChange(
    OrganisationId Centre,
    OfferingId? Offering,
    WatchedFacts? Before,
    WatchedFacts? After,
    bool IsCorrection = false
)
{
    /// <summary>The offering's new place with its texts; null if it stays where it was.</summary>
    [Id(0)]
    public OfferingPlace? NewPlace { get; init; }
}

/// <summary>Passes changes of houses, names and offerings on to what depends on them. There is one.</summary>
[Alias("house-watch"), GrainKey('c', "house-watch")]
public interface IVenueChangeRelayGrain : IGrainWithStringKey
{
    /// <summary>Looks for changes now and every minute. Idempotent.</summary>
    [Alias("start")]
    Task Start(CancellationToken cancellation);

    /// <summary>Looks for changes in the background.</summary>
    [Alias("look-now")]
    Task TriggerPoll(CancellationToken cancellation);

    /// <summary>
    /// Returns when all changes so far are passed on. Grains must not wait for this, because it calls them.
    /// </summary>
    [Alias("catch-up")]
    Task RelayPendingChanges(CancellationToken cancellation);

    /// <summary>
    /// Says, before a change is saved, whether its address is only a new spelling, of which nobody is told. The last
    /// answer counts. Does nothing for others than the centre's editors.
    /// </summary>
    [Alias("mark-correction")]
    Task MarkAddressCorrection(Caller by, PlannedChange planned, bool isCorrection, CancellationToken cancellation);
}
