using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Runtime.Versioning;

namespace NetworkBackend.Tests.Deploy;

[UnsupportedOSPlatform("windows")]
public class RunningWhatIsToBeBuilt
{
    /// <summary>Without a .NET on the path: whoever gets as far as the build is told about that instead.</summary>
    [Theory]
    [InlineData("--port", "{0}")]
    [InlineData("--empty", "--port={0}")]
    [InlineData("--bind=0.0.0.0", "--port={0}")]
    public async Task the_run_script_reports_a_port_in_use_before_building(params string[] arguments)
    {
        using TcpListener taken = new(IPAddress.Loopback, 0);
        taken.Start();
        var port = ((IPEndPoint)taken.LocalEndpoint).Port;
        ProcessStartInfo start = new(
            "/bin/bash",
            [
                Path.Combine(DeploymentFile.Root, "run.sh"),
                .. arguments.Select(it => string.Format(CultureInfo.InvariantCulture, it, port)),
            ]
        )
        {
            RedirectStandardError = true,
        };
        var path = Databases.CreateFolder();
        File.CreateSymbolicLink(Path.Combine(path, "dirname"), "/usr/bin/dirname");
        start.Environment["PATH"] = path;

        using var run = System.Diagnostics.Process.Start(start)!;
        var said = await run.StandardError.ReadToEndAsync();
        await run.WaitForExitAsync();

        Assert.Equal(
            (
                1,
                $"Port {port} on 127.0.0.1 is in use by another process: stop it, or choose another port with --port.\n"
            ),
            (run.ExitCode, said)
        );
    }
}
