using NetworkBackend.Restores;

namespace NetworkBackend.Shared.Removals;

/// <summary>
/// What this silo knows of the last restore. The storage sets it at the start: no silo outlives a restore.
/// </summary>
internal sealed class LastRestore
{
    /// <summary>For this long, reminders warn of what staff have not checked.</summary>
    public static readonly TimeSpan MaxDoubtPeriod = TimeSpan.FromDays(7);

    /// <summary>Null if the database was never restored.</summary>
    public LostPeriod? PeriodLost { get; set; }

    /// <summary>
    /// True until all steps are repeated. Work in the background waits, because it would act on outdated facts.
    /// </summary>
    public bool IsUnfinished { get; set; }
}
