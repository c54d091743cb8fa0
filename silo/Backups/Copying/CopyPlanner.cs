using System.Data.Common;
using NetworkBackend.Journals;
using NetworkBackend.Monitoring;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Silo.Backups.Duties;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>
/// Compares this machine with its copy, and tells <c>deploy/debian/copy.sh</c> what to do. The copy only grows and
/// expires, because the machine may be the one that is wrong.
/// </summary>
/// <remarks>
/// An order is a line that begins with one of the words below, and all other lines are for the log.
/// <list type="bullet">
/// <item><c>erased</c>: a line of the receiver's next <c>erased.log</c></item>
/// <item><c>signature</c>: the line that signs it; missing if nothing may be sent</item>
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
    /// <summary>A database that hangs must not stop the copy.</summary>
    private static readonly TimeSpan databaseTimeout = TimeSpan.FromMinutes(1);

    private string MissingErasuresPath => Path.Combine(dataFolder, DataFiles.MissingErasures);

    public async Task Plan(string backups, CopyReport report)
    {
        var now = clock.GetUtcNow();
        var machine = MachineHistory.Read(dataFolder, report.Subfolder);
        var logs = report.Logs.Select(signer.Verify).Where(it => it.IsOfThisInstallation).ToList();
        var ahead = logs.Where(it => machine.IsBehind(it, now)).ToList();
        var erasures = ErasureUnion.Of(machine, logs);
        var comparison = await Compare(backups, report, machine, ahead, erasures);
        CopyEncryption encryption = new(
            report.Key,
            report.SavedKey,
            [.. logs.Select(it => report.CopyIn(it.Subfolder))]
        );

        // In this order, because the server reads from the finding when the lost period began.
        var isClockTrusted = await TryRecordAndCheckClock(comparison.FindGoneBack(), encryption, now);
        TryHandOverMissingErasures(erasures.Missing);

        var others = report.Listing.ListOtherBackups(report.Subfolder, now);
        Order("kept", others.Select(it => (it with { Folder = $"{report.Target}/{it.Folder}" }).ToLine()));
        Order("earlier-secret", encryption.ListNeedingEarlierSecret());
        if (encryption.Mode == CopyMode.NotStarted)
        {
            return;
        }

        // The copy keeps an anchor that the machine lacks, or the same snapshot would go unnoticed the next time.
        var anchor = ahead.Find(it => it.Subfolder == report.Subfolder)?.Anchor ?? machine.Anchors[^1];
        Order("erased", erasures.Lines);
        Order("signature", [signer.Sign(erasures.Trusted, anchor)]);
        OrderBackups(comparison.Here, encryption.Mode);
        var expired = comparison.ListExpired(isClockTrusted && encryption.MayDelete ? now : null);
        Order("delete", expired.SelectMany(CopiedFiles.DeletionPatterns));
    }

    /// <summary>Also remembers the result for the next run, and logs it.</summary>
    private async Task<CopyComparison> Compare(
        string backups,
        CopyReport report,
        MachineHistory machine,
        List<ReceivedLog> ahead,
        ErasureUnion erasures
    )
    {
        var now = clock.GetUtcNow();
        var received = report.Listing.ListBackups(report.Subfolder);
        var here = await LocalBackup.ListAll(backups, received, now, say);
        var memory = CopyMemory.TryRead(dataFolder, report.Copy, machine.FirstAnchorOfChain);

        // A stopped server, or a silo of a cluster, has not taken the last run's lines.
        var areLeftWaiting = !erasures.Missing.IsEmpty && File.Exists(MissingErasuresPath);
        CopyComparison comparison = new(
            report.Copy,
            here,
            received,
            memory,
            areLeftWaiting || !erasures.Unsigned.IsEmpty
        )
        {
            IsBehind = ahead.Count > 0,
            LaterCopies = report.ListLaterCopies(ahead.Select(it => it.Subfolder), now),
        };
        var nextMemory = comparison.ToMemory(now) with { FirstAnchorOfChain = machine.FirstAnchorOfChain };
        TryWrite("The comparison could not be saved for the next run", () => nextMemory.Write(dataFolder));
        if (comparison.FindGoneBack() is { } goneBack)
        {
            say(Describe(goneBack));
        }

        return comparison;
    }

    /// <summary>Only the server writes <c>erased.log</c>. It takes this file, and repeats what it lists.</summary>
    private void TryHandOverMissingErasures(ImmutableArray<string> missing)
    {
        if (missing.IsEmpty)
        {
            return;
        }

        say(
            $"The copy has {missing.Length} lines of {DataFiles.Erased} that this machine lacks. The server repeats them."
        );
        TryWrite("They could not be saved", () => PrivateFile.Write(MissingErasuresPath, string.Join('\n', missing)));
    }

    /// <summary>The newest is encrypted first, because a large copy can take several runs.</summary>
    private void OrderBackups(ImmutableArray<LocalBackup> here, CopyMode mode)
    {
        foreach (var backup in here.Reverse())
        {
            var toEncrypt = mode == CopyMode.Encrypted ? backup.FilesToSend.Intersect(CopiedFiles.NamesToEncrypt) : [];
            Order("send", backup.FilesToSend.Except(toEncrypt).Select(it => $"/{backup.Name}/{it}"));
            Order("encrypt", toEncrypt.Select(it => $"/{backup.Name}/{it}"));
        }

        Order("intact", here.Where(it => it.IsIntact).Select(it => it.Name));
    }

    private static string Describe(GoneBackFacts facts)
    {
        var erasures = facts.LacksErasures ? " The copy has erasures that the server has not repeated." : "";
        var place = facts.LaterCopy is null ? "" : $" in {facts.LaterCopy}";
        var names = string.Join(", ", facts.NewerBackups);
        var backups = facts.NewerBackups.IsEmpty ? "" : $" Newer backups{place}: {names}.";
        return $"This machine has gone back, so nothing is deleted in {facts.Copy}.{erasures}{backups} "
            + "See docs/operate/runbook.md#the-machine-has-gone-back";
    }

    private void Order(string word, IEnumerable<string> values)
    {
        foreach (var value in values)
        {
            say($"{word} {value}");
        }
    }

    /// <summary>A full disk must not stop the copy.</summary>
    private void TryWrite(string failure, Action write)
    {
        try
        {
            write();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            say($"{failure}: {error.Message}");
        }
    }

    /// <summary>Returns true if the clock can be trusted, which only the database knows.</summary>
    private async Task<bool> TryRecordAndCheckClock(
        GoneBackFacts? goneBack,
        CopyEncryption encryption,
        DateTimeOffset now
    )
    {
        DateTimeOffset? trusted = null;
        try
        {
            var use = original.UseOriginalDatabase(async database =>
            {
                await CopyFindings.GoneBack.Write(database, goneBack, now);
                await CopyFindings.UnconfirmedSecret.Write(database, encryption.FindUnconfirmedSecret(), now);
                trusted = await ClockWatch.ReadLastTrustedTime(new ReadModel(database), CancellationToken.None);
            });
            await use.WaitAsync(databaseTimeout, clock);
        }
        catch (Exception error) when (IsOutage(error))
        {
            say(
                $"Nothing is deleted in the copy, because the database failed: {error.Message.ReplaceLineEndings(" ")}"
            );
            return false;
        }

        var isTrusted = now - trusted <= ClockLimits.Default.JumpThreshold;
        if (!isTrusted)
        {
            say("Nothing is deleted in the copy, because the clock is doubted.");
        }

        return isTrusted;
    }

    private static bool IsOutage(Exception error) =>
        error
            is StartRefusedException
                or StorageException
                or StatementFailedException
                or DbException
                or IOException
                or TimeoutException;
}
