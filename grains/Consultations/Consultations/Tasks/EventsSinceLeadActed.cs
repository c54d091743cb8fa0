using NetworkBackend.StaffTasks;

namespace NetworkBackend.Consultations;

/// <summary>
/// What has happened to a joint text since its lead last did something with it. That tells the steps which the lead
/// has brought about itself from those that are worth an e-mail.
/// </summary>
/// <remarks>It is read from the event log, because the events themselves do not say who caused them.</remarks>
/// <param name="Events">The type and version of each event, oldest first.</param>
internal sealed record EventsSinceLeadActed(ImmutableArray<(string Type, int Version)> Events)
{
    private static readonly string[] takingTheLead = ["consultation.response_begun", "consultation.lead_changed"];

    private static readonly string[] answering =
    [
        "consultation.verdict_given",
        "consultation.finding_confirmed",
        "consultation.party_left",
    ];

    private static readonly string[] timePassing =
    [
        "consultation.centres_reminded",
        "consultation.response_frozen",
        "consultation.sign_off_ended",
        "consultation.closed",
    ];

    /// <param name="version">The version of the state whose steps are asked about.</param>
    public static async Task<EventsSinceLeadActed> Read(
        IReadModel readModel,
        string stream,
        long version,
        OrganisationId lead,
        CancellationToken cancellation
    )
    {
        var events = await readModel.Query(
            $"""
            SELECT type, version FROM journal
            WHERE stream = {stream} AND version <= {version} AND version > (
                SELECT COALESCE(MAX(version), 0) FROM journal
                WHERE stream = {stream} AND version <= {version} AND organisation = {lead.Value})
            ORDER BY version
            """,
            row => (row.Text("type"), (int)row.Long("version")),
            cancellation
        );
        return new EventsSinceLeadActed(events);
    }

    /// <summary>Says why the lead has a step. Each new cause makes it a new task.</summary>
    public ResponseStep WithCauseOfStep(ResponseStep step)
    {
        if (step.Type is TaskTypes.HearingMoved or TaskTypes.HearingCancelled)
        {
            return VersionsOf(["consultation.changed"]).Any() ? step : step with { Origin = TaskOrigin.OwnStep };
        }

        if (!IsLeadsOwnWork(step))
        {
            return step;
        }

        var reminder = VersionsOf(timePassing).LastOrDefault();
        var cause = VersionOfCauseByOthers(step);
        if (reminder > (cause ?? 0))
        {
            return step with { Origin = TaskOrigin.Reminder, Change = reminder };
        }

        if (cause is not null)
        {
            return step with { Change = cause };
        }

        return VersionsOf(takingTheLead).Any() ? step : step with { Origin = TaskOrigin.OwnStep };
    }

    private static bool IsLeadsOwnWork(ResponseStep step) =>
        step.Type
            is TaskTypes.Section
                or TaskTypes.Signing
                or TaskTypes.Signature
                or TaskTypes.Findings
                or TaskTypes.Finishing
                or TaskTypes.Submission
                or TaskTypes.Sending;

    /// <summary>The last answer makes a text ready to finish. Of many edits, only the first is news.</summary>
    private int? VersionOfCauseByOthers(ResponseStep step) =>
        step.Type switch
        {
            TaskTypes.Submission or TaskTypes.Findings => VersionsOf(answering).LastOrDefault(),
            TaskTypes.Signing => VersionsOf(["consultation.section_written"]).FirstOrDefault(),
            _ => null,
        };

    private IEnumerable<int?> VersionsOf(string[] types) =>
        Events.Where(it => types.Contains(it.Type)).Select(it => (int?)it.Version);
}
