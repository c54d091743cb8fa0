using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Secrets;

namespace NetworkBackend.Silo.Storage.Chain;

/// <summary>The key of the event log's hash chain, stored outside of the database.</summary>
internal sealed class JournalKey(StorageOptions options, IDatabase database)
{
    private readonly VerifiedSecret _secret = new(
        "journal-key",
        Path.Combine(options.DataFolder, DataFiles.JournalKey),
        options.JournalKey
    )
    {
        MissingMessage =
            $"The database has an event log, but the journal key is missing: put it into '{Path.Combine(options.DataFolder, DataFiles.JournalKey)}' or in NETWORK_JOURNAL_KEY.",
        WrongSecretMessage = "The journal key is not the one of the event log in this database: restore the right key.",
        MalformedMessage = "The journal key must be 64 hex digits.",
    };

    private byte[]? _key;

    public byte[] Bytes => _key ?? throw new InvalidOperationException("the storage has not been prepared");

    /// <summary>Reads the key, or creates one for an empty event log, and checks that it belongs to this log.</summary>
    /// <exception cref="StartRefusedException">The key is missing, malformed or the wrong one.</exception>
    public async Task LoadOrCreate() => _key = await _secret.FindOrCreate(database);

    /// <inheritdoc cref="VerifiedSecret.VerifyOrRestoreFile"/>
    public SecretFileState EnsureKeyFile() => _secret.VerifyOrRestoreFile(Bytes);

    /// <summary>
    /// Replaces a lost key. Execute the returned statement in the transaction that computes all hashes again.
    /// </summary>
    /// <exception cref="StartRefusedException">The right key is available.</exception>
    public async Task<Statement> ReplaceLostKey()
    {
        (_key, var proof) = await _secret.ReplaceLost(
            database,
            "The journal key is the right one, so there is nothing to replace."
        );
        return proof;
    }

    /// <summary>Reads the key of an existing event log.</summary>
    /// <exception cref="StartRefusedException">The key is missing, malformed or the wrong one.</exception>
    public async Task LoadExisting() =>
        _key = await _secret.ReadAndVerify(database)
            ?? throw new StartRefusedException("The database has no event log with a key.");
}
