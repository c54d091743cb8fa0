using System.ComponentModel;
using System.Diagnostics;
using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using Npgsql;

namespace NetworkBackend.Silo.Backups;

/// <summary>
/// Runs PostgreSQL's client programs. The connection is passed in environment variables, because everybody on the
/// machine can read a command line.
/// </summary>
internal sealed partial class PostgresPrograms
{
    private static readonly string[] programs = ["pg_dump", "pg_restore"];

    private readonly string _folder;
    private readonly ImmutableArray<(string Name, string? Value)> _environment;

    private PostgresPrograms(string folder, string connection)
    {
        _folder = folder;
        var builder = PostgresConnectionStrings.Parse(connection);
        var places = PostgresEndpoint.ParseAll(builder);
        _environment =
        [
            ("PGHOST", string.Join(',', places.Select(endpoint => endpoint.Host))),
            (
                "PGPORT",
                string.Join(',', places.Select(endpoint => endpoint.Port.ToString(CultureInfo.InvariantCulture)))
            ),
            ("PGTARGETSESSIONATTRS", places.Length > 1 ? "primary" : null),
            ("PGDATABASE", builder.Database ?? builder.Username),
            ("PGUSER", builder.Username),
            ("PGPASSWORD", builder.Password),
            ("PGPASSFILE", builder.Passfile),
            ("PGSSLMODE", FormatSslMode(builder.SslMode)),
            ("PGSSLROOTCERT", builder.RootCertificate ?? FindRootCertificatesFile(builder.SslMode)),
            ("PGSSLCERT", builder.SslCertificate),
            ("PGSSLKEY", builder.SslKey),
            ("PGOPTIONS", builder.Options),
        ];
    }

    /// <summary>Finds the programs of the server's major version.</summary>
    /// <exception cref="StartRefusedException">They are not installed.</exception>
    public static Task<PostgresPrograms> FindForServerVersion(string connection, int server) =>
        FindForServerVersion(connection, server, SearchFolders());

    /// <summary>
    /// The same in certain folders. Other major versions are refused, also newer ones: an archive of pg_dump needs
    /// pg_restore of the same version or later, and a newer pg_restore sends settings that older servers do not know.
    /// So no pg_restore could restore a backup by a newer pg_dump on this server.
    /// </summary>
    /// <exception cref="StartRefusedException">They are not installed.</exception>
    public static async Task<PostgresPrograms> FindForServerVersion(
        string connection,
        int server,
        IEnumerable<string> folders
    )
    {
        SortedSet<int> others = [];
        foreach (var folder in folders.Where(it => programs.All(name => File.Exists(Path.Combine(it, name)))))
        {
            PostgresPrograms foundPrograms = new(folder, connection);
            int[] versions =
            [
                await foundPrograms.ReadMajorVersion(programs[0]),
                await foundPrograms.ReadMajorVersion(programs[1]),
            ];
            if (versions.All(it => it == server))
            {
                return foundPrograms;
            }

            others.UnionWith(versions.Where(it => it != server));
        }

        var install =
            $"install the client programs of PostgreSQL {server} (Debian: postgresql-client-{server}), or put them in PATH";
        throw new StartRefusedException(
            others.Count == 0
                ? $"pg_dump and pg_restore are missing: {install}."
                : $"The server is PostgreSQL {server}, but pg_dump and pg_restore have version {string.Join(" and ", others)}. Their backups may not restore on this server: {install}."
        );
    }

    /// <summary>Runs a program and returns its output.</summary>
    /// <exception cref="StartRefusedException">The program failed.</exception>
    public async Task<string> Run(string program, IEnumerable<string> arguments)
    {
        ProcessStartInfo start = new(Path.Combine(_folder, program), arguments)
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (var (name, value) in _environment.Where(it => !string.IsNullOrEmpty(it.Value)))
        {
            start.Environment[name] = value;
        }

        using var process = Process.Start(start)!;
        var output = process.StandardOutput.ReadToEndAsync();
        var errors = process.StandardError.ReadToEndAsync();
        await process.WaitForExitAsync();
        return process.ExitCode == 0
            ? await output
            : throw new StartRefusedException($"{program} failed: {(await errors).Trim().ReplaceLineEndings(" ")}");
    }

    /// <summary>The major version of a program; 0 if it cannot be determined.</summary>
    private async Task<int> ReadMajorVersion(string program)
    {
        try
        {
            return VersionPattern().Match(await Run(program, ["--version"])) is { Success: true } match
                ? int.Parse(match.Groups[1].ValueSpan, CultureInfo.InvariantCulture)
                : 0;
        }
        catch (Exception error) when (error is StartRefusedException or Win32Exception)
        {
            return 0; // another folder may have a working one
        }
    }

    private static IEnumerable<string> SearchFolders()
    {
        const string debianFolder = "/usr/lib/postgresql";
        var path = Environment.GetEnvironmentVariable("PATH") ?? "";
        var versions = Directory.Exists(debianFolder) ? Directory.GetDirectories(debianFolder) : [];
        return
        [
            .. path.Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries),
            .. versions.Order(StringComparer.Ordinal).Reverse().Select(it => Path.Combine(it, "bin")),
        ];
    }

    /// <summary>
    /// The file with the authorities that the system trusts. The server's driver trusts them if no root certificate is
    /// named, and PostgreSQL's programs do not.
    /// </summary>
    private static string? FindRootCertificatesFile(SslMode mode)
    {
        string?[] files =
        [
            Environment.GetEnvironmentVariable("PGSSLROOTCERT"),
            Path.Combine(Environment.GetFolderPath(Environment.SpecialFolder.UserProfile), ".postgresql", "root.crt"),
            Environment.GetEnvironmentVariable("SSL_CERT_FILE"),
            "/etc/ssl/certs/ca-certificates.crt",
            "/etc/pki/tls/certs/ca-bundle.crt",
            "/etc/ssl/ca-bundle.pem",
            "/etc/ssl/cert.pem",
        ];

        // With any file, the mode "require" would begin to verify, too.
        return mode is SslMode.VerifyCA or SslMode.VerifyFull ? files.FirstOrDefault(File.Exists) : null;
    }

    private static string FormatSslMode(SslMode mode) =>
        mode switch
        {
            SslMode.VerifyCA => "verify-ca",
            SslMode.VerifyFull => "verify-full",
            _ => mode.ToString().ToLowerInvariant(),
        };

    [GeneratedRegex(@"\(PostgreSQL\) (\d+)")]
    private static partial Regex VersionPattern();
}
