using NetworkBackend.Shared.Journals;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Bench;

/// <summary>Creates the storage without a host.</summary>
internal static class Store
{
    public static IServiceCollection Services(string folder, string database) =>
        new ServiceCollection()
            .AddLogging()
            .AddNetworkStorage(
                new() { DataFolder = folder, PostgresConnectionString = database is "sqlite" ? null : database }
            )
            .AddNetworkGrains();

    public static async Task<ServiceProvider> Open(string folder, string database)
    {
        var provider = Services(folder, database).BuildServiceProvider();
        await provider.GetRequiredService<StorageStart>().Prepare(CancellationToken.None);
        return provider;
    }

    public static void EnsureAppended(AppendResult result)
    {
        if (result is not AppendResult.Appended)
        {
            throw new InvalidOperationException($"not appended: {result}");
        }
    }
}
