using System.Collections.Concurrent;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Schema;
using NetworkBackend.Tests.Faults;
using Npgsql;

namespace NetworkBackend.Tests.Storage;

public enum DatabaseKind
{
    Sqlite,
    Postgres,
}

/// <summary>
/// Fresh databases for tests: an SQLite file each, and a PostgreSQL database each on the server of
/// <c>NETWORK_TEST_POSTGRES</c> or on one that this test run starts for itself. Where there is no PostgreSQL, a test
/// that asks for it is skipped. The product reaches each as an ordinary role that owns it, as the manual advises.
/// </summary>
public static class Databases
{
    private static readonly Lazy<Task<string>> server = new(FindServer);
    private static readonly Lazy<Task<string>> owner = new(() => MakeRole("NOCREATEDB"));
    private static readonly Lazy<Task<string>> creator = new(() => MakeRole("CREATEDB"));
    private static readonly ConcurrentStack<Func<Task>> cleanups = RunAtExit();
    private static readonly Lazy<Task<string>> template = new(MakeTemplate);
    private static readonly Lazy<Task<string>> sqliteTemplate = new(MakeSqliteTemplate);

    /// <summary>
    /// In memory, copying files takes a third of the time of writing them to the log. On a disk, its two checkpoints
    /// take longer.
    /// </summary>
    private static readonly string copyStrategy =
        new DriveInfo(Path.GetTempPath()).DriveType == DriveType.Ram ? "file_copy" : "wal_log";

    private static int made;

    /// <summary>Those that tests of storage run on: <c>NETWORK_TEST_DATABASE</c> names one of them.</summary>
    public static IEnumerable<DatabaseKind> Kinds =>
        Enum.GetValues<DatabaseKind>().Where(it => Named is null || Named == it);

    /// <summary>The same, a row each.</summary>
    public static TheoryData<DatabaseKind> All => [.. Kinds];

    /// <summary>
    /// Those for a test whose subject is not storage: SQLite in the short runs, and both in a long form. For a test
    /// without a long form, <c>--long</c> adds PostgreSQL with <c>NETWORK_TEST_SECOND_DATABASE</c>.
    /// </summary>
    public static IEnumerable<DatabaseKind> OfThisRun
    {
        get
        {
            if (Trials.AreLong || Named is not null)
            {
                return Kinds;
            }

            var isSecond = Environment.GetEnvironmentVariable("NETWORK_TEST_SECOND_DATABASE") == "1";
            return [isSecond ? DatabaseKind.Postgres : DatabaseKind.Sqlite];
        }
    }

    public static TheoryData<DatabaseKind> OnlyPostgres => [DatabaseKind.Postgres];

    public static bool HasPostgres => Given is not null || PostgresServer.Binaries is not null;

    private static DatabaseKind? Named { get; } = KindIn("NETWORK_TEST_DATABASE");

    private static string? Given => Environment.GetEnvironmentVariable("NETWORK_TEST_POSTGRES");

    /// <summary>A new database that already has the schema, of this test alone.</summary>
    internal static async Task<FreshDatabase> CreateWithSchema(DatabaseKind kind)
    {
        var fresh = await Make(kind, async () => await template.Value);
        if (kind == DatabaseKind.Sqlite)
        {
            File.Copy(await sqliteTemplate.Value, Path.Combine(fresh.Folder, DataFiles.Sqlite));
        }

        return fresh;
    }

    /// <summary>
    /// A new database with the data and the data folder of another one, on which nothing may be running.
    /// </summary>
    internal static async Task<FreshDatabase> CreateCopyOf(FreshDatabase original)
    {
        var copy = await Make(original.Kind, () =>
            Task.FromResult(new NpgsqlConnectionStringBuilder(original.Options.PostgresConnectionString).Database!)
        );
        foreach (var file in Directory.GetFiles(original.Folder))
        {
            File.Copy(file, Path.Combine(copy.Folder, Path.GetFileName(file)));
        }

        return copy;
    }

    /// <summary>
    /// Removes a database when the test run ends. A private server goes anyway, with all that it has.
    /// </summary>
    internal static void DisposeAtExit(FreshDatabase database)
    {
        if (Given is not null || database.Kind == DatabaseKind.Sqlite)
        {
            cleanups.Push(() => database.DisposeAsync().AsTask());
        }
    }

    /// <summary>The same options with time limits that a busy machine does not reach.</summary>
    internal static StorageOptions WithLongLimits(StorageOptions options) =>
        options with
        {
            IdleTransactionTimeout = TimeSpan.FromSeconds(60),
            LockTimeout = TimeSpan.FromSeconds(90),
            StatementTimeout = TimeSpan.FromSeconds(120),
        };

    /// <summary>An empty one on another server, with its files in a tablespace.</summary>
    internal static async Task<FreshDatabase> CreateIn(string tablespace, string server)
    {
        var name = $"test_{Environment.ProcessId}_{Interlocked.Increment(ref made)}";
        await Administer(server, $"CREATE DATABASE {name} TEMPLATE template0 TABLESPACE {tablespace}");
        return new(DatabaseKind.Postgres, CreateFolder(), ConnectionTo(name, server), server);
    }

    /// <summary>A new database without anything in it.</summary>
    internal static Task<FreshDatabase> CreateEmpty(DatabaseKind kind) =>
        Make(kind, () => Task.FromResult("template0"));

    /// <summary>A folder that is removed with the test run's other folders.</summary>
    internal static string CreateFolder()
    {
        var folder = Path.Combine(
            Path.GetTempPath(),
            $"network-test-{Environment.ProcessId}-{Interlocked.Increment(ref made)}"
        );
        return Directory.CreateDirectory(folder).FullName;
    }

    /// <summary>The superuser's connection string to the server itself.</summary>
    internal static Task<string> SuperuserConnection() => server.Value;

    /// <summary>
    /// That of an ordinary role that may create databases, as a restore or a migration into a new one needs.
    /// </summary>
    internal static Task<string> CreatorConnection() => creator.Value;

    /// <summary>The superuser's connection string to the database of another one.</summary>
    internal static async Task<string> AsSuperuser(string connection) =>
        ConnectionTo(new NpgsqlConnectionStringBuilder(connection).Database!, await server.Value);

    internal static string RoleOf(string connection) => new NpgsqlConnectionStringBuilder(connection).Username!;

    internal static async Task Administer(string connection, string sql)
    {
        await using var source = NpgsqlDataSource.Create(
            new NpgsqlConnectionStringBuilder(connection) { Pooling = false }
        );
        await using var command = source.CreateCommand(sql);
        await command.ExecuteNonQueryAsync();
    }

    private static async Task<FreshDatabase> Make(DatabaseKind kind, Func<Task<string>> model)
    {
        var folder = CreateFolder();
        if (kind == DatabaseKind.Sqlite)
        {
            return new(kind, folder, connection: null, server: null);
        }

        var name = $"test_{Environment.ProcessId}_{Interlocked.Increment(ref made)}";
        await Administer(
            await server.Value,
            $"CREATE DATABASE {name} OWNER {RoleOf(await owner.Value)} TEMPLATE {await model()} STRATEGY {copyStrategy}"
        );
        return new(kind, folder, ConnectionTo(name, await owner.Value), await server.Value);
    }

    private static string ConnectionTo(string name, string connection) =>
        new NpgsqlConnectionStringBuilder(connection) { Database = name, IncludeErrorDetail = true }.ToString();

    private static async Task<string> MakeRole(string rights)
    {
        NpgsqlConnectionStringBuilder role = new(await server.Value)
        {
            Username = $"test_{Guid.NewGuid():N}",
            Password = $"{Guid.NewGuid():N}",
        };
        role.Database ??= "postgres";
        await Administer(await server.Value, $"CREATE ROLE {role.Username} LOGIN {rights} PASSWORD '{role.Password}'");
        if (Given is not null)
        {
            cleanups.Push(() => Administer(Given, $"DROP ROLE {role.Username}"));
        }

        return role.ToString();
    }

    /// <summary>The last one runs first, so that databases go before their owner.</summary>
    private static ConcurrentStack<Func<Task>> RunAtExit()
    {
        ConcurrentStack<Func<Task>> steps = new();
        AppDomain.CurrentDomain.ProcessExit += (_, _) =>
        {
            while (steps.TryPop(out var step))
            {
                step().ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing).GetAwaiter().GetResult();
            }
        };
        return steps;
    }

    private static DatabaseKind? KindIn(string variable) =>
        Environment.GetEnvironmentVariable(variable) is [_, ..] name
            ? Enum.Parse<DatabaseKind>(name, ignoreCase: true)
            : null;

    private static async Task<string> FindServer() => Given ?? await PostgresServer.Start(CreateFolder());

    /// <summary>A file with the schema, to be copied.</summary>
    private static async Task<string> MakeSqliteTemplate()
    {
        var folder = CreateFolder();
        await using (var database = OpenStorage.Connect(new StorageOptions { DataFolder = folder }))
        {
            await new Migrations(
                database,
                MigrationScript.LoadEmbedded(database.Dialect),
                TestClock.Provider
            ).ApplyMissing();
        }

        var made = Path.Combine(folder, DataFiles.Sqlite);
        return File.Exists($"{made}-wal")
            ? throw new InvalidOperationException("The template still has a write-ahead log.")
            : made;
    }

    /// <summary>
    /// A database with the schema, which PostgreSQL copies much faster than it would run the scripts.
    /// </summary>
    private static async Task<string> MakeTemplate()
    {
        var name = $"test_template_{Environment.ProcessId}";
        await Administer(
            await server.Value,
            $"CREATE DATABASE {name} OWNER {RoleOf(await owner.Value)} TEMPLATE template0"
        );
        var options = new StorageOptions
        {
            PostgresConnectionString = new NpgsqlConnectionStringBuilder(await owner.Value)
            {
                Database = name,
                Pooling = false,
            }.ToString(),
            DataFolder = Path.GetTempPath(),
        };
        await using var database = OpenStorage.Connect(options);
        await new Migrations(database, MigrationScript.LoadEmbedded("postgres"), TestClock.Provider).ApplyMissing();
        if (Given is not null)
        {
            cleanups.Push(() => Administer(Given, $"DROP DATABASE IF EXISTS {name}"));
        }

        return name;
    }
}

/// <summary>A database of one test. It goes when the test is done.</summary>
internal sealed class FreshDatabase(DatabaseKind kind, string folder, string? connection, string? server)
    : IAsyncDisposable
{
    public DatabaseKind Kind => kind;

    public string Folder => folder;

    /// <summary>Options that lead to it. The key is the same for all, so that two processes can share it.</summary>
    public StorageOptions Options { get; init; } =
        Databases.WithLongLimits(
            new()
            {
                PostgresConnectionString = connection,
                DataFolder = folder,
                JournalKey = "00112233445566778899aabbccddeeff00112233445566778899aabbccddeeff",
            }
        );

    /// <summary>
    /// Ends when nothing waits to be told. What a process that is killed before leaves untold, the next one tells as it
    /// starts: one that is to die of a request would die of that.
    /// </summary>
    public async Task WaitForEmptyOutbox()
    {
        using CancellationTokenSource timeout = new(TimeSpan.FromMinutes(3)); // the courier comes each minute to what could not be told
        await using var database = OpenStorage.Connect(Options);
        while (
            (
                await database.Read(
                    Statement.Of($"SELECT count(*) AS number FROM untold"),
                    row => row.Long("number"),
                    timeout.Token
                )
            )[0] > 0
        )
        {
            await Task.Delay(50, timeout.Token);
        }
    }

    public async ValueTask DisposeAsync()
    {
        if (server is not null)
        {
            await Databases.Administer(
                server,
                $"DROP DATABASE {new NpgsqlConnectionStringBuilder(connection).Database} WITH (FORCE)"
            );
        }

        Directory.Delete(folder, recursive: true);
    }
}
