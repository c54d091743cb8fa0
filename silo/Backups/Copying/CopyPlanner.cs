using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Backups.Duties;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>
/// Compares this machine with its copy, and tells <c>deploy/debian/copy.sh</c> what to do. The copy only grows and
/// expires, because the machine may be the one that is wrong.
/// </summary>
/// <remarks>
/// An order is a line that begins with one of the words below, and all other lines are for the log.
/// <list type="bullet">
/// <item><c>erased</c>: a line of the receiver's next <c>erased.log</c></item>
/// <item><c>signature</c>: the line that signs it</item>
/// <item><c>refuse</c>: why nothing may be sent</item>
/// <item><c>send</c>: a file of a backup</item>
/// <item><c>encrypt</c>: a file of a backup, to encrypt and send</item>
/// <item><c>delete</c>: a pattern for rsync, to delete after sending</item>
/// <item><c>kept</c>: a backup in another subfolder, as <see cref="KeptData.Parse"/> reads it</item>
/// <item><c>earlier-secret</c>: a backup at the receiver that the present secret does not open</item>
/// <item><c>intact</c>: a backup that the receiver has after sending</item>
/// </list>
/// </remarks>
internal sealed class CopyPlanner(
    string dataFolder,
    IDatabaseCopy original,
    CopySigner signer,
    TimeProvider clock,
    Action<string> say
)
{
    private readonly CopyRecorder _recorder = new(dataFolder, original, clock, say);
    private readonly DateTimeOffset _now = clock.GetUtcNow();

    /// <exception cref="StartRefusedException">The machine has no anchor, or was restored after the report.</exception>
    public async Task Plan(string backups, CopyReport report)
    {
        var machine = MachineHistory.Read(dataFolder, report);
        var logs = report.Logs.Select(signer.Verify).Where(machine.IsComparableWith).ToList();
        var ahead = logs.Where(it => machine.IsBehind(it, _now)).ToList();
        var erasures = ErasureUnion.Of(machine, logs);
        var comparison = Compare(backups, report, machine, ahead, erasures);
        var copies = logs.Select(it => report.CopyIn(it.Subfolder));
        CopyEncryption encryption = new(report.Key, report.SavedKey, [.. copies]);

        // The server reads from the finding when the lost period began. Both come before hashing, which can take long.
        var isClockTrusted = await _recorder.Record(comparison, encryption, machine);
        _recorder.HandOverErasures(erasures.Missing);

        ListOtherBackups(report, encryption);
        if (encryption.Mode == CopyMode.NotStarted)
        {
            Order("refuse", ["Nothing is copied until you have run: network-backend-admin --set-up-copy"]);
            return;
        }

        // The copy keeps an anchor that the machine lacks, or the same snapshot would go unnoticed the next time.
        var anchor = ahead.Find(it => it.Subfolder == report.Subfolder)?.Anchor ?? machine.Anchors[^1];
        Order("erased", erasures.Lines);
        Order("signature", [signer.Sign(erasures.Trusted, anchor)]);
        var verified = await OrderBackups(backups, comparison, encryption.Mode);
        var expired = verified.ListExpired(isClockTrusted && encryption.MayDelete ? _now : null);
        Order("delete", expired.SelectMany(CopiedFiles.DeletionPatterns));
    }

    private CopyComparison Compare(
        string backups,
        CopyReport report,
        MachineHistory machine,
        List<ReceivedLog> ahead,
        ErasureUnion erasures
    )
    {
        var here = LocalBackup.ListAll(backups, _now);
        var received = report.Listing.ListBackups(report.Subfolder);
        var memory = CopyMemory.TryRead(dataFolder, report.Copy, machine.FirstAnchorOfChain);
        var areLeftWaiting = !erasures.Missing.IsEmpty && _recorder.AreErasuresWaiting;
        var hasUnknownErasures = areLeftWaiting || !erasures.Unsigned.IsEmpty;
        return new(report.Copy, here, received, memory, hasUnknownErasures)
        {
            IsBehind = ahead.Count > 0,
            LaterCopies = report.ListLaterCopies(ahead.Select(it => it.Subfolder), _now),
        };
    }

    private void ListOtherBackups(CopyReport report, CopyEncryption encryption)
    {
        var others = report.Listing.ListOtherBackups(report.Subfolder, _now);
        Order("kept", others.Select(it => (it with { Folder = $"{report.Target}/{it.Folder}" }).ToLine()));
        Order("earlier-secret", encryption.ListNeedingEarlierSecret());
    }

    /// <summary>
    /// The newest goes first, because a large copy can take several runs. Its manifest follows its encrypted files, so
    /// that nobody is offered half a backup.
    /// </summary>
    /// <returns>The comparison, with which backups are intact.</returns>
    private async Task<CopyComparison> OrderBackups(string folder, CopyComparison comparison, CopyMode mode)
    {
        List<LocalBackup> verified = [];
        foreach (var listed in comparison.Here.Reverse())
        {
            var copy = comparison.Received.FirstOrDefault(it => it.Name == listed.Name);
            var backup = await listed.Verify(folder, copy, say);
            var toEncrypt = mode == CopyMode.Encrypted ? backup.FilesToSend.Intersect(CopiedFiles.NamesToEncrypt) : [];
            Order("encrypt", toEncrypt.Select(it => $"/{backup.Name}/{it}"));
            Order("send", backup.FilesToSend.Except(toEncrypt).Select(it => $"/{backup.Name}/{it}"));
            verified.Insert(0, backup);
        }

        Order("intact", verified.Where(it => it.IsIntact).Select(it => it.Name));
        return comparison with { Here = [.. verified] };
    }

    private void Order(string word, IEnumerable<string> values)
    {
        foreach (var value in values)
        {
            say($"{word} {value}");
        }
    }
}
