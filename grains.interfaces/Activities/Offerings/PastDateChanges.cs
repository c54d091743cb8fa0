namespace NetworkBackend.Offerings;

/// <summary>How an offering's present weekly times misstate its recent past, because they were changed since.</summary>
/// <param name="Added">The days that they give, on which it had no date at the time.</param>
/// <param name="Removed">The days on which it had a date, and that they no longer give.</param>
[GenerateSerializer, Immutable, Alias("past-date-changes")]
public sealed partial record PastDateChanges(ImmutableArray<DateOnly> Added, ImmutableArray<DateOnly> Removed)
{
    /// <summary>No difference.</summary>
    public static PastDateChanges None { get; } = new(Added: [], Removed: []);

    /// <summary>Turns days by the present times into the days that it had.</summary>
    public IEnumerable<DateOnly> Correct(IEnumerable<DateOnly> days) => days.Except(Added).Union(Removed).Order();
}
