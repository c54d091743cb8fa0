namespace NetworkBackend.Tests.Deploy;

/// <summary>
/// The small form of <see cref="InstallingUnderSystemd"/>: a reworded page must not hide its commands until the next
/// long run.
/// </summary>
public class FindingTheCommandsForSystemd
{
    [Fact]
    public void the_package_needs_at_most_eight_commands_until_the_first_sign_in()
    {
        Assert.Matches(@"(?s)\.deb.*Caddyfile.*--sign-in-link$", PackageManual.UntilFirstSignIn);
        Assert.InRange(PackageManual.UntilFirstSignIn.Split(["\n", "&&", ";"], StringSplitOptions.None).Length, 1, 8);
    }

    [Fact]
    public void the_manual_has_the_upgrade_rollback_and_restore_commands_for_the_package()
    {
        Assert.Contains("apt-get install", PackageManual.Upgrade, StringComparison.Ordinal);
        Assert.Matches("--allow-downgrades.*\n.*--restore-from", PackageManual.Rollback);
        Assert.Contains("--restore-from", PackageManual.Restore, StringComparison.Ordinal);
    }

    [Fact]
    public void a_planned_move_disables_the_old_server_before_its_last_backup() =>
        Assert.Matches(
            "disable --now .*timer\n *systemctl start network-backend-backup network-backend-copy$",
            PackageManual.LeaveOldMachine
        );

    [Fact]
    public void the_manual_has_the_commands_that_set_up_and_fetch_the_copy()
    {
        Assert.Matches("ssh-keygen .*\n *ssh-copy-id ", PackageManual.SetUpSshKey);
        Assert.Matches("NETWORK_COPY_TO=.*\n *network-backend-admin --set-up-copy$", PackageManual.SetUpCopy);
        Assert.Matches("rsync .*/backups/ .*\n *rsync .*/erased.log ", PackageManual.FetchCopy);
    }

    [Fact]
    public void the_rehearsal_is_offline_and_names_none_of_the_servers_folders()
    {
        Assert.Matches(
            "(?s)rsync .*--decrypt .*--restore-from /root/drill/backups --rehearsal ",
            PackageManual.Rehearsal
        );
        Assert.DoesNotMatch("/var/lib|/etc/", PackageManual.Rehearsal);
    }

    [Fact]
    public void the_runbook_has_the_commands_for_a_machine_that_has_gone_back()
    {
        Assert.Matches("(?s)systemctl stop .*sort -u ", PackageManual.MergeErasures);
        Assert.Matches("(?s)rsync .*--restore-from ", PackageManual.RestoreNewerBackup);
        Assert.EndsWith("network-backend-admin --restored", PackageManual.KeepPresentData, StringComparison.Ordinal);
    }

    [Fact]
    public void the_manual_has_the_installation_commands_from_settings_to_service_start()
    {
        Assert.StartsWith(
            "install -d -m 700 /etc/network-backend\n",
            SystemdManual.Installation,
            StringComparison.Ordinal
        );
        Assert.EndsWith(
            "\nsystemctl enable --now network-backend network-backend-backup.timer",
            SystemdManual.Installation,
            StringComparison.Ordinal
        );
    }

    [Fact]
    public void the_manuals_postgres_installation_replaces_the_sqlite_steps()
    {
        Assert.Matches("(?s)^install -d .*openssl .*createdb .*systemctl enable", SystemdManual.InstallationOnPostgres);
        Assert.DoesNotContain("sqlite", SystemdManual.InstallationOnPostgres, StringComparison.Ordinal);
    }

    [Fact]
    public void the_manual_has_the_commands_for_the_first_sign_in_and_backup()
    {
        Assert.Contains("sign-in-link", SystemdManual.FirstSignIn, StringComparison.Ordinal);
        Assert.Contains("--try-restore", SystemdManual.FirstBackup, StringComparison.Ordinal);
    }

    [Fact]
    public void the_manual_has_the_restore_commands_from_choosing_a_backup_to_service_start()
    {
        Assert.StartsWith("    backup=", SystemdManual.Restore, StringComparison.Ordinal);
        Assert.EndsWith(" systemctl start network-backend", SystemdManual.Restore, StringComparison.Ordinal);
        Assert.Matches("(?s)systemctl stop .*createdb .*sed -i .*--restore-from", SystemdManual.RestoreOnPostgres);
    }
}
