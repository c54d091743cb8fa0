using System.Collections.Immutable;
using System.Diagnostics;
using System.IO.Compression;
using Microsoft.Data.Sqlite;
using NetworkBackend.Tests.Backups;
using Npgsql;

namespace NetworkBackend.Tests.Releases;

/// <summary>
/// A copy of the data folder of a release: an SQLite file with snapshots and read model, the secrets and the anchors.
/// </summary>
internal sealed class GoldenData : IAsyncDisposable
{
    // What belongs to a process and not to the data.
    private static readonly string[] passing = ["network.lock", "network.db-wal", "network.db-shm"];

    private GoldenData(string folder) => Home = new(DatabaseKind.Sqlite, folder, null);

    private GoldenData(Installation home) => Home = home;

    public Installation Home { get; }

    public string OperatorKey => File.ReadAllText(Path.Combine(Home.Folder, "operator.key")).Trim();

    public static GoldenData Load(Release release)
    {
        var folder = Databases.CreateFolder();
        ZipFile.ExtractToDirectory(release.Data, folder);
        return new(folder);
    }

    /// <summary>
    /// One of a release's <see cref="Release.Variants"/>, in a database of its own where it was one of PostgreSQL.
    /// </summary>
    public static async Task<GoldenData> Load(Release release, string variant)
    {
        var folder = Databases.CreateFolder();
        ZipFile.ExtractToDirectory(release.DataOf(variant), folder);
        var dump = Path.Combine(folder, "network.sql");
        if (!File.Exists(dump))
        {
            return new(folder);
        }

        var empty = await Installation.CreateEmpty(DatabaseKind.Postgres);
        Directory.Delete(empty.Folder);
        Installation home = new(DatabaseKind.Postgres, folder, empty.Connection);
        await Postgres("psql", home, "-q", "-v", "ON_ERROR_STOP=1", "-f", dump);
        return new(home);
    }

    /// <summary>Makes the one of a release out of a folder that no process has any more.</summary>
    public static void Pack(string folder, Release release)
    {
        new GoldenData(folder).Run("VACUUM");
        foreach (var file in passing)
        {
            File.Delete(Path.Combine(folder, file));
        }

        ZipFile.CreateFromDirectory(folder, release.Data, CompressionLevel.SmallestSize, includeBaseDirectory: false);
    }

    /// <summary>The same from a database on PostgreSQL, which becomes a dump beside the secrets.</summary>
    public static async Task PackPostgres(Installation home, Release release)
    {
        var dump = Path.Combine(home.Folder, "network.sql");
        await Postgres("pg_dump", home, "--no-owner", "--no-privileges", "-f", dump);
        foreach (var file in passing)
        {
            File.Delete(Path.Combine(home.Folder, file));
        }

        ZipFile.CreateFromDirectory(
            home.Folder,
            release.DataOf("postgres"),
            CompressionLevel.SmallestSize,
            includeBaseDirectory: false
        );
    }

    public void Run(string sql)
    {
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        command.ExecuteNonQuery();
    }

    /// <summary>The rows of a query, a value for each of its columns.</summary>
    public ImmutableArray<object[]> Rows(string sql)
    {
        using var connection = Open();
        using var command = connection.CreateCommand();
        command.CommandText = sql;
        using var reader = command.ExecuteReader();
        var rows = ImmutableArray.CreateBuilder<object[]>();
        while (reader.Read())
        {
            var row = new object[reader.FieldCount];
            reader.GetValues(row);
            rows.Add(row);
        }

        return rows.ToImmutable();
    }

    public ValueTask DisposeAsync() => Home.DisposeAsync();

    private static async Task Postgres(string program, Installation home, params string[] arguments)
    {
        NpgsqlConnectionStringBuilder there = new(home.Connection);
        using var running = Process.Start(
            new ProcessStartInfo(
                Path.Combine(PostgresServer.RequiredBinaries, program),
                ["-h", there.Host!, "-p", $"{there.Port}", "-U", there.Username!, "-d", there.Database!, .. arguments]
            )
            {
                RedirectStandardOutput = true,
            }
        )!;
        await running.StandardOutput.ReadToEndAsync();
        await running.WaitForExitAsync();
        Assert.Equal(0, running.ExitCode);
    }

    private SqliteConnection Open()
    {
        SqliteConnection connection = new(
            new SqliteConnectionStringBuilder
            {
                DataSource = Path.Combine(Home.Folder, "network.db"),
                Pooling = false,
            }.ToString()
        );
        connection.Open();
        return connection;
    }
}
