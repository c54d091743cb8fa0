using System.Text.RegularExpressions;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Silo.Backups.Copying;

/// <summary>The files of a backup that leave the machine.</summary>
internal static partial class CopiedFiles
{
    /// <summary>Only these are copied, so a secret stays here under any name, also inside a backup.</summary>
    public static ImmutableArray<string> Names { get; } =
    [
        .. BackupFiles.AllFileNames.Except([DataFiles.JournalKey, DataFiles.KeysSecret]),
        Manifest.Name,
        BackupOrder.FileName,
        BackupRetention.UpgradeMarker,
    ];

    /// <summary>The files with people's names and texts. The others have only ids, hashes and times.</summary>
    public static ImmutableArray<string> NamesToEncrypt { get; } =
    [DataFiles.Sqlite, BackupFiles.Postgres, BackupFiles.PostgresFiles];

    /// <summary>Reads a name such as <c>network.db.3fa9c2d1.age</c>; null if the file is not encrypted.</summary>
    public static (string Name, string Key)? ParseEncryptedName(string name) =>
        EncryptedNamePattern().Match(name) is { Success: true, Groups: var parts }
            ? (parts["name"].Value, parts["key"].Value)
            : null;

    /// <summary>The patterns with which rsync deletes a backup's files, and the folders that become empty.</summary>
    public static IEnumerable<string> DeletionPatterns(string backup)
    {
        var parts = backup.Split('/');
        var folders = parts.Select((_, index) => $"/{string.Join('/', parts[..(index + 1)])}/");
        var files = Names.Select(it => $"/{backup}/{it}");
        var encrypted = NamesToEncrypt.Select(it => $"/{Escape(backup)}/{it}.*.age");
        return folders.Concat(files).Select(EscapeWildcards).Concat(encrypted);
    }

    /// <summary>For rsync, a backslash is an ordinary character in a pattern without wildcards.</summary>
    private static string EscapeWildcards(string path) =>
        path.AsSpan().ContainsAny('*', '?', '[') ? Escape(path) : path;

    private static string Escape(string path) => SpecialCharacterPattern().Replace(path, @"\$0");

    [GeneratedRegex(@"[*?\[\\]", RegexOptions.CultureInvariant)]
    private static partial Regex SpecialCharacterPattern();

    [GeneratedRegex("^(?<name>.+)[.](?<key>[0-9a-f]{8})[.]age$", RegexOptions.CultureInvariant)]
    private static partial Regex EncryptedNamePattern();
}
