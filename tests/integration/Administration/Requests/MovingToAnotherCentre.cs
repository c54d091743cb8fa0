using NetworkBackend.Persons;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Requests;

/// <summary>A colleague leaves one centre and begins at another, whose leader can make a key in her name.</summary>
[Trait("Size", "long")]
public class MovingToAnotherCentre
{
    private static readonly PersonId eva = new("per-moving0000");

    [Theory, OnDatabases]
    public async Task leaving_a_centre_erases_the_persons_unsaved_texts_at_that_centre_only(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        await Employ(silo);
        await Type(silo, Sagatun, "Fjellvettreglene");
        await Type(silo, Kbt, "Sjøvettreglene");

        await Leave(silo);
        await Type(silo, Sagatun, "Fjellvettreglene"); // it was on its way

        Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), "Fjellvettreglene"));
        Assert.Equal(["unsaved_text"], await EveryTable.FindContaining(silo.Get<IDatabase>(), "Sjøvettreglene"));
    }

    [Theory, OnDatabases]
    public async Task a_persons_own_export_omits_unsaved_texts_and_keys_of_a_former_centre(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        await Employ(silo);
        var key = silo.Grains.ApiKey(new("key-moving0000"));
        await key.Issue(ByOperator("key"), new("Evas", Sagatun, Role.Editor, eva, [], null), default).Succeeds();
        await Leave(silo);
        await KeepAsEarlierReleasesDid(silo);
        await Type(silo, Kbt, "Sjøvettreglene");

        var own = (await silo.Grains.Person(eva).GetDataExport(At(Kbt), long.MaxValue, 10, default)).Value!;
        var whole = (await silo.Grains.Person(eva).GetDataExport(Caller.System, long.MaxValue, 10, default)).Value!;

        Assert.Equal(("Sjøvettreglene", 0), (Assert.Single(own.Unsaved).Title, own.Keys.Length));
        Assert.Equal((2, 1), (whole.Unsaved.Length, whole.Keys.Length));
    }

    private static async Task Employ(SiloHost silo)
    {
        var person = silo.Grains.Person(eva);
        await person.Register(ByOperator("register"), new("Eva", null), default).Succeeds();
        await person.GrantRole(ByOperator("first"), Sagatun, Role.Editor, default).Succeeds();
        await person.GrantRole(ByOperator("second"), Kbt, Role.Editor, default).Succeeds();
    }

    private static async Task Leave(SiloHost silo) =>
        await silo.Grains.Person(eva).RevokeRole(ByOperator("leave"), Sagatun, default).Succeeds();

    /// <summary>They kept a text when the role ended.</summary>
    private static Task KeepAsEarlierReleasesDid(SiloHost silo)
    {
        var now = silo.Get<TimeProvider>().GetUtcNow();
        var text = Statement.Of(
            $"""
            INSERT INTO unsaved_text (owner, form, number, person, organisation, page, title, fields, version, at, ended, finished)
            VALUES ('earlier', '/form', '1', {eva.Value}, {Sagatun.Value}, '/desk', 'Fjellvettreglene', '[]', 1, {now}, FALSE, FALSE)
            """
        );
        return silo.Get<IEventStore>().Write([text], now, default);
    }

    private static async Task Type(SiloHost silo, OrganisationId centre, string text) =>
        Assert.True(
            await silo.Grains.UnsavedTexts.StoreText(
                At(centre),
                centre,
                new(new("/form", "1"), $"/desk/{centre}", text, 1, default, [new("tekst", [text], null)]),
                null,
                default
            )
        );

    private static Caller At(OrganisationId centre) => TestCaller.Editor(centre, eva);

    private static Command ByOperator(string id) => new(Caller.System, id, "");
}
