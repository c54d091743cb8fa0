using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups;

/// <summary>
/// Restores an archive of <c>pg_dump</c> with the rights that the role has. Each attempt is one transaction.
/// </summary>
internal sealed class ArchiveRestore(PostgresPrograms programs, string archive, string database)
{
    /// <param name="contents">The output of <c>pg_restore --list</c>.</param>
    /// <param name="say">Called with each line of output.</param>
    /// <exception cref="StartRefusedException">Not even the server's own objects could be restored.</exception>
    public async Task RestoreWithFallbacks(string contents, Action<string> say)
    {
        var (own, others) = ArchiveContents.PartitionEntriesByServerOwnership(contents);
        if (await TryRestoreEntries(own))
        {
            if (others.Length > 0)
            {
                say(
                    $"The server does not need these parts of the backup, and has left them out: {string.Join(", ", others)}."
                );
            }

            return;
        }

        // An administrator can have added an index, view or trigger that uses one of the others.
        var everything = contents.Split('\n');
        if (others.Length > 0 && await TryRestoreEntries(everything))
        {
            return;
        }

        foreach (var prerequisite in everything.Except(own).Where(ArchiveContents.IsIndexPrerequisite))
        {
            await TryRestoreEntries([prerequisite]);
        }

        await RestoreEntries(own.Where(it => !ArchiveContents.IsDispensableObject(it)));
        say(
            "The server does not need added views and policies, or extensions that this role may not create, and has left them out."
        );
    }

    private async Task<bool> TryRestoreEntries(IEnumerable<string> entries)
    {
        try
        {
            await RestoreEntries(entries);
            return true;
        }
        catch (StartRefusedException)
        {
            return false; // the last attempt reports what remains wrong
        }
    }

    private async Task RestoreEntries(IEnumerable<string> entries)
    {
        var list = Path.GetTempFileName();
        try
        {
            await File.WriteAllLinesAsync(list, entries);
            await programs.Run(
                "pg_restore",
                [
                    "--no-password",
                    "--single-transaction",
                    "--exit-on-error",
                    "--no-owner",
                    "--no-privileges",
                    "--no-tablespaces",
                    $"--dbname={database}",
                    $"--use-list={list}",
                    archive,
                ]
            );
        }
        finally
        {
            File.Delete(list);
        }
    }
}
