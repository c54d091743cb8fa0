using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Persons;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Tests.Silo;

[Trait("Size", "rest")]
public sealed class ErasingPeople
{
    private static readonly PersonId person = new("per-aaaaaaaaaaaa");
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly PersonDetails details = new("Karianne Nordmann", "karianne@senteret.example");
    private static readonly string digest = Convert.ToHexStringLower(
        SHA256.HashData(Encoding.UTF8.GetBytes($"{details.Name} {details.Email}"))
    );

    [Theory, OnDatabases]
    public async Task erasing_a_person_leaves_no_trace_in_any_table_and_the_hash_chain_intact(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        var grain = silo.Grains.Person(person);
        await grain.Register(new(Caller.System, "register", digest), details, CancellationToken.None).Succeeds();
        await grain.GrantRole(new(Caller.System, "grant", ""), kbt, Role.Editor, CancellationToken.None).Succeeds();
        Assert.Equal(["command", "person"], await Traces(silo));

        Assert.Null((await grain.Erase(new(Caller.System, "erase", "e"), CancellationToken.None)).Value!.Details);
        Assert.Empty(await Traces(silo));
        Assert.Null((await silo.Get<JournalVerifier>().Verify(CancellationToken.None)).Break);
        Assert.True((await grain.Erase(new(Caller.System, "erase", "e"), CancellationToken.None)).Replayed);
    }

    /// <summary>The tables that say who it is, or have a digest that could be compared with who it might be.</summary>
    private static Task<IReadOnlyList<string>> Traces(SiloHost silo) =>
        EveryTable.FindContaining(silo.Get<IDatabase>(), "Karianne", "Nordmann", "senteret.example", digest);
}
