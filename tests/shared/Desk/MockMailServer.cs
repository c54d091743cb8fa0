using System.Collections.Concurrent;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace NetworkBackend.Tests.Desk;

/// <summary>A mail server on this machine that keeps what it hears.</summary>
internal sealed class MockMailServer : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);

    public MockMailServer()
    {
        _listener.Start();
        _ = Accept();
    }

    /// <summary>The answer to a line, or to a whole message, which comes as a dot; null for the usual one.</summary>
    public Func<string, string?> Answer { get; init; } = _ => null;

    /// <summary>The extensions that it offers.</summary>
    public string[] Extensions { get; init; } = [];

    /// <summary>The commands and messages, line by line.</summary>
    public ConcurrentQueue<string> Heard { get; } = new();

    public string Address => $"127.0.0.1:{((IPEndPoint)_listener.LocalEndpoint).Port}";

    public void Dispose() => _listener.Dispose();

    private async Task Accept()
    {
        try
        {
            while (true)
            {
                _ = Talk(await _listener.AcceptTcpClientAsync());
            }
        }
        catch (Exception e) when (e is SocketException or ObjectDisposedException)
        {
            // The test is over.
        }
    }

    private async Task Talk(TcpClient client)
    {
        using (client)
        await using (var stream = client.GetStream())
        {
            using StreamReader reader = new(stream, Encoding.UTF8);
            await using StreamWriter writer = new(stream, new UTF8Encoding(false))
            {
                AutoFlush = true,
                NewLine = "\r\n",
            };
            await writer.WriteLineAsync("220 here");
            var isData = false;
            while (await reader.ReadLineAsync() is { } line)
            {
                Heard.Enqueue(line);
                if (isData && line != ".")
                {
                    continue;
                }

                isData = false;
                var answer = Answer(line)
                    ?? line.Split(' ')[0] switch
                    {
                        "EHLO" => string.Join("\r\n", [.. Extensions.Select(it => $"250-{it}"), "250 ok"]),
                        "DATA" => "354 go on",
                        "QUIT" => "221 bye",
                        _ => "250 ok",
                    };
                isData = answer.StartsWith("354", StringComparison.Ordinal);
                await writer.WriteLineAsync(answer);
                if (
                    answer.StartsWith("221", StringComparison.Ordinal)
                    || answer.StartsWith("421", StringComparison.Ordinal)
                )
                {
                    return;
                }
            }
        }
    }
}
