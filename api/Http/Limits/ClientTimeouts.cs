namespace NetworkBackend.Api.Http.Limits;

/// <summary>Time limits for clients that read their response slowly.</summary>
internal sealed record ClientTimeouts
{
    /// <summary>The size of each write in bytes. It limits the memory for a slow client.</summary>
    public const int Piece = 64 * 1024;

    /// <summary>The time limit for each write.</summary>
    public TimeSpan ForAPiece { get; init; } = TimeSpan.FromSeconds(30);

    /// <summary>The longest silence on a stream.</summary>
    public TimeSpan BetweenPings { get; init; } = TimeSpan.FromSeconds(15);

    /// <summary>Writes bytes in pieces, and aborts the connection when the client does not read one in time.</summary>
    public static Task SendOrAbortSlowClient(HttpContext http, ReadOnlyMemory<byte> bytes)
    {
        if (bytes.Length <= Piece)
        {
            var write = http.Response.BodyWriter.WriteAsync(bytes);
            if (write.IsCompletedSuccessfully)
            {
                return Task.CompletedTask;
            }

            return FromGatewayOptions(http).WaitOrAbortConnection(http, write.AsTask(), CancellationToken.None);
        }

        return FromGatewayOptions(http).SendPiecesWithTimeout(http, bytes);
    }

    /// <summary>
    /// Flushes what was written; false if the client did not read it in time and the connection was aborted.
    /// </summary>
    public async Task<bool> TryFlushOrAbort(HttpContext http, CancellationToken stopping) =>
        await WaitOrAbortConnection(http, http.Response.BodyWriter.FlushAsync(stopping).AsTask(), stopping);

    private static ClientTimeouts FromGatewayOptions(HttpContext http) =>
        http.RequestServices.GetRequiredService<GatewayOptions>().Timeouts;

    private async Task SendPiecesWithTimeout(HttpContext http, ReadOnlyMemory<byte> bytes)
    {
        // When the client disconnects, the write ends immediately.
        for (
            var rest = bytes;
            rest.Length > 0 && !http.RequestAborted.IsCancellationRequested;
            rest = rest[Math.Min(Piece, rest.Length)..]
        )
        {
            await WaitOrAbortConnection(
                http,
                http.Response.BodyWriter.WriteAsync(rest[..Math.Min(Piece, rest.Length)]).AsTask(),
                CancellationToken.None
            );
        }
    }

    private async Task<bool> WaitOrAbortConnection(HttpContext http, Task handing, CancellationToken stopping)
    {
        try
        {
            await handing.WaitAsync(ForAPiece, stopping);
            return true;
        }
        catch (TimeoutException)
        {
            http.Abort();
            return false;
        }
    }
}
