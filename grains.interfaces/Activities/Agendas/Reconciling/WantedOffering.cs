using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Updates;
using NetworkBackend.Weekly;

namespace NetworkBackend.Agendas;

/// <summary>
/// How a sender wants an offering to be. Null says nothing about a field, and an empty text or list removes it.
/// </summary>
[GenerateSerializer, Immutable, Alias("wanted-offering")]
public sealed partial record WantedOffering
{
    /// <summary>A new offering needs one.</summary>
    [Id(0)]
    public string? Title { get; init; }

    [Id(1)]
    public string? Description { get; init; }

    /// <summary>The language of the title and the description; null for the offering's first, or Bokmål.</summary>
    [Id(2)]
    public string? Language { get; init; }

    /// <summary>The texts in other languages. Those that staff have added stay.</summary>
    [Id(3)]
    public ImmutableArray<UpdateText>? Translations { get; init; }

    /// <summary>A new offering is an open group by default.</summary>
    [Id(4)]
    public OfferingKind? Kind { get; init; }

    [Id(5)]
    public ImmutableArray<WeeklyTime>? Times { get; init; }

    /// <summary>The first and last day of <see cref="Times"/>, and said only with them.</summary>
    [Id(6)]
    public WantedPeriod? Period { get; init; }

    /// <summary>
    /// The day from which other times apply; null for now. Earlier dates keep their times. An offering that is wanted
    /// as ended, without times, gets the day before as its last one.
    /// </summary>
    [Id(7)]
    public DateOnly? TimesFrom { get; init; }

    /// <summary>
    /// All coming dates that the sender has cancelled or given other times. One that it no longer lists is as usual
    /// again. A date that staff have cancelled stays so.
    /// </summary>
    [Id(8)]
    public ImmutableArray<WeeklyException>? Dates { get; init; }

    [Id(9)]
    public bool? OnHolidays { get; init; }

    /// <summary>A new offering is online or on the telephone by default.</summary>
    [Id(10)]
    public WantedPlace? Place { get; init; }

    /// <summary>True to publish the address of <see cref="Place"/> although the offering withholds its own.</summary>
    [Id(11)]
    public bool RevealsAddress { get; init; }

    [Id(12)]
    public ImmutableArray<Facility>? Facilities { get; init; }

    [Id(13)]
    public string? Price { get; init; }

    /// <summary>People just come to a new offering by default.</summary>
    [Id(14)]
    public OfferingAccess? Access { get; init; }

    [Id(15)]
    public ImmutableArray<ForWhom>? ForWhom { get; init; }

    [Id(16)]
    public ImmutableArray<string>? SpokenLanguages { get; init; }

    [Id(17)]
    public string? FirstTime { get; init; }

    [Id(18)]
    public ImmutableArray<string>? Topics { get; init; }

    [Id(19)]
    public ImmutableArray<string>? Tags { get; init; }

    /// <summary>The networks on whose pages it appears.</summary>
    [Id(20)]
    public ImmutableArray<NetworkId>? ShownIn { get; init; }

    /// <summary>The networks whose members alone see it; empty for everybody.</summary>
    [Id(21)]
    public ImmutableArray<NetworkId>? MembersOf { get; init; }

    /// <summary>A new offering is published by default.</summary>
    [Id(22)]
    public WantedState? State { get; init; }

    /// <summary>
    /// All of the sender's lines about coming dates, said only with <see cref="Dates"/>. A new one replaces that day's
    /// line, and one that it no longer lists is erased.
    /// </summary>
    [Id(23)]
    public ImmutableArray<DateNote> Notes { get; init; } = [];
}

/// <summary>The days between which weekly times apply.</summary>
/// <param name="From">The first day; null for no limit.</param>
/// <param name="Until">The last day; null for no limit.</param>
[GenerateSerializer, Immutable, Alias("wanted-period")]
public sealed partial record WantedPeriod(DateOnly? From, DateOnly? Until);

/// <summary>A whole place, with the meanings of <see cref="OfferingPlace"/>.</summary>
[GenerateSerializer, Immutable, Alias("wanted-place")]
public sealed partial record WantedPlace(string? Town, string? Venue, string? Address, Location? Location)
{
    /// <summary>True if a venue or an address that is null keeps the stored one, as long as the town is the same.</summary>
    [Id(0)]
    public bool KeepsOmitted { get; init; }

    /// <summary>
    /// True if no person reads it first. It then gives no first venue or house to an offering that withholds its
    /// address, because those say where it meets too.
    /// </summary>
    [Id(1)]
    public bool IsUnreviewed { get; init; }
}
