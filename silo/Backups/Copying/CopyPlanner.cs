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
/// <item><c>send</c>: a file of a backup</item>
/// <item><c>delete</c>: a pattern for rsync, to delete after sending</item>
/// <item><c>kept</c>: a backup in another subfolder, as <see cref="KeptData.Parse"/> reads it</item>
/// <item><c>intact</c>: a backup that the receiver has after sending</item>
/// </list>
/// </remarks>
internal sealed class CopyPlanner(string dataFolder, IDatabaseCopy original, TimeProvider clock, Action<string> say)
{
    /// <summary>A database that hangs must not stop the copy.</summary>
    private static readonly TimeSpan databaseTimeout = TimeSpan.FromMinutes(1);

    public async Task Plan(string backups, CopyReport report)
    {
        var now = clock.GetUtcNow();
        var erasures = ErasureUnion.Read(Path.Combine(dataFolder, DataFiles.Erased), report.Erasures);
        var received = report.Listing.ListBackups(report.Subfolder);
        var here = await LocalBackup.ListAll(backups, received, now, say);
        var memory = CopyMemory.TryRead(dataFolder, report.Copy);
        CopyComparison comparison = new(report.Copy, here, received, memory, erasures.HasUnknownLines)
        {
            LaterCopies = report.ListLaterCopies(now),
        };
        TryRemember(comparison.ToMemory(now));

        var goneBack = comparison.FindGoneBack();
        if (goneBack is not null)
        {
            say(Describe(goneBack));
        }

        var isClockTrusted = await TryRecordAndCheckClock(goneBack, now);
        var expired = comparison.ListExpired(isClockTrusted ? now : null);
        var others = report.Listing.ListOtherBackups(report.Subfolder, now);
        Order("erased", erasures.Lines);
        Order("send", here.SelectMany(backup => backup.FilesToSend.Select(it => $"/{backup.Name}/{it}")));
        Order("delete", expired.SelectMany(CopiedFiles.DeletionPatterns));
        Order("kept", others.Select(it => (it with { Folder = $"{report.Target}/{it.Folder}" }).ToLine()));
        Order("intact", here.Where(it => it.IsIntact).Select(it => it.Name));
    }

    private static string Describe(GoneBackFacts facts)
    {
        var erasures = facts.LacksErasures ? " It lacks erasures that the copy has." : "";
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
    private void TryRemember(CopyMemory memory)
    {
        try
        {
            memory.Write(dataFolder);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            say($"The comparison could not be saved for the next run: {error.Message}");
        }
    }

    /// <summary>Returns true if the clock can be trusted, which only the database knows.</summary>
    private async Task<bool> TryRecordAndCheckClock(GoneBackFacts? goneBack, DateTimeOffset now)
    {
        DateTimeOffset? trusted = null;
        try
        {
            var use = original.UseOriginalDatabase(async database =>
            {
                await GoneBackRows.Write(database, goneBack, now);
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
