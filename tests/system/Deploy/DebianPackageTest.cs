using System.Text.Json;
using System.Text.RegularExpressions;

namespace NetworkBackend.Tests.Deploy;

/// <summary>
/// Gives each test a new <see cref="DebianMachine"/>, with the file of this build's package as 1.0.0.
/// </summary>
public abstract class DebianPackageTest : IAsyncLifetime
{
    protected const string Data = "/var/lib/network-backend";
    protected const string Backups = "/var/lib/network-backend-backups";
    protected const string Settings = "/etc/network-backend/environment";
    protected const string Units = "network-backend network-backend-backup.timer";
    protected const string Api = "http://127.0.0.1:8080/v1";
    protected const string AsOperator =
        "curl -sS --fail-with-body -H \"Authorization: Bearer $(cat /root/operator.key)\"";

    protected DebianMachine Machine { get; } = new();

    public async Task InitializeAsync()
    {
        await Machine.InitializeAsync();
        await Machine.Unpack(folder: "/root/archive");

        // The runtime's files come from the host, so an empty package stands in for Microsoft's.
        await Machine.Do(
            """
            touch /root/archive/LICENSE
            mkdir -p /root/runtime/DEBIAN
            printf '%s\n' 'Package: aspnetcore-runtime-10.0' 'Version: 10.0.0' 'Architecture: all' \
              'Maintainer: Nobody <nobody@example.org>' 'Description: stand-in' >/root/runtime/DEBIAN/control
            dpkg-deb --build /root/runtime
            dpkg --install /root/runtime.deb
            """
        );
        await Build("1.0.0");
    }

    public Task DisposeAsync() => Machine.DisposeAsync();

    protected static string Install(string version) => $"version={version}\n{PackageManual.Upgrade}";

    protected async Task Build(string version, string archive = "/root/archive", string scripts = "/mnt/deploy") =>
        await Machine.Do($"DPKG_DEB_COMPRESSOR_TYPE=none bash {scripts}/debian/build.sh {archive} {version} .");

    protected async Task SetUpPostgres()
    {
        var setup = SystemdManual.PostgresSetup.Replace("…", "hemmelig", StringComparison.Ordinal);
        await Machine.Do(setup, "hemmelig\nhemmelig\n");
    }

    protected async Task AddCentre()
    {
        await Machine.WaitUntilReady();
        await Machine.Do($"mv {Data}/operator.key /root/");
        const string Centre = """{ "kind": "local", "name": "Solsiden" }""";
        await Machine.Do($"{AsOperator} -X PUT {Api}/centres/solsiden -H 'If-None-Match: *' --json @-", Centre);
    }

    protected async Task Publish(string title)
    {
        await Machine.WaitUntilReady();
        var update = JsonSerializer.Serialize(ExampleItems.Update("solsiden", title));
        var draft = await Machine.Do($"{AsOperator} {Api}/updates --json @-", update);
        var id = JsonElement.Parse(draft).GetProperty("id").GetString();
        await Machine.Do($"{AsOperator} -X POST {Api}/updates/{id}/publish -H 'If-Match: *'");
    }

    /// <summary>Also asserts that the server and its nightly backup are on, now and after a reboot.</summary>
    protected async Task AssertNews(params string[] titles)
    {
        await Machine.WaitUntilReady();
        var updates = await Machine.Do($"{AsOperator} {Api}/updates");
        string[] all = ["Fjelltur", "Kveldsmat", "Morgenkaffe"];
        Assert.Equal(titles, all.Where(it => updates.Contains(it, StringComparison.Ordinal)));
        Assert.Equal("active\nactive\n", await Machine.Do($"systemctl is-active {Units}"));
        Assert.Equal("enabled\nenabled\n", await Machine.Do($"systemctl is-enabled {Units}"));
    }

    protected async Task InstallWithCentre()
    {
        await Machine.Do(PackageManual.Installation);
        await AddCentre();
    }

    /// <summary>Installs as on a new machine, and keeps the earlier installation's files in a folder of root.</summary>
    protected async Task InstallAnew(string keepAs)
    {
        await Machine.Do(
            $"""
            apt-get purge -y network-backend
            mkdir /root/{keepAs}
            mv /root/operator.key /var/lib/private/network-backend* /root/{keepAs}/
            rm -rf {Data} {Backups}
            {PackageManual.Installation}
            """
        );
        await Machine.WaitUntilReady();
    }

    protected async Task Restart(string newSetting = "")
    {
        await Machine.Do($"echo '{newSetting}' >>{Settings} && systemctl restart network-backend");
        await Machine.WaitUntilReady();
    }

    protected async Task PostAtDesk(string path, string field) =>
        await Machine.Do(
            "curl -fsS -b /root/cookies -c /root/cookies -H 'Sec-Fetch-Site: same-origin' "
                + $"-d {field} -d nr={Guid.NewGuid():N} http://127.0.0.1:8080{path}"
        );

    protected async Task SignInAtDesk()
    {
        var link = await Machine.Do($"{PackageManual.SignInLink} </root/operator.key");
        await PostAtDesk("/logg-inn", Regex.Match(link, @"kode=\S+").Value);
    }

    protected async Task<string> Fail(string script, string reason)
    {
        var (code, output) = await Machine.Run(script);
        Assert.True(code != 0 && output.Contains(reason, StringComparison.Ordinal), $"{script}\n{output}");

        // Apt gives dpkg a terminal, which ends lines with CR LF.
        return output.ReplaceLineEndings("\n");
    }
}
