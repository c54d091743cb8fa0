using System.Buffers;
using System.Text;
using Microsoft.AspNetCore.Connections;

namespace NetworkBackend.Silo.Engine.Probes;

/// <summary>
/// Responds to probes on a silo's gateway port, before Orleans sees the connection (see <c>RespondingSilos</c>). The
/// gateway sends four bytes. The silo responds with its name and the names of the dead, one in each line, and an empty
/// line. It needs neither a grain nor the database for that.
/// </summary>
internal static class ProbeResponder
{
    /// <summary>
    /// Orleans' connections begin with a length of at most 1,024 in four bytes, so none begins like this.
    /// </summary>
    public static ReadOnlyMemory<byte> ProbeRequestBytes { get; } = "who?"u8.ToArray();

    /// <summary>Serves a probe's connection until it ends, and passes every other one on with all its bytes.</summary>
    public static async Task ServeProbeOrForward(
        ConnectionContext connection,
        ConnectionDelegate next,
        Func<ProbeResult.Responded> report
    )
    {
        var input = connection.Transport.Input;
        var output = connection.Transport.Output;
        while (
            await input.ReadAtLeastAsync(ProbeRequestBytes.Length) is { IsCanceled: false, Buffer: var received }
            && received.Length >= ProbeRequestBytes.Length
        )
        {
            var start = received.Slice(0, ProbeRequestBytes.Length);
            if (!ProbeRequestBytes.Span.SequenceEqual(start.ToArray()))
            {
                input.AdvanceTo(start.Start);
                await next(connection);
                return;
            }

            input.AdvanceTo(start.End);
            var (silo, dead) = report();
            await output.WriteAsync(Encoding.ASCII.GetBytes($"{string.Join('\n', dead.Prepend(silo))}\n\n"));
        }
    }
}
