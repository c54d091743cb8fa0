namespace NetworkBackend.Activities;

/// <summary>Cancels and restores single days, as staff do when their house closes.</summary>
[Alias("activity-days")]
public interface IActivityDays : IGrainWithStringKey
{
    /// <summary>Cancels days, or undoes their cancellation. For the owner's editors. Idempotent.</summary>
    /// <remarks>
    /// The whole activity is cancelled if no day would remain. Days that have ended stay, and one with recorded
    /// attendance is refused. Only days that have not begun return, and an activity that was cancelled as a whole
    /// returns only with all its days.
    /// </remarks>
    [Alias("set-days")]
    Task<Refusal?> CancelOrRestoreDays(Command command, DayChange change, CancellationToken cancellation);

    /// <summary>
    /// Says that days take place although the owner's house is closed. Before the closing is saved, this notifies
    /// nobody, and neither does the closing. For the owner's editors. Idempotent.
    /// </summary>
    [Alias("exempt-from-closing")]
    Task<Refusal?> ExemptFromClosing(Command command, ClosingExemption exemption, CancellationToken cancellation);

    /// <summary>Says whether a day takes place although its house is closed. For organisers. Idempotent.</summary>
    [Alias("overrule-venue-closing")]
    Task<Outcome<ActivityView>> OverruleVenueClosing(
        Command command,
        DateOnly day,
        bool goesOn,
        CancellationToken cancellation
    );

    /// <summary>Returns one day, with what the caller can do about it.</summary>
    [Alias("get-day")]
    Task<Outcome<ActivityDayView>> GetDay(Caller by, DateOnly day, CancellationToken cancellation);
}
