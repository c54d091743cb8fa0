using System.Globalization;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>
/// The file <c>restored.due</c> in the data folder, which makes the next start begin a new epoch. The file decides and
/// not the database row, so that write access to the database alone cannot begin an epoch. Both contain the name of the
/// restore, so the file works for that database only. Until the epoch has begun, the database refuses every start
/// without the file.
/// </summary>
internal sealed class RestoreDueFile(StorageOptions options, IDatabase database)
{
    // The row of the table "installation" with the name of the last restore, and the suffix of the name until the epoch
    // has begun.
    private const string Row = "restored";
    private const string Due = " due";

    private const string OfNewKey = "key-";
    private const string OfPlannedMove = "move-";

    private string FilePath => Path.Combine(options.DataFolder, DataFiles.RestoreDue);

    /// <summary>Marks the epoch as begun. Belongs in the transaction that raises it.</summary>
    public static Statement MarkEpochBegunStatement =>
        Statement.Of($"UPDATE installation SET value = replace(value, {Due}, '') WHERE name = {Row}");

    /// <summary>
    /// True until the epoch has begun. Anchors beyond the end of the event log are no problem until then.
    /// </summary>
    public bool Exists => System.IO.File.Exists(FilePath);

    /// <summary>
    /// The length of the anchors that apply to the restored event log, in bytes, until the epoch has begun; null for
    /// all.
    /// </summary>
    public long? ApplicableAnchorsLength =>
        Exists && ReadFields() is [_, var length]
            ? long.Parse(length, NumberStyles.None, CultureInfo.InvariantCulture)
            : null;

    /// <summary>True if the epoch begins only because the journal key was replaced, so that nothing was lost.</summary>
    public bool IsForKeyReplacementOnly => Exists && ReadFields()[0].StartsWith(OfNewKey, StringComparison.Ordinal);

    /// <summary>True if the operator has said that nothing was written after the backup.</summary>
    public bool IsForPlannedMove => Exists && ReadFields()[0].StartsWith(OfPlannedMove, StringComparison.Ordinal);

    public static string NewRestoreName(bool isPlannedMove) =>
        $"{(isPlannedMove ? OfPlannedMove : "")}{Guid.NewGuid():N}";

    /// <summary>
    /// A name for replacing the journal key. If a restore is due as well, it is the name of a restore.
    /// </summary>
    public string RestoreNameForKeyReplacement() =>
        $"{(Exists && !IsForKeyReplacementOnly ? "" : OfNewKey)}{Guid.NewGuid():N}";

    /// <summary>Writes the name of a restore to the database.</summary>
    public static Statement StoreRestoreNameStatement(string name) =>
        Statement.Of(
            $"INSERT INTO installation (name, value) VALUES ({Row}, {name + Due}) ON CONFLICT (name) DO UPDATE SET value = excluded.value"
        );

    /// <summary>Writes the file.</summary>
    /// <param name="folder">The data folder.</param>
    /// <param name="name">The name of the restore, which the database has, too.</param>
    /// <param name="anchored">The length of the anchors that apply to it, in bytes; null for all.</param>
    public static void Write(string folder, string name, long? anchored = null) =>
        PrivateFile.Write(
            Path.Combine(folder, DataFiles.RestoreDue),
            string.Create(CultureInfo.InvariantCulture, $"{name} {anchored}").TrimEnd()
        );

    /// <summary>Called before a missing SQLite file is created.</summary>
    /// <exception cref="StartRefusedException">A restore was interrupted before the database was in place.</exception>
    public void DemandNoInterruptedRestore()
    {
        if (
            Exists
            && options.PostgresConnectionString is null
            && !System.IO.File.Exists(Path.Combine(options.DataFolder, DataFiles.Sqlite))
        )
        {
            throw new StartRefusedException(
                $"The data folder '{options.DataFolder}' contains an incomplete restore: run deploy/restore.sh again."
            );
        }
    }

    /// <summary>True at the first start after a restore.</summary>
    /// <exception cref="StartRefusedException">The file belongs to another database.</exception>
    public async Task<bool> IsFirstStartAfterRestore(CancellationToken cancellation)
    {
        if (!Exists)
        {
            return false;
        }

        var name = ReadFields()[0];
        var known = await ReadRestoreNameFromDatabase(cancellation);
        return known == name || known == name + Due
            ? true
            : throw new StartRefusedException(
                $"'{FilePath}' belongs to the restore of another database: start with the database that was restored, or remove the file if this one was not restored."
            );
    }

    /// <summary>Called when there is no file: the database may have been moved here without it.</summary>
    /// <exception cref="StartRefusedException">A new epoch is due.</exception>
    public async Task DemandEpochBegun(CancellationToken cancellation)
    {
        if ((await ReadRestoreNameFromDatabase(cancellation))?.EndsWith(Due, StringComparison.Ordinal) == true)
        {
            throw new StartRefusedException(
                $"This database was restored, and its new epoch has not begun: copy {DataFiles.RestoreDue} here from the data folder that deploy/restore.sh was given, or start once with --restored."
            );
        }
    }

    /// <summary>Deletes the file after the epoch has begun.</summary>
    public void Delete() => System.IO.File.Delete(FilePath);

    private string[] ReadFields() => System.IO.File.ReadAllText(FilePath).Trim().Split(' ');

    private async Task<string?> ReadRestoreNameFromDatabase(CancellationToken cancellation)
    {
        var values = await database.Read(
            Statement.Of($"SELECT value FROM installation WHERE name = {Row}"),
            row => row.Text("value"),
            cancellation
        );
        return values.FirstOrDefault();
    }
}
