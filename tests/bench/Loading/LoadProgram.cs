using System.Diagnostics;
using System.Globalization;
using System.Net.Http.Headers;

namespace NetworkBackend.Bench.Loading;

/// <summary>The program of deploy/load.sh. Shows the progress as a bar on a terminal, otherwise as lines.</summary>
internal static class LoadProgram
{
    private const int Width = 30;
    private static readonly Lock writing = new();
    private static readonly bool isTerminal = !Console.IsErrorRedirected;

    public static async Task<int> Run(
        string address,
        string keyFile,
        string centres,
        string members,
        string updates,
        string seed
    )
    {
        Size size = new(Number(centres), Number(members), Number(updates), Number(seed));
        if (size.Problem is { } problem)
        {
            await Console.Error.WriteLineAsync(problem);
            return 2;
        }

        using CancellationTokenSource stopping = new();
        Console.CancelKeyPress += (_, pressed) =>
        {
            pressed.Cancel = true;
            stopping.Cancel();
        };
        using HttpClient client = new(new SocketsHttpHandler { MaxConnectionsPerServer = 64 })
        {
            BaseAddress = new(address),
            Timeout = TimeSpan.FromSeconds(100),
        };
        client.DefaultRequestHeaders.Authorization = new AuthenticationHeaderValue(
            "Bearer",
            (await File.ReadAllTextAsync(keyFile)).Trim()
        );
        var clock = Stopwatch.StartNew();
        try
        {
            await new Load(client, size, Show).Run(stopping.Token);
            Console.WriteLine(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{size.Centres} centres, {size.Members} members and {size.Updates} updates exist after {clock.Elapsed.TotalSeconds:0.0} s."
                )
            );
            return 0;
        }
        catch (OperationCanceledException)
        {
            await Console.Error.WriteLineAsync("\nStopped. Run it again to continue.");
            return 130;
        }
        catch (LoadException e)
        {
            await Console.Error.WriteLineAsync(
                $"\n{e.Message}\nThe load is incomplete. Solve the problem, and run it again to continue."
            );
            return 1;
        }
    }

    private static void Show(Progress progress)
    {
        var isTenth =
            progress.Done == progress.Of || (progress.Done > 0 && progress.Done % Math.Max(1, progress.Of / 10) == 0);
        lock (writing)
        {
            if (isTerminal)
            {
                var filled = progress.Of == 0 ? Width : (int)((long)Width * progress.Done / progress.Of);
                Console.Error.Write(
                    $"\r{progress.What, -12} [{new string('#', filled)}{new string('.', Width - filled)}] {progress.Done} of {progress.Of}  {(progress.Done == progress.Of ? "\n" : "")}"
                );
            }
            else if (isTenth)
            {
                Console.Error.WriteLine($"{progress.What} {progress.Done} of {progress.Of}");
            }
        }
    }

    private static int Number(string text) => int.Parse(text, CultureInfo.InvariantCulture);
}
