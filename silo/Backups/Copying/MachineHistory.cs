using System.Globalization;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Silo.Backups.Choosing;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>What this machine has of the event log and its erasures, to compare with the copy.</summary>
/// <param name="Subfolder">The machine's present subfolder of the copy.</param>
/// <param name="Anchors">The lines of its <c>anchors.log</c>, the oldest first.</param>
/// <param name="Erasures">The complete lines of its <c>erased.log</c>.</param>
internal sealed record MachineHistory(string Subfolder, IReadOnlyList<string> Anchors, ImmutableArray<string> Erasures)
{
    /// <summary>The anchor of the operator's last restore, or else the first. It survives a new machine id.</summary>
    public string FirstAnchorOfChain => LastRestoreAnchor ?? Anchors[0];

    private string? LastRestoreAnchor => Anchors.LastOrDefault(it => LogHistory.ParseRestore(it) is not null);

    /// <summary>True for a silo of a cluster.</summary>
    public bool IsInCluster { get; init; }

    /// <exception cref="StartRefusedException">There is no anchor, or the report is from before a restore.</exception>
    public static MachineHistory Read(string dataFolder, CopyReport report)
    {
        var anchors = LogHistory.ReadAnchors(dataFolder);
        if (anchors.Count == 0)
        {
            throw new StartRefusedException($"There is no anchor in '{dataFolder}' to compare with the copy.");
        }

        ErasureFile erasures = new(Path.Combine(dataFolder, DataFiles.Erased));
        MachineHistory machine = new(report.Subfolder, anchors, [.. erasures.ReadCompleteLines()])
        {
            IsInCluster = File.Exists(Path.Combine(dataFolder, DataFiles.Epoch)),
        };
        if (report.NamingAnchor is { } naming && naming != machine.FirstAnchorOfChain)
        {
            throw new StartRefusedException("The server was restored meanwhile, and the next run has a new subfolder.");
        }

        return machine;
    }

    /// <summary>
    /// Without a valid signature, another machine's subfolder may belong to any installation. In a cluster it belongs to
    /// another silo, which writes other anchors.
    /// </summary>
    public bool IsComparableWith(ReceivedLog log) => log.IsOfThisMachine || (log.Anchor is not null && !IsInCluster);

    /// <summary>True if the machine lacks what a signed subfolder has, and the operator has not restored since.</summary>
    public bool IsBehind(ReceivedLog log, DateTimeOffset now)
    {
        if (log.Anchor is not { } anchor)
        {
            return false;
        }

        var lacksSomething = !Anchors.Contains(anchor) || log.SignedLines.Except(Erasures).Any();

        // Each restore begins a new subfolder, so everything in the present one is from after it.
        return lacksSomething && (log.Subfolder == Subfolder || !WasRestoredSince(anchor, now));
    }

    private bool WasRestoredSince(string anchor, DateTimeOffset now)
    {
        if (LastRestoreAnchor is not { } restore)
        {
            return false;
        }

        // No restore could end the trouble of an anchor that a wrong clock has dated in the future.
        var written = ParseTime(anchor);
        return ParseTime(restore) > written || written - now > ClockWatch.Tolerance;
    }

    private static DateTimeOffset ParseTime(string anchor) =>
        DateTimeOffset.Parse(anchor.Split(' ')[2], CultureInfo.InvariantCulture);
}
