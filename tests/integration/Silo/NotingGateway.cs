using System.Collections.Concurrent;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Api;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Tests.Silo;

/// <summary>A gateway that notes the queries to its read model, also those of its background work.</summary>
internal sealed class NotingGateway(FreshDatabase database) : RunningGateway
{
    public ConcurrentQueue<Statement> Queries { get; } = [];

    internal override GatewayOptions Options => base.Options with { ReadsPerMinute = 0, WritesPerMinute = 0 };

    protected override SiloSettings Settings(SiloSettings usual) =>
        usual with
        {
            PostgresConnectionString = database.Options.PostgresConnectionString,
        };

    protected override void Add(IServiceCollection services) =>
        services.Replace(
            ServiceDescriptor.Singleton<IReadModel>(it => new Noting(new(it.GetRequiredService<IDatabase>()), Queries))
        );

    private sealed class Noting(ReadModel behind, ConcurrentQueue<Statement> queries) : IReadModel
    {
        public Task<ImmutableArray<T>> Query<T>(
            FormattableString sql,
            Func<IRow, T> view,
            CancellationToken cancellation
        ) => Query(Statement.Of(sql), view, cancellation);

        public Task<ImmutableArray<T>> Query<T>(Statement statement, Func<IRow, T> view, CancellationToken cancellation)
        {
            queries.Enqueue(statement);
            return behind.Query(statement, view, cancellation);
        }
    }
}
