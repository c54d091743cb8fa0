using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Changes;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Tests.Site;

/// <summary>
/// The demo network, with a read model that notes the statements of marked calls. Timers and other tests do not have
/// the mark.
/// </summary>
public sealed class CountingGateway : RunningGateway
{
    private const string Mark = "counted";

    private readonly ConcurrentQueue<string> _statements = [];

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

        _statements.Clear();
        RequestContext.Set(Mark, true);
        var site = Services.GetRequiredService<Web.Site>();
        await site.RenderPage(path, new PageQuery(), "http://localhost", Clock.Now, default).Succeeds();
        return [.. _statements];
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
                _statements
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
    private readonly PublicVersion _version = new(Guid.NewGuid(), Position: 7);

    /// <summary>One more asks whether an earlier site had this host.</summary>
    [Fact]
    public async Task the_front_page_needs_at_most_eight_sql_statements()
    {
        var statements = await gateway.StatementsOf("/");
        Assert.True(statements.Length is > 0 and <= 8, string.Join("\n\n", statements));
    }

    [Theory]
    [InlineData("/")]
    [InlineData("/sentre/sagatun")]
    [InlineData("/tilbud")]
    [InlineData("/om")]
    public async Task pages_do_not_query_the_centre_table_while_no_centre_changes(string path) =>
        Assert.DoesNotContain(await gateway.StatementsOf(path), it =>
            it.Contains("centre_row", StringComparison.Ordinal)
        );

    [Theory]
    [InlineData("/")]
    [InlineData("/sentre/sagatun")]
    [InlineData("/tilbud")]
    [InlineData("/nyheter")]
    public async Task a_second_page_at_the_same_public_version_does_not_query_for_changes(string path)
    {
        await gateway.Render("/sentre", _version);
        Assert.DoesNotContain(await gateway.Render(path, _version), AsksForChanges);
    }

    [Fact]
    public async Task names_and_agenda_are_queried_again_at_another_version_or_after_a_second()
    {
        PublicVersion?[] others = [_version with { Position = 8 }, _version with { Activation = Guid.NewGuid() }, null];
        foreach (var other in others)
        {
            await gateway.Render("/sentre", _version);
            Assert.Equal(2, (await gateway.Render("/sentre", other)).Count(AsksForChanges));
        }

        gateway.Clock.Now += TimeSpan.FromSeconds(1);
        Assert.Equal(2, (await gateway.Render("/sentre", _version)).Count(AsksForChanges));
    }

    [Fact]
    public async Task the_public_version_is_passed_to_query_grains_but_not_to_the_centre_grain()
    {
        await gateway.Render("/sentre/sagatun", _version);

        Assert.Contains(("IOpeningHoursQueries", true), gateway.Calls);
        Assert.False(Assert.Single(gateway.Calls.Distinct(), it => it.Grain == "ICentreGrain").HasVersion);
    }

    [Fact]
    public async Task an_update_page_needs_two_statements_and_no_call_to_the_update_grain()
    {
        var update = await RunningGateway.PublishUpdate(await gateway.IssueKeyFor("sagatun", "editor"), "sagatun");
        await gateway.Render("/sentre", _version);
        gateway.Calls.Clear();

        var statements = await gateway.Render($"/nyheter/{update.Text("id")}", _version);

        Assert.Equal(2, statements.Length);
        Assert.DoesNotContain(gateway.Calls, it => it.Grain == "IUpdateGrain");
    }

    private static bool AsksForChanges(string sql) => sql.Contains("FROM change ", StringComparison.Ordinal);
}
