using System.Text;
using NetworkBackend.Api.Site.Outages;
using NetworkBackend.Shared.Outbound;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Backups.Copying;
using NetworkBackend.Silo.Backups.Duties;
using NetworkBackend.Silo.Hosting;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Restores;
using Npgsql;

namespace NetworkBackend.Tests.Monitoring;

/// <summary>The server's part of the hourly job. The long tests of the Debian package run it with rsync.</summary>
[Trait("Size", "long")]
public sealed class WatchingTheCopy : IDisposable
{
    private const string LaterErasure = "1 person - per-later";
    private static readonly string[] emptyCopy =
    [
        "target nas:copy",
        "subfolder own",
        "key 0000aaaa",
        "saved-key 0000aaaa",
    ];

    private readonly string _backups = Databases.CreateFolder();

    public void Dispose() => Directory.Delete(_backups, recursive: true);

    [Theory, OnDatabases]
    public async Task an_unsigned_erasure_is_kept_and_not_repeated_and_is_a_trouble_until_a_restore(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        var centre = await server.Gateway.CreateCentre();
        await server.Do("DELETE", await server.Enter(await server.CreateActivity(centre, days: 10), "kari"));
        await WriteLogs(server);
        await Plan(server, emptyCopy);
        var agreed = server.Clock.GetUtcNow();
        await server.Restart(later: TimeSpan.FromHours(5));

        var plan = await Plan(server, [.. emptyCopy, "mine own", $"erased own {LaterErasure}"]);

        var ownLines = server.Log.Split('\n', StringSplitOptions.RemoveEmptyEntries);
        Assert.NotEmpty(ownLines);
        Assert.Equal([.. ownLines, LaterErasure], Orders(plan, "erased"));
        Assert.False(server.Service<SiloSettings>().HasErasuresToRepeat);
        using var visitor = await SignedInOperator.OpenBrowser(server.Gateway);
        visitor.Shows("copy=nas:copy/own");
        Assert.Contains("machine-went-back", await server.ReadText("/v1/status"), StringComparison.Ordinal);
        await server.Gateway.Public.Get("/health/overall").IsStatus(503);

        await server.BackUp();
        await server.Restore();
        Assert.DoesNotContain("machine-went-back", await server.ReadText("/v1/status"), StringComparison.Ordinal);
        Assert.InRange(server.Service<LastRestore>().PeriodLost!.From, agreed.AddHours(-1), agreed);
    }

    [Theory, OnDatabases]
    public async Task signed_erasures_are_repeated_once_and_the_trouble_stays_until_a_restore(DatabaseKind kind)
    {
        await using var server = await RestartedServer.Start(kind);
        var centre = await server.Gateway.CreateCentre();
        var registration = await server.Enter(await server.CreateActivity(centre, days: 10), "hegeprove");
        var story = await server.Make("/v1/updates", ExampleItems.Update(centre, "Heges historie"));
        await server.Do("POST", $"{story}/publish");
        var goBack = await server.TakeSnapshot();
        await server.Do("DELETE", registration);
        await server.Do("POST", $"{story}/withdraw", new { reason = "Angret" });
        await WriteLogs(server);
        string[] report = [.. emptyCopy, .. AsReceived("former", await Plan(server, emptyCopy))];

        await goBack();
        await Plan(server, report);
        Assert.True(server.Service<OutboundOptions>().IsHeldBack());
        await server.Restart(later: TimeSpan.FromMinutes(1));

        Assert.DoesNotContain("hegeprove", await server.ReadText(registration), StringComparison.Ordinal);
        Assert.Equal("withdrawn", await server.ReadState(story));
        Assert.Contains("machine-went-back", await server.ReadText("/v1/status"), StringComparison.Ordinal);
        var repeated = server.Service<LastRestore>().PeriodLost;
        await Plan(server, report);
        await server.Restart(later: TimeSpan.FromMinutes(1));
        Assert.Equal(repeated, server.Service<LastRestore>().PeriodLost);
        using var visitor = await SignedInOperator.OpenBrowser(server.Gateway);
        visitor.Shows("Serveren gjentar selv slettingene");

        var firstAnchor = File.ReadLines(Path.Combine(server.Service<SiloSettings>().DataFolder, DataFiles.Anchors))
            .First();
        await server.RestartWithErasures(server.Log);
        await Assert.ThrowsAsync<StartRefusedException>(() => Plan(server, [.. report, $"anchor {firstAnchor}"]));
        await Plan(server, [.. report.Select(it => it == "subfolder own" ? "subfolder next" : it)]);
        Assert.DoesNotContain("machine-went-back", await server.ReadText("/v1/status"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_lost_change_without_an_erasure_is_noticed_and_its_anchor_stays_in_the_copy()
    {
        await using var server = await RestartedServer.Start(DatabaseKind.Sqlite);
        var centre = await server.Gateway.CreateCentre();
        var goBack = await server.TakeSnapshot();
        await server.CreateActivity(centre, days: 10);
        await WriteLogs(server);
        var copied = await Plan(server, emptyCopy);

        await goBack();
        var plan = await Plan(server, [.. emptyCopy, .. AsReceived("own", copied)]);

        Assert.Contains("machine-went-back", await server.ReadText("/v1/status"), StringComparison.Ordinal);
        Assert.Equal(Orders(copied, "signature"), Orders(plan, "signature"));
    }

    [Fact]
    public async Task email_waits_while_the_hold_lasts_and_the_operator_is_answered()
    {
        await using var server = await RestartedServer.Start(DatabaseKind.Sqlite);
        await File.WriteAllTextAsync(server.HoldFile, "");
        await server.Enter(await server.CreateActivity(await server.Gateway.CreateCentre(), days: 10), "kari");
        Assert.Empty(server.Gateway.MailRecorder.Sent);

        // A start sends what is due before it ends.
        await server.Restart(later: TimeSpan.FromMinutes(5));
        Assert.Empty(server.Gateway.MailRecorder.Sent);

        File.Delete(server.HoldFile);
        Assert.NotEmpty(await server.SendMailAndReadSubjects("kari"));
    }

    [Fact]
    public async Task the_public_gets_only_opening_hours_while_the_hold_lasts()
    {
        await using var server = await RestartedServer.Start(DatabaseKind.Sqlite);
        var centre = await server.Gateway.CreateCentre();
        var story = await server.Make("/v1/updates", ExampleItems.Update(centre, "Heges historie"));
        await server.Do("POST", $"{story}/publish");
        await File.WriteAllTextAsync(server.HoldFile, "");
        await server.Restart(later: TimeSpan.FromMinutes(5));
        var visitor = server.Gateway.Public;

        await visitor.Get(story).IsProblem(503, "service.unavailable");
        await visitor.Get("/nyheter").IsStatus(503);
        await visitor.Get("/health/overall").IsStatus(503);
        await visitor.Get("/site/icon.svg").IsStatus(200);
        await visitor.Get("/health/ready").IsStatus(200);
        await server.Service<OpeningHoursCopyKeeper>().RefreshOpeningHoursCopy(CancellationToken.None);
        Assert.DoesNotContain("Hege", await ReadPublicPage(server, $"/sentre/{centre}"), StringComparison.Ordinal);

        File.Delete(server.HoldFile);
        Assert.Contains("Hege", await ReadPublicPage(server, $"/sentre/{centre}"), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_new_copy_gets_nothing_before_the_secret_is_pasted()
    {
        await using var server = await RestartedServer.Start(DatabaseKind.Sqlite);
        await WriteLogs(server);
        await BackupCommands.CreateBackup(
            server.Service<SiloSettings>(),
            Path.Combine(_backups, "a"),
            withSecrets: false,
            _ => { }
        );

        Assert.StartsWith("refuse ", Assert.Single(await Plan(server, emptyCopy[..^1])), StringComparison.Ordinal);

        await server.Gateway.Public.Get("/health/overall").IsStatus(503);
        using var visitor = await SignedInOperator.OpenBrowser(server.Gateway);
        visitor.Shows("Ingenting blir kopiert til den andre maskinen ennå");
    }

    [Fact]
    public async Task intact_backups_are_sent_without_secrets_and_old_ones_expire_only_by_a_checked_clock()
    {
        await using var server = await RestartedServer.Start(DatabaseKind.Sqlite);
        await server.Gateway.CreateCentre();
        await WriteLogs(server);
        var settings = server.Service<SiloSettings>();
        await BackupCommands.CreateBackup(settings, Path.Combine(_backups, "whole"), withSecrets: true, _ => { });
        await BackupCommands.CreateBackup(settings, Path.Combine(_backups, "damaged"), withSecrets: false, _ => { });
        await File.AppendAllTextAsync(Path.Combine(_backups, "damaged", DataFiles.Sqlite), "x");
        string[] report = [.. emptyCopy, "file 1 2020/01/01 03:15:00 own/backups/old/manifest.json"];

        var plan = await Plan(server, report);
        Assert.Equal(["/whole/network.db"], Orders(plan, "encrypt"));
        Assert.True(plan.IndexOf("send /whole/manifest.json") > plan.IndexOf("encrypt /whole/network.db"));
        Assert.All(Orders(plan, "send"), it => Assert.DoesNotMatch("damaged|key|network.db", it));
        Assert.Contains("/old/manifest.json", Orders(plan, "delete"));

        File.Copy(Path.Combine(settings.DataFolder, DataFiles.Anchors), Path.Combine(_backups, DataFiles.Anchors));
        var withoutDatabase = await Plan(settings with { DataFolder = _backups }, server.Clock, report);
        Assert.Contains("/whole/network.db", Orders(withoutDatabase, "encrypt"));
        Assert.Empty(Orders(withoutDatabase, "delete"));

        server.Clock.Jump(TimeSpan.FromDays(365));
        Assert.Empty(Orders(await Plan(server, report), "delete"));
    }

    [Fact]
    public async Task a_replaced_database_is_overdue_after_30_days_and_the_one_in_use_never()
    {
        await using var server = await RestartedServer.Start(DatabaseKind.Postgres);
        await server.Gateway.CreateCentre();
        await server.BackUp();
        var options = server.Service<StorageOptions>();
        NpgsqlConnectionStringBuilder older = new(options.PostgresConnectionString);
        older.Database += "_older";

        Assert.Empty(await FindOverdue(options, days: 29));
        Assert.Equal([$"PostgreSQL: {older.Database}"], await FindOverdue(options, days: 2));
        Assert.Empty(await ReplacedDatabases.List(options with { PostgresConnectionString = older.ToString() }));

        // This renames the older database, so that it is dropped with the test's.
        await server.Restore();
        Assert.Empty(await FindOverdue(options, days: 0));

        async Task<string[]> FindOverdue(StorageOptions storage, int days)
        {
            server.Clock.Jump(TimeSpan.FromDays(days));
            KeptDataCheck check = new(storage, new PostgresCopy(storage), server.Clock, _ => { });
            await check.RecordBackupsAndDatabases(_backups);
            return [.. await KeptDataRows.ReadOverdue(server.Service<IDatabase>(), server.Clock.GetUtcNow(), default)];
        }
    }

    private static async Task<string> ReadPublicPage(RestartedServer server, string path)
    {
        var page = await server.Gateway.Public.Get(path).IsStatus(200);
        return Encoding.UTF8.GetString(page.Body);
    }

    private static async Task WriteLogs(RestartedServer server)
    {
        await server.Service<ErasureLog>().WriteMissingEntries(default);
        await server.Service<Anchors>().AddAnchor(default);
    }

    /// <summary>What the job reports about a subfolder to which it has carried out a plan.</summary>
    private static string[] AsReceived(string subfolder, List<string> plan) =>
        [
            .. Orders(plan, "signature").Select(it => $"signature {subfolder} {it}"),
            .. Orders(plan, "erased").Select(it => $"erased {subfolder} {it}"),
        ];

    private static string[] Orders(List<string> plan, string word) =>
        [.. plan.Select(it => it.Split(' ', 2)).Where(it => it[0] == word).Select(it => it[1])];

    private Task<List<string>> Plan(RestartedServer server, string[] report) =>
        Plan(server.Service<SiloSettings>(), server.Clock, report);

    private async Task<List<string>> Plan(SiloSettings settings, TimeProvider clock, string[] report)
    {
        List<string> lines = [];
        IDatabaseCopy database = settings.PostgresConnectionString is null
            ? new SqliteCopy(settings.Storage, new(settings.DataFolder, settings.JournalKey, settings.KeysSecret))
            : new PostgresCopy(settings.Storage);
        CopySigner signer = new(new string('a', 64));
        await new CopyPlanner(settings.DataFolder, database, signer, clock, lines.Add).Plan(
            _backups,
            CopyReport.Parse(report)
        );
        return lines;
    }
}
