using System.Collections.Concurrent;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using NetworkBackend.Activities;
using NetworkBackend.Api.Start.Warming;
using NetworkBackend.Centres;
using NetworkBackend.Consultations;
using NetworkBackend.Notifications;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Tests.Start;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Gateway;

[Trait("Size", "long")]
public class WarmingUp
{
    [Fact]
    public async Task the_pages_of_the_site_and_the_desk_change_no_table()
    {
        DemoGateway gateway = new();
        await gateway.InitializeAsync();
        try
        {
            var database = gateway.Services.GetRequiredService<IDatabase>();
            var pages = ActivatorUtilities.CreateInstance<PageWarmUp>(gateway.Services);
            await gateway.Services.GetRequiredService<IGrainFactory>().VenueChangeRelay.RelayPendingChanges(default);
            var before = await ReadTablesAtRest(database);
            gateway.CalledInterfaces.Clear();

            foreach (var step in pages.Steps)
            {
                await step(default);
            }

            var after = await ReadTablesAtRest(database);
            Assert.Empty(after.Except(before).Select(it => it.Key));
            Assert.Contains(typeof(INotificationSettings), gateway.CalledInterfaces);
            Assert.Contains(gateway.CalledInterfaces, it => it.IsAssignableFrom(typeof(IActivityGrain)));
            Assert.Contains(gateway.CalledInterfaces, it => it.IsAssignableFrom(typeof(IConsultationGrain)));
        }
        finally
        {
            await gateway.DisposeAsync();
        }
    }

    [Fact]
    public async Task a_hanging_warm_up_delays_neither_readiness_nor_the_stop()
    {
        InterruptedGateway gateway = new(new TaskCompletionSource().Task);
        await gateway.InitializeAsync();
        var warmUp = gateway.WarmUpTask;
        try
        {
            await Tests.Waiting.Until(() => gateway.Interruptions > 0);

            await gateway.Public.Get("/health/ready").IsStatus(200);
            Assert.False(warmUp.IsCompleted);
        }
        finally
        {
            await gateway.DisposeAsync();
        }

        Assert.True(warmUp.IsCompletedSuccessfully);
    }

    [Fact]
    public async Task a_failed_page_stops_neither_the_warm_up_nor_the_server()
    {
        InterruptedGateway gateway = new(Task.FromException(new InvalidOperationException("A page has a bug.")));
        await gateway.InitializeAsync();
        try
        {
            await gateway.WarmUpTask;

            // The second is the desk of a centre, which follows its public page.
            Assert.Equal(2, gateway.Interruptions);
            await gateway.Public.Get("/health/ready").IsStatus(200);
        }
        finally
        {
            await gateway.DisposeAsync();
        }
    }

    [Fact]
    public async Task an_empty_server_finishes_its_warm_up()
    {
        await using var database = await Databases.CreateEmpty(DatabaseKind.Sqlite);
        await using var server = await Server.StartOn(database, Server.WithWarmUp, "--log-level", "information");

        await Tests.Waiting.Until(() => server.Errors.Contains("The warm-up has finished", StringComparison.Ordinal));

        Assert.DoesNotContain("the warm-up failed", server.Errors, StringComparison.Ordinal);
    }

    /// <summary>The rows of each table as text, once the work that follows the loading of the demo has ended.</summary>
    private static async Task<Dictionary<string, string>> ReadTablesAtRest(IDatabase database)
    {
        Dictionary<string, string> tables = [];
        await Tests.Waiting.Until(async () =>
        {
            var earlier = tables;
            tables = await ReadTables(database);
            return tables["untold"].Length == 0 && !tables.Except(earlier).Any();
        });
        return tables;
    }

    private static async Task<Dictionary<string, string>> ReadTables(IDatabase database)
    {
        Dictionary<string, string> tables = [];
        foreach (var table in await Tables.ListNames(database, default))
        {
            Statement query = new($"SELECT * FROM {table}", []);
            var rows = await database.Read(query, row => JsonSerializer.Serialize(row.Values()), default);
            tables[table] = string.Join('\n', rows.Order(StringComparer.Ordinal));
        }

        return tables;
    }

    /// <summary>Has the demo network, and a clock that stands still, so that nothing becomes due.</summary>
    private sealed class DemoGateway : RunningGateway, IOutgoingGrainCallFilter
    {
        public ConcurrentBag<Type> CalledInterfaces { get; } = [];

        internal override string DemoFile => SiloHost.WholeDemoFile;

        public Task Invoke(IOutgoingGrainCallContext context)
        {
            CalledInterfaces.Add(context.InterfaceMethod.DeclaringType!);
            return context.Invoke();
        }

        protected override SiloSettings Settings(SiloSettings usual) => usual with { IsOffline = true };

        protected override void Add(IServiceCollection services)
        {
            new SetClock(TestClock.OrdinaryDay).Set(services);
            services.AddSingleton<IOutgoingGrainCallFilter>(this);
        }
    }

    /// <summary>Awaits a task in place of the call for a single centre, which only the warm-up makes.</summary>
    private sealed class InterruptedGateway(Task interruption) : RunningGateway, IOutgoingGrainCallFilter
    {
        public int Interruptions { get; private set; }

        public Task WarmUpTask => Services.GetServices<IHostedService>().OfType<WarmUp>().Single().ExecuteTask!;

        public Task Invoke(IOutgoingGrainCallContext context)
        {
            var listsCentres = context.InterfaceMethod.Name == nameof(ICentreQueries.ListForDisplay);
            if (!listsCentres || context.Request.GetArgument(1) is not 1)
            {
                return context.Invoke();
            }

            Interruptions++;
            return interruption;
        }

        protected override void Add(IServiceCollection services)
        {
            WarmUp.AddTo(services);
            services.AddSingleton<IOutgoingGrainCallFilter>(this);
        }
    }
}
