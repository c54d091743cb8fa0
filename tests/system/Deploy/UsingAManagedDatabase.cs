using NetworkBackend.Tests.Backups;
using NetworkBackend.Tests.Start;
using Npgsql;

namespace NetworkBackend.Tests.Deploy;

/// <summary>
/// The steps of docs/operate/postgresql.md, with its statements and connection string: an ordinary role, 20
/// connections, and PgBouncer with a certificate that only the system's list of authorities vouches for.
/// </summary>
[Trait("Size", "long")]
public class UsingAManagedDatabase
{
    private const string PgBouncer = "/usr/sbin/pgbouncer";

    private static readonly string[] manual =
    [
        .. File.ReadLines(Path.Combine(Repository.Root, "docs", "operate", "postgresql.md"))
            .Select(it => it.Trim().Replace("…", "hemmelig")),
    ];

    private readonly string _folder = Databases.CreateFolder();
    private readonly int _port = Ports.Take();
    private readonly Dictionary<string, string> _environment = [];

    [ProgramFact(PgBouncer)]
    public async Task installation_backup_and_restore_work_on_postgres_behind_a_tls_pooler()
    {
        var (certificate, key) = LoopbackService.WriteCertificate(_folder);
        await using var pooler = await StartPooler(await StartPostgres(), certificate, key);
        await Ends(1, "Root Certificate=", "network", "--prepare");
        _environment["SSL_CERT_FILE"] = certificate;
        await Ends(1, "set pool_mode = session", "shared", "--prepare");

        var backups = Path.Combine(_folder, "backups");
        await using (var server = Begin("network", "--empty"))
        {
            await server.WaitUntilStarted();
            await Task.WhenAll(Load(server, "before"));
            await Task.WhenAll([
                .. Load(server, "during"),
                Ends(0, "Backup of", "network", "--backup-to", backups, "--keep-backups", "30"),
            ]);
            await TryARestore(backups);
            Assert.Contains(
                "\"lastTrialRestore\":\"",
                await server.Operator.GetStringAsync("/v1/status"),
                StringComparison.Ordinal
            );
            server.AssertNoComplaints();
        }

        // The pooler has to release the lock of the killed server.
        await Ends(0, "ready for this version", "network", "--prepare");
        await Ends(
            0,
            "Restored the state",
            "network_2",
            "--real-server",
            "--restore-from",
            Directory.GetDirectories(backups).Single()
        );
        await using var restored = Begin("network_2", "--empty");
        await restored.WaitUntilStarted();
        (await restored.Client.GetAsync("/v1/centres/before-47")).EnsureSuccessStatusCode();
    }

    private static IEnumerable<Task> Load(Server server, string prefix) =>
        Enumerable
            .Range(0, 48)
            .Select(async number =>
            {
                (await server.Client.GetAsync($"/v1/search?q={prefix}{number}")).EnsureSuccessStatusCode();
                (await Story.PutCentre(server.Operator, $"{prefix}-{number}")).EnsureSuccessStatusCode();
            });

    /// <summary>Returns its port. The provider's administrator is no superuser either.</summary>
    private static async Task<int> StartPostgres()
    {
        var superuser = await PostgresServer.Start(Databases.CreateFolder(), "-c max_connections=20");
        await Databases.Administer(superuser, "CREATE ROLE administrator LOGIN CREATEDB CREATEROLE");
        foreach (var statement in manual.Where(it => it.Split(' ')[0] is "CREATE" or "GRANT"))
        {
            await Databases.Administer($"{superuser};Username=administrator", statement);
        }

        await Databases.Administer($"{superuser};Database=network", "CREATE EXTENSION pg_stat_statements");
        return new NpgsqlConnectionStringBuilder(superuser).Port;
    }

    private async Task<Server> StartPooler(int postgresPort, string certificate, string key)
    {
        await File.WriteAllTextAsync($"{_folder}/users", "\"network\" \"hemmelig\"\n");
        await File.WriteAllTextAsync(
            $"{_folder}/pgbouncer.ini",
            $"""
            [databases]
            shared = host=127.0.0.1 port={postgresPort} dbname=postgres pool_mode=transaction pool_size=1
            * = host=127.0.0.1 port={postgresPort}
            [pgbouncer]
            listen_addr = 127.0.0.1
            listen_port = {_port}
            unix_socket_dir =
            auth_type = scram-sha-256
            auth_file = {_folder}/users
            client_tls_sslmode = require
            client_tls_cert_file = {certificate}
            client_tls_key_file = {key}
            log_connections = 0
            log_disconnections = 0
            {string.Join('\n', manual.Where(it => it.Split(' ') is [_, "=", _]))}
            """
        );
        string[] user = Environment.IsPrivilegedProcess ? ["--user", "nobody"] : [];
        return await LoopbackService.Start(_port, [PgBouncer, .. user, $"{_folder}/pgbouncer.ini"]);
    }

    /// <summary>The first trial is killed. No server opens what it leaves, and the second one removes it.</summary>
    private async Task TryARestore(string backups)
    {
        string[] trial = ["--try-restore", backups, "--scratch-database", "network_trial"];
        _environment["NETWORK_FAILURE_POINT"] = "restore-settled:kill:1";
        await Ends(137, "Trying the backup", "network", trial);
        _environment.Remove("NETWORK_FAILURE_POINT");
        await Ends(1, "copy of a trial restore", "network_trial", "--prepare");
        await Ends(0, "can be restored", "network", trial);
        Assert.Empty(Directory.GetDirectories(Path.Combine(_folder, "network")));
    }

    private Server Begin(string database, params string[] switches)
    {
        var documented = manual.Single(it => it.StartsWith("echo 'Host=db.", StringComparison.Ordinal)).Split('\'')[1];
        NpgsqlConnectionStringBuilder connection = new(documented)
        {
            Host = "127.0.0.1",
            Port = _port,
            Database = database,
        };
        return Server.Begin(
            [
                "--port",
                "0",
                "--data",
                Path.Combine(_folder, database),
                "--database",
                connection.ConnectionString,
                "--journal-key",
                new('a', 64),
                "--keys-secret",
                new('b', 64),
                .. switches,
            ],
            _environment
        );
    }

    private async Task Ends(int expected, string sentence, string database, params string[] switches)
    {
        var (code, said) = await Installation.WaitForExit(Begin(database, switches));
        Assert.True(
            code == expected && said.Contains(sentence, StringComparison.Ordinal),
            $"{switches[0]} ended with {code}: {said}"
        );
    }
}
