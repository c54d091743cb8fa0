using System.Diagnostics;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Deploy;

/// <summary>
/// A Debian with a running systemd, PostgreSQL and nginx, in a container with a network of its own. The server is in <c>/opt/network-backend</c>, as after
/// unpacking the archive. What is changed in it is in memory and gone afterwards.
/// </summary>
public sealed class DebianMachine : IAsyncLifetime
{
    private const string Release = "bookworm";
    private const string Packages =
        "systemd,systemd-sysv,dbus,libicu72,ca-certificates,openssl,curl,postgresql,nginx-light";
    private static readonly TimeSpan patience = TimeSpan.FromMinutes(2);
    private static readonly string root = Path.Combine(Repository.Root, "artifacts", $"debian-{Release}");

    // Its input closes when this process is gone, and then the container stops.
    private const string Guard = """
        systemd-nspawn "$@" </dev/null >/dev/null &
        exec 2>/dev/null
        echo $!
        read -r _
        kill -TERM $!
        wait $!
        """;

    private System.Diagnostics.Process? guard;
    private string first = "";

    /// <summary>True if this machine can run one.</summary>
    public static bool IsPossible =>
        OperatingSystem.IsLinux()
        && Environment.UserName == "root"
        && new[] { "/usr/sbin/debootstrap", "/usr/bin/systemd-nspawn" }.All(File.Exists);

    public async Task InitializeAsync()
    {
        if (!IsPossible)
        {
            return;
        }

        if (!Directory.Exists(root))
        {
            Directory.CreateDirectory(Path.GetDirectoryName(root)!);
            var part = $"{root}.part-{Environment.ProcessId}";
            await Succeed(
                "debootstrap",
                ["--variant=minbase", $"--include={Packages}", Release, part],
                TimeSpan.FromMinutes(30)
            );
            Directory.Move(part, root);
        }

        var dotnet = Path.GetFullPath(
            Path.Combine(System.Runtime.InteropServices.RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", "..")
        );
        guard = System.Diagnostics.Process.Start(
            new ProcessStartInfo(
                "/bin/sh",
                [
                    "-c",
                    Guard,
                    "guard",
                    "--quiet",
                    "--boot",
                    "--register=no",
                    "--keep-unit",
                    "--private-network",
                    "--volatile=overlay",
                    "--console=pipe",
                    $"--directory={root}",
                    $"--machine=network-{Environment.ProcessId}",
                    $"--bind-ro={dotnet}:/usr/share/dotnet",
                    $"--bind-ro={Path.GetDirectoryName(Server.Program)}:/opt/program",
                    $"--bind-ro={DeploymentFile.Root}:/opt/deploy",
                ]
            )
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        var container = (await guard.StandardOutput.ReadLineAsync())!;
        var errors = guard.StandardError.ReadToEndAsync();

        // By its name: the first child of systemd-nspawn only prepares the container, and ends.
        await Waiting.Until(async () =>
            errors.IsCompleted
            || (
                first = (await Ended("pgrep", ["--parent", container, "--exact", "systemd"], "", patience)).Said.Trim()
            ).Length > 0
        );
        if (errors.IsCompleted)
        {
            Assert.Fail($"systemd-nspawn ended: {await errors}");
        }

        await Waiting.Until(async () =>
            (await Run("systemctl is-system-running")).Said.Trim() is "running" or "degraded"
        );
        await Do(
            """
            ln -s /usr/share/dotnet/dotnet /usr/bin/dotnet
            mkdir /opt/network-backend && ln -s /opt/program/* /opt/deploy/systemd/* /opt/deploy/proxy/* /opt/network-backend/
            """
        );
    }

    public async Task DisposeAsync()
    {
        if (guard is not null)
        {
            guard.StandardInput.Close();
            using CancellationTokenSource limit = new(patience);
            await guard.WaitForExitAsync(limit.Token);
            guard.Dispose();
        }
    }

    /// <summary>Runs a script as root in it, and returns its output. It must succeed.</summary>
    /// <param name="script">Stops at the first command that fails.</param>
    /// <param name="typed">What is typed at its questions.</param>
    public async Task<string> Do(string script, string typed = "")
    {
        var (code, said) = await Run(script, typed);
        Assert.True(code == 0, $"{script}\n{said}");
        return said;
    }

    /// <summary>The same for a script that may fail.</summary>
    public Task<(int Code, string Said)> Run(string script, string typed = "") =>
        Ended("nsenter", ["--target", first, "--all", "--wd", "bash", "-ec", script], typed, patience);

    private static async Task Succeed(string program, string[] arguments, TimeSpan patience)
    {
        var (code, said) = await Ended(program, arguments, "", patience);
        Assert.True(code == 0, said);
    }

    private static async Task<(int Code, string Said)> Ended(
        string program,
        string[] arguments,
        string typed,
        TimeSpan patience
    )
    {
        using var process = System.Diagnostics.Process.Start(
            new ProcessStartInfo(program, arguments)
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        var (said, errors) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.StandardInput.WriteAsync(typed);
        process.StandardInput.Close();
        using CancellationTokenSource limit = new(patience);
        await process.WaitForExitAsync(limit.Token);
        return (process.ExitCode, await said + await errors);
    }
}

/// <summary>A test that needs a <see cref="DebianMachine"/>, and is left out with a word where there can be none.</summary>
public sealed class DebianFactAttribute : FactAttribute
{
    public DebianFactAttribute() =>
        Skip = DebianMachine.IsPossible
            ? null
            : "this needs root, debootstrap and systemd-nspawn (apt-get install debootstrap systemd-container)";
}
