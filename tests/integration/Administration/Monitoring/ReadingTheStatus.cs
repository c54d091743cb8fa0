using System.Text;
using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using NetworkBackend.Journals;
using NetworkBackend.Monitoring;
using NetworkBackend.Notifications;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Tests.Desk;
using NetworkBackend.Web.Desk.Operation;
using Orleans.Metadata;

namespace NetworkBackend.Tests.Monitoring;

[Trait("Size", "rest")]
public class ReadingTheStatus(ReadingTheStatus.WithOutages gateway) : IClassFixture<ReadingTheStatus.WithOutages>
{
    [Fact]
    public async Task the_status_of_a_single_process_shows_one_silo_and_no_ids_or_paths()
    {
        var centre = await gateway.CreateCentre();

        var reply = await gateway.Operator.Get("/v1/status").IsStatus(200);

        var silo = Assert.Single(reply.Json.GetProperty("silos").EnumerateArray());
        Assert.Equal("active", silo.GetProperty("state").GetString());
        Assert.Equal(
            typeof(GrainAccess).Assembly.GetName().Version!.ToString(3),
            silo.GetProperty("version").GetString()
        );
        Assert.InRange(silo.GetProperty("started").GetDateTimeOffset(), TestClock.Now.AddHours(-2), TestClock.Now);
        Assert.Contains(
            "centre",
            reply.Json.GetProperty("grains").EnumerateArray().Select(it => it.GetProperty("type").GetString())
        );
        Assert.Equal("no-store", reply.Header("Cache-Control"));
        var text = Encoding.UTF8.GetString(reply.Body);
        Assert.All([centre, "firstoperator", Path.GetTempPath(), "@"], it =>
            Assert.DoesNotContain(it, text, StringComparison.Ordinal)
        );

        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        await visitor.Open("/drift");
        Assert.Contains(
            $"Silo {silo.GetProperty("address").GetString()}",
            visitor.Page.QuerySelector(".silos")!.TextContent,
            StringComparison.Ordinal
        );
        visitor.Shows("SQLite 3.");
    }

    [Fact]
    public async Task the_status_needs_an_operator_key_and_a_status_scope_is_enough()
    {
        Assert.Equal(401, (await gateway.Public.Get("/v1/status")).Status);
        await (await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader"))
            .Get("/v1/status")
            .IsProblem(403, "status.not_operator");

        var key = await gateway.Operator.Post(
            "/v1/keys",
            new
            {
                label = "monitoring",
                role = "operator",
                scopes = (string[])["status.read"],
            }
        );
        var monitoring = gateway.Public.With(key.IsStatus(201).Text("key"));
        await monitoring.Get("/v1/status").IsStatus(200);
        await monitoring.Get("/v1/keys").IsStatus(403);
    }

    [Theory, OnDatabases]
    public async Task the_database_probe_reports_the_outbox_backlog_and_the_last_backup(DatabaseKind kind)
    {
        // Without a silo, nobody delivers the messages meanwhile.
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await OpenStorage.Open(database);
        var stored = storage.Database;
        var probe = storage.Get<IDatabaseProbe>();
        var empty = await probe.ReadDatabaseFacts(CancellationToken.None);
        Assert.Equal((new(0, null), null), (empty.Outbox, empty.LastBackup));
        Assert.Matches(@"^\d+\.\d+", empty.Version);
        Assert.True(empty.Bytes > 100_000);
        Assert.Equal(kind.ToString(), probe.Engine.ToString());

        DateTimeOffset night = new(2026, 11, 2, 2, 0, 0, TimeSpan.Zero);
        await BackupTimestamp.LastBackup.WriteTime(stored, night);
        await stored.RunInTransaction(async session =>
        {
            await session.Execute(
                $"INSERT INTO untold (stream, version, message, at) VALUES ('a', 1, '', {night.AddHours(2)})"
            );
            await session.Execute(
                $"INSERT INTO untold (stream, version, message, at) VALUES ('b', 1, '', {night.AddHours(1)})"
            );
            await session.Commit();
            return true;
        });

        var later = await probe.ReadDatabaseFacts(CancellationToken.None);
        Assert.Equal((new(2, night.AddHours(1)), night), (later.Outbox, later.LastBackup));
    }

    [PostgresFact]
    public Task the_status_shows_the_last_trial_restore_and_an_overdue_erasure() =>
        GatewayOnDatabase.Run(DatabaseKind.Postgres, gateway, async own =>
        {
            using var visitor = await SignedInOperator.OpenBrowser(own);
            await visitor.Open("/drift");
            visitor.Shows("Ingen kopi er gjenopprettet på prøve");
            visitor.Shows("Ingen slettinger venter");

            var database = own.Services.GetRequiredService<IDatabase>();
            DateTimeOffset tried = new(2026, 10, 14, 10, 0, 0, TimeSpan.Zero);
            await BackupTimestamp.LastTrialRestore.WriteTime(database, tried);
            await database.RunScript(
                "INSERT INTO erasure (number, kind, owner, id) VALUES (1700000000000000, 'person', '', 'per-1')"
            );

            var status = (await own.Operator.Get("/v1/status")).IsStatus(200).Json;
            Assert.Equal(tried, status.GetProperty("backup").GetProperty("lastTrialRestore").GetDateTimeOffset());
            Assert.True(status.GetProperty("erasures").GetProperty("overdue").GetBoolean());
            await visitor.Open("/drift");
            Assert.Matches(@"14\.\soktober", visitor.Text);
            visitor.Shows("kan fortsatt ligge i databasefilene");
        });

    [Fact]
    public async Task the_status_shows_since_when_the_mail_server_has_been_failing()
    {
        Assert.Equal("working", (await Part("mail")).GetProperty("state").GetString());
        var centre = await gateway.CreateCentre();
        using var editor = await Visitor.SignInAt(gateway, centre);
        gateway.MailRecorder.Refused["kari@example.org"] = MailFault.Server;

        await editor.Follow("Meg");
        await editor.Press("Lagre", ("epost", "kari@example.org"), ("epostvalg", "AtOnce"));
        await RunningGateway.Draft(gateway.Operator, await gateway.CreateCentre(), "Bålkveld", [centre]);

        await Waiting.Until(async () =>
        {
            await gateway.Services.GetRequiredService<IGrainFactory>().Mailer.SendQueuedMail(CancellationToken.None);
            return (await Part("mail")).GetProperty("state").GetString() == "failing";
        });
        Assert.Equal("no", (await Part("mail")).GetProperty("reason").GetString());
        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        await visitor.Open("/drift");
        visitor.Shows("E-postserveren har ikke tatt imot noe siden");
    }

    [Fact]
    public async Task the_status_still_shows_the_silos_during_a_database_outage()
    {
        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        await visitor.Open("/drift");
        gateway.IsAway = true;
        try
        {
            var status = (await gateway.Operator.Get("/v1/status")).IsStatus(200).Json;
            Assert.False(status.GetProperty("database").GetProperty("available").GetBoolean());
            Assert.Equal(
                (JsonValueKind.Null, JsonValueKind.Null),
                (status.GetProperty("outbox").ValueKind, status.GetProperty("backup").ValueKind)
            );
            Assert.Equal("active", status.GetProperty("silos")[0].GetProperty("state").GetString());

            await visitor.Open("/drift");
            Assert.Equal(200, visitor.Status);
            visitor.Shows("Databasen svarer ikke.");
            visitor.Shows("I drift");

            using HttpRequestMessage request = new(HttpMethod.Get, "/drift")
            {
                Headers = { { "Accept", "text/html" } },
            };
            using var ofStranger = await gateway.Public.Http.SendAsync(request);
            Assert.Equal(503, (int)ofStranger.StatusCode);
            var page = await ofStranger.Content.ReadAsStringAsync();
            var runbook = OperationPaths.ManualFor(TroubleKind.DatabaseUnavailable);
            Assert.Contains("Serveren får ikke kontakt med databasen", page, StringComparison.Ordinal);
            Assert.DoesNotContain("Silo", page, StringComparison.Ordinal);
            Assert.Contains(runbook, page, StringComparison.Ordinal);

            using Visitor stranger = new(gateway.Public.Http.BaseAddress!);
            await stranger.Open(runbook);
            Assert.NotNull(stranger.Page.GetElementById("the-database-is-down"));
        }
        finally
        {
            gateway.IsAway = false;
        }
    }

    [Fact]
    public async Task without_the_dashboard_option_no_dashboard_link_route_or_grain_exists()
    {
        using var visitor = await SignedInOperator.OpenBrowser(gateway);
        await visitor.Open("/drift");
        visitor.ShowsNo("Orleans");
        await visitor.Open("/drift/orleans/index.html");
        Assert.Equal(404, visitor.Status);
        Assert.DoesNotContain(
            gateway.Services.GetRequiredService<IClusterManifestProvider>().LocalGrainManifest.Grains.Values,
            it =>
                it.Properties[WellKnownGrainTypeProperties.FullTypeName].Contains("Dashboard", StringComparison.Ordinal)
        );
    }

    private async Task<JsonElement> Part(string name) =>
        (await gateway.Operator.Get("/v1/status")).IsStatus(200).Json.GetProperty(name);

    /// <summary>A gateway whose reads can be made to fail.</summary>
    public sealed class WithOutages : RunningGateway
    {
        public bool IsAway { get; set; }

        protected override void Add(IServiceCollection services) =>
            services
                .Replace(
                    ServiceDescriptor.Singleton<IReadModel>(it => ActivatorUtilities.CreateInstance<Failing>(it, this))
                )
                .Replace(
                    ServiceDescriptor.Singleton<IDatabaseProbe>(it =>
                        ActivatorUtilities.CreateInstance<Failing>(it, this)
                    )
                );
    }

    private sealed class Failing(
        WithOutages gateway,
        IDatabase database,
        MaintenanceMetrics metrics,
        StorageOptions options
    ) : IReadModel, IDatabaseProbe
    {
        public DatabaseEngine Engine => DatabaseEngine.Sqlite;

        public DiskStatus Disk => metrics.ReadDiskStatus();

        private IDatabase Reached =>
            gateway.IsAway ? throw new StorageException("storage.unavailable", "The database is away.") : database;

        public Task<DatabaseFacts> ReadDatabaseFacts(CancellationToken cancellation) =>
            new DatabaseProbe(Reached, metrics, TestClock.Provider, options).ReadDatabaseFacts(cancellation);

        public Task<ImmutableArray<T>> Query<T>(
            FormattableString sql,
            Func<IRow, T> view,
            CancellationToken cancellation
        ) => Query(Statement.Of(sql), view, cancellation);

        public Task<ImmutableArray<T>> Query<T>(
            Statement statement,
            Func<IRow, T> view,
            CancellationToken cancellation
        ) => new ReadModel(Reached).Query(statement, view, cancellation);
    }
}
