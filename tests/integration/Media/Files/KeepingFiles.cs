using NetworkBackend.Files;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Files;

/// <summary>
/// Files are where the rest of an installation is: in its backups, its migration and its erasures, on either database.
/// </summary>
[Trait("Size", "long")]
public class KeepingFiles
{
    private const string TextToErase = "Forglemmegei";
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly UpdateId update = new("upd-oooooooooooo");

    [Theory, OnDatabases]
    public async Task a_file_survives_backup_and_restore_and_an_erased_version_leaves_no_trace(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        var (content, backup) = (Content(), $"{database.Folder}-backup");
        FileId first,
            second;
        await using (var silo = await SiloHost.Start(database))
        {
            first = await Store(silo, "fil-oooooooooooo", TextToErase, content);
            await silo
                .Grains.Update(update)
                .CreateDraft(
                    EditorCommand("draft"),
                    new(Sagatun, new([new("nb", "Rapport", "Les.")], [], [], []), [])
                    {
                        Files = [first],
                        Publish = true,
                    },
                    none
                )
                .Succeeds();
            await BackupCommands.CreateBackup(Settings(database), backup, withSecrets: true, _ => { });
            second = await Store(silo, "fil-tttttttttttt", "Hestehov", content[..10], first);
            Assert.NotEmpty(await EveryTable.FindContaining(silo.Get<IDatabase>(), TextToErase));

            var revised = await silo
                .Grains.Update(update)
                .Revise(
                    EditorCommand("replace"),
                    new(null, null, null, null, null) { Files = [second], ErasesOldFiles = true },
                    none
                );

            Assert.Equal([second], revised.Value!.Content.Files.Select(it => it.Id));
            Assert.Empty(await EveryTable.FindContaining(silo.Get<IDatabase>(), TextToErase));
            Assert.Equal(
                second,
                (await silo.Grains.FileQueries.GetServedFile(Caller.Public, first, null, none))!.File.Id
            );
            Assert.Equal(
                second,
                (await silo.Grains.FileQueries.GetServedFile(Caller.Public, second, null, none))!.File.Id
            );
            await silo.Get<ReadModelRebuild>().Rebuild(none);
            Assert.Equal(content[..10], await Read(silo, second));
            Assert.True((await silo.Get<JournalVerifier>().Verify(default)).Break is null);
        }

        await using var restored = await Databases.CreateEmpty(kind);
        await BackupCommands.Restore(Settings(restored), new(backup, RestorePurpose.RealServer), _ => { });
        await using (var silo = await SiloHost.Start(restored))
        {
            Assert.Equal(content, await Read(silo, first));
        }
    }

    [PostgresFact]
    public async Task a_files_parts_are_moved_from_sqlite_to_postgres()
    {
        await using var home = await DemoDatabase.Create(DatabaseKind.Sqlite);
        await using var there = await Databases.CreateEmpty(DatabaseKind.Postgres);
        var content = Content();
        FileId file;
        await using (var silo = await SiloHost.Start(home))
        {
            file = await Store(silo, "fil-oooooooooooo", TextToErase, content);
        }

        await BackupCommands.MoveToPostgres(
            Settings(home) with
            {
                PostgresConnectionString = there.Options.PostgresConnectionString,
            },
            $"{there.Folder}-moved",
            _ => { },
            (_, _) => { }
        );

        await using var moved = await OpenStorage.Open(there);
        Assert.Equal(
            [3],
            await moved.ReadNumbers(
                $"SELECT count(*) AS number FROM file_part p JOIN file f ON f.upload = p.upload WHERE f.id = '{file}'"
            )
        );
    }

    /// <summary>Larger than two parts.</summary>
    internal static byte[] Content() =>
        [.. "%PDF-1.7\n"u8, .. Enumerable.Range(0, (2 * FileParts.Size) + 5).Select(it => (byte)(it * 7))];

    private static SiloSettings Settings(FreshDatabase of) =>
        new()
        {
            DataFolder = of.Folder,
            PostgresConnectionString = of.Options.PostgresConnectionString,
            JournalKey = of.Options.JournalKey,
        };

    internal static Command EditorCommand(string id) => new(Editor(Sagatun), id, "");

    internal static async Task<FileId> Store(
        SiloHost silo,
        string id,
        string text,
        byte[] content,
        FileId? replaces = null
    )
    {
        FileIntake intake = new(
            silo.Grains,
            read: (_, _, _, _, _) => Task.FromResult(new FileText(text, FileReading.Everything)),
            removeAuthors: (_, _, _, _, _) => throw new NotSupportedException("A PDF keeps its bytes.")
        );
        using MemoryStream stream = new(content);
        var file = await intake.Receive(
            $"{text}.pdf",
            (buffer, stop) => stream.ReadAtLeastAsync(buffer, buffer.Length, false, stop),
            none
        );
        await silo.Grains.File(new(id)).Store(EditorCommand(id), file.ToDraft(Sagatun, replaces), none).Succeeds();
        return new(id);
    }

    private static async Task<byte[]> Read(SiloHost silo, FileId id)
    {
        List<byte> all = [];
        for (
            var number = 0;
            await silo.Grains.FileQueries.GetPart(id, number, none) is { IsEmpty: false } part;
            number++
        )
        {
            all.AddRange(part);
        }

        return [.. all];
    }
}
