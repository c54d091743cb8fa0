using System.Diagnostics;

namespace NetworkBackend.Tests.Clients;

/// <summary>Runs an integrator's tools and programs, without the environment of the test run.</summary>
internal static class OtherProgram
{
    private static readonly string[] foreign = ["NETWORK_", "OTEL_", "MSBUILD", "VSTEST"];

    public static TimeSpan Patience { get; } = TimeSpan.FromMinutes(15);

    /// <summary>Returns what it prints, and fails unless it exits with 0.</summary>
    public static async Task<string> Run(string folder, string program, params string[] arguments)
    {
        using var process = Start(folder, program, arguments);
        using CancellationTokenSource timeout = new(Patience);
        try
        {
            var (output, errors) = (
                process.StandardOutput.ReadToEndAsync(timeout.Token),
                process.StandardError.ReadToEndAsync(timeout.Token)
            );
            await process.WaitForExitAsync(timeout.Token);
            Assert.True(
                process.ExitCode == 0,
                $"{program} {string.Join(' ', arguments.Take(2))} ended with {process.ExitCode}: {await output} {await errors}"
            );
            return await output;
        }
        finally
        {
            process.Kill(entireProcessTree: true);
        }
    }

    public static Process Start(string folder, string program, params string[] arguments)
    {
        ProcessStartInfo start = new(program, arguments)
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        foreach (
            var name in start
                .Environment.Keys.Where(it =>
                    foreign.Any(prefix => it.StartsWith(prefix, StringComparison.OrdinalIgnoreCase))
                )
                .ToList()
        )
        {
            start.Environment.Remove(name);
        }

        // Kiota would ask for its newest release, and tell that it was used.
        (start.Environment["KIOTA_OFFLINE_ENABLED"], start.Environment["KIOTA_CLI_TELEMETRY_OPTOUT"]) = (
            "true",
            "true"
        );
        return Process.Start(start)!;
    }
}
