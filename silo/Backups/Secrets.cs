using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups;

/// <summary>The two secrets of an installation, from its options or its data folder.</summary>
internal sealed class Secrets(string folder, string? journalKey, string? keysSecret)
{
    public string? JournalKey => journalKey ?? ReadSecretFile(DataFiles.JournalKey);

    public string? KeysSecret => keysSecret ?? ReadSecretFile(DataFiles.KeysSecret);

    public string DemandJournalKey() =>
        JournalKey ?? throw MissingSecretError(DataFiles.JournalKey, "NETWORK_JOURNAL_KEY");

    public string DemandKeysSecret() =>
        KeysSecret ?? throw MissingSecretError(DataFiles.KeysSecret, "NETWORK_KEYS_SECRET");

    private StartRefusedException MissingSecretError(string name, string variable) =>
        new($"{name} is missing: put it in '{Path.Combine(folder, name)}' or in {variable}.");

    private string? ReadSecretFile(string name)
    {
        var file = Path.Combine(folder, name);
        return File.Exists(file) ? File.ReadAllText(file).Trim() : null;
    }
}
