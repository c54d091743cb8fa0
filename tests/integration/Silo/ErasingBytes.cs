using System.Diagnostics;
using System.Text;
using System.Text.RegularExpressions;
using Microsoft.Data.Sqlite;
using NetworkBackend.Persons;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Requests;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Silo;

/// <summary>
/// What was erased is in no file any more: neither in free pages nor in the write-ahead log. Of SQLite;
/// docs/privacy/erasure.md says what PostgreSQL keeps.
/// </summary>
[Trait("Size", "rest")]
public sealed class ErasingBytes
{
    private const int People = 300;
    private const string Name = "Tordenskjold";
    private static readonly TimeSpan timeout = TimeSpan.FromSeconds(20);
    private static readonly OrganisationId kbt = new("kbt");

    [Fact]
    public async Task erasing_many_people_leaves_none_of_their_names_in_the_sqlite_files()
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite);
        await using var silo = await SiloHost.Start(database);
        foreach (var i in Shuffled())
        {
            await silo
                .Grains.Person(Id(i))
                .Register(new(Caller.System, $"register-{i}", $"{Details(i)}"), Details(i), CancellationToken.None)
                .Succeeds();
        }

        Assert.Equal(People, Traces(database, "person").Count);
        var erased = Shuffled().Take(People / 2).ToArray();
        foreach (var i in erased)
        {
            await silo
                .Grains.Person(Id(i))
                .Erase(new(Caller.System, $"erase-{i}", ""), CancellationToken.None)
                .Succeeds();
        }

        var left = Enumerable.Range(0, People).Except(erased).Select(i => $"person{i:d4}x").Order().ToList();
        await Gone(() => Traces(database, "person").SequenceEqual(left));
        Assert.Equal(left, Traces(database, "person"));
        Assert.Equal(
            left.Count,
            (
                await silo.Get<IDatabase>()
                    .Read(
                        new("SELECT name FROM person WHERE name IS NOT NULL", []),
                        row => row.Text("name"),
                        CancellationToken.None
                    )
            ).Length
        );
    }

    [Fact]
    public async Task erased_bytes_leave_the_files_once_the_last_open_reader_finishes()
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite);
        await using var silo = await SiloHost.Start(database);
        PersonDetails details = new(Name, null);
        await silo.Grains.Person(Id(1)).Register(new(Caller.System, "register", ""), details, CancellationToken.None);
        await using (var reader = new SqliteConnection(silo.Get<IDatabase>().ConnectionString + ";Pooling=False"))
        {
            await reader.OpenAsync();
            await using var command = reader.CreateCommand();
            command.CommandText = "BEGIN; SELECT COUNT(*) FROM person";
            await command.ExecuteScalarAsync();

            await silo.Grains.Person(Id(1)).Erase(new(Caller.System, "erase", ""), CancellationToken.None);
            Assert.True(InFiles(database, Name), "the reader still sees it, or this test shows nothing");
            await silo
                .Grains.Person(Id(2))
                .Register(new(Caller.System, "meanwhile", ""), new("Per", null), CancellationToken.None)
                .Succeeds();
        }

        await Gone(() => !InFiles(database, Name));
        Assert.False(InFiles(database, Name));
    }

    [Fact]
    public async Task a_redacted_text_leaves_no_bytes_in_the_sqlite_files()
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite);
        await using var silo = await SiloHost.Start(database);
        var update = silo.Grains.Update(new("upd-redacted1"));
        var editor = TestCaller.Editor(kbt);
        var body = string.Join('\n', Enumerable.Repeat($"Det var {Name}.", 2000)); // longer than a page
        await update
            .CreateDraft(
                new(editor, "draft", ""),
                new(kbt, new([new("nb", Name, body)], [], [], []), []),
                CancellationToken.None
            )
            .Succeeds();
        Assert.True(InFiles(database, Name));

        await update.RedactRevision(new(editor, "redact", ""), new(1, [], "navn"), CancellationToken.None).Succeeds();

        await Gone(() => !InFiles(database, Name));
        Assert.False(InFiles(database, Name));
    }

    [Fact]
    public async Task a_restore_leaves_no_search_term_of_an_erased_text_in_the_files()
    {
        const string SearchTerm = "tordenskjold";
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite);
        UpdateId id = new("upd-redacted1");
        var editor = TestCaller.Editor(kbt);
        await using (var silo = await SiloHost.Start(database))
        {
            UpdateContent content = new([new("nb", "Vafler", $"Det var {Name}.")], [], [], []);
            await silo.Grains.Update(id).CreateDraft(new(editor, "draft", ""), new(kbt, content, []), default);
            await silo.Grains.Update(id).Publish(new(editor, "publish", ""), default);
        }

        var restore = await ErasedStory.Copy(database);
        await using (var silo = await SiloHost.Start(database))
        {
            await silo.Grains.Update(id).RedactRevision(new(editor, "redact", ""), new(1, [], "navn"), default);
            await silo.Get<ErasureLog>().WriteMissingEntries(default);
        }

        await restore();
        Assert.True(InFiles(database, SearchTerm));

        await using var restored = await ErasedStory.StartRestored(database);

        await Gone(() => !InFiles(database, SearchTerm));
        Assert.False(InFiles(database, SearchTerm));
    }

    /// <summary>As after a crash between the two: the start itself takes it away.</summary>
    [Fact]
    public async Task erased_bytes_left_by_a_crash_are_removed_at_the_next_start()
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Sqlite);
        await using (var silo = await SiloHost.Start(database)) { }

        await using (var storage = await OpenStorage.Open(database))
        {
            await storage.Run(
                $"INSERT INTO person (id, name) VALUES ('per-aaaaaaaaaaaa', '{Name}'); UPDATE person SET name = NULL WHERE id = 'per-aaaaaaaaaaaa'"
            );
            await storage.Run($"INSERT INTO person (id, name) VALUES ('per-bbbbbbbbbbbb', '{Name}')");
            await storage.Run("UPDATE person SET name = NULL");
            Assert.True(InFiles(database, Name), "the log still has it, or this test shows nothing");
            foreach (var file in Directory.GetFiles(database.Folder, "network.db*"))
            {
                File.Copy(file, $"{file}.kept");
            }
        }

        foreach (var file in Directory.GetFiles(database.Folder, "*.kept"))
        {
            File.Move(file, file[..^".kept".Length], overwrite: true);
        }

        Assert.True(InFiles(database, Name));
        await using var next = await SiloHost.Start(database);
        await Gone(() => !InFiles(database, Name));
        Assert.False(InFiles(database, Name));
    }

    [Fact]
    public async Task erased_bytes_are_removed_from_the_files_at_shutdown()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using (var storage = await OpenStorage.Open(database))
        {
            await storage.Run($"INSERT INTO person (id, name) VALUES ('per-bbbbbbbbbbbb', '{Name}')");
            await storage.Run("UPDATE person SET name = NULL");
            Assert.True(InFiles(database, Name));
        }

        Assert.False(InFiles(database, Name));
    }

    private static PersonId Id(int i) => new($"per-{i * 7919 % 99991:d8}");

    /// <summary>Long enough for few on a page.</summary>
    private static PersonDetails Details(int i) =>
        new($"person{i:d4}x {new string('n', i % 180)}", $"person{i:d4}x@senteret.example");

    private static int[] Shuffled()
    {
        var all = Enumerable.Range(0, People).ToArray();
        new Random(17).Shuffle(all);
        return all;
    }

    /// <summary>The words of the form <c>word0000x</c> that stand in the files, once each, in order.</summary>
    private static List<string> Traces(FreshDatabase database, string word) =>
        [.. Regex.Matches(Contents(database), $"{word}[0-9]{{4}}x").Select(it => it.Value).Distinct().Order()];

    private static bool InFiles(FreshDatabase database, string word) =>
        Contents(database).Contains(word, StringComparison.Ordinal);

    private static string Contents(FreshDatabase database)
    {
        StringBuilder all = new();
        foreach (var file in Directory.GetFiles(database.Folder, "*", SearchOption.AllDirectories))
        {
            using var stream = new FileStream(
                file,
                FileMode.Open,
                FileAccess.Read,
                FileShare.ReadWrite | FileShare.Delete
            );
            using var reader = new StreamReader(stream, Encoding.Latin1);
            all.Append(reader.ReadToEnd()).Append('\n');
        }

        return all.ToString();
    }

    private static async Task Gone(Func<bool> isGone)
    {
        var began = Stopwatch.GetTimestamp();
        while (!isGone() && Stopwatch.GetElapsedTime(began) < timeout)
        {
            await Task.Delay(200); // nothing signals the end, and each check reads every file
        }
    }
}
