using NetworkBackend.Keys;
using NetworkBackend.Silo.Demo;
using NetworkBackend.Tests.Silo;

namespace NetworkBackend.Tests.Demo;

[Trait("Size", "long")]
public sealed class MakingTheDemoLink
{
    private static readonly CancellationToken none = CancellationToken.None;

    [Theory, OnDatabases]
    public async Task an_existing_database_gets_no_demo_link_even_with_the_demo_leaders_id(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database, SiloHost.WholeDemoFile);
        var person = silo.Grains.Person(DemoLeader.LeaderId);
        await person.Register(ByOperator("register"), new("Eksempelleder", null), none).Succeeds();
        await person.GrantRole(ByOperator("grant"), new("eksempel-mjosa"), Role.Leader, none).Succeeds();

        Assert.Null(await silo.Get<DemoLeader>().IssueSignInLink(none));
    }

    [Theory, OnDatabases]
    public async Task the_demo_link_covers_only_the_demo_roles_that_are_unchanged(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        await silo.Get<DemoNetwork>().Load(SiloHost.WholeDemoFile, none);
        var events = await Events(silo);
        await silo.Get<DemoNetwork>().Load(SiloHost.WholeDemoFile, none); // as after an interrupted start
        Assert.Equal(events, await Events(silo));

        var person = silo.Grains.Person(DemoLeader.LeaderId);
        await person.GrantRole(ByOperator("real"), new("sagatun"), Role.Leader, none).Succeeds();
        await person.GrantRole(ByOperator("lower"), new("eksempel-midt"), Role.Editor, none).Succeeds();
        await person.RevokeRole(ByOperator("revoke"), new("eksempel-fjell"), none).Succeeds();
        var codes = SignInChain.From((await silo.Get<DemoLeader>().IssueSignInLink(none))!).Take(4);
        var targets = await Task.WhenAll(
            codes.Select(it => silo.Grains.ApiKey(KeyId.In(it)!.Value).GetSignInLinkTarget(it, none))
        );
        var centres = targets[..3].Select(it => $"{it.Value?.Organisation}");
        Assert.Equal(["eksempel-mjosa", "eksempel-lagen", "eksempel-kommune"], centres);
        Assert.False(targets[3].Succeeded);

        await person.Erase(ByOperator("erase"), none).Succeeds();
        Assert.Null(await silo.Get<DemoLeader>().IssueSignInLink(none));
    }

    private static Command ByOperator(string id) => new(Caller.System, id, "");

    private static async Task<long> Events(SiloHost silo) =>
        (
            await silo.Get<IReadModel>()
                .Query(
                    $"SELECT COUNT(*) AS events FROM journal WHERE command LIKE {"demo:%"}",
                    row => row.Long("events"),
                    none
                )
        ).Single();
}
