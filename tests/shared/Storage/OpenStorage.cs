using System.Collections.Immutable;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;
using NetworkBackend.Callers;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Running;

namespace NetworkBackend.Tests.Storage;

/// <summary>
/// The storage as one process has it. Two of them on one database are two processes, but for their memory.
/// </summary>
internal sealed class OpenStorage : IAsyncDisposable
{
    private static readonly DateTimeOffset noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private readonly ServiceProvider _services;

    private OpenStorage(ServiceProvider services) => _services = services;

    public IEventStore Events => _services.GetRequiredService<IEventStore>();

    public IReadModel Rows => _services.GetRequiredService<IReadModel>();

    public IDatabase Database => _services.GetRequiredService<IDatabase>();

    public T Get<T>()
        where T : notnull => _services.GetRequiredService<T>();

    public static async Task<OpenStorage> Open(FreshDatabase database) => await Open(database.Options);

    public static async Task<OpenStorage> Open(StorageOptions options)
    {
        var services = new ServiceCollection()
            .AddLogging(logging => logging.AddProvider(ServerWarnings.Current))
            .AddSingleton(TestClock.Provider)
            .AddNetworkStorage(options)
            .BuildServiceProvider();
        try
        {
            await services.GetRequiredService<StorageStart>().Prepare(CancellationToken.None);
            return new(services);
        }
        catch
        {
            await services.DisposeAsync();
            throw;
        }
    }

    /// <summary>
    /// Opens several storages on one database, one after another. They share a data folder, where concurrent starts
    /// would write the same files. A real server prevents that by locking its folder.
    /// </summary>
    public static async Task<OpenStorage[]> OpenSeveral(FreshDatabase database, int count)
    {
        var storages = new OpenStorage[count];
        for (var index = 0; index < count; index++)
        {
            storages[index] = await Open(database);
        }

        return storages;
    }

    /// <summary>A database alone, neither prepared nor looked at.</summary>
    public static IDatabase Connect(StorageOptions options) =>
        options.PostgresConnectionString is null
            ? new SqliteDatabase(options, NullLogger<SqliteDatabase>.Instance)
            : new PostgresDatabase(options, NullLogger<PostgresDatabase>.Instance);

    public Task<AppendResult> Append(AppendRequest request) => Events.Append(request, CancellationToken.None);

    public Task<ImmutableArray<RecordedEvent>> Read(string stream, long after = 0, int limit = 1000) =>
        Events.Read(stream, after, limit, CancellationToken.None);

    public Task<JournalVerificationResult> Verify() => Get<JournalVerifier>().Verify(CancellationToken.None);

    /// <summary>The column <c>number</c> of a query.</summary>
    public async Task<IEnumerable<long>> ReadNumbers(string sql) =>
        await Rows.Query(new Statement(sql, []), row => row.Long("number"), CancellationToken.None);

    /// <summary>Runs SQL behind the storage's back.</summary>
    public Task Run(string sql) =>
        Database.RunInTransaction<int>(async session =>
        {
            await session.RunScript(Database.TranslateScript(sql));
            await session.Commit();
            return 0;
        });

    public ValueTask DisposeAsync() => _services.DisposeAsync();

    public static AppendRequest Request(string stream, long expected, params string[] types) =>
        new(
            stream,
            expected,
            [.. types.Select(type => new NewEvent(type, """{"a":1}""", []))],
            [],
            [],
            null,
            null,
            Caller.System,
            noon
        );
}
