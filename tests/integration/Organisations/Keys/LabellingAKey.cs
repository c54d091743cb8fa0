using NetworkBackend.Keys;
using NetworkBackend.Persons;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Keys;

/// <summary>People name people in labels, whatever the documentation says.</summary>
[Trait("Size", "long")]
public class LabellingAKey
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly PersonId person = new("per-aaaaaaaaaaaa");
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly KeyId first = new("key-aaaaaaaaaaaa");
    private static readonly KeyId second = new("key-bbbbbbbbbbbb");

    [Theory, OnDatabases]
    public async Task erasing_a_person_erases_the_labels_of_their_keys(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        await Issue(silo);
        Assert.Equal(["command", "key_label"], await Traces(silo));
        Assert.Equal(["Ragnhilds PC", "Ragnhilds PC"], await Labels(silo));
        Assert.Contains("\"label\":\"Ragnhilds PC\"", await History(silo), StringComparison.Ordinal);

        await silo.Grains.Person(person).Erase(new(Caller.System, "erase", "e"), none).Succeeds();

        Assert.Empty(await Traces(silo));
        Assert.Equal(["", ""], await Labels(silo));
        Assert.DoesNotContain("Ragnhild", await History(silo), StringComparison.Ordinal);
    }

    /// <summary>Nothing of it is in the event log, so the rebuilt rows rest on the labels beside it.</summary>
    [Theory, OnDatabases]
    public async Task key_labels_survive_a_rebuild_of_the_read_model(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        await Issue(silo);

        await silo.Get<ReadModelRebuild>().Rebuild(none);

        Assert.Equal(["Ragnhilds PC", "Ragnhilds PC"], await Labels(silo));
    }

    /// <summary>A key of the person, and the one that it was rotated to.</summary>
    private static async Task Issue(SiloHost silo)
    {
        await silo
            .Grains.Person(person)
            .Register(new(Caller.System, "register", ""), new("Kari", null), none)
            .Succeeds();
        await silo.Grains.Person(person).GrantRole(new(Caller.System, "grant", ""), kbt, Role.Editor, none).Succeeds();
        KeyRequest request = new("Ragnhilds PC", kbt, Role.Editor, person, [], null);
        var issued = await silo
            .Grains.ApiKey(first)
            .Issue(new(Caller.System, "issue", "digest of Ragnhilds PC"), request, none);
        Assert.Equal("Ragnhilds PC", issued.Value!.Request.Label);
        var rotated = await silo
            .Grains.ApiKey(first)
            .Rotate(new(Caller.System, "rotate", ""), second, TimeSpan.FromHours(1), none);
        Assert.Equal("Ragnhilds PC", rotated.Value!.Request.Label);
    }

    private static async Task<IEnumerable<string>> Labels(SiloHost silo) =>
        (await silo.Grains.KeyQueries.List(Caller.System, null, 100, none))
            .Value.Where(it => it.Request.Person == person)
            .Select(it => it.Request.Label);

    private static async Task<string> History(SiloHost silo)
    {
        var found = await silo.Grains.AuditQueries.List(
            Caller.System,
            new(null, kbt, null, null, null, null),
            long.MaxValue,
            100,
            none
        );
        return string.Concat(found.Value!.Entries.Select(it => it.Data));
    }

    private static Task<IReadOnlyList<string>> Traces(SiloHost silo) =>
        EveryTable.FindContaining(silo.Get<IDatabase>(), "Ragnhild");
}
