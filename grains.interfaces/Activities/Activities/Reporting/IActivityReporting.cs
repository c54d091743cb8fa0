namespace NetworkBackend.Activities;

/// <summary>The head count and the report of an activity that has taken place.</summary>
[Alias("activity-reporting")]
public interface IActivityReporting : IGrainWithStringKey
{
    /// <summary>
    /// Records that the activity has taken place, or corrects its head count later. A course runs on until its last day
    /// has begun.
    /// </summary>
    [Alias("mark-as-held")]
    Task<Outcome<ActivityView>> MarkAsHeld(
        Command command,
        ActivityCompletion completion,
        CancellationToken cancellation
    );

    /// <summary>
    /// Marks the activity as reported and makes its minutes public. While they have findings that no person confirms,
    /// it returns <c>report.findings_open</c>, and the caller's organisation gets a task.
    /// </summary>
    /// <param name="confirmedFindings">The ids of the findings that the caller confirms.</param>
    [Alias("mark-as-reported")]
    Task<Outcome<ActivityView>> MarkAsReported(
        Command command,
        long? basedOn,
        ImmutableArray<string> confirmedFindings,
        CancellationToken cancellation
    );

    /// <summary>
    /// Marks the activity as held with its head count, and publishes its report if asked to, all or nothing. A draft
    /// does not end a running activity, and a corrected count opens no evaluation. Findings hold the report as in
    /// <see cref="MarkAsReported"/>. Idempotent.
    /// </summary>
    [Alias("save-report")]
    Task<Outcome<ActivityView>> SaveReport(Command command, ReportStep report, CancellationToken cancellation);

    /// <summary>
    /// Returns the names that the caller may read in the list of participants now, for the desk's question about a
    /// report. Empty for all other callers.
    /// </summary>
    [Alias("list-participant-names")]
    Task<ImmutableArray<string>> ListParticipantNames(Caller by, CancellationToken cancellation);

    /// <summary>
    /// Returns the number of participants from each organisation, until that is erased. For organisers.
    /// </summary>
    [Alias("count-participants-by-organisation")]
    Task<Outcome<ImmutableArray<OriginCount>>> ListParticipantCountsByOrganisation(
        Caller by,
        CancellationToken cancellation
    );
}
