namespace NetworkBackend.Activities;

/// <summary>The head count and the report of an activity that has taken place.</summary>
internal sealed partial class ActivityGrain : IActivityReporting
{
    public Task<Outcome<ActivityView>> MarkAsHeld(
        Command command,
        ActivityCompletion completion,
        CancellationToken cancellation
    )
    {
        var (basedOn, counted, asksParticipants) = completion;
        return RecordOrganiserCommand(command, Decide, cancellation);

        Decision<ActivityEvent> Decide(Activity activity)
        {
            var complete = HeadCounts.KeepOmitted(counted, activity.HeadCount);
            return activity.MarkAsHeld(command.By, basedOn, Clock.Now(), complete, asksParticipants);
        }
    }

    public Task<Outcome<ActivityView>> MarkAsReported(Command command, long? basedOn, CancellationToken cancellation) =>
        RecordOrganiserCommand(command, it => it.MarkAsReported(command.By, basedOn, Clock.Now()), cancellation);

    public Task<Outcome<ActivityView>> SaveReport(Command command, ReportStep report, CancellationToken cancellation) =>
        RecordOrganiserCommand(command, it => it.SaveReport(command.By, report, Clock.Now()), cancellation);

    public Task<Outcome<ImmutableArray<OriginCount>>> CountParticipantsByOrganisation(
        Caller by,
        CancellationToken cancellation
    ) => GetOrCreateParticipants().Views.CountByOrigin(by, cancellation);
}
