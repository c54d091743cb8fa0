using System.Net;
using System.Text.Json;
using System.Text.RegularExpressions;

namespace NetworkBackend.Tests.Deploy;

/// <summary>A test of the package with a receiver for its copy.</summary>
public abstract class DebianCopyTest : DebianPackageTest
{
    protected const string Received = "/srv/nas/network-backend";
    protected const string CopyNow = "systemctl start network-backend-copy";

    /// <summary>The manual's receiver is this machine's own SSH server, with a small disk.</summary>
    protected static string SetUpReceiver =>
        $"""
            mkdir -p /srv/nas /root/.ssh
            mount -t tmpfs -o size=64m,mode=755 nas /srv/nas
            chown backup /srv/nas
            usermod --home /srv/nas --shell /bin/sh backup
            echo backup:hemmelig | chpasswd
            printf 'Host nas.example.org\n  HostName 127.0.0.1\n  StrictHostKeyChecking accept-new\n' >/root/.ssh/config
            printf '#!/bin/sh\necho hemmelig\n' | install -m 700 /dev/stdin /root/type-password
            export SSH_ASKPASS=/root/type-password SSH_ASKPASS_REQUIRE=force
            systemctl start ssh
            {PackageManual.SetUpSshKey}
            """;

    protected async Task InstallWithCopy()
    {
        await Machine.Do(SetUpReceiver);
        await InstallWithCentre();

        // A server writes its first anchor when it stops.
        await Restart();
        await Machine.Do($"{PackageManual.BackUpNow}\n{PackageManual.SetUpCopy}", await ReadSecret());
    }

    /// <summary>What the operator has saved in her password manager.</summary>
    protected Task<string> ReadSecret() =>
        Machine.Do($"cat /etc/network-backend/keys.secret 2>/dev/null || cat {Data}/keys.secret");

    protected async Task<string> PasteSecret() =>
        await Machine.Do("network-backend-admin --set-up-copy", await ReadSecret());

    /// <summary>The variables that the operator's page gives for the runbook's commands.</summary>
    protected async Task<string> ReadVariablesAtDesk()
    {
        var assignments = Regex.Matches(await ReadOperatorsPage(), "<code>((?:copy|newer|backup)=.*?)</code>");
        return string.Join('\n', assignments.Select(it => WebUtility.HtmlDecode(it.Groups[1].Value)));
    }

    protected async Task<string[]> ListSubfolders()
    {
        var names = await Machine.Do($"ls {Received}");
        return names.Split('\n', StringSplitOptions.RemoveEmptyEntries);
    }

    /// <summary>Leaves out the signature, which changes with each anchor.</summary>
    protected Task<string> HashFiles(string subfolder) =>
        Machine.Do($"find {Received}/{subfolder} -type f ! -name signature -exec sha256sum {{}} + | sort");

    protected Task<string> ReadOperatorsPage() => Machine.Do("curl -fsS -b /root/cookies http://127.0.0.1:8080/drift");

    protected async Task<string[]> ReadTroubles()
    {
        await Machine.WaitUntilReady();
        var status = JsonElement.Parse(await Machine.Do($"{AsOperator} {Api}/status"));
        return [.. status.GetProperty("troubles").EnumerateArray().Select(it => it.GetProperty("kind").GetString()!)];
    }

    /// <summary>Steps 1 and 2 of the manual's move, on a machine with another name.</summary>
    protected async Task PrepareNewMachine(string keepAs, string subfolder)
    {
        await Machine.Do($"hostname after-{keepAs}");
        await InstallAnew(keepAs);
        await Machine.Do(
            $$"""
            cp /root/settings {{Settings}}
            cp /root/old/network-backend/{journal.key,keys.secret} {{Data}}/
            cp /root/old/operator.key /root/
            subfolder={{subfolder}}
            {{PackageManual.FetchCopy}}
            """
        );
    }
}
