using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Networks;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Tests.Silo;

/// <summary>
/// Joining a network, and a page of it, read the same however many belong to it. That each query goes along an index is
/// looked at in <see cref="WhatListsRead"/>.
/// </summary>
[Trait("Size", "long")]
public sealed class WhatJoiningReads
{
    private const int Many = 10_000;

    private static readonly CancellationToken none = CancellationToken.None;

    [Theory, OnDatabases]
    public async Task joining_a_network_reads_the_same_rows_with_ten_or_ten_thousand_members(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        Counted counted = new();
        await using var silo = await SiloHost.StartQuietly(
            database,
            services => counted.StandBefore(services),
            SiloHost.DemoFile
        );
        foreach (var id in new[] { "few", "many" })
        {
            NetworkProfile profile = new(NetworkKind.Regional, id, [], null, null);
            await silo.Grains.Network(new(id)).SaveProfile(new(Caller.System, id, ""), profile, none).Succeeds();
        }

        await Fill(silo.Get<IDatabase>());
        await Join(silo.Grains, new("recoverynettverk-midt")); // what is read once for each organisation has been read by then

        var few = await counted.Of(() => Join(silo.Grains, new("few")));
        var many = await counted.Of(() => Join(silo.Grains, new("many")));

        Assert.Equal(few, many);
        Assert.InRange(few.Sum(it => it.Rows), 20, 80);
    }

    /// <summary>Everything that belongs to joining, and what whoever joined looks at.</summary>
    private static async Task Join(IGrainFactory grains, NetworkId network)
    {
        Caller Leader(string of) => TestCaller.Leader(new OrganisationId(of));
        Command By(Caller by, string what) => new(by, $"{network}/{what}", "");
        var sync = By(Caller.System, "sync");
        await grains
            .MembershipSync(network, sync)
            .SyncMembers(sync, [new(new("sagatun"), "coordinator", null)], none)
            .Succeeds();
        await grains
            .Membership(network, new("usn"))
            .InviteOrganisation(By(Leader("sagatun"), "invite"), "member", none)
            .Succeeds();
        await grains.Membership(network, new("usn")).Accept(By(Leader("usn"), "accept"), null, none).Succeeds();
        await grains
            .Membership(network, new("a-larm"))
            .ApplyForMembership(By(Leader("a-larm"), "apply"), "member", none)
            .Succeeds();
        await grains.Membership(network, new("a-larm")).Accept(By(Leader("sagatun"), "agree"), null, none).Succeeds();
        Assert.True((await grains.NetworkQueries.ListStandings([network], new("usn"), none))[0].IsMember);
        if (network.Value is "few" or "many")
        {
            Assert.Equal(
                5,
                (
                    await grains.NetworkQueries.ListMembershipsOfNetwork(
                        network,
                        new(MembershipState.Active, null),
                        "m00002",
                        5,
                        none
                    )
                ).Length
            );
            Assert.Equal(5, (await grains.NetworkQueries.ListParticipants(network, "m00002", 5, none)).Length);
            Assert.Equal(3, (await grains.NetworkQueries.GetStatistics(network, none)).Roles.Values.Sum());
        }
    }

    private static async Task Fill(IDatabase database)
    {
        const string Membership =
            """{"state":"active","role":"member","since":"2020-01-01","periods":[{"since":"2020-01-01"}],"tookPartAs":"member"}""";
        foreach (var some in Enumerable.Range(1, Many).Chunk(500))
        {
            await database.RunInTransaction(async session =>
            {
                await session.Execute([
                    .. some.SelectMany(i =>
                        (Statement[])
                            [
                                Statement.Of(
                                    $"INSERT INTO member_row (id, version, kind, profile) VALUES ({$"m{i:d5}"}, 1, 'ngo', {"""{"kind":"ngo","name":"N"}"""})"
                                ),
                                .. (i <= 10 ? new[] { "few", "many" } : ["many"]).Select(network =>
                                    Statement.Of(
                                        $"INSERT INTO membership_row (network, member, version, role, state, took_part, membership) VALUES ({network}, {$"m{i:d5}"}, 1, 'member', 'active', {true}, {Membership})"
                                    )
                                ),
                            ]
                    ),
                ]);
                await session.Commit();
                return true;
            });
        }
    }

    /// <summary>Stands before the read model, and counts the rows of each query.</summary>
    private sealed class Counted : IReadModel
    {
        private readonly Lock _lock = new();
        private IReadModel? _behind;
        private List<(string Sql, int Rows)> _notes = [];

        public void StandBefore(IServiceCollection services)
        {
            var usual = services.Single(it => it.ServiceType == typeof(IReadModel)).ImplementationType!;
            services.Replace(
                ServiceDescriptor.Singleton<IReadModel>(provider =>
                {
                    _behind = (IReadModel)ActivatorUtilities.CreateInstance(provider, usual);
                    return this;
                })
            );
        }

        public async Task<IReadOnlyList<(string Sql, int Rows)>> Of(Func<Task> ask)
        {
            _notes = [];
            await ask();
            return [.. _notes.Order()];
        }

        public Task<ImmutableArray<T>> Query<T>(
            FormattableString sql,
            Func<IRow, T> view,
            CancellationToken cancellation
        ) => Query(Statement.Of(sql), view, cancellation);

        public async Task<ImmutableArray<T>> Query<T>(
            Statement statement,
            Func<IRow, T> view,
            CancellationToken cancellation
        )
        {
            var rows = await _behind!.Query(statement, view, cancellation);
            lock (_lock)
            {
                _notes.Add((statement.Sql, rows.Length));
            }

            return rows;
        }
    }
}
