namespace NetworkBackend.Offerings;

/// <summary>The request to cancel single times of an offering, or to undo that.</summary>
/// <param name="IsCancelled">False to undo.</param>
/// <param name="Reason">The public reason for a cancellation; null for none.</param>
[GenerateSerializer, Immutable, Alias("time-cancellation")]
public sealed partial record TimeCancellation(
    ImmutableArray<DatedStart> Times,
    bool IsCancelled,
    string? Reason = null
);

/// <summary>One time of an offering.</summary>
/// <param name="Day">The day in Norway.</param>
/// <param name="Starts">Its start, or that of the activity which gives it seats.</param>
[GenerateSerializer, Immutable, Alias("dated-start")]
public sealed partial record DatedStart(DateOnly Day, DateTimeOffset Starts);
