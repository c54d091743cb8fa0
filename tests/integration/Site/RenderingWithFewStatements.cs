using System.Collections.Concurrent;
using System.Collections.Immutable;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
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

    /// <summary>The statements of rendering a page for the second time.</summary>
    internal async Task<string[]> StatementsOf(string path)
    {
        var site = Services.GetRequiredService<Web.Site>();
        Assert.True((await site.Page(path, new PageQuery(), "http://localhost", TestClock.Now, CancellationToken.None)).Succeeded);
        statements.Clear();
        RequestContext.Set(Mark, true);
        await site.Page(path, new PageQuery(), "http://localhost", TestClock.Now, CancellationToken.None);
        return [.. statements];
    }

    protected override void Add(IServiceCollection services)
    {
        var usual = services.Single(it => it.ServiceType == typeof(IReadModel)).ImplementationType!;
        services.Replace(ServiceDescriptor.Singleton<IReadModel>(it => new Counting((IReadModel)ActivatorUtilities.CreateInstance(it, usual), statements)));
    }

    private sealed class Counting(IReadModel behind, ConcurrentQueue<string> statements) : IReadModel
    {
        public Task<ImmutableArray<T>> Query<T>(FormattableString sql, Func<IRow, T> view, CancellationToken cancellation) =>
            Query(Statement.Of(sql), view, cancellation);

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
        Assert.DoesNotContain(await gateway.StatementsOf(path), it => it.Contains("centre_row", StringComparison.Ordinal));
}
