using System.Security.Cryptography;
using System.Text.Json;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups;

/// <summary>The contents of a backup: <c>manifest.json</c>, which is written last.</summary>
/// <param name="Format">The format of the folder; 1.</param>
/// <param name="Began">When the backup began. It contains everything that was acknowledged before.</param>
/// <param name="Database"><c>sqlite</c> or <c>postgres</c>.</param>
/// <param name="Journal">The state of the event log in the copy.</param>
/// <param name="Files">The SHA-256 of every other file, by name.</param>
internal sealed record Manifest(
    int Format,
    DateTimeOffset Began,
    string Database,
    JournalState Journal,
    ImmutableSortedDictionary<string, string> Files
)
{
    public const int Newest = 1;
    public const string Name = "manifest.json";
    private static readonly JsonSerializerOptions json = new(JsonSerializerDefaults.Strict)
    {
        PropertyNamingPolicy = JsonNamingPolicy.CamelCase,
        WriteIndented = true,
    };

    /// <summary>Writes the manifest of a folder, after all its files are on disk.</summary>
    public static async Task WriteForFolder(
        string folder,
        DateTimeOffset began,
        string database,
        JournalState journal,
        CancellationToken cancellation
    )
    {
        var files = ImmutableSortedDictionary.CreateBuilder<string, string>(StringComparer.Ordinal);
        foreach (var file in Directory.GetFiles(folder))
        {
            DurableFiles.SyncToDisk(file);
            files.Add(Path.GetFileName(file), await HashFile(file, cancellation));
        }

        PrivateFile.Write(
            Path.Combine(folder, Name),
            JsonSerializer.Serialize(new Manifest(Newest, began, database, journal, files.ToImmutable()), json)
        );
        DurableFiles.SyncToDisk(folder);
    }

    /// <summary>Reads the manifest of a backup.</summary>
    /// <exception cref="StartRefusedException">It is missing, unreadable or of an unknown format.</exception>
    public static Manifest Read(string folder)
    {
        try
        {
            var manifest = JsonSerializer.Deserialize<Manifest>(File.ReadAllBytes(Path.Combine(folder, Name)), json);
            return manifest is { Format: Newest }
                ? manifest
                : throw new StartRefusedException(
                    $"The backup in '{folder}' has a format that this version does not support: restore it with the version that made it."
                );
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or JsonException)
        {
            throw new StartRefusedException(
                $"'{folder}' is not a complete backup: {Name} is missing or cannot be read.",
                error
            );
        }
    }

    /// <summary>The manifest of a backup; null if it is missing, unreadable or of an unknown format.</summary>
    public static Manifest? TryRead(string folder)
    {
        try
        {
            return Read(folder);
        }
        catch (StartRefusedException)
        {
            return null;
        }
    }

    /// <summary>The first backup whose files match its manifest; null if there is none.</summary>
    public static async Task<DirectoryInfo?> FindFirstIntact(
        IEnumerable<DirectoryInfo> backups,
        Action<string> say,
        CancellationToken cancellation
    )
    {
        foreach (var backup in backups)
        {
            try
            {
                await Read(backup.FullName).VerifyFiles(backup.FullName, cancellation);
                say($"The newest whole backup is {backup.FullName}");
                return backup;
            }
            catch (StartRefusedException damaged)
            {
                say($"Skipped a backup. {damaged.Message}");
            }
        }

        return null;
    }

    /// <summary>Compares every file with its hash.</summary>
    /// <exception cref="StartRefusedException">A file is missing, changed or unknown.</exception>
    public async Task VerifyFiles(string folder, CancellationToken cancellation)
    {
        // A copy to another machine leaves out both secrets, and a restore then takes them from the data folder.
        string[] secrets = [DataFiles.JournalKey, DataFiles.KeysSecret];
        var hasSecrets = secrets.Any(it => File.Exists(Path.Combine(folder, it)));
        foreach (var (name, hash) in hasSecrets ? Files : Files.RemoveRange(secrets))
        {
            var file = Path.Combine(folder, name);
            var sentence = name switch
            {
                _ when !BackupFiles.AllFileNames.Contains(name) => $"The manifest in '{folder}' lists an unknown file.",
                _ when !File.Exists(file) && Directory.EnumerateFiles(folder, $"{name}.*.age").Any() =>
                    $"The backup '{folder}' is encrypted: open it with network-backend-admin --decrypt, and the keys.secret of its time.",
                _ when !File.Exists(file) =>
                    $"The file {name} is missing in the backup '{folder}': restore another backup.",
                _ when await HashFile(file, cancellation) != hash =>
                    $"The file {name} in the backup '{folder}' was changed or damaged: restore another backup.",
                _ => null,
            };
            StartRefusedException.ThrowIfReasonGiven(sentence);
        }
    }

    /// <summary>True if a small file that the manifest lists is missing, unreadable or changed.</summary>
    public bool IsFileDamaged(string folder, string name)
    {
        if (!Files.TryGetValue(name, out var hash))
        {
            return false;
        }

        try
        {
            var content = File.ReadAllBytes(Path.Combine(folder, name));
            return Convert.ToHexStringLower(SHA256.HashData(content)) != hash;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return true;
        }
    }

    private static async Task<string> HashFile(string file, CancellationToken cancellation)
    {
        await using var stream = File.OpenRead(file);
        return Convert.ToHexStringLower(await SHA256.HashDataAsync(stream, cancellation));
    }
}

/// <summary>The state of an event log.</summary>
/// <param name="Schema">The number of the last schema migration.</param>
/// <param name="Position">The position of the last event.</param>
internal sealed record JournalState(long Schema, long Position, long Events)
{
    /// <summary>SQL for a row with these three numbers, on both databases.</summary>
    public const string Columns = """
        (SELECT max(number) FROM schema_script) AS schema_number, (SELECT position FROM journal_head) AS position, (SELECT count(*) FROM journal) AS events
        """;

    public static JournalState FromRow(Shared.Journals.IRow row) =>
        new(row.Long("schema_number"), row.Long("position"), row.Long("events"));
}
