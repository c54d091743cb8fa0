namespace NetworkBackend.Activities;

/// <summary>Cancels and restores single days, as staff do when their house closes.</summary>
[Alias("activity-days")]
public interface IActivityDays : IGrainWithStringKey
{
    /// <summary>Returns one day, with what the caller can do about it.</summary>
    [Alias("get-day")]
    Task<Outcome<ActivityDayView>> GetDay(Caller by, DateOnly day, CancellationToken cancellation);

    /// <summary>
    /// Cancels days of a course, or the whole activity if no day would remain. Days that have ended stay, and one with
    /// recorded attendance is refused. For the owner's editors. Idempotent.
    /// </summary>
    [Alias("cancel-days")]
    Task<Refusal?> CancelDays(Command command, DayCancellation days, CancellationToken cancellation);

    /// <summary>
    /// Undoes the cancellation of days that have not begun. An activity that was cancelled as a whole returns only with
    /// all its days. For the owner's editors. Idempotent.
    /// </summary>
    [Alias("restore-days")]
    Task<Refusal?> RestoreDays(Command command, DayRestoration days, CancellationToken cancellation);

    /// <summary>
    /// Says that days take place although the owner's house is closed. Before the closing is saved, this notifies
    /// nobody, and neither does the closing. For the owner's editors. Idempotent.
    /// </summary>
    [Alias("exempt-from-closing")]
    Task<Refusal?> ExemptFromClosing(Command command, ClosingExemption exemption, CancellationToken cancellation);
}
