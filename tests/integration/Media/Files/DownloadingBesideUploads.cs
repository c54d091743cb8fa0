using NetworkBackend.Files;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Silo;
using Npgsql;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Files;

[Trait("Size", "long")]
public class DownloadingBesideUploads
{
    private static readonly CancellationToken none = CancellationToken.None;

    [PostgresFact]
    public async Task a_download_does_not_wait_for_blocked_uploads()
    {
        await using var database = await DemoDatabase.Create(DatabaseKind.Postgres);
        await using var silo = await SiloHost.Start(database);
        var (files, content) = (silo.Grains.FileQueries, KeepingFiles.Content());
        var file = await KeepingFiles.Store(silo, "fil-oooooooooooo", "Hestehov", content);
        FileParts upload = new(Guid.CreateVersion7().ToString("N"), Convert.ToBase64String(new byte[32]));
        await using NpgsqlConnection other = new(
            new NpgsqlConnectionStringBuilder(database.Options.PostgresConnectionString) { Pooling = false }.ToString()
        );
        await other.OpenAsync();
        await Execute(other, "BEGIN; LOCK TABLE file_part IN SHARE MODE");

        // More than there are activations.
        var uploads = Task.WhenAll(
            Enumerable
                .Range(0, 2 * Environment.ProcessorCount)
                .Select(it => files.WriteUploadPart(upload, it, [1], none))
        );
        await Waiting.Until(async () =>
            (
                await silo.Get<IDatabase>()
                    .Read(
                        new("SELECT pid FROM pg_locks WHERE NOT granted AND relation = 'file_part'::regclass", []),
                        _ => 0,
                        none
                    )
            ).Length > 0
        );

        Assert.NotNull(await files.GetServedFile(Editor(Sagatun), file, null, none));
        Assert.Equal(content[..FileParts.Size], await files.GetPart(file, 0, none));
        Assert.False(uploads.IsCompleted);
        await Execute(other, "ROLLBACK");
        await uploads;
    }

    private static async Task Execute(NpgsqlConnection connection, string sql)
    {
        await using NpgsqlCommand command = new(sql, connection);
        await command.ExecuteNonQueryAsync();
    }
}
