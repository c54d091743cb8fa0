using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Deploy;

/// <summary>
/// Debian 13 with a running systemd, PostgreSQL, SSH, nginx and Caddy, in a container with a network of its own.
/// Changes in it are in memory and gone afterwards.
/// </summary>
public sealed class DebianMachine : IAsyncLifetime
{
    private const string Release = "trixie";
    private const string Packages =
        "systemd,systemd-sysv,dbus,libicu76,tzdata,ca-certificates,openssl,curl,postgresql,nginx-light,caddy,"
        + "rsync,openssh-client,openssh-server,age";
    private static readonly TimeSpan timeout = TimeSpan.FromMinutes(5);

    // Outside the repository, because the formatter follows its links into /proc, and never ends.
    // Another list of packages needs another folder.
    private static readonly string root = Path.Combine(
        "/var/cache/network-backend-tests",
        $"debian-{Release}-{Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(Packages)))[..8]}"
    );

    // The host's variables, such as TMPDIR, name folders that the container lacks.
    private static readonly string[] cleanShell = ["env", "-i", "PATH=/usr/sbin:/usr/bin", "HOME=/root", "bash", "-ec"];

    // Its input closes when this process is gone, and then the container stops.
    private const string Guard = """
        systemd-nspawn "$@" </dev/null >/dev/null &
        exec 2>/dev/null
        echo $!
        read -r _
        kill -TERM $!
        wait $!
        """;

    private System.Diagnostics.Process? _guard;
    private string _first = "";

    /// <summary>
    /// The folder with the previous release's program, which is <c>/mnt/previous</c> in the container; null if there is
    /// none.
    /// </summary>
    public static string? Previous => Environment.GetEnvironmentVariable("NETWORK_TEST_PREVIOUS");

    /// <summary>
    /// The folder <c>deploy</c> of the checkout in which that program was built, which is <c>/mnt/previous-deploy</c>;
    /// null if there is none.
    /// </summary>
    public static string? PreviousScripts
    {
        get
        {
            var folder = Previous is null ? null : Path.GetFullPath(Path.Combine(Previous, "../../../../deploy"));
            return Directory.Exists(folder) ? folder : null;
        }
    }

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
        string[] previousBinding = Previous is null ? [] : [$"--bind-ro={Previous}:/mnt/previous"];
        string[] scriptsBinding = PreviousScripts is null ? [] : [$"--bind-ro={PreviousScripts}:/mnt/previous-deploy"];
        _guard = System.Diagnostics.Process.Start(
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
                    $"--machine=network-{Guid.NewGuid():N}",
                    $"--bind-ro={dotnet}:/usr/share/dotnet",
                    $"--bind-ro={Path.GetDirectoryName(Server.Program)}:/mnt/program",
                    $"--bind-ro={DeploymentFile.Root}:/mnt/deploy",
                    .. previousBinding,
                    .. scriptsBinding,
                ]
            )
            {
                RedirectStandardInput = true,
                RedirectStandardOutput = true,
                RedirectStandardError = true,
            }
        )!;
        var container = (await _guard.StandardOutput.ReadLineAsync())!;
        var errors = _guard.StandardError.ReadToEndAsync();

        // By its name: the first child of systemd-nspawn only prepares the container, and ends.
        await Waiting.Until(async () =>
            errors.IsCompleted
            || (
                _first = (await Ended("pgrep", ["--parent", container, "--exact", "systemd"], "", timeout)).Said.Trim()
            ).Length > 0
        );
        if (errors.IsCompleted)
        {
            Assert.Fail($"systemd-nspawn ended: {await errors}");
        }

        await Waiting.Until(async () =>
            (await Run("systemctl is-system-running")).Said.Trim() is "running" or "degraded"
        );

        // Both proxies want port 80, so each test starts the one that it needs.
        await Do("ln -s /usr/share/dotnet/dotnet /usr/bin/dotnet && systemctl stop nginx caddy");
    }

    /// <summary>Stops all services and boots again. Files and mounts stay, because a container cannot mount them again.</summary>
    public async Task Reboot()
    {
        await Run(
            """
            cd /etc/systemd/system
            mkdir -p mount.d
            printf '%s\n' '[Unit]' DefaultDependencies=no >mount.d/keep.conf
            printf '%s\n' '[Unit]' After=network-backend.service '[Service]' 'ExecStart=touch /run/booted' >booted.service
            systemctl add-wants multi-user.target booted.service
            systemctl disable nginx caddy
            rm -f /run/booted
            systemctl soft-reboot
            """
        );

        // A command that enters the container meanwhile is stopped with everything else, and then holds up the boot.
        await Waiting.Until(() => File.Exists($"/proc/{_first}/root/run/booted"));
    }

    /// <summary>Fills a folder as unpacking the archive does.</summary>
    public Task Unpack(string program = "/mnt/program", string folder = "/opt/network-backend") =>
        Do($"mkdir {folder} && ln -sf {program}/* /mnt/deploy/systemd/* /mnt/deploy/proxy/* {folder}/");

    public Task WaitUntilReady() =>
        Do(
            "for i in $(seq 240); do curl -sf http://127.0.0.1:8080/health/ready && exit; sleep 0.5; done; journalctl -u network-backend; exit 1"
        );

    public async Task DisposeAsync()
    {
        if (_guard is not null)
        {
            _guard.StandardInput.Close();
            using CancellationTokenSource limit = new(timeout);
            await _guard.WaitForExitAsync(limit.Token);
            _guard.Dispose();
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
        Ended("nsenter", ["--target", _first, "--all", "--wd", .. cleanShell, script], typed, timeout);

    private static async Task Succeed(string program, string[] arguments, TimeSpan timeout)
    {
        var (code, said) = await Ended(program, arguments, "", timeout);
        Assert.True(code == 0, said);
    }

    private static async Task<(int Code, string Said)> Ended(
        string program,
        string[] arguments,
        string typed,
        TimeSpan timeout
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
        using CancellationTokenSource limit = new(timeout);
        await process.WaitForExitAsync(limit.Token);
        return (process.ExitCode, await said + await errors);
    }
}

/// <summary>
/// A test that needs a <see cref="DebianMachine"/>, and is left out with a word where there can be none.
/// </summary>
public sealed class DebianFactAttribute : FactAttribute
{
    public DebianFactAttribute() =>
        Skip = DebianMachine.IsPossible
            ? null
            : "this needs root, debootstrap and systemd-nspawn (apt-get install debootstrap systemd-container)";
}
