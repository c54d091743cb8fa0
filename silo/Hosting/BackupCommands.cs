using System.Data.Common;
using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Journals;
using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Backups.Choosing;
using NetworkBackend.Silo.Backups.Copying;
using NetworkBackend.Silo.Backups.Duties;
using NetworkBackend.Silo.Moves;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Hosting;

/// <summary>Backup, restore, and migration to another database, without starting a silo.</summary>
public static class BackupCommands
{
    /// <summary>Makes a backup, also while servers run on the database.</summary>
    /// <param name="settings">The installation.</param>
    /// <param name="folder">The folder of the backup, which must not exist.</param>
    /// <param name="withSecrets">True to include the secrets.</param>
    /// <param name="say">Called with each line of output.</param>
    /// <exception cref="SiloRefusedException">The backup failed.</exception>
    public static Task CreateBackup(SiloSettings settings, string folder, bool withSecrets, Action<string> say) =>
        RunAndTranslateErrors("The backup failed", async () =>
        {
            await BackupFor(settings).Create(folder, withSecrets, say, CancellationToken.None);
            await DiskSpaceFor(settings, say)
                .StoreShortfallAfterSingleBackup(new DirectoryInfo(folder), CancellationToken.None);
        });

    /// <summary>Makes a backup in a folder with earlier ones, and deletes the surplus.</summary>
    /// <param name="settings">The installation.</param>
    /// <param name="folder">The folder of all backups.</param>
    /// <param name="kept">The number of backups to keep.</param>
    /// <param name="withSecrets">True to include the secrets.</param>
    /// <param name="say">Called with each line of output.</param>
    /// <exception cref="SiloRefusedException">The backup failed. The newest whole one is still there.</exception>
    public static Task CreateRegularBackup(
        SiloSettings settings,
        string folder,
        int kept,
        bool withSecrets,
        Action<string> say
    ) => RunAndTranslateErrors("The backup failed", async () =>
        {
            RegularBackups backups = new(BackupFor(settings), DiskSpaceFor(settings, say), ProcessClock.Current);
            await backups.Add(folder, kept, withSecrets, say, CancellationToken.None);
            await KeptDataCheckFor(settings, say).TryRecordBackupsAndDatabases(folder);
        });

    /// <summary>Records which backups, other folders and replaced databases are kept too long.</summary>
    /// <param name="settings">The installation.</param>
    /// <param name="folder">The folder of all backups.</param>
    /// <param name="otherFolders">A line for each, with the seconds since 1970, a tab and its path.</param>
    /// <param name="say">Called for each overdue folder.</param>
    /// <exception cref="SiloRefusedException">A line is invalid, or the database cannot be written.</exception>
    public static Task RecordKeptData(
        SiloSettings settings,
        string folder,
        IEnumerable<string> otherFolders,
        Action<string> say
    ) => RunAndTranslateErrors("The kept data could not be recorded", async () =>
        {
            var check = KeptDataCheckFor(settings, say);
            await check.RecordOtherFolders(otherFolders);
            await check.RecordBackupsAndDatabases(folder);
        });

    /// <summary>
    /// Compares this machine with its copy, records whether it has gone back, and says what the Debian package's job
    /// should send and delete. Without the database, nothing is deleted.
    /// </summary>
    /// <param name="settings">The installation.</param>
    /// <param name="folder">The folder of all backups.</param>
    /// <param name="report">The job's lines about the receiver.</param>
    /// <param name="say">Called with each line of output.</param>
    /// <exception cref="SiloRefusedException">A line is invalid, or <c>erased.log</c> cannot be read.</exception>
    public static Task PlanCopy(SiloSettings settings, string folder, IEnumerable<string> report, Action<string> say) =>
        RunAndTranslateErrors("The copy could not be compared", () =>
        {
            CopySigner signer = new(SecretsFor(settings).DemandJournalKey());
            CopyPlanner planner = new(
                settings.DataFolder,
                DatabaseCopyFor(settings),
                signer,
                ProcessClock.Current,
                say
            );
            return planner.Plan(folder, CopyReport.Parse(report));
        });

    /// <summary>Records that the backups have just been copied to another machine.</summary>
    /// <param name="settings">The installation.</param>
    /// <exception cref="SiloRefusedException">The database cannot be written.</exception>
    public static Task RecordCopy(SiloSettings settings) =>
        RunAndTranslateErrors("The copy could not be recorded", () =>
            DatabaseCopyFor(settings)
                .UseOriginalDatabase(database =>
                    BackupTimestamp.LastCopy.WriteTime(database, ProcessClock.Current.GetUtcNow())
                )
        );

    /// <summary>Counts the centres, also closed ones. An installation without any has nothing to lose.</summary>
    /// <param name="settings">The installation.</param>
    /// <exception cref="SiloRefusedException">The database cannot be read.</exception>
    public static async Task<long> CountCentres(SiloSettings settings)
    {
        long count = 0;
        await RunAndTranslateErrors("The centres could not be counted", async () =>
            count = await CentreCount.Read(DatabaseCopyFor(settings))
        );
        return count;
    }

    /// <summary>The path of the backup that a restore would use. Changes nothing, so servers may run.</summary>
    /// <param name="settings">The installation.</param>
    /// <param name="folder">A backup, or a folder of backups.</param>
    /// <param name="say">Called for each newer backup that is passed over, with the reason.</param>
    /// <exception cref="SiloRefusedException">No backup is usable, or the choice is unclear.</exception>
    public static async Task<string> ChooseBackup(SiloSettings settings, string folder, Action<string> say)
    {
        string? chosen = null;
        await RunAndTranslateErrors("No backup could be chosen", async () =>
        {
            BackupChooser chooser = new(settings.DataFolder, DatabaseCopyFor(settings), ProcessClock.Current, say);
            chosen = await chooser.ChooseForRestore(folder, CancellationToken.None);
        });
        return chosen ?? throw new StartRefusedException($"'{folder}' has no backup.");
    }

    /// <summary>Restores a backup into an empty data folder and, for PostgreSQL, an empty database.</summary>
    /// <param name="settings">The target.</param>
    /// <param name="request">The backup, and what it becomes.</param>
    /// <param name="say">Called with each line of output.</param>
    /// <exception cref="SiloRefusedException">The backup cannot be restored.</exception>
    public static Task Restore(SiloSettings settings, RestoreRequest request, Action<string> say) =>
        RunAndTranslateErrors("The restore failed", async () =>
        {
            Restoration restoration = new(settings.Storage, DatabaseCopyFor(settings), SecretsFor(settings));
            await restoration.Run(request, say, CancellationToken.None);
            await KeptDataCheckFor(settings, say).TryNameReplacedDatabases();
        });

    /// <summary>
    /// Restores a backup beside the installation, verifies the copy and removes it. Servers may run meanwhile.
    /// </summary>
    /// <param name="settings">The installation.</param>
    /// <param name="request">The backup, and where to restore it.</param>
    /// <param name="say">Called with each line of output.</param>
    /// <exception cref="SiloRefusedException">The backup cannot be restored.</exception>
    public static Task RunTrialRestore(
        SiloSettings settings,
        TrialRequest request,
        Action<string> say,
        CancellationToken cancellation
    ) => RunAndTranslateErrors("The trial restore failed", () =>
        {
            var original = DatabaseCopyFor(settings);
            TrialRestore trial = new(settings.Storage, original, SecretsFor(settings), ProcessClock.Current, say);
            return new RecordedTrial(trial, original, ProcessClock.Current, say).Run(request, cancellation);
        });

    /// <summary>
    /// Migrates an installation from SQLite to PostgreSQL, or continues an interrupted migration. No server may run on
    /// either.
    /// </summary>
    /// <param name="settings">The data folder of the source, and the target database.</param>
    /// <param name="folder">The new data folder.</param>
    /// <param name="say">Called with each line of output.</param>
    /// <param name="progress">Called with the number of copied rows, and of all rows.</param>
    /// <exception cref="SiloRefusedException">The migration failed, and can be continued.</exception>
    public static Task MoveToPostgres(
        SiloSettings settings,
        string folder,
        Action<string> say,
        Action<long, long> progress
    ) =>
        RunAndTranslateErrors("The migration was interrupted; run it again to continue", () =>
            new DatabaseMove(settings.Storage, SecretsFor(settings), say, progress).Run(folder, CancellationToken.None)
        );

    /// <summary>
    /// Makes an installation usable again after its migration. If the migration was complete, its next start begins an
    /// epoch, because the other one may have continued.
    /// </summary>
    /// <param name="settings">
    /// The data folder of the source and, to prevent further starts on it, the target database.
    /// </param>
    /// <returns>True if the migration was complete.</returns>
    /// <exception cref="SiloRefusedException">The installation was not migrated.</exception>
    public static async Task<bool> UndoMove(SiloSettings settings)
    {
        var wasWhole = false;
        await RunAndTranslateErrors("The installation could not be made usable again", async () =>
        {
            await using var source = await Moves.DatabaseMove.OpenSource(settings.DataFolder, CancellationToken.None);
            if (settings.PostgresConnectionString is not null)
            {
                await DisableMoveTarget(settings, source);
            }

            wasWhole = await MoveSource.UndoMove(source, settings.DataFolder, CancellationToken.None);
        });
        return wasWhole;
    }

    private static async Task DisableMoveTarget(SiloSettings settings, SqliteDatabase source)
    {
        if (await MoveSource.ReadMoveState(source, CancellationToken.None) is null)
        {
            throw new StartRefusedException("This installation was not migrated, so --take-back has nothing to do.");
        }

        await using var moved = new PostgresDatabase(settings.Storage, NullLogger<PostgresDatabase>.Instance);
        await moved.Open(CancellationToken.None);
        await new MoveTarget(moved).BlockStarts(source, CancellationToken.None);
    }

    private static Backup BackupFor(SiloSettings settings) =>
        new(settings.Storage, DatabaseCopyFor(settings), SecretsFor(settings), ProcessClock.Current);

    private static BackupDiskSpace DiskSpaceFor(SiloSettings settings, Action<string> say) =>
        new(DatabaseCopyFor(settings), DiskSpace.Measure, say);

    private static KeptDataCheck KeptDataCheckFor(SiloSettings settings, Action<string> say) =>
        new(settings.Storage, DatabaseCopyFor(settings), ProcessClock.Current, say);

    private static IDatabaseCopy DatabaseCopyFor(SiloSettings settings) =>
        settings.PostgresConnectionString is null
            ? new SqliteCopy(settings.Storage, SecretsFor(settings))
            : new PostgresCopy(settings.Storage);

    private static Secrets SecretsFor(SiloSettings settings) =>
        new(settings.DataFolder, settings.JournalKey, settings.KeysSecret);

    private static async Task RunAndTranslateErrors(string failed, Func<Task> work)
    {
        try
        {
            await work();
        }
        catch (Exception error)
            when (error is StorageException or DbException or IOException or UnauthorizedAccessException)
        {
            throw new SiloRefusedException($"{failed}: {error.Message.ReplaceLineEndings(" ")}", error);
        }
    }
}
