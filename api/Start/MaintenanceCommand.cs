using System.Runtime.InteropServices;
using NetworkBackend.Api.Start.Options;
using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Api.Start;

/// <summary>Selects the maintenance command that runs instead of the server.</summary>
internal static class MaintenanceCommand
{
    /// <summary>The requested command, whose result says whether it succeeded; null to start the server.</summary>
    public static Func<Task<bool>>? Of(StartOptions options) =>
        options switch
        {
            { Verify: true } => () => NetworkSilo.Verify(options.Silo, Console.WriteLine),
            { Prepare: true } => () => Prepare(options),
            { RestoreFrom: { } backup } => () => Restore(options, backup),
            { ReplaceJournalKey: true } => () => ReplaceJournalKey(options),
            { BackupTo: { } folder } => () => Backup(options, folder),
            { TryRestore: { } folder } => () => TryRestore(options, folder),
            { MoveTo: { } folder } => () => Move(options, folder),
            { TakeBack: true } => () => TakeBack(options),
            _ => null,
        };

    /// <summary>Describes options that cannot be combined, in one sentence; null if there are none.</summary>
    public static string? Contradiction(StartOptions options) =>
        (Given(options), options) switch
        {
            ([var one, var other, ..], _) => $"{one} and {other} cannot be combined: give one of them.",
            ([not "--prepare" and var one], { Restored: true }) =>
                $"{one} and --restored cannot be combined: give one of them.",
            ([var one], { Role: "api" }) => $"{one} needs the database and cannot be used with --role api.",
            (["--move-to"], { Database: null }) => "--move-to needs --database: the PostgreSQL database to migrate to.",
            (not ["--backup-to"], { WithSecrets: true }) => "--with-secrets can only be used with --backup-to.",
            (not ["--try-restore"], { ScratchDatabase: not null }) =>
                "--scratch-database can only be used with --try-restore.",
            _ => null,
        };

    private static string[] Given(StartOptions options)
    {
        (string Switch, bool IsGiven)[] commands =
        [
            ("--verify", options.Verify),
            ("--prepare", options.Prepare),
            ("--replace-journal-key", options is { ReplaceJournalKey: true, RestoreFrom: null }),
            ("--backup-to", options.BackupTo is not null),
            ("--restore-from", options.RestoreFrom is not null),
            ("--try-restore", options.TryRestore is not null),
            ("--move-to", options.MoveTo is not null),
            ("--take-back", options.TakeBack),
        ];
        return [.. commands.Where(it => it.IsGiven).Select(it => it.Switch)];
    }

    private static async Task<bool> Prepare(StartOptions options)
    {
        using var claim = DataFolder.Claim(options);
        ProgressBar bar = new("events");
        await NetworkSilo.PrepareAhead(options.Silo, Console.WriteLine, bar.Show);
        return true;
    }

    private static async Task<bool> ReplaceJournalKey(StartOptions options)
    {
        using var claim = DataFolder.Claim(options);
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
                ? NetworkCopies.BackupAgain(options.Silo, folder, kept, options.WithSecrets, Console.WriteLine)
                : NetworkCopies.Backup(options.Silo, folder, options.WithSecrets, Console.WriteLine)
        );
        return true;
    }

    private static async Task<bool> Restore(StartOptions options, string backup)
    {
        using var claim = DataFolder.Claim(options);
        await NetworkCopies.Restore(options.Silo, backup, options.ReplaceJournalKey, Console.WriteLine);
        return !options.ReplaceJournalKey || await ReplaceJournalKey(options, NetworkSilo.ReplaceLostJournalKey);
    }

    /// <summary>A signal must not end the process before the copy is removed.</summary>
    private static async Task<bool> TryRestore(StartOptions options, string folder)
    {
        using CancellationTokenSource stopped = new();
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, Stop);
        using var termination = PosixSignalRegistration.Create(PosixSignal.SIGTERM, Stop);
        using var hangUp = PosixSignalRegistration.Create(PosixSignal.SIGHUP, Stop);
        try
        {
            await NetworkCopies.TryRestore(
                options.Silo,
                folder,
                options.ScratchDatabase,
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

    private static async Task<bool> Move(StartOptions options, string folder)
    {
        using var claim = DataFolder.Claim(options);
        ProgressBar bar = new("rows");
        await NetworkCopies.Move(options.Silo, folder, Console.WriteLine, bar.Show);
        Console.WriteLine(
            $"Migrated. Start the server with --data {folder} and --database. API keys and cursors stay valid. '{options.Data}' was not changed and can no longer be started."
        );
        return true;
    }

    private static async Task<bool> TakeBack(StartOptions options)
    {
        using var claim = DataFolder.Claim(options);
        var wasMigrated = await NetworkCopies.TakeBack(options.Silo);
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
