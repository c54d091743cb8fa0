namespace NetworkBackend.Silo.Storage.Databases;

/// <summary>
/// Tables that prevent every start on a database during a restore or a migration. No schema has tables with these
/// names.
/// </summary>
internal static class StartObstacle
{
    /// <summary>Exists while a backup is restored into the database.</summary>
    public const string Restoring = "restoring";

    /// <summary>Exists while the database has the copy of a trial restore.</summary>
    public const string Trial = "restore_trial";

    /// <summary>Exists while an installation is migrated into the database.</summary>
    public const string Moving = "moving";

    /// <summary>Exists since the migration of the installation to another database began.</summary>
    public const string Moved = "moved";

    /// <summary>Exists since an installation that was migrated to this database returned to its source.</summary>
    public const string TakenBack = "taken_back";

    private static readonly ImmutableDictionary<string, string> sentences = new Dictionary<string, string>(
        StringComparer.Ordinal
    )
    {
        [Restoring] =
            "This database contains an incomplete restore: create it again, empty, and run deploy/restore.sh again.",
        [Trial] =
            "This database contains the copy of a trial restore: choose another one, or run --try-restore again, which empties it.",
        [Moving] = "This database contains an incomplete migration: run deploy/migrate.sh again, which continues it.",
        [Moved] =
            "This installation was migrated to PostgreSQL, or is being migrated: start the new one, or return to this one with deploy/migrate.sh --take-back.",
        [TakenBack] =
            "The installation in this database has returned to SQLite: start that one, and drop this database.",
    }.ToImmutableDictionary();

    public static IEnumerable<string> TableNames => sentences.Keys;

    /// <summary>Why no server may start on the database, as a sentence; null if one may.</summary>
    public static async Task<string?> FindReasonToRefuseStart(
        IDatabase database,
        CancellationToken cancellation,
        bool isTrial = false
    ) =>
        (await Tables.ListNames(database, cancellation))
            .Where(it => !isTrial || it != Trial)
            .Select(it => sentences.GetValueOrDefault(it))
            .FirstOrDefault(it => it is not null);
}
