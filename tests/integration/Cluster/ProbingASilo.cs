using System.IO.Pipelines;
using System.Net;
using System.Net.Sockets;
using System.Text;
using Microsoft.AspNetCore.Connections;
using NetworkBackend.Silo.Engine.Probes;

namespace NetworkBackend.Tests.Cluster;

/// <summary>Both sides of a probe, over a real connection.</summary>
public sealed class ProbingASilo : IDisposable
{
    private static readonly CancellationToken none = CancellationToken.None;
    private readonly TcpListener _port = new(IPAddress.Loopback, Ports.Take());
    private readonly SiloProbe _probe;

    public ProbingASilo()
    {
        _port.Start();
        _probe = new((IPEndPoint)_port.LocalEndpoint);
    }

    [Fact]
    public async Task repeated_probes_on_one_connection_return_the_silos_name_and_the_dead_silos()
    {
        var serving = Serve(new("a@1", ["b@1", "c@1"]));

        Assert.Equal(["a@1", "b@1", "c@1"], Names(await _probe.Probe(none)));
        Assert.Equal(["a@1", "b@1", "c@1"], Names(await _probe.Probe(none)));
        _probe.Dispose();
        Assert.Null(await serving);
    }

    [Fact]
    public async Task a_probe_of_a_hanging_silo_times_out_and_ignores_the_late_response()
    {
        using CancellationTokenSource timeout = new();
        var asking = _probe.Probe(timeout.Token);
        using var hanging = await _port.AcceptSocketAsync();
        await hanging.ReceiveAsync(new byte[4]);
        await timeout.CancelAsync();
        Assert.IsType<ProbeResult.TimedOut>(await asking);

        await hanging.SendAsync("late@1\n\n"u8.ToArray());
        _ = Serve(new("a@1", []));
        Assert.Equal(["a@1"], Names(await _probe.Probe(none)));
    }

    [Fact]
    public async Task a_broken_probe_connection_is_reported_once_and_the_next_probe_finds_the_new_process()
    {
        var asking = _probe.Probe(none);
        using (var first = await _port.AcceptSocketAsync())
        {
            await first.SendAsync("a@1\n\n"u8.ToArray());
            await asking;
        }

        _ = Serve(new("a@2", ["a@1"]));
        Assert.IsType<ProbeResult.Refused>(await _probe.Probe(none));
        Assert.Equal(["a@2", "a@1"], Names(await _probe.Probe(none)));
    }

    [Theory, InlineData(""), InlineData("\n"), InlineData("a@1\nb@")]
    public async Task a_truncated_probe_response_counts_as_refused(string response)
    {
        var asking = _probe.Probe(none);
        using var silo = await _port.AcceptSocketAsync();
        await silo.SendAsync(Encoding.ASCII.GetBytes(response));
        silo.Shutdown(SocketShutdown.Send);

        Assert.IsType<ProbeResult.Refused>(await asking);
    }

    [Fact]
    public async Task a_probe_of_a_stopped_silo_counts_as_refused()
    {
        _port.Stop();

        Assert.IsType<ProbeResult.Refused>(await _probe.Probe(none));
    }

    [Theory, InlineData("\u0040\0\0\0preamble", "\u0040\0\0\0preamble"), InlineData("wh", null), InlineData("", null)]
    public async Task a_connection_that_is_not_a_probe_is_passed_on_to_orleans(string sent, string? passedOn)
    {
        var serving = Serve(new("a@1", []));
        using TcpClient client = new();
        await client.ConnectAsync((IPEndPoint)_port.LocalEndpoint);
        await client.Client.SendAsync(Encoding.ASCII.GetBytes(sent));
        client.Client.Shutdown(SocketShutdown.Send);

        Assert.Equal(passedOn, await serving);
    }

    public void Dispose()
    {
        _probe.Dispose();
        _port.Dispose();
    }

    private static string[] Names(ProbeResult result) =>
        result is ProbeResult.Responded responded ? [responded.SiloIdentity, .. responded.DeadSilos] : [];

    /// <summary>Serves one connection, and returns what Orleans would have read of it.</summary>
    private async Task<string?> Serve(ProbeResult.Responded report)
    {
        using var client = await _port.AcceptTcpClientAsync();
        await using DefaultConnectionContext connection = new() { Transport = new Pipes(client.GetStream()) };
        string? passedOn = null;
        await ProbeResponder.ServeProbeOrForward(connection, Next, () => report);
        return passedOn;

        async Task Next(ConnectionContext other)
        {
            using StreamReader reader = new(other.Transport.Input.AsStream());
            passedOn = await reader.ReadToEndAsync();
        }
    }

    private sealed class Pipes(Stream stream) : IDuplexPipe
    {
        public PipeReader Input { get; } = PipeReader.Create(stream);

        public PipeWriter Output { get; } = PipeWriter.Create(stream);
    }
}
