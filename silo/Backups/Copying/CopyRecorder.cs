using System.Data.Common;
using NetworkBackend.Journals;
using NetworkBackend.Monitoring;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>Passes the result of a comparison on to the server and the next run. No failure here stops the copy.</summary>
internal sealed class CopyRecorder(string dataFolder, IDatabaseCopy original, TimeProvider clock, Action<string> say)
{
    /// <summary>A database that hangs must not stop the copy.</summary>
    private static readonly TimeSpan databaseTimeout = TimeSpan.FromMinutes(1);

    /// <summary>True if a stopped server, or a silo of a cluster, has not taken the last run's erasures.</summary>
    public bool AreErasuresWaiting => File.Exists(MissingErasuresPath);

    private string MissingErasuresPath => Path.Combine(dataFolder, DataFiles.MissingErasures);

    /// <summary>Returns true if the clock can be trusted.</summary>
    public async Task<bool> Record(CopyComparison comparison, CopyEncryption encryption, MachineHistory machine)
    {
        var now = clock.GetUtcNow();
        var memory = comparison.ToMemory(now) with { FirstAnchorOfChain = machine.FirstAnchorOfChain };
        TryWrite("The comparison could not be saved for the next run", () => memory.Write(dataFolder));
        var goneBack = comparison.FindGoneBack();
        if (goneBack is not null)
        {
            say(Describe(goneBack));
        }

        return await TryRecordAndCheckClock(goneBack, encryption, now);
    }

    /// <summary>Only the server writes <c>erased.log</c>. It takes this file, and repeats what it lists.</summary>
    public void HandOverErasures(ImmutableArray<string> missing)
    {
        if (missing.IsEmpty)
        {
            return;
        }

        say($"This machine lacks {missing.Length} lines of the copy's {DataFiles.Erased}. The server repeats them.");
        TryWrite("They could not be saved", () => PrivateFile.Write(MissingErasuresPath, string.Join('\n', missing)));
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
