using NetworkBackend.Shared.Installations;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>Takes the lines of <c>erased.log</c> that the copy job has found only in the copy.</summary>
internal sealed class CopiedErasures(StorageOptions options, IDatabase database, MissedErasures missed)
{
    /// <summary>The row of <c>installation</c> that exists until the lines are repeated, also after a crash.</summary>
    private const string RepeatDue = "copied-erasures-due";

    /// <summary>Belongs in the transaction that begins the next epoch.</summary>
    public static Statement MarkRepeatedStatement { get; } = InstallationTimes.ClearStatement(RepeatDue);

    /// <summary>Moves them into <c>erased.log</c>. They are due unless the database knows them all.</summary>
    public async Task MergeIntoLog(CancellationToken cancellation)
    {
        var path = Path.Combine(options.DataFolder, DataFiles.MissingErasures);
        ErasureFile missing = new(path);
        if (!missing.Exists)
        {
            return;
        }

        if (await missed.DatabaseLacksAnyOf(missing, cancellation))
        {
            await MarkRepeatDue();
        }

        ErasureFile log = new(Path.Combine(options.DataFolder, DataFiles.Erased));
        var lines = missing.ReadCompleteLines().Except(log.ReadCompleteLines()).ToList();
        log.AppendLines(lines);
        File.Delete(path);
    }

    public async Task<bool> IsRepeatDue(CancellationToken cancellation)
    {
        var query = Statement.Of($"SELECT name FROM installation WHERE name = {RepeatDue}");
        var rows = await database.Read(query, row => row.Text("name"), cancellation);
        return !rows.IsEmpty;
    }

    private Task<bool> MarkRepeatDue() =>
        database.RunInTransaction(async session =>
        {
            await session.Execute(
                $"INSERT INTO installation (name, value) VALUES ({RepeatDue}, '1') ON CONFLICT (name) DO NOTHING"
            );
            await session.Commit();
            return true;
        });
}
