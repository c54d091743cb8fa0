namespace NetworkBackend.OpeningHours;

/// <summary>The doors of all centres from a moment on, until the first of them changes.</summary>
/// <param name="Doors">The doors, open ones first.</param>
[GenerateSerializer, Immutable, Alias("doors-from-moment")]
public sealed partial record OpeningStatusesFromMoment(DateTimeOffset From, ImmutableArray<OpeningStatus> Doors);

/// <summary>Where a centre is, and its hours in the days to come.</summary>
/// <param name="Days">Two weeks from the first day of the forecast on; empty if nobody has written its hours.</param>
/// <param name="Exceptions">Announced days within two months that differ from other weeks.</param>
/// <param name="Checked">When somebody last checked the hours; null for never.</param>
/// <param name="Latitude">In degrees (WGS 84); null if nobody knows where it is.</param>
/// <param name="Longitude">The same.</param>
[GenerateSerializer, Immutable, Alias("centre-forecast")]
public sealed partial record CentreForecast(
    OrganisationId Centre,
    ImmutableArray<OpeningDay> Days,
    ImmutableArray<OpeningDay> Exceptions,
    DateOnly? Checked,
    double? Latitude,
    double? Longitude
)
{
    /// <summary>The changes of hours that its page announces.</summary>
    [Id(0)]
    public SpecialHours SpecialHours { get; init; } = SpecialHours.None;
}

/// <summary>
/// What the doors will be if nobody changes anything. With it, a gateway can show them while it reaches no data.
/// </summary>
/// <param name="Moments">The doors at the start, and after each change, earliest first. Never empty.</param>
/// <param name="Until">The end of the last moment.</param>
/// <param name="InDoubt">The doors when the data is too old to say what is open: people should ring first.</param>
/// <param name="Centres">All centres that are not closed for good.</param>
[GenerateSerializer, Immutable, Alias("door-forecast")]
public sealed partial record OpeningForecast(
    ImmutableArray<OpeningStatusesFromMoment> Moments,
    DateTimeOffset Until,
    ImmutableArray<OpeningStatus> InDoubt,
    ImmutableArray<CentreForecast> Centres
)
{
    /// <summary>How long after the data was last confirmed a door may still be called open or closed.</summary>
    public static TimeSpan TrustedFor { get; } = TimeSpan.FromDays(1);

    /// <summary>
    /// How often to ask for a new forecast although nothing has changed. It reaches further than both times together.
    /// </summary>
    public static TimeSpan RenewedAfter { get; } = TimeSpan.FromHours(1);
}
