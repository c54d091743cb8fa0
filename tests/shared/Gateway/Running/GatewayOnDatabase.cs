using NetworkBackend.Silo.Hosting;
using NetworkBackend.Tests.Storage;

namespace NetworkBackend.Tests.Gateway.Running;

/// <summary>A gateway of its own on a database of its own.</summary>
internal sealed class GatewayOnDatabase(FreshDatabase database) : RunningGateway
{
    /// <summary>Runs a story on the shared gateway, which has SQLite, or else on a new one.</summary>
    public static async Task Run(DatabaseKind kind, RunningGateway shared, Func<RunningGateway, Task> story)
    {
        if (kind == DatabaseKind.Sqlite)
        {
            await story(shared);
            return;
        }

        await using var database = await Databases.CreateWithSchema(kind);
        GatewayOnDatabase own = new(database);
        await own.InitializeAsync();
        try
        {
            await story(own);
        }
        finally
        {
            await own.DisposeAsync();
        }
    }

    protected override SiloSettings Settings(SiloSettings usual) =>
        usual with
        {
            PostgresConnectionString = database.Options.PostgresConnectionString,
        };
}
