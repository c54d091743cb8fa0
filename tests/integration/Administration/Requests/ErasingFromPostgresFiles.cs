using System.Text;
using NetworkBackend.Monitoring;
using NetworkBackend.Pictures;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Tests.Running;
using NetworkBackend.Tests.Silo;
using Npgsql;
using static NetworkBackend.Tests.Requests.ErasedStory;

namespace NetworkBackend.Tests.Requests;

/// <summary>
/// What was erased is in no file of the database any more. The write-ahead log keeps it for its own time, as
/// docs/privacy/erasure.md says.
/// </summary>
[Trait("Size", "rest")]
public class ErasingFromPostgresFiles
{
    private static readonly DateTimeOffset night = new(2026, 1, 15, 3, 30, 0, TimeSpan.FromHours(1));
    private static readonly DateTimeOffset day = night.AddHours(12);

    [PostgresFact, Trait("Size", "long")]
    public async Task erased_names_leave_the_postgres_data_files_after_the_nightly_rewrite()
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Postgres);
        await using var silo = await SiloHost.Start(database);
        var superuser = await Databases.AsSuperuser(database.Options.PostgresConnectionString!);
        var folder = await Folder(superuser);
        var registration = await Write(silo.Grains);
        await Databases.Administer(superuser, "ANALYZE; CHECKPOINT");
        Skipping.Unless(CanRead(folder), "the files of this PostgreSQL server cannot be read");

        Assert.Equal(Names, await Found(folder));
        var purger = silo.Get<PostgresErasurePurger>();

        // While an older transaction writes, even in another database, PostgreSQL copies erased rows to the new files.
        NpgsqlConnectionStringBuilder otherDatabase = new(await Databases.SuperuserConnection()) { Pooling = false };
        await using (NpgsqlConnection writer = new(otherDatabase.ToString()))
        {
            await writer.OpenAsync();
            await using NpgsqlCommand begin = new("BEGIN; SELECT pg_current_xact_id()", writer);
            await begin.ExecuteNonQueryAsync();
            await Erase(silo.Grains, registration);

            await Waiting.Until(() => purger.VacuumFull(PostgresErasurePurger.ErasableTables, default));
            await Databases.Administer(superuser, "CHECKPOINT");
            Assert.NotEmpty(await Found(folder));
            Assert.False(await purger.RewriteTablesIfDue(night, default));
        }

        await RewriteAtNight(purger);

        await Databases.Administer(superuser, "ANALYZE; CHECKPOINT");
        Assert.Empty(await Found(folder));
    }

    [PostgresFact]
    public async Task the_table_rewrite_stays_due_until_another_roles_older_transaction_ends()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(
            database.Options with
            {
                PostgresConnectionString = $"{database.Options.PostgresConnectionString};Maximum Pool Size=1",
            }
        );
        var superuser = await Databases.AsSuperuser(database.Options.PostgresConnectionString!);
        var purger = storage.Get<PostgresErasurePurger>();
        await storage.Run("INSERT INTO person (id, name) VALUES ('per-1', 'Navn')");
        await using (
            NpgsqlConnection report = new(new NpgsqlConnectionStringBuilder(superuser) { Pooling = false }.ToString())
        )
        {
            await report.OpenAsync();
            await using NpgsqlCommand begin = new("BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1", report);
            await begin.ExecuteNonQueryAsync();
            await storage.Run("UPDATE person SET name = NULL");
            purger.RequestPurge();

            Assert.False(await purger.RewriteTablesIfDue(night, default));
            Assert.True(await Backlog(storage) is { Waiting: 1, Oldest: not null, IsOverdue: false });
        }

        Assert.False(await purger.RewriteTablesIfDue(night.AddHours(12), default));
        await Waiting.Until(() => purger.RewriteTablesIfDue(night.AddDays(1), default));
        Assert.True(await purger.RewriteTablesIfDue(night.AddHours(36), default));
        Assert.Equal(new(Waiting: 0, Oldest: null, IsOverdue: false), await Backlog(storage));
        Assert.Equal(
            [120_000],
            await storage.ReadNumbers(
                "SELECT setting::bigint AS number FROM pg_settings WHERE name = 'statement_timeout'"
            )
        );

        // As another silo does it, which never says so.
        await storage.Run(
            "INSERT INTO person (id, name) VALUES ('per-2', 'Navn'); UPDATE person SET name = NULL WHERE id = 'per-2'"
        );
        await Waiting.Until(() => purger.RewriteTablesIfDue(night.AddDays(2), default));
        Assert.Equal(0, (await Backlog(storage))!.Waiting);
    }

    [PostgresFact]
    public async Task an_erased_pictures_key_leaves_the_data_files_without_rewriting_the_picture_bytes()
    {
        const string Parts = "SELECT pg_relation_filenode('file_part')::bigint AS number";
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(database);
        var superuser = await Databases.AsSuperuser(database.Options.PostgresConnectionString!);
        var folder = await Folder(superuser);
        Skipping.Unless(CanRead(folder), "the files of this PostgreSQL server cannot be read");

        PictureId[] pictures = [new("pic-erased"), new("pic-kept")];
        PictureFile file = new(Width: 480, Height: 320, [.. "Forglemmegei"u8]);
        await storage.Events.Write(
            [
                .. pictures.SelectMany(it =>
                    StoredPictures.StoreStatements(it, Photo.Of(new("kbt"), [file]), new("Et bål"), [file])
                ),
            ],
            TestClock.Now,
            default
        );
        var keys = await storage.Rows.Query(
            $"SELECT secret FROM picture ORDER BY id",
            it => it.Text("secret"),
            default
        );
        var before = (await storage.ReadNumbers(Parts)).Single();
        await storage.Run("ANALYZE picture");

        await storage.Events.Write(StoredPictures.EraseStatements(pictures[0]), TestClock.Now, default);
        await RewriteAtNight(storage.Get<PostgresErasurePurger>());

        await Databases.Administer(superuser, "CHECKPOINT");
        Assert.Equal(keys[1], Assert.Single(await Found(folder, [.. keys, "Forglemmegei"])));
        Assert.Equal([before], await storage.ReadNumbers(Parts));
    }

    [PostgresFact]
    public async Task a_manual_rewrite_of_all_tables_completes_only_the_earlier_erasures()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using (var stopped = await OpenStorage.Open(database))
        {
            await ErasePerson(stopped, "per-1");
            await UntilRemovable(stopped);
            await RewriteManually(database, PostgresErasurePurger.ErasableTables.Remove("content"));
            await ErasePerson(stopped, "per-2");
            await UntilRemovable(stopped);
            Assert.Equal(2, (await Backlog(stopped))!.Waiting);
        }

        await RewriteManually(database, ["content"]);

        await using var storage = await OpenStorage.Open(database);
        Assert.Equal(1, (await Backlog(storage))!.Waiting);
    }

    [PostgresFact]
    public async Task a_manual_rewrite_during_an_older_transaction_completes_no_erasure()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(database);
        await using (await Session(database, "BEGIN ISOLATION LEVEL REPEATABLE READ; SELECT 1"))
        {
            await ErasePerson(storage, "per-1");
            Assert.False(await storage.Get<PostgresErasurePurger>().RewriteTablesIfDue(day, default));
            await RewriteManually(database, PostgresErasurePurger.ErasableTables);
        }

        await UntilRemovable(storage);

        Assert.Equal(1, (await Backlog(storage))!.Waiting);
    }

    [PostgresFact]
    public async Task a_rewrite_blocked_by_a_backup_resumes_with_the_remaining_tables_the_same_night()
    {
        const string Content = "SELECT pg_relation_filenode('content')::bigint AS number";
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(database);
        var purger = storage.Get<PostgresErasurePurger>();
        await ErasePerson(storage, "per-1");
        await UntilRemovable(storage);
        await RewriteManually(database, ["content"]);
        var rewritten = (await storage.ReadNumbers(Content)).Single();
        await using (await Session(database, "BEGIN; LOCK TABLE person IN ACCESS SHARE MODE"))
        {
            Assert.False(await purger.RewriteTablesIfDue(night, default));
        }

        await RewriteAtNight(purger);

        Assert.Equal(0, (await Backlog(storage))!.Waiting);
        Assert.Equal([rewritten], await storage.ReadNumbers(Content));
    }

    [PostgresFact]
    public async Task a_locked_table_does_not_stop_the_rewrite_of_the_other_tables()
    {
        const string Person = "SELECT pg_relation_filenode('person')::bigint AS number";
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(database);
        await using var session = await Session(database, "BEGIN; LOCK TABLE activity_row IN ACCESS SHARE MODE");
        var purger = storage.Get<PostgresErasurePurger>();
        var before = (await storage.ReadNumbers(Person)).Single();

        Assert.False(await purger.VacuumFull(["activity_row", "person"], default));
        Assert.False(await purger.VacuumFull(["activity_row", "person"], default));

        Assert.NotEqual(before, (await storage.ReadNumbers(Person)).Single());
    }

    [PostgresFact]
    public async Task the_rewrite_reports_failure_for_a_table_owned_by_another_role()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await using var storage = await OpenStorage.Open(database);
        await Databases.Administer(
            await Databases.AsSuperuser(database.Options.PostgresConnectionString!),
            $"""
            ALTER TABLE person OWNER TO CURRENT_USER;
            ALTER DATABASE {new NpgsqlConnectionStringBuilder(
                database.Options.PostgresConnectionString
            ).Database} OWNER TO CURRENT_USER
            """
        );

        Assert.False(await storage.Get<PostgresErasurePurger>().VacuumFull(["person"], default));
    }

    [PostgresFact]
    public async Task the_rewrite_stays_due_without_throwing_if_pg_stat_activity_is_unreadable()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        await Databases.Administer(
            await Databases.AsSuperuser(database.Options.PostgresConnectionString!),
            "REVOKE SELECT ON pg_stat_activity FROM PUBLIC"
        );
        await using var storage = await OpenStorage.Open(database);

        Assert.False(await storage.Get<PostgresErasurePurger>().RewriteTablesIfDue(night, default));
    }

    [Fact]
    public async Task sqlite_needs_no_table_rewrite_and_has_no_erasure_backlog()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var storage = await OpenStorage.Open(database);

        Assert.True(await storage.Get<PostgresErasurePurger>().RewriteTablesIfDue(TestClock.Now, default));
        Assert.Null(await Backlog(storage));
    }

    /// <summary>
    /// Rewrites the tables as the server does, after all older transactions. An immediate rewrite would keep erased
    /// rows while another test is writing to its own database.
    /// </summary>
    internal static Task RewriteAtNight(PostgresErasurePurger purger) =>
        Waiting.Until(() => purger.RewriteTablesIfDue(night, default));

    private static async Task<ErasureBacklog?> Backlog(OpenStorage storage) =>
        (await storage.Get<IDatabaseProbe>().ReadDatabaseFacts(default)).Erasures;

    private static Task ErasePerson(OpenStorage storage, string id) =>
        storage.Run(
            $"INSERT INTO person (id, name) VALUES ('{id}', 'Navn'); UPDATE person SET name = NULL WHERE id = '{id}'"
        );

    /// <summary>Checks by day until no transaction, also of another test, is older than the erasures.</summary>
    private static Task UntilRemovable(OpenStorage storage) =>
        Waiting.Until(async () =>
        {
            await storage.Get<PostgresErasurePurger>().RewriteTablesIfDue(day, default);
            var marked = await storage.ReadNumbers(
                "SELECT removable AS number FROM table_rewrite WHERE removable = (SELECT max(number) FROM erasure)"
            );
            return marked.Any();
        });

    private static Task RewriteManually(FreshDatabase database, IEnumerable<string> tables) =>
        Databases.Administer(database.Options.PostgresConnectionString!, $"VACUUM (FULL) {string.Join(", ", tables)}");

    private static async Task<NpgsqlConnection> Session(FreshDatabase database, string sql)
    {
        NpgsqlConnection connection = new($"{database.Options.PostgresConnectionString};Pooling=false");
        await connection.OpenAsync();
        await using NpgsqlCommand command = new(sql, connection);
        await command.ExecuteNonQueryAsync();
        return connection;
    }

    /// <summary>The names that stand in the files of the database, also as the words of the search index.</summary>
    private static Task<string[]> Found(string folder) => Found(folder, [.. Names]);

    private static async Task<string[]> Found(string folder, string[] words)
    {
        HashSet<string> found = [];
        foreach (var file in Directory.GetFiles(folder))
        {
            var text = Encoding.Latin1.GetString(await File.ReadAllBytesAsync(file));
            found.UnionWith(words.Where(it => text.Contains(it, StringComparison.OrdinalIgnoreCase)));
        }

        return [.. words.Where(found.Contains)];
    }

    internal static async Task<string> Folder(string superuser)
    {
        await using var source = NpgsqlDataSource.Create(superuser);
        await using var command = source.CreateCommand(
            "SELECT current_setting('data_directory') || '/base/' || oid FROM pg_database WHERE datname = current_database()"
        );
        return (string)(await command.ExecuteScalarAsync())!;
    }

    internal static bool CanRead(string folder)
    {
        try
        {
            return Directory.Exists(folder) && Directory.GetFiles(folder).Length > 0;
        }
        catch (UnauthorizedAccessException)
        {
            return false;
        }
    }
}
