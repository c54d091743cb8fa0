namespace NetworkBackend.OpeningHours;

/// <summary>The changes to a centre's hours that begin within two weeks, each to its real end.</summary>
/// <param name="Periods">Other hours for several days, earliest first.</param>
/// <param name="Days">The days that differ from other weeks or from their period, earliest first.</param>
[GenerateSerializer, Immutable, Alias("special-hours")]
public sealed partial record SpecialHours(ImmutableArray<OtherHoursPeriod> Periods, ImmutableArray<OpeningDay> Days)
{
    /// <summary>No changes.</summary>
    public static SpecialHours None { get; } = new(Periods: [], Days: []);
}

/// <summary>Other opening hours for several days, as staff entered them.</summary>
/// <param name="First">The first day.</param>
/// <param name="Last">The last day, inclusive.</param>
/// <param name="Hours">One of its open days.</param>
/// <param name="KeepsClosedDays">True if it has days on which the centre stays closed as usual.</param>
[GenerateSerializer, Immutable, Alias("other-hours-period")]
public sealed partial record OtherHoursPeriod(DateOnly First, DateOnly Last, OpeningDay Hours, bool KeepsClosedDays);
