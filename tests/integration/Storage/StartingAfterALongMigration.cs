using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;

namespace NetworkBackend.Tests.Storage;

/// <summary>Orleans gives a silo five minutes to join, counted from the creation of its services.</summary>
public class StartingAfterALongMigration
{
    [Fact]
    public async Task hosted_services_are_created_only_when_the_database_is_ready()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        var wasReady = false;
        var builder = Host.CreateEmptyApplicationBuilder(settings: null);
        builder.Services.AddSingleton<IHostedService>(services =>
        {
            wasReady = services.GetRequiredService<StorageStart>().WhenReady.IsCompleted;
            throw new NotSupportedException("The test needs no running silo.");
        });
        builder.AddNetworkSilo(new() { DataFolder = database.Folder });
        using var host = builder.Build();

        await Assert.ThrowsAsync<NotSupportedException>(() =>
            NetworkSilo.PrepareAndRunHost(host, _ => { }, (_, _) => { })
        );

        Assert.True(wasReady);
    }
}
