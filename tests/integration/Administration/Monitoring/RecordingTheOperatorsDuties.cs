using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Backups.Duties;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Tests.Monitoring;

[Trait("Size", "rest")]
public sealed class RecordingTheOperatorsDuties(RunningGateway gateway) : IClassFixture<RunningGateway>, IDisposable
{
    private readonly string _backups = Databases.CreateFolder();

    public void Dispose() => Directory.Delete(_backups, recursive: true);

    [Theory, OnDatabases]
    public async Task overdue_folders_are_recorded_and_kept_until_the_operator_deletes_them(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await OpenStorage.Open(database);
        SiloSettings settings = new()
        {
            DataFolder = database.Folder,
            PostgresConnectionString = database.Options.PostgresConnectionString,
            JournalKey = database.Options.JournalKey,
        };
        var now = ProcessClock.Current.GetUtcNow();
        string NameForAge(int days) => BackupOrder.FormatTimeAsName(now.AddDays(-days));
        string[] overdue = [NameForAge(33), $"{NameForAge(34)}.damaged", Path.Combine("before-1.0", NameForAge(31))];
        foreach (var name in overdue.Append(NameForAge(31)))
        {
            Directory.CreateDirectory(Path.Combine(_backups, name));
        }

        string[] others =
        [
            $"{now.AddDays(-31).ToUnixTimeSeconds()}\tnas:old copy",
            $"{now.AddDays(-29).ToUnixTimeSeconds()}\tnas:recent",
            "",
        ];

        await BackupCommands.RecordKeptData(settings, _backups, others, _ => { });
        var expected = overdue.Select(it => Path.Combine(_backups, it)).Append("nas:old copy");
        Assert.Equal(expected.Order(StringComparer.Ordinal), await ReadOverdue(now));
        Assert.Empty(await ReadOverdue(now.AddDays(3)));

        await Assert.ThrowsAnyAsync<SiloRefusedException>(() =>
            BackupCommands.RecordKeptData(settings, _backups, ["yesterday\tnas:copy"], _ => { })
        );
        foreach (var name in overdue)
        {
            Directory.Delete(Path.Combine(_backups, name));
        }

        await BackupCommands.CreateRegularBackup(settings, _backups, kept: 7, withSecrets: false, _ => { });
        Assert.Equal(["nas:old copy"], await ReadOverdue(now));

        async Task<string[]> ReadOverdue(DateTimeOffset time) =>
            [.. await KeptDataRows.ReadOverdue(storage.Database, time, default)];
    }

    [Fact]
    public async Task the_sandbox_is_exempt()
    {
        var options = gateway.Services.GetRequiredService<StorageOptions>() with { IsSandbox = true };
        var probe = ActivatorUtilities.CreateInstance<DatabaseProbe>(gateway.Services, options);

        var facts = await probe.ReadDatabaseFacts(default);

        Assert.True(facts.Duties!.IsExempt);
    }

    [Theory, OnDatabases]
    public Task the_checklist_asks_for_the_copy_and_for_each_new_secret(DatabaseKind kind) =>
        GatewayOnDatabase.Run(kind, gateway, async own =>
        {
            const string CopyStep = "Kopier til en annen maskin";
            const string SecretsStep = "Ta vare på de to hemmelighetene";
            var database = own.Services.GetRequiredService<IDatabase>();
            using var visitor = await SignedInOperator.OpenBrowser(own);
            visitor.Shows(CopyStep);

            await BackupTimestamp.LastCopy.WriteTime(database, TestClock.Now);
            await visitor.Press("Vi har lagret dem");
            visitor.ShowsNo(CopyStep);
            visitor.ShowsNo(SecretsStep);

            await database.RunScript("UPDATE installation SET value = 'new' WHERE name = 'keys-secret-check'");
            await visitor.Open("/drift");
            visitor.Shows(SecretsStep);
        });

    [Fact]
    public async Task an_overdue_folder_is_urgent_and_only_announced_in_the_week_after_an_upgrade()
    {
        var database = gateway.Services.GetRequiredService<IDatabase>();
        await KeptDataRows.Write(database, "backups", ["/backups/<named>"], TestClock.Now);
        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        visitor.Shows("/backups/<named>");
        Assert.Contains("data-kept-too-long", await ReadStatus(), StringComparison.Ordinal);
        Assert.DoesNotContain("named", await ReadStatus(), StringComparison.Ordinal);

        await database.RunInTransaction(async session =>
        {
            await session.Execute($"UPDATE schema_script SET applied_at = {TestClock.Now} WHERE form >= 16");
            await session.Commit();
            return true;
        });

        await visitor.Open("/drift");
        visitor.Shows("/backups/<named>");
        visitor.Shows("Denne sjekken er ny etter oppgraderingen");
        Assert.DoesNotContain("data-kept-too-long", await ReadStatus(), StringComparison.Ordinal);
    }

    private async Task<string> ReadStatus()
    {
        var reply = await gateway.Operator.Get("/v1/status");
        return reply.Json.ToString();
    }
}
