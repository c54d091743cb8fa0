namespace NetworkBackend.Monitoring;

/// <summary>Decides which of the operator's duties are undone, and from when that is a trouble.</summary>
internal static class DutyRules
{
    private static readonly TimeSpan timeForFirstCopy = TimeSpan.FromDays(7);

    /// <summary>An upgrade must not set off the operator's alarm for something that was allowed before.</summary>
    private static readonly TimeSpan noticeAfterUpgrade = TimeSpan.FromDays(7);

    /// <summary>The undone duties, unless an upgrade's notice still runs.</summary>
    public static ImmutableArray<TroubleKind> FindTroubles(InstallationStatus status, DateTimeOffset now) =>
        FindNotice(status, now) is null ? FindUndone(status, now) : [];

    /// <summary>Null if nothing is undone, or the week after the upgrade is over.</summary>
    public static TroubleNotice? FindNotice(InstallationStatus status, DateTimeOffset now)
    {
        if (status.Database?.Duties?.Upgraded is not { } upgraded || (now - upgraded).Duration() >= noticeAfterUpgrade)
        {
            return null;
        }

        var undone = FindUndone(status, now);
        return undone.IsEmpty ? null : new(undone, upgraded + noticeAfterUpgrade);
    }

    private static ImmutableArray<TroubleKind> FindUndone(InstallationStatus status, DateTimeOffset now)
    {
        if (status.Database is not { Duties: { IsExempt: false } duties } database)
        {
            return [];
        }

        var timeInUse = now - duties.FirstCentre;

        // By a clock that has jumped ahead, every backup is overdue, and the operator must not delete them.
        var isClockDoubted = status.Clock is { IsDoubted: true };
        (TroubleKind Kind, bool Applies)[] rules =
        [
            (TroubleKind.BackupCopyMissing, !database.HasCopying && timeInUse?.Duration() > timeForFirstCopy),
            (TroubleKind.TrialRestoreFailed, duties.LastTrial == TrialOutcome.Failed),
            (TroubleKind.DataKeptTooLong, !duties.KeptTooLong.IsEmpty && !isClockDoubted),
        ];
        return [.. rules.Where(it => it.Applies).Select(it => it.Kind)];
    }
}
