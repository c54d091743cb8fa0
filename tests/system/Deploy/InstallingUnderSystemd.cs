namespace NetworkBackend.Tests.Deploy;

/// <summary>The commands of deploy/systemd/README.md, under a real systemd and behind a real nginx.</summary>
[Trait("Size", "packages")]
[Collection(nameof(DebianMachine))]
public sealed class InstallingUnderSystemd : IAsyncLifetime
{
    // Each test installs on a machine of its own.
    private readonly DebianMachine _machine = new();

    public Task InitializeAsync() => _machine.InitializeAsync();

    public Task DisposeAsync() => _machine.DisposeAsync();

    [DebianFact]
    public async Task the_manuals_sqlite_installation_reaches_the_first_sign_in_and_a_restorable_backup()
    {
        await _machine.Unpack();
        await _machine.Do(SystemdManual.Installation);
        await _machine.WaitUntilReady();

        var link = await _machine.Do($"host=nettverk.example.org\n{SystemdManual.FirstSignIn}");
        Assert.StartsWith("https://nettverk.example.org/logg-inn?kode=rbs_", link, StringComparison.Ordinal);

        await _machine.Do("mv /var/lib/network-backend/operator.key /root/");
        await _machine.Do(SystemdManual.FirstBackup);
        await _machine.Do(SystemdManual.Restore);
        await _machine.WaitUntilReady();
    }

    [DebianFact]
    public async Task the_postgres_installation_survives_a_crash_restores_a_backup_and_logs_no_private_links()
    {
        await _machine.Unpack();
        var steps = SystemdManual.InstallationOnPostgres.Replace("…", "hemmelig", StringComparison.Ordinal);
        await _machine.Do(steps, "hemmelig\nhemmelig\n");
        await _machine.WaitUntilReady();
        Assert.StartsWith(
            "rbs_",
            await _machine.Do("cat /var/lib/network-backend/operator.key"),
            StringComparison.Ordinal
        );

        await _machine.Do("kill -KILL $(systemctl show -P MainPID network-backend)");
        await _machine.Do("while [ $(systemctl show -P NRestarts network-backend) = 0 ]; do sleep 0.1; done");
        await _machine.WaitUntilReady();

        await _machine.Do(
            "systemctl start network-backend-backup && test -f /var/lib/network-backend-backups/*/database.dump"
        );
        Assert.Contains(
            "network-backend-backup.timer",
            await _machine.Do("systemctl list-timers --no-pager"),
            StringComparison.Ordinal
        );
        await _machine.Do(SystemdManual.RestoreOnPostgres);
        await _machine.WaitUntilReady();
        await _machine.Do("sh /opt/network-backend/as-service.sh --verify");

        await BehindNginx();
    }

    private async Task BehindNginx()
    {
        await _machine.Do(
            """
            mkdir -p /etc/letsencrypt/live/nettverk.example.org && cd /etc/letsencrypt/live/nettverk.example.org
            openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=nettverk.example.org -keyout privkey.pem -out fullchain.pem
            cp /opt/network-backend/nginx.conf /etc/nginx/conf.d/network-backend.conf
            nginx -t && systemctl restart nginx # A reload returns before the new port is open.
            """
        );
        const string Visit = """
            ask() { curl -sk -o /dev/null -w '%{http_code} ' --resolve nettverk.example.org:443:127.0.0.1 --resolve nettverk.example.org:80:127.0.0.1 "$@"; }
            ask https://nettverk.example.org/
            ask https://nettverk.example.org/pamelding/act-1/hemmelig-lenke
            ask https://nettverk.example.org/sok?q=hemmelig-ord -H 'Referer: https://nettverk.example.org/logg-inn?kode=hemmelig-kode'
            ask http://nettverk.example.org/logg-inn?kode=hemmelig-kode
            ask https://nettverk.example.org/logg-inn%3Fkode=hemmelig-kode
            """;

        Assert.StartsWith("200 404 200 301 ", await _machine.Do(Visit), StringComparison.Ordinal);
        // The refusal can cut the upload short, so curl's exit code says nothing.
        var (_, refused) = await _machine.Run(
            "head -c 3000000 /dev/zero | curl -sk --resolve nettverk.example.org:443:127.0.0.1 --data-binary @- -H 'Content-Type: application/json' https://nettverk.example.org/v1/updates"
        );
        Assert.Contains("auth.required", refused, StringComparison.Ordinal);
        await _machine.Do("systemctl stop network-backend");
        Assert.StartsWith("502 502 502 301 ", await _machine.Do(Visit), StringComparison.Ordinal);
        var down = await _machine.Do(
            "curl -sk --resolve nettverk.example.org:443:127.0.0.1 https://nettverk.example.org/sentre"
        );
        Assert.Contains("tel:116123", down, StringComparison.Ordinal);

        var log = await _machine.Do("cat /var/log/nginx/*");
        Assert.Contains(" GET /pamelding 404 ", log, StringComparison.Ordinal);
        Assert.DoesNotContain("hemmelig", log, StringComparison.Ordinal);
        Assert.DoesNotContain("127.0.0.1", log, StringComparison.Ordinal);
    }
}
