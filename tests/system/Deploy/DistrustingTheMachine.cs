using System.Text.Json;
using System.Text.RegularExpressions;

namespace NetworkBackend.Tests.Deploy;

/// <summary>What goes wrong on the machine does not reach its copy, and the manual's steps bring it back.</summary>
[Trait("Size", "packages")]
[Collection(nameof(DebianMachine))]
public sealed class DistrustingTheMachine : DebianCopyTest
{
    private const string MachineFolders = "/var/lib/private/network-backend* /var/cache/network-backend-copy";
    private const string WentBack = "machine-went-back";

    [DebianFact]
    public async Task a_snapshot_costs_the_copy_nothing_and_the_runbook_restores_the_newer_backup()
    {
        await InstallWithCopy();
        var key = await IssueKey();
        await Machine.Do($"systemctl stop network-backend\ntar -Pcf /root/snapshot.tar {MachineFolders}");
        await Restart();
        await Publish("Fjelltur");
        await Machine.Do(PackageManual.BackUpNow);
        await Revoke(key);
        await Machine.Do(CopyNow);
        var newer = await Machine.Do($"cd {Backups}\nls -d *Z | tail -n 1");

        await Machine.Do($"systemctl stop network-backend\nrm -r {MachineFolders}\ntar -Pxf /root/snapshot.tar");
        await Restart();
        Assert.Equal("200", await StatusWith(key));
        var laterKey = await IssueKey();
        await Revoke(laterKey);

        // A machine makes up for its missed backup at the start, before the copy's job runs.
        await Machine.Do($"{PackageManual.BackUpNow}\n{CopyNow}");
        await Machine.Do($"grep {key.Id} {Received}/*/erased.log\ngrep {laterKey.Id} {Received}/*/erased.log");
        Assert.Equal("3\n", await Machine.Do($"ls {Received}/*/backups/*Z/network.db.*.age | wc -l"));
        Assert.Equal([WentBack], await ReadTroubles());
        Assert.Equal("401", await StatusWith(key));

        await SignInAtDesk();
        var variables = await ReadVariablesAtDesk();
        Assert.Contains($"backup='{newer.Trim()}'", variables, StringComparison.Ordinal);
        var printed = await Machine.Do($"{variables}\n{PackageManual.RestoreNewerBackup}");
        await AssertNews("Fjelltur");
        Assert.Equal("401", await StatusWith(key));
        await Machine.Do($"{PackageManual.BackUpNow}\n{CopyNow}\ngrep {laterKey.Id} {Data}/erased.log");
        Assert.Empty(await ReadTroubles());

        await Machine.Do(Regex.Match(printed, "To undo this restore, run: (.*)").Groups[1].Value);
        await AssertNews();
        Assert.Equal("401", await StatusWith(key));
    }

    [DebianFact]
    public async Task a_snapshot_from_before_a_restore_is_offered_the_backup_from_after_it()
    {
        await InstallWithCopy();
        await Machine.Do($"systemctl stop network-backend\ntar -Pcf /root/snapshot.tar {MachineFolders}");
        await Machine.Do(PackageManual.KeepPresentData);
        await Publish("Fjelltur");
        await Machine.Do($"{PackageManual.BackUpNow}\n{CopyNow}");
        await Machine.Do($"systemctl stop network-backend\nrm -r {MachineFolders}\ntar -Pxf /root/snapshot.tar");
        await Restart();

        await Machine.Do(CopyNow);
        Assert.Equal([WentBack], await ReadTroubles());
        await SignInAtDesk();
        var variables = await ReadVariablesAtDesk();
        await Machine.Do($"{variables}\n{PackageManual.RestoreNewerBackup}");

        await AssertNews("Fjelltur");
        await Machine.Do($"{PackageManual.BackUpNow}\n{CopyNow}");
        Assert.Empty(await ReadTroubles());
    }

    [DebianFact]
    public async Task the_runbook_restores_a_newer_backup_with_a_nested_name()
    {
        await InstallWithCopy();
        await Publish("Fjelltur");
        await Machine.Do($"network-backend-admin --backup-to {Backups}/oppgradering/januar\n{CopyNow}");
        await Machine.Do($"rm -r {Backups}/oppgradering");
        var subfolder = Assert.Single(await ListSubfolders());

        var variables = $"newer={Received}/{subfolder} backup=oppgradering/januar";
        await Machine.Do($"{variables}\n{PackageManual.RestoreNewerBackup}");

        await AssertNews("Fjelltur");
    }

    [DebianFact]
    public async Task unsigned_erasures_are_repeated_only_after_the_operator_has_merged_them()
    {
        await InstallWithCopy();
        var key = await IssueKey();
        await Machine.Do($"systemctl stop network-backend\ntar -Pcf /root/snapshot.tar {MachineFolders}");
        await Restart();
        await Revoke(key);
        await Machine.Do(CopyNow);
        await Machine.Do($"systemctl stop network-backend\nrm -r {MachineFolders}\ntar -Pxf /root/snapshot.tar");
        await Machine.Do($"rm {Received}/*/signature");

        await Machine.Do(PackageManual.KeepPresentData);
        await Machine.Do($"{CopyNow}\n{CopyNow}");
        Assert.Equal([WentBack], await ReadTroubles());
        Assert.Equal("200", await StatusWith(key));

        await SignInAtDesk();
        await Machine.Do($"{await ReadVariablesAtDesk()}\n{PackageManual.MergeErasures}");
        await Machine.Do(PackageManual.KeepPresentData);
        await Machine.Do(CopyNow);
        Assert.Equal("401", await StatusWith(key));
        Assert.Empty(await ReadTroubles());
    }

    [DebianFact]
    public async Task only_an_old_backup_expires_and_none_with_an_emptied_folder_or_a_jumped_clock()
    {
        const string Old = "old [1]*";
        await InstallWithCopy();
        await Machine.Do($"network-backend-admin --backup-to '{Backups}/{Old}'");
        await Machine.Do($"touch -d '8 days ago' '{Backups}/{Old}'/*\n{PackageManual.BackUpNow}\n{CopyNow}");
        var subfolder = Assert.Single(await ListSubfolders());
        var files = await HashFiles(subfolder);
        Assert.Contains(Old, files, StringComparison.Ordinal);

        await Machine.Do($"rm -r {Backups}/*\n{CopyNow}");
        Assert.Equal(files, await HashFiles(subfolder));
        Assert.Equal([WentBack], await ReadTroubles());

        await Machine.Do(
            $"systemctl set-environment NETWORK_CLOCK_SHIFT=365.00:00:00\n{PackageManual.BackUpNow}\n{CopyNow}"
        );
        Assert.Subset((await HashFiles(subfolder)).Split('\n').ToHashSet(), files.Split('\n').ToHashSet());
        var future = await Machine.Do($"cd {Backups}\nls -d *Z");

        await Machine.Do($"systemctl unset-environment NETWORK_CLOCK_SHIFT\nrm -r {Backups}/*\n{CopyNow}");
        Assert.Contains(future, await ListCopiedBackups(), StringComparison.Ordinal);

        await Machine.Do($"systemctl reset-failed\n{PackageManual.BackUpNow}\n{CopyNow}");
        var left = await ListCopiedBackups();
        Assert.Matches(@"^(\S+Z\n){3}$", left);
        Assert.DoesNotContain(future, left, StringComparison.Ordinal);
        Assert.Empty(await ReadTroubles());
    }

    [DebianFact]
    public async Task the_rehearsal_serves_the_copy_and_changes_none_of_the_servers_backups()
    {
        await InstallWithCopy();
        var subfolder = Assert.Single(await ListSubfolders());
        var backups = await Machine.Do($"ls -lR {Backups}/");

        // The test's package has no launcher.
        var steps = PackageManual.Rehearsal.Replace(
            "/opt/network-backend/network-backend ",
            "dotnet /opt/network-backend/NetworkBackend.Api.dll ",
            StringComparison.Ordinal
        );
        await Machine.Do(
            $"mkdir /root/safe\ncp {Data}/{{journal.key,keys.secret}} /root/safe\ncat >/root/drill.sh",
            steps
        );
        await Machine.Do(
            $"systemd-run -u drill -E subfolder={subfolder} --working-directory /root/safe bash /root/drill.sh"
        );

        await Machine.Do(
            "until curl -fs http://127.0.0.1:8090/v1/centres/solsiden; do systemctl is-active -q drill; sleep 0.5; done"
        );
        Assert.Equal(backups, await Machine.Do($"ls -lR {Backups}/"));
    }

    [DebianFact]
    public async Task a_lost_postgres_machine_comes_back_in_the_manuals_order()
    {
        await SetUpPostgres();
        await InstallWithCopy();
        await Publish("Morgenkaffe");
        await Machine.Do($"{PackageManual.BackUpNow}\n{CopyNow}\ncp -r /etc/network-backend /root/safe");
        var subfolder = Assert.Single(await ListSubfolders());
        await Machine.Do(
            """
            systemctl stop network-backend
            runuser -u postgres -- dropdb --force network
            runuser -u postgres -- dropuser network
            rm /etc/network-backend/{database,journal.key,keys.secret}
            hostname new-machine
            """
        );

        await InstallAnew(keepAs: "lost");
        await Machine.Do("cp /root/safe/environment /etc/network-backend/\ncp /root/lost/operator.key /root/");
        await Machine.Do("cp /root/safe/{journal.key,keys.secret} /etc/network-backend/");
        await Machine.Do(SystemdManual.FirstDatabase.Replace("…", "nytt", StringComparison.Ordinal), "nytt\nnytt\n");
        await Machine.Do($"subfolder={subfolder}\n{PackageManual.FetchCopy}");
        await Machine.Do($"network-backend-admin --choose-backup {Backups}\n{SystemdManual.NewDatabase}");
        await Machine.Do(PackageManual.RestoreOnNewMachine);
        await Machine.Do(PackageManual.BackUpNow);
        await PasteSecret();

        await AssertNews("Morgenkaffe");
        await Machine.Do(
            $"test -s {Received}/*new-machine*/backups/$(ls {Backups} | grep Z | tail -n 1)/database.dump.*.age"
        );
        Assert.Empty(await ReadTroubles());
    }

    private async Task<(string Id, string Secret)> IssueKey()
    {
        const string Request = """{ "label": "Overvåking", "role": "operator" }""";
        var key = JsonElement.Parse(await Machine.Do($"{AsOperator} {Api}/keys --json @-", Request));
        return (key.GetProperty("id").GetString()!, key.GetProperty("key").GetString()!);
    }

    /// <summary>A revocation is a line of <c>erased.log</c>, like an erasure.</summary>
    private Task<string> Revoke((string Id, string Secret) key) =>
        Machine.Do(
            $"""
            {AsOperator} -X DELETE {Api}/keys/{key.Id} -H 'If-Match: *'
            until grep {key.Id} {Data}/erased.log; do [ $SECONDS -lt 90 ]; sleep 0.2; done
            """
        );

    private Task<string> StatusWith((string Id, string Secret) key) =>
        Machine.Do($"curl -s -o /dev/null -w '%{{http_code}}' -H 'Authorization: Bearer {key.Secret}' {Api}/status");

    private Task<string> ListCopiedBackups() => Machine.Do($"ls {Received}/*/backups");
}
