namespace NetworkBackend.Activities;

/// <summary>What organisers send with an activity's report, apart from the minutes.</summary>
/// <param name="Counted">The head count. One without numbers removes an earlier count.</param>
/// <param name="EndsActivity">True to mark the activity as held even while it is running.</param>
/// <param name="Publishes">True to publish the report, which also ends the activity.</param>
[GenerateSerializer, Immutable, Alias("report-step")]
public sealed partial record ReportStep(HeadCount Counted, bool EndsActivity = false, bool Publishes = false)
{
    /// <summary>The expected revision; null for any.</summary>
    [Id(0)]
    public long? BasedOn { get; init; }

    /// <summary>The ids of the findings that the caller confirms. Only a person's confirmations count.</summary>
    [Id(1)]
    public ImmutableArray<string> ConfirmedFindings { get; init; } = [];
}
