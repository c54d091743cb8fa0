using NetworkBackend.Formats.Prose;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Activities;

/// <summary>Cancels and restores single days.</summary>
internal sealed partial class ActivityGrain : IActivityDays
{
    public async Task<Outcome<ActivityDayView>> GetDay(Caller by, DateOnly day, CancellationToken cancellation)
    {
        await Journal.WaitForCommitsInFlight(cancellation);
        DeactivateSoonIfUnknown();
        if (Committed.CheckVisible(by) is { } refusal)
        {
            return refusal;
        }

        var dropped = await DroppedDayFinder.Find(Journal, day, cancellation);
        return Committed.ViewOfDay(by, day, dropped, Clock.Now());
    }

    public Task<Refusal?> CancelDays(Command command, DayCancellation days, CancellationToken cancellation) =>
        RecordWithReason(
            command,
            days.Reason,
            (it, reason) => it.CancelDays(command.By, days with { Reason = reason.Body }, reason.Hash, Clock.Now()),
            cancellation
        );

    public async Task<Refusal?> RestoreDays(Command command, DayRestoration days, CancellationToken cancellation)
    {
        var redactions = Committed.RedactionCount;
        var dropped = await DroppedDayFinder.FindAll(Journal, days.Days, cancellation);
        return await RecordWithReason(command, days.Reason, Decide, cancellation);

        // An erasure since the history was read may have removed the days' words.
        Decision<ActivityEvent> Decide(Activity activity, StoredText reason) =>
            activity.RedactionCount == redactions
                ? activity.RestoreDays(
                    command.By,
                    days with
                    {
                        Reason = reason.Body,
                    },
                    reason.Hash,
                    dropped,
                    Clock.Now()
                )
                : ActivityRefusals.StaleRevision(activity.Revision);
    }

    public async Task<Refusal?> ExemptFromClosing(
        Command command,
        ClosingExemption exemption,
        CancellationToken cancellation
    )
    {
        var outcome = await RecordOrganiserCommand(
            command,
            it => it.ExemptFromClosing(command.By, exemption, Clock.Now()),
            cancellation
        );
        return outcome.Refusal;
    }

    private async Task<Refusal?> RecordWithReason(
        Command command,
        string typedReason,
        Func<Activity, StoredText, Decision<ActivityEvent>> decide,
        CancellationToken cancellation
    )
    {
        var (writtenText, refusal) = NormalisedText.Normalise(typedReason);
        if (writtenText is null)
        {
            return refusal;
        }

        var reason = StoredTextFactory.FromBody(writtenText.Text.Trim());
        var checks = await LoadOrganiserCommandChecks(command.By, [], cancellation);
        var extras = AppendExtras.SkipIfNoEvents with { Texts = [reason] };
        var outcome = await RecordWithCommandChecks(command, checks, it => decide(it, reason), extras, cancellation);
        await DispatchOutboxWithBriefWait(outcome, cancellation);
        return outcome.Refusal;
    }
}
