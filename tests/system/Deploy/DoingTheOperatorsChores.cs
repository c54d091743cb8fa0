using System.Text.RegularExpressions;

namespace NetworkBackend.Tests.Deploy;

/// <summary>The package's copy over SSH, its weekly trial, its check for old data, and undoing a restore.</summary>
[Trait("Size", "packages")]
[Collection(nameof(DebianMachine))]
public sealed class DoingTheOperatorsChores : DebianCopyTest
{
    private const string TryNow = "systemctl start network-backend-trial";
    private const string Timers = "network-backend-copy.timer network-backend-trial.timer";

    [DebianFact]
    public async Task two_moves_from_one_subfolder_leave_the_live_copy_whole()
    {
        await Machine.Do($"{SetUpReceiver}\n{PackageManual.Installation}");
        await Machine.WaitUntilReady();
        await Restart();
        await Machine.Do(
            $"{PackageManual.BackUpNow}\n{PackageManual.SetUpCopy}\nsystemctl is-active {Timers}",
            await ReadSecret()
        );
        Assert.Empty(await ListSubfolders());

        await AddCentre();
        await Publish("Morgenkaffe");
        await Restart();
        await Machine.Do($"network-backend-admin --backup-to {Backups}/named --with-secrets");
        await Machine.Do($"cp {Settings} {Backups}/named/\n{CopyNow}");
        await Machine.Do($"cp {Settings} /root/settings");
        var live = Assert.Single(await ListSubfolders());
        var liveFiles = await HashFiles(live);
        await Fail($"grep -rf {Data}/journal.key -f {Data}/keys.secret -e NETWORK_COPY_TO= {Received}", "");

        await PrepareNewMachine(keepAs: "old", live);
        await Machine.Do($"{CopyNow}\n{PackageManual.RestoreOnNewMachine}");
        await Publish("Kveldsmat");
        await Machine.Do($"{PackageManual.BackUpNow}\n{CopyNow}");
        Assert.Equal(2, (await ListSubfolders()).Length);

        await PrepareNewMachine(keepAs: "first-move", live);
        await Machine.Do($"{PackageManual.RestoreOnNewMachine}\n{PackageManual.BackUpNow}");
        await PasteSecret();
        await AssertNews("Morgenkaffe");
        Assert.Equal(3, (await ListSubfolders()).Length);
        Assert.Equal(liveFiles, await HashFiles(live));
        Assert.Empty(await ReadTroubles());

        await Machine.Do($"find {Received} -type f -exec touch -d '31 days ago' {{}} +\n{CopyNow}");
        await SignInAtDesk();
        Assert.Contains(
            $"nas.example.org:network-backend/{live}/backups/named",
            await ReadOperatorsPage(),
            StringComparison.Ordinal
        );

        await Fail($"systemctl stop ssh\n{CopyNow}", "failed");
        Assert.Equal(["data-kept-too-long"], await ReadTroubles());
        await Machine.Do($"systemctl start ssh\nrm -r $(ls -d {Received}/* | grep -v $(hostname))\n{CopyNow}");
        Assert.Empty(await ReadTroubles());
    }

    [DebianFact]
    public async Task a_planned_move_through_the_copy_keeps_the_last_write_and_begins_a_new_subfolder()
    {
        await InstallWithCopy();
        await Publish("Fjelltur");
        await Machine.Do($"{PackageManual.LeaveOldMachine}\ncp {Settings} /root/settings");
        await Fail($"systemctl is-active {Timers}", "inactive\ninactive");
        var log = await Machine.Do("journalctl -u network-backend-backup");
        var lastBackup = Regex.Matches(log, $@"{Backups}/\S+Z")[^1].Value;
        var old = Assert.Single(await ListSubfolders());
        var oldFiles = await HashFiles(old);

        await PrepareNewMachine(keepAs: "old", old);
        await Machine.Do($"network-backend-admin --restore-from {lastBackup} --planned-move");
        await Machine.Do($"{PackageManual.BackUpNow}\n{CopyNow}");

        await AssertNews("Fjelltur");
        Assert.Equal(2, (await ListSubfolders()).Length);
        Assert.Equal(oldFiles, await HashFiles(old));
    }

    [DebianFact]
    public async Task a_full_or_hanging_receiver_costs_no_backup_and_delays_no_upgrade()
    {
        await InstallWithCopy();
        var subfolder = Assert.Single(await ListSubfolders());
        var copied = (await Machine.Do($"ls -d {Received}/{subfolder}/backups/*Z")).Trim();

        await Machine.Do($"cat /dev/zero >/srv/nas/filler || true\necho NETWORK_KEEP_BACKUPS=1 >>{Settings}");
        await Fail($"{PackageManual.BackUpNow}\n{CopyNow}", "failed");
        await Machine.Do($"test -s {copied}/network.db.*.age\n{PackageManual.TryRestore}");
        await Machine.Do($"rm /srv/nas/filler\n{CopyNow}\ntest -s {copied}/network.db.*.age");
        await Machine.Do(
            $"""
            cd {Backups}
            cp -r {Received}/{subfolder}/backups/$(echo *Z) /root/fetched
            network-backend-admin --decrypt /root/fetched {Data}/keys.secret
            diff -r *Z /root/fetched
            """
        );

        await Machine.Do(
            "usermod --shell /usr/bin/hang backup && install -m 755 /dev/stdin /usr/bin/hang",
            "#!/bin/sh\nsleep 999"
        );
        await Machine.Do(
            "systemctl start --no-block network-backend-copy\nuntil pgrep -u backup sleep; do sleep 0.2; done"
        );
        await Machine.Do(PackageManual.BackUpNow);
        await Build("1.1.0");
        Assert.Matches($@"{Backups}/\S+Z", await Machine.Do(Install("1.1.0")));

        await Machine.WaitUntilReady();
        await Machine.Do($"systemctl is-active {Timers}");
        Assert.DoesNotContain(
            "Starting",
            await Machine.Do("journalctl -u network-backend-trial"),
            StringComparison.Ordinal
        );
    }

    [DebianFact]
    public async Task damaged_or_lost_backups_a_shorter_erasure_log_and_a_local_target_change_no_copy()
    {
        await InstallWithCopy();
        var subfolder = Assert.Single(await ListSubfolders());
        var files = await HashFiles(subfolder);

        string[] faults =
        [
            $"truncate -s 4096 {Backups}/*Z/network.db",
            $"rm {Backups}/*Z/network.db",
            $"rm -r {Backups}/*Z",
        ];
        foreach (var fault in faults)
        {
            await Machine.Do($"{fault}\n{CopyNow}");
            Assert.Equal(files, await HashFiles(subfolder));
        }

        await Machine.Do($"systemctl reset-failed\necho later >>{Received}/{subfolder}/erased.log\n{CopyNow}");
        await Machine.Do($"grep later {Received}/{subfolder}/erased.log");

        foreach (var target in new[] { "/srv/copy", "rsync://localhost/copy", "localhost::copy", "localhost:" })
        {
            await Fail($"systemctl reset-failed\necho NETWORK_COPY_TO={target} >>{Settings}\n{CopyNow}", "failed");

            // A busy journal lacks the invocation of a run that has ended, so a cursor marks the new lines.
            await Machine.Do(
                """
                journalctl --sync
                journalctl -u network-backend-copy --cursor-file=/run/cursor | grep 'must be a folder that SSH reaches'
                """
            );
        }
    }

    [DebianFact]
    public async Task a_restore_is_undone_by_its_printed_command_and_its_leftovers_become_a_trouble()
    {
        await InstallWithCopy();
        await Publish("Fjelltur");

        var printed = await Machine.Do(PackageManual.Restore);
        await AssertNews();
        await Machine.Do(PackageManual.Restore);
        await AssertNews();
        await Machine.Do(Regex.Match(printed, "To undo this restore, run: (.*)").Groups[1].Value);
        await AssertNews("Fjelltur");
        await Machine.Do($"{PackageManual.BackUpNow}\n{CopyNow}");
        Assert.Equal(2, (await ListSubfolders()).Length);

        await Machine.Do($"systemctl stop network-backend\ntruncate -s 4096 {Data}/network.db");
        Assert.Contains("no command undoes", await Machine.Do(PackageManual.Restore), StringComparison.Ordinal);
        await AssertNews("Fjelltur");

        await Machine.Do($"touch -d '31 days ago' {Data}-before-restore-*\n{CopyNow}");
        Assert.Equal(["data-kept-too-long"], await ReadTroubles());
        await Machine.Do("journalctl -u network-backend-copy | grep 'more than 30 days old'");
        await Machine.Do($"rm -r {Data}-before-restore-*\n{CopyNow}");
        Assert.Empty(await ReadTroubles());

        await Fail($"for file in {Backups}/*Z/network.db; do echo x >>$file; done\n{TryNow}", "failed");
        Assert.Equal(["trial-restore-failed"], await ReadTroubles());
        await Machine.Do($"{PackageManual.BackUpNow}\n{TryNow}");
        Assert.Empty(await ReadTroubles());
    }

    [DebianFact]
    public async Task postgres_is_copied_tried_with_a_scratch_database_and_returns_to_the_old_database()
    {
        await SetUpPostgres();
        await InstallWithCopy();
        await Machine.Do($"test -s {Received}/*/backups/*Z/database.dump.*.age\n{TryNow}");
        await SignInAtDesk();
        Assert.Contains("NETWORK_SCRATCH_DATABASE", await ReadOperatorsPage(), StringComparison.Ordinal);

        await Machine.Do($"{PackageManual.SetUpScratchDatabase}\n{TryNow}");
        await Restart();
        Assert.DoesNotContain("--try-restore", await ReadOperatorsPage(), StringComparison.Ordinal);
        await Machine.Do(PackageManual.TryRestore);

        await Publish("Fjelltur");
        var printed = await Machine.Do($"{SystemdManual.NewDatabase}\n{PackageManual.Restore}");
        Assert.Contains("return to the old database", printed, StringComparison.Ordinal);
        Assert.Contains("The database network has", printed, StringComparison.Ordinal);
        Assert.DoesNotContain("before-restore", printed + await Machine.Do("ls /var/lib"), StringComparison.Ordinal);
        await AssertNews();

        await Machine.Do("systemctl stop network-backend");
        await Machine.Do("sed -i 's/Database=[^;]*/Database=network/' /etc/network-backend/database");
        await Machine.Do(PackageManual.KeepPresentData);
        await AssertNews("Fjelltur");
    }
}
