using NetworkBackend.Monitoring;
using NetworkBackend.Shared.Deadlines;

namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>Decides whether a machine has gone back, and which backups in its subfolder have expired.</summary>
/// <remarks>
/// Which backup is newer follows from the order in which the machine has seen them, not from their times. A machine
/// that starts from a snapshot makes up for its nightly backup at once, so its newest backup proves nothing.
/// </remarks>
/// <param name="Copy">The subfolder, as rsync takes it.</param>
/// <param name="Here">The machine's backups, oldest first.</param>
/// <param name="Received">The backups in the subfolder.</param>
/// <param name="Memory">What the last run knew; null at the first run.</param>
/// <param name="HasUnknownErasures">True if the receiver has an erasure that the server does not repeat by itself.</param>
internal sealed record CopyComparison(
    string Copy,
    ImmutableArray<LocalBackup> Here,
    ImmutableArray<ReceivedBackup> Received,
    CopyMemory? Memory,
    bool HasUnknownErasures
)
{
    /// <summary>More than a year of backups, in case the receiver's disk was away for a while.</summary>
    private const int MaxRemembered = 1000;

    private static readonly TimeSpan minTimeKept = TimeSpan.FromDays(7);

    /// <inheritdoc cref="CopyReport.ListLaterCopies" path="/summary"/>
    public ImmutableArray<ReceivedCopy> LaterCopies { get; init; } = [];

    /// <summary>True if the machine lacks a signed anchor or erasure of the copy.</summary>
    public bool IsBehind { get; init; }

    private bool LacksEvents => IsBehind || Memory is { LacksEvents: true };

    private bool LacksErasures => HasUnknownErasures || Memory is { LacksErasures: true };

    private IEnumerable<ReceivedBackup> GoneHere => Received.ExceptBy(Here.Select(it => it.Name), it => it.Name);

    /// <summary>Null if the machine has not gone back.</summary>
    public GoneBackFacts? FindGoneBack()
    {
        var history = ListHistory();
        foreach (var later in LaterCopies)
        {
            var unknown = ListNewestFirst(later.Backups.ExceptBy(history, it => it.Name));
            if (!unknown.IsEmpty)
            {
                return FactsWith(unknown) with { LaterCopy = later.Copy };
            }
        }

        var newestHere = LastIndexOfAny(history, Here);
        var names = ListNewestFirst(GoneHere.Where(IsNewer));
        return LacksEvents || LacksErasures || !names.IsEmpty ? FactsWith(names) : null;

        // The operator is told to delete the backups that she has named, also the newest.
        bool IsNewer(ReceivedBackup backup) =>
            !history.Contains(backup.Name) || (backup.IsRegular && history.IndexOf(backup.Name) > newestHere);
    }

    /// <summary>The backups to delete after sending. An intact, newer one always stays.</summary>
    /// <param name="trustedNow">The time; null if the clock is doubted, or cannot be checked.</param>
    public ImmutableArray<string> ListExpired(DateTimeOffset? trustedNow)
    {
        if (trustedNow is not { } now || FindGoneBack() is not null)
        {
            return [];
        }

        var history = ListHistory();
        var newestIntact = LastIndexOfAny(history, Here.Where(it => it.IsIntact));
        var superseded = GoneHere.Where(it => history.IndexOf(it.Name) < newestIntact);
        var expired = superseded.Where(it => now - it.Made > minTimeKept || it.Made - now > ClockWatch.Tolerance);
        return [.. expired.Select(it => it.Name)];
    }

    public CopyMemory ToMemory(DateTimeOffset now)
    {
        var lastAgreed = FindGoneBack() is null ? now : Memory?.LastAgreed;
        return new(Copy, [.. ListHistory().TakeLast(MaxRemembered)], LacksErasures, lastAgreed)
        {
            LacksEvents = LacksEvents,
        };
    }

    private GoneBackFacts FactsWith(ImmutableArray<string> newerBackups) =>
        new(Copy, LacksErasures, newerBackups, Memory?.LastAgreed) { LacksEvents = LacksEvents };

    /// <summary>The names of those that have a manifest.</summary>
    private static ImmutableArray<string> ListNewestFirst(IEnumerable<ReceivedBackup> backups) =>
        [.. backups.Where(it => it.HasManifest).OrderByDescending(it => it.Made).Select(it => it.Name)];

    private static int LastIndexOfAny(List<string> history, IEnumerable<LocalBackup> backups) =>
        backups.Select(it => history.IndexOf(it.Name)).DefaultIfEmpty(-1).Max();

    /// <summary>The backups that the machine has had, oldest first. The first run goes by their times.</summary>
    private List<string> ListHistory()
    {
        var older = GoneHere.Where(received => Here.Any(it => it.Made >= received.Made)).OrderBy(it => it.Made);
        var earlier = Memory?.Backups ?? older.Select(it => it.Name);
        return [.. earlier.Union(Here.Select(it => it.Name))];
    }
}
