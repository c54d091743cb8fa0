using NetworkBackend.Silo.Hosting;

namespace NetworkBackend.Api.Start.Options;

/// <summary>
/// Reads secrets from files, as process supervisors provide them. Unlike environment variables, files are not inherited
/// by child processes or shown in process descriptions.
/// </summary>
internal static class SecretFiles
{
    /// <summary>Adds the secrets from the configured files to the options.</summary>
    /// <exception cref="SiloRefusedException">
    /// A file is unreadable or empty, or the secret is also given directly.
    /// </exception>
    public static StartOptions WithSecrets(this StartOptions options) =>
        options with
        {
            Database = ResolveSecretValueOrFile("--database", options.Database, options.DatabaseFile),
            JournalKey = ResolveSecretValueOrFile("--journal-key", options.JournalKey, options.JournalKeyFile),
            Smtp = ResolveSecretValueOrFile("--smtp", options.Smtp, options.SmtpFile),
            KeysSecret = ResolveSecretValueOrFile("--keys-secret", options.KeysSecret, options.KeysSecretFile),
        };

    private static string? ResolveSecretValueOrFile(string name, string? given, string? file) =>
        (given, file) switch
        {
            (_, null) => given,
            (not null, _) => throw new SiloRefusedException(
                $"{name} and {name}-file cannot be combined: give one of them."
            ),
            _ when ReadSecretFile(name, file) is { Length: > 0 } text => text,
            _ => throw new SiloRefusedException(
                $"The file '{file}' of {name}-file is empty: write the secret into it."
            ),
        };

    private static string ReadSecretFile(string name, string file)
    {
        try
        {
            return File.ReadAllText(file).Trim();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            throw new SiloRefusedException($"The file '{file}' of {name}-file cannot be read: {e.Message}", e);
        }
    }
}
