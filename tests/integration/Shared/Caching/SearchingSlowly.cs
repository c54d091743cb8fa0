using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api;
using NetworkBackend.Api.Caching;
using NetworkBackend.Silo.Hosting;
using Npgsql;

namespace NetworkBackend.Tests.Caching;

[Trait("Size", "long")]
public class SearchingSlowly
{
    private const int Connections = 4;
    private const int Readers = 20;

    private static readonly string[] searched =
    [
        "/sok",
        "/nn/sok",
        "/v1/search",
        "/v1/agenda",
        "/feeds/activities.rss",
    ];
    private static readonly string[] others = ["/", "/nyheter", "/sentre", "/feeds/all.rss", "/v1/updates"];

    [PostgresFact]
    public async Task slow_searches_leave_render_slots_and_connections_for_other_readers()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        SmallGateway gateway = new(database);
        try
        {
            await gateway.InitializeAsync();
            await using var source = NpgsqlDataSource.Create(database.Options.PostgresConnectionString!);
            await using var connection = await source.OpenConnectionAsync();
            await ReadBesideSearches(gateway, connection);
        }
        finally
        {
            await gateway.DisposeAsync();
        }
    }

    private static async Task ReadBesideSearches(RunningGateway gateway, NpgsqlConnection connection)
    {
        await using var transaction = await connection.BeginTransactionAsync();
        await using NpgsqlCommand hold = new("LOCK search_document", connection);
        await using NpgsqlCommand blocked = new(
            "SELECT count(*) FROM pg_locks WHERE NOT granted AND pg_backend_pid() = ANY (pg_blocking_pids(pid))",
            connection
        );
        await hold.ExecuteNonQueryAsync();

        var searches = searched
            .SelectMany(path =>
                Enumerable
                    .Range(1, Readers)
                    .Select(reader =>
                        gateway.Public.Get($"{path}?q=kaffe{reader}", ("X-Forwarded-For", $"192.0.2.{reader}"))
                    )
            )
            .ToArray();
        var slots = gateway.Services.GetRequiredService<RenderLimiter>().LimiterFor(OutputSize.Page, isSearch: true)!;

        // On a stalled machine, searches give up meanwhile.
        await Waiting.Until(async () =>
        {
            var waiting = (long)(await blocked.ExecuteScalarAsync())!;
            return (slots.ClientCount == Readers && waiting >= Connections / 2) || searches.Any(it => it.IsCompleted);
        });

        foreach (var path in others)
        {
            await gateway.Public.Get(path).IsStatus(200);
        }

        Assert.InRange((long)(await blocked.ExecuteScalarAsync())!, 0, Connections / 2);
        await transaction.RollbackAsync();
        Assert.All(await Task.WhenAll(searches), it => Assert.True(it.Status is 200 or 503, $"{it.Status}"));
        await gateway.Public.Get("/sok?q=kaffe").IsStatus(200);
    }

    private sealed class SmallGateway(FreshDatabase database) : RunningGateway
    {
        internal override GatewayOptions Options => base.Options with { TrustedProxies = ["127.0.0.0/8"] };

        protected override SiloSettings Settings(SiloSettings usual) =>
            usual with
            {
                PostgresConnectionString =
                    $"{database.Options.PostgresConnectionString};Maximum Pool Size={Connections}",
            };
    }
}
