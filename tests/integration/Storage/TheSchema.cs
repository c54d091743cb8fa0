using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Silo.Storage.Schema;

namespace NetworkBackend.Tests.Storage;

public class TheSchema
{
    private static readonly ImmutableArray<MigrationScript> two =
    [
        new(
            1,
            "first",
            "CREATE TABLE one (id {text} PRIMARY KEY, n {big}, ok {bool}, at {time}, raw {bytes}, i {int});"
        ),
        new(2, "second", "CREATE TABLE two (id {text} PRIMARY KEY); INSERT INTO two VALUES ('a; b');"),
    ];

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task each_migration_is_applied_only_once(DatabaseKind kind)
    {
        await using var fresh = await Databases.CreateEmpty(kind);
        await using var database = Reach(fresh);

        Assert.Equal((2, true), await Apply(database, two));
        Assert.Equal((2, false), await Apply(database, two));
        Assert.Equal((3, false), await Apply(database, two.Add(new(3, "third", "INSERT INTO two VALUES ('c');"))));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task concurrent_starts_create_the_schema_only_once(DatabaseKind kind)
    {
        await using var fresh = await Databases.CreateEmpty(kind);
        var databases = Enumerable.Range(0, 6).Select(_ => Reach(fresh)).ToArray();

        var found = await Task.WhenAll(databases.Select(database => Apply(database, two)));

        Assert.Single(found, result => result.Fresh);
        foreach (var database in databases)
        {
            await database.DisposeAsync();
        }
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_migration_changed_after_being_applied_refuses_the_start(DatabaseKind kind)
    {
        await using var fresh = await Databases.CreateEmpty(kind);
        await using var database = Reach(fresh);
        await Apply(database, two);

        var refused = await Assert.ThrowsAsync<StartRefusedException>(() =>
            Apply(database, [two[0], two[1] with { Sql = "CREATE TABLE two (id {text});" }])
        );

        Assert.Equal("The schema migration 0002-second was changed after it was applied.", refused.Message);
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task an_applied_migration_missing_from_this_version_refuses_the_start(DatabaseKind kind)
    {
        await using var fresh = await Databases.CreateEmpty(kind);
        await using var database = Reach(fresh);
        await Apply(database, two);

        var refused = await Assert.ThrowsAsync<StartRefusedException>(() => Apply(database, [two[1]]));

        Assert.Equal("The database has the schema migration 0001-first, which this version lacks.", refused.Message);
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_newer_schema_with_a_higher_compatibility_level_refuses_the_start(DatabaseKind kind)
    {
        await using var fresh = await Databases.CreateEmpty(kind);
        await using var database = Reach(fresh);
        await Apply(database, [two[0], two[1] with { Sql = $"-- form {Migrations.Form + 1}\n{two[1].Sql}" }]);

        var refused = await Assert.ThrowsAsync<StartRefusedException>(() => Apply(database, [two[0]]));

        Assert.Contains(
            $"0002-second of a newer version, and needs compatibility level {Migrations.Form + 1}",
            refused.Message,
            StringComparison.Ordinal
        );
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_newer_schema_with_the_same_compatibility_level_is_accepted(DatabaseKind kind)
    {
        await using var fresh = await Databases.CreateEmpty(kind);
        await using var database = Reach(fresh);
        await Apply(database, [two[0], two[1] with { Sql = $"-- form {Migrations.Form}\n{two[1].Sql}" }]);

        Assert.Equal((1, false), await Apply(database, [two[0]]));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_migration_marked_rebuild_triggers_exactly_one_read_model_rebuild(DatabaseKind kind)
    {
        await using var fresh = await Databases.CreateEmpty(kind);
        await using var database = Reach(fresh);
        var first = MigrationScript.LoadEmbedded(database.Dialect).Where(it => it.Number == 1).ToImmutableArray();
        MigrationScript third = new(3, "third", "-- form 1\n-- rebuild\nCREATE TABLE third (id {text} PRIMARY KEY);");
        await Apply(database, first);
        await Apply(database, [.. first, two[1]]);
        var before = await Due(database);

        await Apply(database, [.. first, two[1], third]);
        await Apply(database, [.. first, two[1], third]);

        Assert.Equal((0, 1), (before, await Due(database)));
        Assert.Equal(
            [0, 1],
            (
                await Task.WhenAll(
                    Enumerable
                        .Range(0, 2)
                        .Select(_ => new ReadModelRebuild(database, []).RebuildIfDue(CancellationToken.None))
                )
            ).Order()
        );
        Assert.Equal(0, await new ReadModelRebuild(database, []).RebuildIfDue(CancellationToken.None));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_migration_marked_rebuild_triggers_no_rebuild_on_a_new_database(DatabaseKind kind)
    {
        await using var fresh = await Databases.CreateEmpty(kind);
        await using var database = Reach(fresh);

        await Apply(
            database,
            [
                .. MigrationScript.LoadEmbedded(database.Dialect).Where(it => it.Number == 1),
                new(3, "third", "-- rebuild\nCREATE TABLE third (id {text} PRIMARY KEY);"),
            ]
        );

        Assert.Equal(0, await Due(database));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_migration_numbered_below_an_applied_one_is_refused(DatabaseKind kind)
    {
        await using var fresh = await Databases.CreateEmpty(kind);
        await using var database = Reach(fresh);
        await Apply(database, [two[1]]);

        await Assert.ThrowsAsync<StartRefusedException>(() => Apply(database, two));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_failing_migration_leaves_the_schema_unchanged(DatabaseKind kind)
    {
        await using var fresh = await Databases.CreateEmpty(kind);
        await using var database = Reach(fresh);

        await Assert.ThrowsAnyAsync<Exception>(() =>
            Apply(database, two.Add(new(3, "wrong", "INSERT INTO nowhere VALUES (1);")))
        );

        Assert.Equal((2, true), await Apply(database, two));
    }

    [Theory, MemberData(nameof(Databases.All), MemberType = typeof(Databases))]
    public async Task a_second_start_finds_the_schema_at_the_latest_version(DatabaseKind kind)
    {
        await using var fresh = await Databases.CreateEmpty(kind);
        await using var first = await OpenStorage.Open(fresh);
        await using var second = await OpenStorage.Open(fresh);

        var again = await second.Get<StorageStart>().Prepare(CancellationToken.None);

        Assert.False(again.WasEmpty);
        Assert.Equal(MigrationScript.LoadEmbedded(first.Database.Dialect)[^1].Number, again.SchemaVersion);
    }

    [Theory, InlineData("sqlite"), InlineData("postgres")]
    public void migrations_have_unique_numbers_and_no_untranslated_placeholders(string dialect)
    {
        var scripts = MigrationScript.LoadEmbedded(dialect);

        Assert.Equal(scripts.Length, scripts.Select(script => script.Number).Distinct().Count());
        Assert.All(scripts, script =>
            Assert.DoesNotMatch(
                @"\{\w+\}",
                dialect == "sqlite"
                    ? SqliteDialect.TranslateScript(script.Sql)
                    : PostgresDialect.TranslateScript(script.Sql)
            )
        );
    }

    private static async Task<int> Due(IDatabase database) =>
        (
            await database.Read(
                NetworkBackend.Shared.Journals.Statement.Of(
                    $"SELECT value FROM installation WHERE name = {"rebuild-due"}"
                ),
                row => row.Text("value"),
                CancellationToken.None
            )
        ).Length;

    private static IDatabase Reach(FreshDatabase fresh) => OpenStorage.Connect(fresh.Options);

    private static Task<(int Version, bool Fresh)> Apply(IDatabase database, ImmutableArray<MigrationScript> scripts) =>
        new Migrations(database, scripts, TestClock.Provider).ApplyMissing();
}
