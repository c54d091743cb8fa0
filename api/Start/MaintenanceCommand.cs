using System.Runtime.InteropServices;
using NetworkBackend.Api.Start.Options;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Api.Start;

/// <summary>Selects the maintenance command that runs instead of the server.</summary>
internal static class MaintenanceCommand
{
    /// <summary>The requested command, whose result says whether it succeeded; null to start the server.</summary>
    public static Func<Task<bool>>? FindRequested(StartOptions options) =>
        options switch
        {
            { Verify: true } => () => NetworkSilo.VerifyJournal(options.Silo, Console.WriteLine),
            { Prepare: true } => () => PrepareUpgrade(options),
            { RestoreFrom: { } backup } => () => Restore(options, backup),
            { ReplaceJournalKey: true } => () => ReplaceJournalKey(options),
            { BackupTo: { } folder } => () => Backup(options, folder),
            { RecordCopy: true } => () => RecordCopy(options),
            { RecordKeptData: { } folder } => () => RecordKeptData(options, folder),
            { PlanCopy: { } folder } => () => PlanCopy(options, folder),
            { CountCentres: true } => () => CountCentres(options),
            { ChooseBackup: { } folder } => () => ChooseBackup(options, folder),
            { TryRestore: { } folder } => () => TestRestore(options, folder),
            { MoveTo: { } folder } => () => MigrateToPostgreSql(options, folder),
            { TakeBack: true } => () => UndoMigration(options),
            _ => null,
        };

    /// <summary>Describes options that cannot be combined, in one sentence; null if there are none.</summary>
    public static string? DescribeConflictingOptions(StartOptions options) =>
        (GivenCommandSwitches(options), options) switch
        {
            ([var one, var other, ..], _) => $"{one} and {other} cannot be combined: give one of them.",
            ([not "--prepare" and var one], { Restored: true }) =>
                $"{one} and --restored cannot be combined: give one of them.",
            ([var one], { Role: "api" }) => $"{one} needs the database and cannot be used with --role api.",
            (["--move-to"], { Database: null }) => "--move-to needs --database: the PostgreSQL database to migrate to.",
            (not ["--backup-to"], { WithSecrets: true }) => "--with-secrets can only be used with --backup-to.",
            (not ["--restore-from"], { PlannedMove: true }) => "--planned-move can only be used with --restore-from.",
            (not ["--restore-from"], { RealServer: true }) => "--real-server can only be used with --restore-from.",
            (not ["--restore-from"], { Rehearsal: true }) => "--rehearsal can only be used with --restore-from.",
            (_, { Rehearsal: true } and ({ RealServer: true } or { PlannedMove: true })) =>
                "--rehearsal cannot be combined with --real-server or --planned-move: give one of them.",
            (_, { PlannedMove: true, ReplaceJournalKey: true }) =>
                "--planned-move needs the old server's journal key: leave out --replace-journal-key.",
            (not ["--try-restore"], { ScratchDatabase: not null }) =>
                "--scratch-database can only be used with --try-restore.",
            (not ["--try-restore"], { MaySkip: true }) => "--may-skip can only be used with --try-restore.",
            _ => null,
        };

    /// <summary>True if a switch runs a command instead of the server.</summary>
    public static bool IsCommand(string name) => Commands(new()).Any(it => it.Switch == name);

    private static string[] GivenCommandSwitches(StartOptions options) =>
        [.. Commands(options).Where(it => it.IsGiven).Select(it => it.Switch)];

    private static (string Switch, bool IsGiven)[] Commands(StartOptions options) =>
        [
            ("--verify", options.Verify),
            ("--prepare", options.Prepare),
            ("--replace-journal-key", options is { ReplaceJournalKey: true, RestoreFrom: null }),
            ("--backup-to", options.BackupTo is not null),
            ("--record-copy", options.RecordCopy),
            ("--record-kept-data", options.RecordKeptData is not null),
            ("--plan-copy", options.PlanCopy is not null),
            ("--count-centres", options.CountCentres),
            ("--choose-backup", options.ChooseBackup is not null),
            ("--restore-from", options.RestoreFrom is not null),
            ("--try-restore", options.TryRestore is not null),
            ("--move-to", options.MoveTo is not null),
            ("--take-back", options.TakeBack),
        ];

    private static async Task<bool> PrepareUpgrade(StartOptions options)
    {
        using var claim = DataFolderLock.AcquireLock(options);
        ProgressBar bar = new("events");
        await NetworkSilo.PrepareDatabaseWithoutSilo(options.Silo, Console.WriteLine, bar.Show);
        return true;
    }

    private static async Task<bool> ReplaceJournalKey(StartOptions options)
    {
        using var claim = DataFolderLock.AcquireLock(options);
        return await ReplaceJournalKey(options, NetworkSilo.ReplaceJournalKey);
    }

    private static async Task<bool> ReplaceJournalKey(
        StartOptions options,
        Func<SiloSettings, Action<string>, Action<long, long>, Task<bool>> replace
    )
    {
        ProgressBar bar = new("events");
        var holds = await replace(options.Silo, Console.WriteLine, bar.Show);
        Console.WriteLine(
            "The event log has a new journal key. Store a copy of it in another place. The next start begins a new epoch, and clients that follow changes "
                + "have to resync."
        );
        return holds;
    }

    private static async Task<bool> Backup(StartOptions options, string folder)
    {
        await (
            options.KeepBackups is > 0 and var kept
                ? BackupCommands.CreateRegularBackup(options.Silo, folder, kept, options.WithSecrets, Console.WriteLine)
                : BackupCommands.CreateBackup(options.Silo, folder, options.WithSecrets, Console.WriteLine)
        );
        return true;
    }

    private static async Task<bool> RecordCopy(StartOptions options)
    {
        await BackupCommands.RecordCopy(options.Silo);
        Console.WriteLine("The copy is recorded. /drift warns if two days pass without another.");
        return true;
    }

    private static async Task<bool> RecordKeptData(StartOptions options, string folder)
    {
        await BackupCommands.RecordKeptData(options.Silo, folder, await ReadInputLines(), Console.WriteLine);
        return true;
    }

    private static async Task<bool> PlanCopy(StartOptions options, string folder)
    {
        await BackupCommands.PlanCopy(options.Silo, folder, await ReadInputLines(), Console.WriteLine);
        return true;
    }

    private static async Task<string[]> ReadInputLines()
    {
        var input = Console.IsInputRedirected ? await Console.In.ReadToEndAsync() : "";
        return input.Split('\n');
    }

    private static async Task<bool> CountCentres(StartOptions options)
    {
        Console.WriteLine(await BackupCommands.CountCentres(options.Silo));
        return true;
    }

    /// <summary>Scripts read the path, so nothing else goes to standard output.</summary>
    private static async Task<bool> ChooseBackup(StartOptions options, string folder)
    {
        Console.WriteLine(await BackupCommands.ChooseBackup(options.Silo, folder, Console.Error.WriteLine));
        return true;
    }

    private static async Task<bool> Restore(StartOptions options, string backup)
    {
        using var claim = DataFolderLock.AcquireLock(options);
        var purpose = options switch
        {
            { PlannedMove: true } => RestorePurpose.PlannedMove,
            { RealServer: true } => RestorePurpose.RealServer,
            { Rehearsal: true } => RestorePurpose.Rehearsal,
            _ => RestorePurpose.Unstated,
        };
        RestoreRequest request = new(backup, purpose) { IsKeyLost = options.ReplaceJournalKey };
        await BackupCommands.Restore(options.Silo, request, Console.WriteLine);
        return !options.ReplaceJournalKey || await ReplaceJournalKey(options, NetworkSilo.ReplaceJournalKeyIfLost);
    }

    /// <summary>A signal must not end the process before the copy is removed.</summary>
    private static async Task<bool> TestRestore(StartOptions options, string folder)
    {
        using CancellationTokenSource stopped = new();
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        using var termination = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, Stop);
        try
        {
            await BackupCommands.RunTrialRestore(
                options.Silo,
                new TrialRequest(folder, options.ScratchDatabase) { MaySkip = options.MaySkip },
                Console.WriteLine,
                stopped.Token
            );
            return true;
        }
        catch (OperationCanceledException error)
        {
            throw new SiloRefusedException("The trial restore was interrupted, and its copy was removed.", error);
        }

        void Stop(PosixSignalContext signal)
        {
            signal.Cancel = true;
            stopped.Cancel();
        }
    }

    private static async Task<bool> MigrateToPostgreSql(StartOptions options, string folder)
    {
        using var claim = DataFolderLock.AcquireLock(options);
        ProgressBar bar = new("rows");
        await BackupCommands.MoveToPostgres(options.Silo, folder, Console.WriteLine, bar.Show);
        Console.WriteLine(
            $"Migrated. Start the server with --data {folder} and --database. API keys and cursors stay valid. '{options.Data}' was not changed and can no longer be started."
        );
        return true;
    }

    private static async Task<bool> UndoMigration(StartOptions options)
    {
        using var claim = DataFolderLock.AcquireLock(options);
        var wasMigrated = await BackupCommands.UndoMove(options.Silo);
        var message = wasMigrated switch
        {
            false =>
                "This installation can be started again. The migration was incomplete, so nothing is missing. Drop the PostgreSQL database.",
            true when options.Database is null =>
                "This installation can be started again. It lacks what the migrated one has recorded since, and its next start begins a new epoch. The migrated one can still be started: stop it, and drop the PostgreSQL database.",
            true =>
                "This installation can be started again. It lacks what the migrated one has recorded since, and its next start begins a new epoch. The PostgreSQL database can no longer be started: drop it.",
        };
        Console.WriteLine(message);
        return true;
    }
}
