using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;

namespace NetworkBackend.Silo.Backups;

/// <summary>
/// The data folder that a backup is restored into. Existing files stay, except anchors that the backup continues.
/// </summary>
internal sealed class RestoreTarget
{
    private readonly string _folder;
    private readonly string _backup;
    private readonly Secrets _givenSecrets;
    private readonly Secrets _copied;
    private readonly bool _isKeyLost;

    /// <summary>Checks the folder and changes nothing.</summary>
    /// <param name="folder">The data folder.</param>
    /// <param name="backup">The folder of the backup.</param>
    /// <param name="givenSecrets">The secrets of the installation, as far as they are known.</param>
    /// <param name="isKeyLost">True if the journal key is replaced after the restore.</param>
    /// <exception cref="StartRefusedException">
    /// It contains other files or other secrets, or there is no journal key.
    /// </exception>
    public RestoreTarget(string folder, string backup, Secrets givenSecrets, bool isKeyLost)
    {
        _folder = folder;
        _backup = backup;
        _givenSecrets = givenSecrets;
        _copied = new(backup, journalKey: null, keysSecret: null);
        _isKeyLost = isKeyLost;
        StartRefusedException.ThrowIfReasonGiven(FindReasonToRefuseRestore());
    }

    /// <summary>True if the old server was stopped for good before the backup, so that nothing is lost.</summary>
    public bool IsPlannedMove { get; init; }

    /// <summary>True if the installation becomes a <see cref="Rehearsal"/>.</summary>
    public bool IsRehearsal { get; init; }

    private string? FindReasonToRefuseRestore()
    {
        var entries = Directory.Exists(_folder) ? Directory.GetFileSystemEntries(_folder) : [];
        if (
            entries.Select(Path.GetFileName).FirstOrDefault(it => !BackupFiles.MayExistBeforeRestore(it!)) is
            { } unexpected
        )
        {
            return $"The data folder '{_folder}' contains '{unexpected}', and a restore overwrites nothing: choose an empty folder with --data.";
        }

        if (AreKnownAndDifferent(_givenSecrets.JournalKey, _copied.JournalKey))
        {
            return $"The journal.key in '{_folder}' differs from the one in the backup: remove the wrong one.";
        }

        if (AreKnownAndDifferent(_givenSecrets.KeysSecret, _copied.KeysSecret))
        {
            return $"The keys.secret in '{_folder}' differs from the one in the backup: remove the wrong one.";
        }

        if (_givenSecrets.JournalKey is null && _copied.JournalKey is null && !_isKeyLost)
        {
            return $"The backup does not contain the secrets: put journal.key and keys.secret into '{_folder}', and restore again. If journal.key is lost, add --replace-journal-key.";
        }

        if (ContinuesOtherFile(TargetAnchorsPath, BackupAnchorsPath) is null)
        {
            return $"The anchors.log in '{_folder}' belongs to another event log, or to one that continued after another restore: choose another folder with --data, or remove that file.";
        }

        return null;
    }

    /// <summary>The key to verify the event log with; null if it is lost.</summary>
    public string? JournalKey => _isKeyLost ? null : (_givenSecrets.JournalKey ?? _copied.JournalKey)!;

    /// <summary>True if the API key secret is available, too. The next start needs it.</summary>
    public bool HasKeysSecret => _givenSecrets.KeysSecret is not null || _copied.KeysSecret is not null;

    private string TargetAnchorsPath => Path.Combine(_folder, DataFiles.Anchors);

    private string BackupAnchorsPath => Path.Combine(_backup, DataFiles.Anchors);

    /// <summary>
    /// True if <c>erased.log</c> was put into the data folder. The one in the backup lacks later erasures.
    /// </summary>
    public bool HasErasureLog => File.Exists(ErasureLogPath);

    private string ErasureLogPath => Path.Combine(_folder, DataFiles.Erased);

    /// <summary>Copies the more complete anchors into another folder, for verification.</summary>
    public void CopyMostCompleteAnchors(string folder)
    {
        AnchorFile newest = new(
            ContinuesOtherFile(TargetAnchorsPath, BackupAnchorsPath) == true ? TargetAnchorsPath : BackupAnchorsPath
        );
        newest.CopyTo(Path.Combine(folder, DataFiles.Anchors), ApplicableAnchorsLength(newest));
    }

    /// <summary>Writes secrets and anchors, and finally the file that makes the next start begin a new epoch.</summary>
    /// <param name="name">The name of this restore, which the database has, too.</param>
    public void WriteSecretsAnchorsAndDueFile(string name)
    {
        WriteSecretIfMissing(DataFiles.JournalKey, _givenSecrets.JournalKey, _copied.JournalKey);
        WriteSecretIfMissing(DataFiles.KeysSecret, _givenSecrets.KeysSecret, _copied.KeysSecret);
        if (ContinuesOtherFile(TargetAnchorsPath, BackupAnchorsPath) == false)
        {
            File.Delete(TargetAnchorsPath);
            new AnchorFile(BackupAnchorsPath).CopyTo(TargetAnchorsPath);
        }

        if (!HasErasureLog)
        {
            new ErasureFile(Path.Combine(_backup, DataFiles.Erased)).CopyTo(ErasureLogPath);
        }

        if (IsRehearsal)
        {
            Rehearsal.MarkFolder(_folder);
        }
        else
        {
            Rehearsal.UnmarkFolder(_folder);
        }

        RestoreDueFile.Write(_folder, name, ApplicableAnchorsLength(new AnchorFile(TargetAnchorsPath)));
        DurableFiles.SyncToDisk(_folder);
    }

    /// <summary>Writes to the restored database what the files say.</summary>
    /// <param name="name">The name of this restore.</param>
    public Statement[] MarkDatabaseStatements(string name)
    {
        var storeName = RestoreDueFile.StoreRestoreNameStatement(name);
        return IsRehearsal ? [storeName, Rehearsal.MarkDatabaseStatement] : [storeName];
    }

    private static bool AreKnownAndDifferent(string? one, string? other) =>
        one is not null && other is not null && one != other;

    /// <summary>
    /// The length of the anchors that apply to the backup, in bytes. Anchors after a later restore belong to another
    /// event log.
    /// </summary>
    private long ApplicableAnchorsLength(AnchorFile anchors) =>
        new AnchorFile(BackupAnchorsPath).Length() is > 0 and var known
            ? anchors.LengthBeforeNextRestore(known)
            : anchors.Length();

    private void WriteSecretIfMissing(string name, string? given, string? copied)
    {
        if (given is null && copied is not null)
        {
            PrivateFile.Write(Path.Combine(_folder, name), copied);
        }
    }

    /// <summary>
    /// True if the first file continues the other, false if the other continues the first, null if they differ.
    /// </summary>
    private static bool? ContinuesOtherFile(string file, string other)
    {
        var length = new AnchorFile(file).Length();
        var rest = new AnchorFile(other).Length();
        return !Same(Math.Min(length, rest)) ? null : length >= rest;

        bool Same(long common)
        {
            if (common == 0)
            {
                return true;
            }

            using var left = File.OpenRead(file);
            using var right = File.OpenRead(other);
            return Lines(left).SequenceEqual(Lines(right));

            IEnumerable<int> Lines(FileStream stream)
            {
                for (long read = 0; read < common; read++)
                {
                    yield return stream.ReadByte();
                }
            }
        }
    }
}
