using System.Text.Json;

namespace NetworkBackend.Tests.Deploy;

/// <summary>
/// Paths, troubles, updates of .NET and a move to a new machine, as the package's operator meets them.
/// </summary>
[Trait("Size", "packages")]
[Collection(nameof(DebianMachine))]
public sealed class OperatingTheDebianPackage : DebianPackageTest
{
    private const string ServerProcess = "systemctl show -P MainPID network-backend";

    /// <summary>Accepts every connection, and refuses every recipient until a file exists.</summary>
    private const string MailRelay = """
        use IO::Socket::INET;
        my $server = IO::Socket::INET->new(LocalAddr => '127.0.0.1:2525', Listen => 9, ReuseAddr => 1);
        while (my $client = $server->accept) {
            next if fork;
            print $client "220 relay\r\n";
            while (<$client>) {
                if (/^RCPT/ && !-e '/root/relay-allows') { print $client "554 5.7.1 Relay access denied\r\n"; next }
                if (/^DATA/) { print $client "354 go on\r\n"; while (<$client>) { last if $_ eq ".\r\n" } }
                print $client "250 ok\r\n";
            }
            exit;
        }
        """;

    /// <summary>The drop-in for the nightly job that the manual of 0.12.0 had.</summary>
    private const string OwnNightlyCopy = """
        [Service]
        ExecStartPost=+/usr/bin/rsync -a --delete /var/lib/network-backend-backups/ backup@nas.example.org:network-backend/
        ExecStartPost=+/usr/bin/network-backend-admin --record-copy
        """;

    [DebianFact]
    public async Task a_backup_is_written_where_the_operator_says_or_refused_and_not_counted()
    {
        await InstallWithCentre();
        await Machine.Do($"install -d {Backups} && ln -s /tmp {Backups}/link");
        string[] elsewhere = ["/tmp/new", "/var/tmp/new", "/dev/shm/new", "new", $"{Backups}/link/new", $"{Data}-new"];
        foreach (var folder in elsewhere)
        {
            await Fail($"network-backend-admin --backup-to {folder}", "cannot write");
        }

        const string Script = "sh /opt/network-backend/as-service.sh";
        await Fail($"{Script} --backup-to=/tmp/new", "cannot write");
        await Fail($"{Script} --backup-to {Backups}/../../../../tmp/new", "cannot write");
        await Fail("network-backend-admin --move-to /tmp/new", "cannot write");
        await Fail("network-backend-admin --prepare --data /tmp/new", "cannot write");
        await Fail($"mkdir /tmp/backup && {Script} --try-restore /tmp/backup", "cannot read");
        Assert.Equal("missing", await ReadState("backup"));

        await Machine.Do(
            $"cd {Backups} && network-backend-admin --backup-to 'by hand' && test -s 'by hand/network.db'"
        );
        await Machine.Do($"cd {Backups} && {Script} --try-restore 'by hand'");
        Assert.Equal("recent", await ReadState("backup"));
    }

    [DebianFact]
    public async Task refused_mail_stays_a_trouble_after_a_restart_until_a_message_is_accepted()
    {
        await InstallWithCentre();
        await Machine.Do("cat >/root/relay.pl && systemd-run perl /root/relay.pl", MailRelay);
        await Restart("NETWORK_SMTP=smtp://127.0.0.1:2525?from=nettverk@example.org");
        var activity = await OpenActivity();
        foreach (var name in new[] { "anne", "bent", "cato" })
        {
            await Register(activity, name);
        }

        await WaitForMail("failing");

        await Restart();
        await Machine.Do($"while {AsOperator} {Api}/status | grep -q '\"state\":\"unknown\"'; do sleep 0.5; done");
        Assert.Equal("failing", await ReadState("mail"));
        Assert.Equal("503", await ReadOverallHealth());

        await Machine.Do("touch /root/relay-allows");
        await Register(activity, "dina");
        await WaitForMail("working");

        await Machine.Do($"echo NETWORK_SMTP=relay >>{Settings} && systemctl restart network-backend");
        await Machine.Do(
            "timeout 60 sh -c 'until journalctl -u network-backend | grep -q \"NETWORK_SMTP must be\"; do sleep 1; done'"
        );
    }

    [DebianFact]
    public async Task an_operators_own_failing_copy_blocks_no_upgrade_and_is_a_trouble_until_another_method_is_declared()
    {
        await InstallWithCentre();
        await Machine.Do("ln -sf true /usr/bin/rsync");
        const string DropIn = "/etc/systemd/system/network-backend-backup.service.d/override.conf";
        await Machine.Do($"cat >{DropIn} && systemctl daemon-reload", OwnNightlyCopy);
        await Machine.Do("systemctl start network-backend-backup");

        await Machine.Do("ln -sf false /usr/bin/rsync");
        await Build("1.1.0");
        Assert.Matches($@"{Backups}/\S+Z", await Machine.Do(Install("1.1.0")));
        await Machine.WaitUntilReady();
        Assert.Equal("200", await ReadOverallHealth());

        await Restart("NETWORK_CLOCK_SHIFT=3.00:00:00");
        await Fail("systemctl start network-backend-backup", "failed");
        Assert.Equal("recent", await ReadState("backup"));
        Assert.Equal("503", await ReadOverallHealth());

        await SignInAtDesk();
        await PostAtDesk("/drift/kopier", "hvor=andre");
        await Restart();
        Assert.Equal("200", await ReadOverallHealth());
    }

    [DebianFact]
    public async Task an_update_of_the_runtime_restarts_a_running_server_and_starts_no_stopped_one()
    {
        // The host's runtime is read-only here.
        await Machine.Do(
            """
            mkdir /run/changes /run/work
            mount -t overlay -o lowerdir=/usr/share/dotnet,upperdir=/run/changes,workdir=/run/work runtime /usr/share/dotnet
            """
        );
        await InstallWithCentre();
        var before = await Machine.Do(ServerProcess);

        await UpdateRuntime("10.0.1");
        await Machine.WaitUntilReady();
        Assert.NotEqual(before, await Machine.Do(ServerProcess));

        await Machine.Do("systemctl stop network-backend");
        await UpdateRuntime("10.0.2");
        await Fail("systemctl is-active network-backend", "inactive");
    }

    [DebianFact]
    public async Task a_new_installation_restores_another_ones_backup_unless_it_has_a_centre()
    {
        await InstallWithCentre();
        await Publish("Morgenkaffe");
        await Restart();
        await Machine.Do("systemctl start network-backend-backup");
        await InstallAnew(keepAs: "old");

        await AddCentre();
        await Machine.Do($"cp -r /root/old/network-backend-backups/. {Backups}");
        var running = await Machine.Do(ServerProcess);
        await AssertMoveIsRefused();

        // Also if its own backup is the newest, and the secrets are the old server's.
        await Machine.Do("systemctl start network-backend-backup");
        await Machine.Do($"cp /root/old/network-backend/{{journal.key,keys.secret}} {Data}/");
        await AssertMoveIsRefused();
        Assert.Equal(running, await Machine.Do(ServerProcess));

        // The new server's own first backup is the newest in the folder.
        await InstallAnew(keepAs: "unused");
        await Restart();
        await Machine.Do("systemctl start network-backend-backup");
        await Machine.Do($"cp -r /root/old/network-backend-backups/*Z {Backups}/");
        await Fail(PackageManual.RestoreOnNewMachine, "needs its journal.key");
        await Machine.WaitUntilReady();

        // These copies belong to root, and only their owner can read them.
        await Machine.Do(
            $"""
            cd /root/old/network-backend
            install -m 600 journal.key keys.secret erased.log {Data}/
            cp ../operator.key /root/
            """
        );
        await Machine.Do(PackageManual.RestoreOnNewMachine);
        await AssertNews("Morgenkaffe");
        await Machine.Do($"{PackageManual.SignInLink} </root/operator.key");

        await Machine.Do(PackageManual.FirstBackup);
        await Publish("Fjelltur");
        await Machine.Do(PackageManual.Restore);
        await AssertNews("Morgenkaffe");
    }

    [DebianFact]
    public async Task a_planned_move_and_a_restore_of_a_named_backup_keep_the_last_write()
    {
        await InstallWithCentre();
        await Restart("NETWORK_PUBLIC_ADDRESS=https://flytta.example.org");
        await Machine.Do(PackageManual.BackUpNow);
        await Publish("Morgenkaffe");

        await Machine.Do($"{PackageManual.LeaveOldMachine}\ncp {Settings} /root/settings");
        await Fail($"systemctl is-active {Units}", "inactive\ninactive");
        await Fail($"systemctl is-enabled {Units}", "disabled\ndisabled");
        await InstallAnew(keepAs: "old");
        await Machine.Do(
            $$"""
            {{PackageManual.BackUpNow}}
            cp /root/settings {{Settings}}
            cp /root/old/network-backend/{journal.key,keys.secret,erased.log} {{Data}}/
            cp -r /root/old/network-backend-backups/. {{Backups}}/
            cp /root/old/operator.key /root/
            """
        );
        Assert.Matches("Skipped.*new machine", await Machine.Do(PackageManual.RestoreOnNewMachine));
        await AssertNews("Morgenkaffe");
        await Fail($"{PackageManual.Restore} --planned-move", "the old server's last backup");
        await Machine.Do(
            $"{PackageManual.Restore}/$(ls /root/old/network-backend-backups | grep Z | tail -n 1) --planned-move"
        );
        await AssertNews("Morgenkaffe");
        Assert.Matches("^https://flytta", await Machine.Do($"{PackageManual.SignInLink} </root/operator.key"));
        await Machine.Do($"network-backend-admin --try-restore {Backups}");

        await Publish("Fjelltur");
        await Machine.Do($"network-backend-admin --backup-to '{Backups}/moving day'");
        await Publish("Kveldsmat");
        await Machine.Do(PackageManual.Restore);
        await AssertNews("Fjelltur", "Morgenkaffe");
    }

    [DebianFact]
    public async Task a_move_on_postgres_skips_the_new_servers_backup_and_warns_if_the_erasure_log_was_not_copied()
    {
        await SetUpPostgres();
        await InstallWithCentre();
        await Publish("Morgenkaffe");
        await Restart();
        await Machine.Do("systemctl start network-backend-backup");

        await Machine.Do(
            $"""
            {SystemdManual.NewDatabase}
            cd /etc/network-backend
            cp journal.key keys.secret /root/
            openssl rand -hex 32 >journal.key
            openssl rand -hex 32 >keys.secret
            """
        );
        await InstallAnew(keepAs: "old");
        await Machine.Do(
            $"""
            systemctl stop network-backend
            systemctl start network-backend-backup
            cp -r /root/old/network-backend-backups/*Z {Backups}/
            cp /root/journal.key /root/keys.secret /etc/network-backend/
            cp /root/old/operator.key /root/
            """
        );

        var printed = await Machine.Do($"{SystemdManual.NewDatabase}\n{PackageManual.RestoreOnNewMachine}");

        await AssertNews("Morgenkaffe");
        Assert.Contains("erased after the backup are back", printed, StringComparison.Ordinal);
    }

    [DebianFact]
    public async Task the_servers_own_backup_is_restored_after_its_anchors_were_removed()
    {
        await InstallWithCentre();
        await Publish("Morgenkaffe");
        await Restart();
        await Machine.Do("systemctl start network-backend-backup");
        await Publish("Fjelltur");

        await Machine.Do($"rm {Data}/anchors.log\n{PackageManual.Restore}");

        await AssertNews("Morgenkaffe");
    }

    private async Task AssertMoveIsRefused()
    {
        var refusal = await Fail(PackageManual.Restore, "Nothing was changed");
        Assert.Matches("another installation.*has a centre", refusal.Split('\n')[0]);
    }

    private async Task UpdateRuntime(string version) =>
        await Machine.Do(
            $"""
            sed -i 's/^Version: .*/Version: {version}/' /root/runtime/DEBIAN/control
            mkdir -p /root/runtime/usr/share/dotnet/shared/Microsoft.AspNetCore.App
            echo {version} >/root/runtime/usr/share/dotnet/shared/Microsoft.AspNetCore.App/stand-in
            dpkg-deb --build /root/runtime
            apt-get install -y /root/runtime.deb
            """
        );

    /// <summary>Returns the activity's URL.</summary>
    private async Task<string> OpenActivity()
    {
        // The server has the machine's clock, and not that of the tests.
        var day = (await Machine.Do("date -d '30 days' +%F")).Trim();
        var activity = $$"""
            { "owner": "solsiden", "kind": "seminar", "title": "Fagdag", "format": "physical", "place": "Trondheim",
              "starts": "{{day}}T09:00", "ends": "{{day}}T15:00", "pools": { "physical": { "capacity": 9 } } }
            """;
        var created = await Machine.Do($"{AsOperator} {Api}/activities --json @-", activity);
        var url = $"{Api}/activities/{JsonElement.Parse(created).GetProperty("id").GetString()}";
        await Machine.Do($"{AsOperator} -X POST {url}/confirm -H 'If-Match: *'");
        await Machine.Do($"{AsOperator} -X POST {url}/open -H 'If-Match: *'");
        return url;
    }

    private async Task Register(string activity, string name) =>
        await Machine.Do(
            $"{AsOperator} {activity}/registrations --json @-",
            $$"""{ "mode": "physical", "name": "{{name}}", "email": "{{name}}@example.org" }"""
        );

    /// <summary>The mailer's rounds are a minute apart.</summary>
    private async Task WaitForMail(string state) =>
        await Machine.Do(
            $"until {AsOperator} {Api}/status | grep -q '\"state\":\"{state}\"'; do [ $SECONDS -lt 150 ]; sleep 1; done"
        );

    private async Task<string?> ReadState(string part)
    {
        var status = JsonElement.Parse(await Machine.Do($"{AsOperator} {Api}/status"));
        return status.GetProperty(part).GetProperty("state").GetString();
    }

    /// <summary>The server caches this answer, so ask once after each start.</summary>
    private Task<string> ReadOverallHealth() =>
        Machine.Do("curl -s -o /dev/null -w '%{http_code}' http://127.0.0.1:8080/health/overall");
}
