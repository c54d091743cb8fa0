using System.Diagnostics.Metrics;
using NetworkBackend.Silo.Backups;
using NetworkBackend.Silo.Storage.Databases;
using Npgsql;

namespace NetworkBackend.Tests.Storage;

[Trait("Size", "rest")]
public class SeveralHosts
{
    [Theory]
    [InlineData("Host=db;Port=6000", "db:6000")]
    [InlineData("Host=db", "db:5432")]
    [InlineData("Host=a,b:6001, c;Port=6000", "a:6000 b:6001 c:6000")]
    [InlineData("Host=2001:db8::1", "2001:db8::1:5432")]
    [InlineData("Host=[2001:db8::1]:6000,b", "2001:db8::1:6000 b:5432")]
    [InlineData("Host=/var/run/postgresql", "/var/run/postgresql:5432")]
    public void a_connection_string_with_several_hosts_is_split_into_hosts_and_ports(
        string connection,
        string places
    ) =>
        Assert.Equal(
            places,
            string.Join(
                ' ',
                PostgresEndpoint
                    .ParseAll(new NpgsqlConnectionStringBuilder(connection))
                    .Select(it => $"{it.Host}:{it.Port}")
            )
        );

    [Theory]
    [InlineData("Host=a", null)]
    [InlineData("Host=a,b", "primary")]
    [InlineData("Host=a,b;Target Session Attributes=any", "any")]
    public void several_hosts_default_to_targeting_the_primary(string connection, string? wanted) =>
        Assert.Equal(
            wanted,
            PostgresDialect
                .ReaderConnectionSettings(new() { PostgresConnectionString = connection, DataFolder = "/tmp" })
                .TargetSessionAttributes
        );

    [Theory]
    [InlineData("Host=db.example.org", SslMode.VerifyFull)]
    [InlineData("Host=10.0.0.5:6000", SslMode.VerifyFull)]
    [InlineData("Host=2001:db8::1", SslMode.VerifyFull)]
    [InlineData("Host=localhost,db.example.org", SslMode.VerifyFull)]
    [InlineData("Host=db.example.org;SSL Mode=Prefer", SslMode.Prefer)]
    [InlineData("Server=db.example.org;sslmode=disable", SslMode.Disable)]
    [InlineData("Host=127.0.0.1,[::1]:6000,localhost", SslMode.Prefer)]
    [InlineData("Host=/run/postgresql.d", SslMode.Prefer)]
    [InlineData("Host=database", SslMode.Prefer)]
    public void a_remote_host_needs_a_valid_certificate_unless_a_mode_is_chosen(string connection, SslMode wanted) =>
        Assert.Equal(
            wanted,
            PostgresDialect
                .ReaderConnectionSettings(new() { PostgresConnectionString = connection, DataFolder = "/tmp" })
                .SslMode
        );

    /// <summary>Which it is on the machine itself, and which has no keepalives.</summary>
    [Theory]
    [InlineData("Host=/var/run/postgresql", false)]
    [InlineData("Host=db", true)]
    public void tcp_keepalive_is_on_for_a_network_host_and_off_for_a_unix_socket(string connection, bool keeps) =>
        Assert.Equal(
            keeps,
            PostgresDialect
                .WriterConnectionSettings(new() { PostgresConnectionString = connection, DataFolder = "/tmp" })
                .TcpKeepAlive
        );

    [Theory]
    [InlineData("a,b", "b", 5432, "b:5432,a:5432")]
    [InlineData("a:1,a:2,c", "a", 2, "a:2,a:1,c:5432")]
    [InlineData("a,[2001:db8::1]:6000", "2001:db8::1", 6000, "[2001:db8::1]:6000,a:5432")]
    public async Task the_last_known_primary_is_tried_first(string hosts, string host, int port, string order)
    {
        await using var locks = PostgresPool.ForLocks(
            new() { PostgresConnectionString = $"Host={hosts}", DataFolder = "/tmp" }
        );

        locks.SendNewConnectionsToPrimary(new(host, port));

        Assert.Equal(order, new NpgsqlConnectionStringBuilder(locks.ConnectionString).Host);
    }

    [PostgresFact]
    public async Task read_and_write_pools_each_report_connection_gauges()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        NpgsqlConnectionStringBuilder there = new(database.Options.PostgresConnectionString);
        var primary = PostgresEndpoint.ParseAll(there)[0];
        there.Host = $"{primary},127.0.0.1:{Ports.Take()}";
        await using var storage = await OpenStorage.Open(
            database.Options with
            {
                PostgresConnectionString = there.ConnectionString,
            }
        );
        await using var first = await storage.Database.OrleansDataSource!.OpenConnectionAsync();
        await using var second = await storage.Database.OrleansDataSource.OpenConnectionAsync();
        List<string> counts = [];
        using MeterListener listener = new();
        listener.InstrumentPublished = (instrument, own) =>
        {
            if (instrument.Name == "db.client.connection.count")
            {
                own.EnableMeasurementEvents(instrument);
            }
        };
        listener.SetMeasurementEventCallback<int>(
            (_, count, tags, _) => counts.Add($"{tags[0].Value}: {count} {tags[1].Value}")
        );

        listener.Start();
        listener.RecordObservableInstruments();

        Assert.Contains($"reads {primary}: 2 used", counts);
        Assert.Contains($"writes {primary}: 0 used", counts);
    }

    /// <summary>The first of them is not there.</summary>
    [PostgresFact]
    public async Task an_unreachable_host_is_skipped_by_the_server_and_by_pg_dump()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Postgres);
        NpgsqlConnectionStringBuilder there = new(database.Options.PostgresConnectionString);
        there.Host = $"127.0.0.1:{Ports.Take()},{there.Host}:{there.Port}";
        await using var storage = await OpenStorage.Open(
            database.Options with
            {
                PostgresConnectionString = there.ConnectionString,
            }
        );
        var reached = PostgresEndpoint.ParseAll(new(storage.Database.OrleansDataSource!.ConnectionString));
        Assert.Equal(PostgresEndpoint.ParseAll(there)[1], Assert.Single(reached));
        var programs = await PostgresPrograms.FindForServerVersion(there.ConnectionString, 15);
        Assert.Contains(
            "CREATE TABLE public.schema_script",
            await programs.Run("pg_dump", ["--schema-only"]),
            StringComparison.Ordinal
        );
    }
}
