using NetworkBackend.Minutes;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>The head count and the report of an activity that has taken place.</summary>
internal sealed partial class ActivityGrain : IActivityReporting
{
    public Task<Outcome<ActivityView>> MarkAsHeld(
        Command command,
        ActivityCompletion completion,
        CancellationToken cancellation
    ) => ExecuteAsOrganiser(command, it => it.MarkAsHeld(command.By, completion, Clock.Now()), cancellation);

    public Task<Outcome<ActivityView>> MarkAsReported(
        Command command,
        long? basedOn,
        ImmutableArray<string> confirmedFindings,
        CancellationToken cancellation
    ) =>
        PublishReport(
            command,
            it => it.MarkAsReported(command.By, basedOn, Clock.Now()),
            confirmedFindings,
            cancellation
        );

    public Task<Outcome<ActivityView>> SaveReport(Command command, ReportStep report, CancellationToken cancellation)
    {
        return report.Publishes
            ? PublishReport(command, Decide, report.ConfirmedFindings, cancellation)
            : ExecuteAsOrganiser(command, Decide, cancellation);

        Decision<ActivityEvent> Decide(Activity activity) => activity.SaveReport(command.By, report, Clock.Now());
    }

    public async Task<ImmutableArray<string>> ListParticipantNames(Caller by, CancellationToken cancellation)
    {
        await Read(cancellation);
        if (!by.MayReadRegistrations())
        {
            return [];
        }

        var listed = await Participants.Views.List(by, state: null, after: null, int.MaxValue, cancellation);
        return listed.Succeeded ? [.. listed.Value.Select(it => it.Details?.Name).OfType<string>()] : [];
    }

    public Task<Outcome<ImmutableArray<OriginCount>>> ListParticipantCountsByOrganisation(
        Caller by,
        CancellationToken cancellation
    ) => Participants.Views.CountByOrigin(by, cancellation);

    /// <summary>Records a decision that publishes the report, unless findings of personal data hold it.</summary>
    private async Task<Outcome<ActivityView>> PublishReport(
        Command command,
        Func<Activity, Decision<ActivityEvent>> decide,
        ImmutableArray<string> confirmedFindings,
        CancellationToken cancellation
    )
    {
        var (activity, _) = await Read(cancellation);
        var by = command.By;
        var publisher = activity.ReportPublisherFor(by);
        var confirmed = ReportFindings.ValidConfirmations(by, confirmedFindings);
        var hasFindings =
            activity.NeedsReportCheckFor(by)
            && await GrainFactory.Minutes(Id).HasUnconfirmedFindings(publisher, confirmed, cancellation);
        var outcome = await ExecuteAsOrganiser(
            command,
            it => ReportDecisions.HoldReport(decide(it), hasFindings),
            cancellation
        );
        if (outcome.Refusal == MinutesRefusals.FindingsOpen)
        {
            await Execute(
                command.Step("review"),
                it => it.RequestReportReview(publisher),
                cancellation,
                CommandOptions.SkipsEmptyCommand
            );
        }

        return outcome;
    }
}
