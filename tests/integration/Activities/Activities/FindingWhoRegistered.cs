using NetworkBackend.Activities;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>Whoever registers is looked for first, and that must not take the longer the more came before.</summary>
[Trait("Size", "rest")]
public class FindingWhoRegistered
{
    private static readonly ActivityId id = new("act-aaaaaaaaaaaa");
    private static readonly CancellationToken none = CancellationToken.None;

    /// <summary>Nobody has counted the rows for the planner: that is how an installation is.</summary>
    [Theory, OnDatabases]
    public async Task registrant_lookups_read_only_the_rows_of_the_wanted_person(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await OpenStorage.Open(database);
        await Remember(
            storage,
            [
                .. Enumerable
                    .Range(1, 2000)
                    .Select(it => new Registrant(Id(it), Person(it).Person!.Value, null) { Details = Details(it) }),
            ]
        );
        AskedOfReadModel notes = new();
        Registrants registrants = new(notes, new(new Key()));
        foreach (
            var query in await notes.RecordStatements(async () =>
            {
                await registrants.Find(id, Person(7).Person!.Value, none);
                await registrants.Find(Id(7), none);
                await registrants.FindByName(id, "Navn 7", none);
                await registrants.FindByContact(id, Details(7), none);
                await registrants.FindByContact(id, Details(7) with { Email = null }, none);
                await PersonRegistrations.Find(notes, Person(7).Person!.Value, none);
                await registrants.FindOwnRegistrations(id, Person(7), none);
                await registrants.FindOwnRegistrations(id, Person(7) with { Key = new("key-aaaaaaaaaaaa") }, none);
            })
        )
        {
            Assert.Empty(
                kind == DatabaseKind.Sqlite
                    ? await NotByThePerson(storage, query)
                    : await PostgresPlan.FindCostlySteps(storage.Database, query, enough: 1)
            );
        }
    }

    /// <summary>
    /// PostgreSQL keeps the plan of a prepared statement, and at about a hundred rows all indexes look alike to it.
    /// </summary>
    [PostgresFact]
    public async Task postgres_does_not_use_the_activity_index_for_a_person_lookup_in_a_small_table()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(database);
        AskedOfReadModel notes = new();
        var person = Person(7).Person!.Value;
        Statement[] statements =
        [
            .. await notes.RecordStatements(() => new Registrants(notes, new(new Key())).Find(id, person, none)),
            RegistrantRows.InsertStatement(id, new(Id(999), person, null), 1),
        ];
        for (var count = 0; count < 200; count += 20)
        {
            await Remember(
                storage,
                [
                    .. Enumerable
                        .Range(count + 1, 20)
                        .Select(it => new Registrant(Id(it), Person(it).Person!.Value, null)),
                ]
            );
            var plans = await storage.Database.RunInTransaction(session =>
                session.Query([.. statements.Select(it => it with { Sql = "EXPLAIN " + it.Sql })], row =>
                    row.Text("QUERY PLAN")
                )
            );

            Assert.DoesNotContain(plans, it => it.Contains("registrant_activity", StringComparison.Ordinal));
        }
    }

    [Theory, OnDatabases]
    public async Task registrant_lookups_ignore_case_and_formatting_of_names_emails_and_phone_numbers(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await OpenStorage.Open(database);
        Registrants registrants = new(storage.Rows, new(new Key()));
        RegistrantDetails typed = new("Åse Berg-Øye", "ÅSE@Example.org", "(+47) 912 34 567", null, null);
        Registrant renamed = new(Id(3), Person(3).Person!.Value, null)
        {
            Details = typed,
            LastSentDigests = registrants.Pseudonyms.DigestSentFields(new(default, 1, null, null, null, typed)),
        };
        await Remember(
            storage,
            [
                .. Enumerable
                    .Range(1, 2)
                    .Select(it => new Registrant(Id(it), Person(it).Person!.Value, null) { Details = typed }),
                renamed,
            ]
        );
        await Remember(storage, [new(Id(4), Person(4).Person!.Value, null) { Details = Details(4) }]);
        await storage.Database.RunInTransaction(async session =>
        {
            await session.Execute([RegistrantRows.ReplaceDetailsStatement(renamed, Details(3), keyedNameDigest: "")]);

            // As the migration leaves the rows of an earlier release.
            await session.Execute([
                Statements.WithInList(
                    "UPDATE registrant SET name_digest = activity, email_digest = activity, phone_digest = activity WHERE registration IN",
                    [Id(2).Value, Id(4).Value]
                ),
            ]);
            await session.Commit();
            return true;
        });

        Assert.Equal(
            [Id(1), Id(2), Id(3)],
            (await registrants.FindByName(id, "åse  berg øye", none)).Select(it => it.Registration)
        );
        Assert.Equal([Id(3)], (await registrants.FindByName(id, "NAVN 3", none)).Select(it => it.Registration));
        Assert.Equal(
            [Id(1), Id(2)],
            (await registrants.FindByContact(id, new("Å", "åse@example.org", null, null, null), none)).Select(it =>
                it.Registration
            )
        );
        Assert.Equal(
            [Id(1), Id(2)],
            (await registrants.FindByContact(id, new("Å", null, "91234567", null, null), none)).Select(it =>
                it.Registration
            )
        );
        Assert.Equal([Id(3)], (await registrants.FindByContact(id, Details(3), none)).Select(it => it.Registration));
        Assert.Empty(await registrants.FindByName(new("act-bbbbbbbbbbbb"), typed.Name!, none));
    }

    private static RegistrantDetails Details(int number) =>
        new($"Navn {number}", $"navn{number}@example.org", $"{40_000_000 + number}", null, null);

    private static Task<bool> Remember(OpenStorage storage, Registrant[] people) =>
        storage.Database.RunInTransaction(async session =>
        {
            await session.Execute([.. people.Select(it => RegistrantRows.InsertStatement(id, it, 0))]);
            await session.Commit();
            return true;
        });

    private static async Task<IEnumerable<string>> NotByThePerson(OpenStorage storage, Statement query) =>
        (
            await storage.Database.Read(
                query with
                {
                    Sql = "EXPLAIN QUERY PLAN " + query.Sql,
                },
                row => row.Text("detail"),
                none
            )
        ).Where(step =>
            step.Contains("registrant_activity", StringComparison.Ordinal)
            || step.Contains("SCAN", StringComparison.Ordinal)
        );

    private sealed class Key : IRegistrationsSecret
    {
        public byte[] RegistrationsSecret { get; } = new byte[32];
    }
}
