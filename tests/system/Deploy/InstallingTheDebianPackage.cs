using System.Text.RegularExpressions;
using NetworkBackend.Tests.Running;

namespace NetworkBackend.Tests.Deploy;

/// <summary>The manual's commands for the Debian package, with a real apt, systemd and Caddy.</summary>
[Trait("Size", "packages")]
[Collection(nameof(DebianMachine))]
public sealed class InstallingTheDebianPackage : DebianPackageTest
{
    [DebianFact]
    public async Task the_data_survives_installation_upgrade_rollback_and_purge()
    {
        await InstallAndSignIn();
        await AddCentre();
        await AskForTheMovedKey();
        await Publish("Morgenkaffe");
        await Machine.Do(PackageManual.FirstBackup);
        await Publish("Fjelltur");

        await Build("1.1.0");
        await FailAnUpgrade();
        var backup = await Upgrade();
        await Publish("Kveldsmat");
        await FailRestores(backup);
        await FailToSetDataAside();
        await MakeSurplusBackup();
        await RollBack(backup);
        await Fail(PackageManual.Restore, "An earlier restore");
        await AssertNews("Fjelltur", "Morgenkaffe");
        await Machine.Do(PackageManual.BackUpNow);

        await Machine.Do("apt-get purge -y network-backend");
        await Machine.Do($"test -s {Data}/network.db -a -s {Data}/journal.key -a -s {backup}/network.db");
        Assert.Empty(await Machine.Do("find /etc /usr/bin /usr/lib/systemd -name 'network-backend*'"));

        await RestoreAsOnAnotherMachine();
        await AssertNews("Fjelltur", "Morgenkaffe");
    }

    [DebianFact]
    public async Task the_package_takes_over_an_archive_installation_with_the_printed_commands_and_can_be_reverted()
    {
        Skipping.Unless(DebianMachine.Previous is not null, "this needs the previous release in NETWORK_TEST_PREVIOUS");
        await Machine.Unpack("/mnt/previous");
        await Machine.Do(SystemdManual.Installation);
        await AddCentre();
        await Publish("Morgenkaffe");
        var settings = await Machine.Do($"cat {Settings}");

        var refusal = await Fail(Install("1.0.0"), "installed by hand");
        await AssertNews("Morgenkaffe");
        var printedCommands = Regex.Match(refusal, "(?s)systemctl stop.*daemon-reload").Value;
        var takeOver = $"{printedCommands}\n{Install("1.0.0")}";
        await Machine.Do(takeOver);

        await Publish("Fjelltur");
        await AssertNews("Fjelltur", "Morgenkaffe");
        Assert.Equal(settings, await Machine.Do($"cat {Settings}"));

        await Machine.Do(SystemdManual.ReturnFromPackage);
        var afterFirstLine = SystemdManual.Restore.Split('\n', 2)[1];
        await Machine.Do($"backup=$(echo {Backups}/before-package-*)\n{afterFirstLine}");
        await Machine.Do("systemctl start network-backend-backup.timer && apt-get purge -y network-backend");
        await AssertNews("Morgenkaffe");
        Assert.Equal(settings, await Machine.Do($"cat {Settings}"));

        await Machine.Do(takeOver);
        await AssertNews("Morgenkaffe");
    }

    [DebianFact]
    public async Task the_package_installs_upgrades_rolls_back_backs_up_and_restores_with_a_configured_postgres_database()
    {
        await PackagePreviousReleaseIfAvailable();
        await SetUpPostgres();
        await Machine.Do(PackageManual.Installation);
        await AddCentre();
        await Publish("Morgenkaffe");
        var settings = await Machine.Do($"cat {Settings}");

        await Build("1.1.0");
        var upgrade = await Machine.Do(Install("1.1.0"));
        await AssertNews("Morgenkaffe");
        Assert.Equal(settings, await Machine.Do($"cat {Settings}"));

        await Publish("Kveldsmat");
        await RollBackOnPostgres(Regex.Match(upgrade, $@"{Backups}/\S+Z").Value);
        await AssertNews("Morgenkaffe");
        await Machine.Do(Install("1.1.0"));
        await Machine.WaitUntilReady();

        await Machine.Do($"rm -r {Backups}/*Z");
        await Machine.Do($"systemctl start network-backend-backup && test -f {Backups}/*/database.dump");
        await Publish("Fjelltur");

        await Fail(PackageManual.Restore, "back in place");
        await AssertNews("Fjelltur", "Morgenkaffe");

        await Machine.Do($"{SystemdManual.NewDatabase}\n{PackageManual.Restore}");
        await AssertNews("Morgenkaffe");
        await Machine.Do("apt-get purge -y network-backend && test -s /etc/network-backend/journal.key");
    }

    /// <summary>Makes 1.0.0 the previous release's package, with its own program and scripts.</summary>
    private async Task PackagePreviousReleaseIfAvailable()
    {
        if (DebianMachine.PreviousScripts is not null)
        {
            await Machine.Unpack("/mnt/previous", "/root/previous");
            await Machine.Do("touch /root/previous/LICENSE");
            await Build("1.0.0", "/root/previous", "/mnt/previous-deploy");
        }
    }

    private async Task InstallAndSignIn()
    {
        // Caddy issues a certificate for this name itself.
        var steps = PackageManual.UntilFirstSignIn.Replace(
            "host=nettverk.example.org",
            "host=nettverk.localhost",
            StringComparison.Ordinal
        );
        var printed = await Machine.Do($"systemctl start caddy\n{steps}");
        var code = Regex.Match(printed, @"https://nettverk\.localhost/logg-inn\?kode=(\S+)").Groups[1].Value;

        const string Browser =
            "curl -fsSL -b /dev/null --cacert /var/lib/caddy/.local/share/caddy/pki/authorities/local/root.crt";
        var page = await Machine.Do(
            $"{Browser} -H 'Sec-Fetch-Site: same-origin' -d kode={code} -d nr={Guid.NewGuid():N} https://nettverk.localhost/logg-inn"
        );
        Assert.Contains("/drift/passnokkel", page, StringComparison.Ordinal);
        Assert.Equal("600 root\n", await Machine.Do($"stat -c '%a %U' {Settings}"));
    }

    private async Task AskForTheMovedKey()
    {
        await Fail(PackageManual.SignInLink, "needs the operator's key");
        await Fail($"echo wrong | {PackageManual.SignInLink}", "made no link");
        var link = await Machine.Do($"{PackageManual.SignInLink} </root/operator.key");
        Assert.Contains("?kode=rbs_", link, StringComparison.Ordinal);

        await Machine.Do($"echo stale >{Data}/operator.key");
        await Fail(PackageManual.SignInLink, "move that file away");
        await Machine.Do($"rm {Data}/operator.key");
    }

    private async Task FailAnUpgrade()
    {
        // The backup fails while another program holds its folder's lock.
        await Fail($"exec 9<{Backups}/network.lock\nflock 9\n{Install("1.1.0")}", "The backup failed");

        Assert.Equal(
            "1.0.0 installed",
            await Machine.Do("dpkg-query -Wf '${Version} ${db:Status-Status}' network-backend")
        );
        await AssertNews("Fjelltur", "Morgenkaffe");
    }

    /// <summary>Returns the path of the backup.</summary>
    private async Task<string> Upgrade()
    {
        var printed = await Machine.Do(Install("1.1.0"));

        await Machine.Do($"grep nettverk.localhost {Settings}");
        return Assert.Single(Regex.Matches(printed, $@"{Backups}/\S+Z")).Value;
    }

    private async Task FailRestores(string backup)
    {
        const string ServerProcess = "systemctl show -P MainPID network-backend";
        var running = await Machine.Do(ServerProcess);
        await Machine.Do($"mkdir {Backups}/empty && cp -a {backup} /root/elsewhere");
        await Fail("network-backend-admin --restore-from", "no folder");
        await Fail($"{PackageManual.Restore}/mistyped", "no folder");
        await Fail($"{PackageManual.Restore}/empty", "has no backup");
        await Fail("network-backend-admin --restore-from /root/elsewhere", "only in");
        await Fail($"{PackageManual.Restore} --help", "takes one backup");
        await Fail("network-backend-admin --port 8090", "Unknown command");
        Assert.Equal(running, await Machine.Do(ServerProcess));

        await Machine.Do($"cp -a {backup} {Backups}/damaged && truncate -s 4096 {Backups}/damaged/network.db");
        var failure = await Fail($"{PackageManual.Restore}/damaged", "back in place");
        Assert.DoesNotContain("another machine", failure, StringComparison.Ordinal);
        await AssertNews("Fjelltur", "Kveldsmat", "Morgenkaffe");
    }

    private async Task FailToSetDataAside()
    {
        // Fails once, and leaves a partial copy, as mv does when the other disk is full.
        const string FailingMove = $"""
            #!/bin/sh
            case "$2" in */files) ;; *) exec /usr/bin/mv "$@" ;; esac
            head -c 4096 {Data}/network.db >"$2/network.db"
            rm "$0"
            exit 1
            """;
        await Machine.Do("mkdir /root/full && cat >/root/full/mv && chmod 755 /root/full/mv", FailingMove);

        await Fail($"export PATH=/root/full:$PATH\n{PackageManual.Restore}", "back in place");
        await AssertNews("Fjelltur", "Kveldsmat", "Morgenkaffe");
    }

    /// <summary>Without its mark, the upgrade's backup would be the first to be deleted.</summary>
    private async Task MakeSurplusBackup()
    {
        await Machine.Do($"echo NETWORK_KEEP_BACKUPS=2 >>{Settings}\n{PackageManual.BackUpNow}");
        Assert.Equal("2\n", await Machine.Do($"ls -d {Backups}/*Z | wc -l"));
    }

    private async Task RollBack(string backup)
    {
        var steps = PackageManual.Rollback.Split('\n');
        var backups = await Machine.Do($"ls {Backups}/");

        await Machine.Do($"version=1.0.0\n{steps[0]}");
        await Fail($"systemctl is-active {Units}", "inactive");
        Assert.Equal(backups, await Machine.Do($"ls {Backups}/"));

        await Machine.Do($"rm -r {Data}-before-restore-*");
        await Machine.Do($"backup={backup}\n{steps[1]}");
        await Machine.Do($"test -s {Data}-before-restore-*/network.db");
    }

    private async Task RollBackOnPostgres(string backup)
    {
        var steps = PackageManual.Rollback.Split('\n');
        await Machine.Do($"version=1.0.0 backup={backup}\n{steps[0]}\n{SystemdManual.NewDatabase}\n{steps[1]}");
    }

    private async Task RestoreAsOnAnotherMachine()
    {
        await Machine.Do(
            $"""
            mv /var/lib/private/network-backend* /root/
            rm {Data} {Backups}
            install -d -m 700 {Data} {Backups}
            cp /root/network-backend/journal.key /root/network-backend/keys.secret {Data}/
            cp -r /root/network-backend-backups/*Z {Backups}/
            {Install("1.0.0")}
            """
        );
        await Fail($"systemctl is-active {Units}", "inactive");
        await RestoreWithWrongSecret();
        await Machine.Do(PackageManual.Restore);
    }

    private async Task RestoreWithWrongSecret()
    {
        await Machine.Do($"cp {Data}/journal.key {Data}/keys.secret");
        await Fail(PackageManual.RestoreOnNewMachine, "The server does not answer");
        await Machine.Do($"cp /root/network-backend/keys.secret {Data}/");
    }
}
