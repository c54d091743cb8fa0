using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Changes;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Tests.Gateway.Running;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Site;

/// <summary>The demo network, with a read model that notes the statements of marked calls. Timers and other tests do not have the mark.</summary>
public sealed class CountingGateway : RunningGateway
{
    private const string Mark = "counted";

    private readonly ConcurrentQueue<string> statements = [];

    internal override string? DemoFile => SiloHost.DemoFile;

    internal SetClock Clock { get; } = new(TestClock.Now);

    /// <summary>The statements of rendering a page for the second time.</summary>
    internal async Task<string[]> StatementsOf(string path)
    {
        await Render(path, version: null);
        return await Render(path, version: null);
    }

    /// <summary>Renders a page as a gateway with this version does, and returns the statements.</summary>
    internal async Task<string[]> Render(string path, PublicVersion? version)
    {
        if (version is not null)
        {
            VersionCheck.ReadAt(version);
        }

        statements.Clear();
        RequestContext.Set(Mark, true);
        var site = Services.GetRequiredService<Web.Site>();
        Assert.True((await site.RenderPage(path, new PageQuery(), "http://localhost", Clock.Now, default)).Succeeded);
        return [.. statements];
    }

    /// <summary>The grain interfaces that marked calls reached, and whether a version came along.</summary>
    internal ConcurrentQueue<(string Grain, bool HasVersion)> Calls { get; } = [];

    protected override void Add(IServiceCollection services)
    {
        Clock.Set(services);
        services.AddSingleton<IIncomingGrainCallFilter>(new CallRecorder(this));
        var usual = services.Single(it => it.ServiceType == typeof(IReadModel)).ImplementationType!;
        services.Replace(
            ServiceDescriptor.Singleton<IReadModel>(provider => new Counting(
                (IReadModel)ActivatorUtilities.CreateInstance(provider, usual),
                statements
            ))
        );
    }

    private sealed class CallRecorder(CountingGateway gateway) : IIncomingGrainCallFilter
    {
        public Task Invoke(IIncomingGrainCallContext context)
        {
            if (RequestContext.Get(Mark) is not null)
            {
                gateway.Calls.Enqueue((context.InterfaceName.Split('.')[^1], VersionCheck.Begin(default) is not null));
            }

            return context.Invoke();
        }
    }

    private sealed class Counting(IReadModel behind, ConcurrentQueue<string> statements) : IReadModel
    {
        public Task<ImmutableArray<T>> Query<T>(
            FormattableString sql,
            Func<IRow, T> view,
            CancellationToken cancellation
        ) => Query(Statement.Of(sql), view, cancellation);

        public Task<ImmutableArray<T>> Query<T>(Statement statement, Func<IRow, T> view, CancellationToken cancellation)
        {
            if (RequestContext.Get(Mark) is not null)
            {
                statements.Enqueue(statement.Sql);
            }

            return behind.Query(statement, view, cancellation);
        }
    }
}

public class RenderingWithFewStatements(CountingGateway gateway) : IClassFixture<CountingGateway>
{
    private readonly PublicVersion version = new(Guid.NewGuid(), Position: 7);

    /// <summary>One more asks whether an earlier site had this host.</summary>
    [Fact]
    public async Task holds_for_the_front_page()
    {
        var statements = await gateway.StatementsOf("/");
        Assert.True(statements.Length is > 0 and <= 8, string.Join("\n\n", statements));
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/sentre/sagatun")]
    [InlineData("/tilbud")]
    [InlineData("/om")]
    public async Task reads_no_list_of_centres_while_none_changes(string path) =>
        Assert.DoesNotContain(await gateway.StatementsOf(path), it =>
            it.Contains("centre_row", StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("/")]
    [InlineData("/sentre/sagatun")]
    [InlineData("/tilbud")]
    [InlineData("/nyheter")]
    public async Task asks_for_no_changes_after_another_page_of_its_version(string path)
    {
        await gateway.Render("/sentre", version);
        Assert.DoesNotContain(await gateway.Render(path, version), AsksForChanges);
    }

    [Fact]
    public async Task asks_again_for_names_and_agenda_whenever_they_can_have_changed()
    {
        PublicVersion?[] others = [version with { Position = 8 }, version with { Activation = Guid.NewGuid() }, null];
        foreach (var other in others)
        {
            await gateway.Render("/sentre", version);
            Assert.Equal(2, (await gateway.Render("/sentre", other)).Count(AsksForChanges));
        }

        gateway.Clock.Now += TimeSpan.FromSeconds(1);
        Assert.Equal(2, (await gateway.Render("/sentre", version)).Count(AsksForChanges));
    }

    [Fact]
    public async Task gives_its_version_to_no_grain_that_writes()
    {
        await gateway.Render("/sentre/sagatun", version);

        Assert.Contains(("IDoorQueries", true), gateway.Calls);
        Assert.False(Assert.Single(gateway.Calls.Distinct(), it => it.Grain == "ICentreGrain").HasVersion);
    }

    [Fact]
    public async Task shows_an_update_without_its_grain()
    {
        var update = await RunningGateway.Published(await gateway.KeyFor("sagatun", "editor"), "sagatun");
        await gateway.Render("/sentre", version);
        gateway.Calls.Clear();

        var statements = await gateway.Render($"/nyheter/{update.Text("id")}", version);

        Assert.Equal(2, statements.Length);
        Assert.DoesNotContain(gateway.Calls, it => it.Grain == "IUpdateGrain");
    }

    private static bool AsksForChanges(string sql) => sql.Contains("FROM change ", StringComparison.Ordinal);
}
