namespace NetworkBackend.Tests.Deploy;

[Trait("Size", "packages")]
[Collection(nameof(DebianMachine))]
public sealed class EncryptingTheCopy : DebianCopyTest
{
    private const string Unconfirmed = "copy-secret-unconfirmed";
    private const string SetTarget = $"echo NETWORK_COPY_TO=backup@nas.example.org:network-backend >>{Settings}";
    private const string FindNames = $"grep -rlE 'Solsiden|Morgenkaffe' {Received}";

    [DebianFact]
    public async Task a_lost_machine_is_rehearsed_and_then_restored_from_a_copy_without_names()
    {
        await InstallWithoutSecret();
        await Fail(CopyNow, "failed");
        Assert.Empty(await ListSubfolders());
        Assert.Equal([Unconfirmed], await ReadTroubles());
        await Fail("echo 0123 | network-backend-admin --set-up-copy", "not this server's keys.secret");

        await PasteSecret();
        Assert.Empty(await ReadTroubles());
        await Machine.Do($"grep -rl Morgenkaffe {Backups}/\ncp {Settings} /root/settings");
        await Fail(FindNames, "");
        var subfolder = Assert.Single(await ListSubfolders());

        await PrepareNewMachine(keepAs: "old", subfolder);
        Assert.Matches("(?s)--real-server.*--rehearsal", await Fail(PackageManual.Restore, "Nothing was changed"));
        await RehearseWithdrawal(subfolder);
        await Fail($"{PackageManual.Restore}/$(ls {Received}/{subfolder}/backups)", "or a rehearsal");
        await Fail("network-backend-admin --set-up-copy", "never copied");

        await Machine.Do($"subfolder={subfolder}\n{PackageManual.FetchCopy}");
        await Machine.Do($"{PackageManual.Restore}/$(ls {Received}/{subfolder}/backups) --real-server");
        await Machine.Do(PackageManual.BackUpNow);
        await PasteSecret();
        Assert.Contains("Morgenkaffe", await ReadPublicNews(), StringComparison.Ordinal);
        Assert.Empty(await ReadTroubles());
        await Fail($"{FindNames} || grep -r withdraw {Received} {Data}/erased.log", "");
        await Fail($"{PackageManual.Restore} --rehearsal", "This is the real server");
    }

    [DebianFact]
    public async Task a_plain_copy_goes_on_until_the_secret_is_pasted_and_a_replaced_secret_asks_again()
    {
        await InstallWithCopy();
        var subfolder = Assert.Single(await ListSubfolders());
        await TurnIntoEarlierReleasesCopy();

        await Machine.Do($"{PackageManual.BackUpNow}\n{CopyNow}");
        Assert.Equal("2\n", await Machine.Do($"ls {Received}/*/backups/*/network.db | wc -l"));
        Assert.Equal([Unconfirmed], await ReadTroubles());

        await PasteSecret();
        await Machine.Do($"{PackageManual.BackUpNow}\n{CopyNow}");
        var encrypted = (await Machine.Do($"cd {Received}\ndirname */backups/*/*.age")).Trim();
        Assert.Matches($@"^{subfolder}/backups/\S+Z$", encrypted);
        Assert.Empty(await ReadTroubles());

        await Machine.Do(
            $"mv {Data}/keys.secret /root/old.secret\nopenssl rand -hex 32 >{Data}/keys.secret\n{CopyNow}"
        );
        Assert.Equal([Unconfirmed], await ReadTroubles());
        await SignInAtDesk();
        Assert.Contains(encrypted, await ReadOperatorsPage(), StringComparison.Ordinal);
        await Machine.Do($"chown --reference={Data}/ {Data}/keys.secret");
        Assert.Contains(encrypted, await PasteSecret(), StringComparison.Ordinal);

        await Machine.Do($"cp -r {Received}/{encrypted} /root/fetched");
        await Fail($"network-backend-admin --decrypt /root/fetched {Data}/keys.secret", "needs another keys.secret");
        await Machine.Do(
            "network-backend-admin --decrypt /root/fetched /root/old.secret\ngrep -l Solsiden /root/fetched/*"
        );
    }

    private async Task InstallWithoutSecret()
    {
        await Machine.Do(SetUpReceiver);
        await InstallWithCentre();
        await Publish("Morgenkaffe");
        await Restart();
        await Machine.Do($"{PackageManual.BackUpNow}\n{SetTarget}");
    }

    private Task<string> TurnIntoEarlierReleasesCopy() =>
        Machine.Do(
            $"""
            network-backend-admin --decrypt {Received} {Data}/keys.secret
            chown -R backup {Received}
            rm {Received}/*/signature /etc/network-backend/saved-key
            """
        );

    private async Task RehearseWithdrawal(string subfolder)
    {
        var files = await HashFiles(subfolder);
        await Machine.Do($"{PackageManual.Restore} --rehearsal");
        await Machine.Do(
            $$"""
            id=$(curl -fsS {{Api}}/feeds/all | grep -o 'upd-[a-z0-9]*' | head -n 1)
            {{AsOperator}} {{Api}}/updates/$id/withdraw -H 'If-Match: *' --json '{ "reason": "Prøve" }'
            """
        );
        await Restart();
        await Machine.Do($"{PackageManual.BackUpNow}\n{CopyNow}");

        Assert.DoesNotContain("Morgenkaffe", await ReadPublicNews(), StringComparison.Ordinal);
        Assert.Equal([subfolder], await ListSubfolders());
        Assert.Equal(files, await HashFiles(subfolder));
    }

    private Task<string> ReadPublicNews() => Machine.Do($"curl -fsS {Api}/feeds/all");
}
