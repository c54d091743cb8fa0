using System.Text.RegularExpressions;
using System.Xml.Linq;
using NetworkBackend.Tests.Running;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Deploy;

/// <summary>
/// The commands of docs/operate/containers.md, as the image's user and with a read-only root, but without an engine.
/// </summary>
public class RunningOneContainer
{
    [Theory]
    [
        InlineData("Settings", "NETWORK_EMPTY=true"),
        InlineData("Start", "--env-file"),
        InlineData("Sign in", "journal.key")
    ]
    [InlineData("Back up", "--try-restore"), InlineData("Restore", "docker start"), InlineData("Upgrade", "docker rm")]
    public void each_step_is_found_in_the_manual(string heading, string command) =>
        Assert.Contains(command, Step(heading), StringComparison.Ordinal);

    /// <summary>Podman has no log driver "local", has its own bridge, and after a reboot starts only "always".</summary>
    [Theory]
    [InlineData("Start", "--log-driver json-file --log-opt max-size=")]
    [InlineData("Start", "--restart always")]
    [InlineData("Settings", "10.88.0.1/32")]
    public void the_commands_suit_podman(string heading, string option) =>
        Assert.Contains(option, Step(heading), StringComparison.Ordinal);

    [Fact]
    public void the_crontab_only_makes_the_nightly_backup() =>
        Assert.Matches("^docker exec .* --backup-to /home/app/backups$", CronCommands());

    [ProgramFact("/usr/bin/unshare", "/usr/sbin/ip"), Trait("Size", "packages")]
    public async Task a_backup_is_restored_after_an_upgrade_and_on_another_machine()
    {
        Skipping.Unless(Environment.UserName == "root", "only root can mount a file system");
        var folder = Databases.CreateFolder();
        await File.WriteAllLinesAsync($"{folder}/image.env", ImageVariables());
        var script = $$"""
            cd '{{folder}}'
            app='{{Path.GetDirectoryName(Server.Program)}}' version=1.2.3
            . '{{Repository.Root}}/tests/system/Deploy/docker-stand-in.sh'
            ready() { until curl -fs -o /dev/null http://127.0.0.1:8080/health/ready; do kill -0 $server; sleep 0.2; done; }
            centre() { curl -s -o /dev/null -w "$1 %{http_code}\n" "http://127.0.0.1:8080/v1/centres/$1" "${@:2}" >>responses; }
            add() { centre $1 -X PUT -H "Authorization: Bearer $key" -H 'If-None-Match: *' --json '{"kind":"local","name":"'$1'"}'; }

            {{Step("Settings")}}
            {{Step("Start")}}
            ready
            key=$({{Step("Sign in")}} | sed -n 's/^operator.key://p')
            add before
            {{Step("Back up")}}
            add after
            {{Step("Upgrade")}}
            {{Step("Start")}}
            ready

            # The backup's name is now taken, so this upgrade fails, and must leave the server running.
            {{Step("Upgrade")}}
            ready
            add lost
            {{Step("Restore")}}
            ready
            centre after
            centre lost
            mkdir copies
            {{CronCommands()}}
            cp -r volume/backups copies/network-backend
            cp volume/data/erased.log copies/

            # Another machine has only the secrets and the copies.
            docker stop network-backend
            docker rm network-backend
            find volume -mindepth 1 ! -path volume/data ! -path volume/data/journal.key ! -path volume/data/keys.secret -delete
            {{Step("Start").Replace("run -d", "create", StringComparison.Ordinal)}}
            cp -r copies/network-backend volume/backups
            cp copies/erased.log volume/data/
            chown -R 1654:1654 volume
            {{Step("Restore").Replace("--restore-from", "--real-server --restore-from", StringComparison.Ordinal)}}
            ready
            centre before
            add moved
            docker stop network-backend
            """;

        await using var run = Server.StartInstalled(
            "unshare",
            "--mount-proc",
            "--net",
            "--pid",
            "--kill-child",
            "bash",
            "-ec",
            script
        );

        Assert.True(await run.WaitForExit(TimeSpan.FromMinutes(5)) == 0, run.Output + run.Errors);
        Assert.Equal(
            ["before 201", "after 201", "lost 201", "after 200", "lost 404", "before 200", "moved 201"],
            await File.ReadAllLinesAsync($"{folder}/responses")
        );
        Assert.All(run.Complaints.Split('\n'), warning =>
            Assert.Matches("After the restore|The restore has lost|before-1.2.3. already exists", warning)
        );
    }

    private static string Step(string heading) =>
        SystemdManual
            .FirstBlock("containers.md", $"### {heading}")
            .Replace("/etc/network-backend", "settings", StringComparison.Ordinal);

    /// <summary>The crontab's lines without their schedules.</summary>
    private static string CronCommands() =>
        Regex.Replace(Step("Nightly backups and copies"), "^ +([0-9*]+ ){5}", "", RegexOptions.Multiline);

    /// <summary>Those of the project, and those of Microsoft's base image.</summary>
    private static IEnumerable<string> ImageVariables() =>
        XDocument
            .Load($"{Repository.Root}/api/api.csproj")
            .Descendants("ContainerEnvironmentVariable")
            .Select(it => $"{it.Attribute("Include")!.Value}={it.Attribute("Value")!.Value}")
            .Concat(["ASPNETCORE_HTTP_PORTS=8080", "DOTNET_RUNNING_IN_CONTAINER=true"]);
}
