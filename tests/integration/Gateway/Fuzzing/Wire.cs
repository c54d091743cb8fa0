using System.Globalization;
using System.Net.Sockets;
using System.Text;

namespace NetworkBackend.Tests.Gateway.Fuzzing;

/// <summary>A connection that sends whatever bytes it is given: HTTP/1.1 without a client's care.</summary>
internal sealed class Wire(Uri address) : IDisposable
{
    private readonly byte[] _buffer = new byte[64 * 1024];
    private TcpClient? _tcp;
    private NetworkStream? _stream;
    private int _from;
    private int _to;

    /// <summary>Sends it, and gives the answers: none where the server closed without one.</summary>
    public async Task<IReadOnlyList<Reply>> Exchange(Attempt attempt, byte[] bytes, CancellationToken patience)
    {
        var isNew = _tcp is null;
        var replies = await Try(attempt, bytes, patience);

        // A connection that stood open may end before the server has seen what comes next; clients ask once more then
        // (RFC 9112, 9.3.1).
        return replies.Count == 0 && !isNew && !attempt.IsBroken ? await Try(attempt, bytes, patience) : replies;
    }

    private async Task<IReadOnlyList<Reply>> Try(Attempt attempt, byte[] bytes, CancellationToken patience)
    {
        var client = _tcp ??= await Connected(patience);
        var answers = _stream!; // what came before the server closed can still be read
        using CancellationTokenSource answered = new();
        var sending = Send(client, answers, bytes, attempt.Ends, answered.Token, patience);
        List<Reply> replies = [];
        var isLast = false;
        for (var wanted = attempt.Framing == Framing.Twice ? 2 : 1; wanted > 0 && !isLast; wanted--)
        {
            if (await Read(answers, attempt.Method == "HEAD", patience) is not var (reply, ends))
            {
                isLast = true;
                break;
            }

            replies.Add(reply);
            isLast = ends;
        }

        // What a server has not read of a request that it refused may still be on its way.
        await answered.CancelAsync();
        if (isLast || attempt.IsBroken || !sending.IsCompleted)
        {
            Close();
        }

        await sending;
        return replies;
    }

    public void Dispose() => Close();

    private async Task<TcpClient> Connected(CancellationToken patience)
    {
        TcpClient client = new() { NoDelay = true };
        (_from, _to) = (0, 0);
        await client.ConnectAsync(address.Host, address.Port, patience);
        _stream = client.GetStream();
        return client;
    }

    public void Close()
    {
        _tcp?.Dispose();
        _tcp = null;
    }

    private static async Task Send(
        TcpClient client,
        NetworkStream to,
        byte[] bytes,
        bool ends,
        CancellationToken answered,
        CancellationToken patience
    )
    {
        try
        {
            await to.WriteAsync(bytes, patience);
            if (ends)
            {
                // Whoever says no more is taken for gone, and gets no answer: so this leaves a little time for one.
                await Task.Delay(100, answered);
                client.Client?.Shutdown(SocketShutdown.Send); // none where it was closed meanwhile
            }
        }
        catch (OperationCanceledException) when (answered.IsCancellationRequested) { }
        catch (Exception e)
            when (e is IOException or ObjectDisposedException or SocketException or InvalidOperationException)
        {
            // The server has answered and closed before all of it came.
        }
    }

    /// <summary>One answer, and whether the connection ends with it; null when there is none.</summary>
    private async Task<(Reply Reply, bool Ends)?> Read(NetworkStream stream, bool isHead, CancellationToken patience)
    {
        if (await Line(stream, patience) is not { } first)
        {
            return null;
        }

        var status = int.Parse(first.Split(' ')[1], CultureInfo.InvariantCulture);
        Dictionary<string, string> fields = new(StringComparer.OrdinalIgnoreCase);
        while (await Line(stream, patience) is { Length: > 0 } line)
        {
            var colon = line.IndexOf(':', StringComparison.Ordinal);
            fields[line[..colon]] = line[(colon + 1)..].Trim();
        }

        if (status == 100)
        {
            return await Read(stream, isHead, patience);
        }

        // Who follows events is told for as long as they like.
        var isEndless = fields.GetValueOrDefault("Content-Type") == "text/event-stream";
        var body = isHead || isEndless || status is 204 or 304 ? [] : await Body(stream, fields, patience);
        return (new(status, body, fields), isEndless || fields.GetValueOrDefault("Connection") == "close");
    }

    private async Task<byte[]> Body(NetworkStream stream, Dictionary<string, string> fields, CancellationToken patience)
    {
        using MemoryStream body = new();
        if (fields.TryGetValue("Content-Length", out var length))
        {
            await Copy(stream, body, int.Parse(length, CultureInfo.InvariantCulture), patience);
        }
        else if (fields.GetValueOrDefault("Transfer-Encoding") == "chunked")
        {
            while (
                await Line(stream, patience) is { } size
                && int.Parse(size, NumberStyles.HexNumber, CultureInfo.InvariantCulture) is > 0 and var number
            )
            {
                await Copy(stream, body, number, patience);
                await Line(stream, patience);
            }

            await Line(stream, patience);
        }
        else
        {
            await Copy(stream, body, int.MaxValue, patience);
        }

        return body.ToArray();
    }

    private async Task Copy(NetworkStream stream, MemoryStream body, int length, CancellationToken patience)
    {
        while (length > 0 && (_from < _to || await Fill(stream, patience)))
        {
            var some = Math.Min(length, _to - _from);
            body.Write(_buffer, _from, some);
            _from += some;
            length -= some;
        }
    }

    private async Task<string?> Line(NetworkStream stream, CancellationToken patience)
    {
        StringBuilder line = new();
        while (_from < _to || await Fill(stream, patience))
        {
            var end = Array.IndexOf(_buffer, (byte)'\n', _from, _to - _from);
            var until = end < 0 ? _to : end;
            line.Append(Encoding.UTF8.GetString(_buffer, _from, until - _from));
            _from = end < 0 ? _to : end + 1;
            if (end >= 0)
            {
                return line.ToString().TrimEnd('\r');
            }
        }

        return null;
    }

    private async Task<bool> Fill(NetworkStream stream, CancellationToken patience)
    {
        try
        {
            (_from, _to) = (0, await stream.ReadAsync(_buffer, patience));
            return _to > 0;
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            return false;
        }
    }
}
