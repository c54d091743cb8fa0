namespace NetworkBackend.Activities;

/// <summary>Cancels and restores single days, and lets them take place although their house is closed.</summary>
internal sealed partial class ActivityGrain : IActivityDays
{
    public async Task<Refusal?> CancelOrRestoreDays(Command command, DayChange change, CancellationToken cancellation)
    {
        var reason = ChangeReasons.Prepare(change.Reason);
        if (!reason.Succeeded)
        {
            return reason.Refusal;
        }

        var returningDays = change.IsCancelled ? [] : change.Days;
        var dropped = await DroppedDayFinder.FindAll(Journal, returningDays, cancellation);
        var outcome = await ExecuteAsOrganiser(
            command,
            it => it.CancelOrRestoreDays(command.By, change, reason.Value, dropped, Clock.Now()),
            cancellation,
            options: CommandOptions.SkipsEmptyCommand
        );
        return outcome.Refusal;
    }

    public async Task<Refusal?> ExemptFromClosing(
        Command command,
        ClosingExemption exemption,
        CancellationToken cancellation
    )
    {
        var outcome = await ExecuteAsOrganiser(
            command,
            it => it.ExemptFromClosing(command.By, exemption, Clock.Now()),
            cancellation
        );
        return outcome.Refusal;
    }

    public async Task<Outcome<ActivityView>> OverruleVenueClosing(
        Command command,
        DateOnly day,
        bool goesOn,
        CancellationToken cancellation
    )
    {
        var checks = await LoadOrganiserCommandChecks(command.By, [], cancellation);
        return await ExecuteAsOrganiser(
            command,
            it => it.OverruleVenueClosing(command.By, day, goesOn, checks.Venues, Clock.Now()),
            cancellation,
            checks
        );
    }

    public async Task<Outcome<ActivityDayView>> GetDay(Caller by, DateOnly day, CancellationToken cancellation)
    {
        var current = await Read(cancellation);
        if (current.State.CheckVisible(by) is { } refusal)
        {
            return refusal;
        }

        var dropped = await DroppedDayFinder.Find(Journal, day, cancellation);
        return Committed.ViewOfDay(by, day, dropped, Clock.Now());
    }
}
