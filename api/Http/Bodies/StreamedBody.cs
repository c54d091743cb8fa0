using System.Buffers;
using Microsoft.AspNetCore.Http.Features;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Http.Bodies;

/// <summary>
/// A large request body that is read piece by piece, so that it is never whole in memory. Each megabyte has the time
/// that other bodies have as a whole. While the client sends, the request takes none of the server's capacity.
/// </summary>
internal sealed class StreamedBody : Stream
{
    private const int Megabyte = 1024 * 1024;

    private readonly HttpContext _http;
    private readonly BodyMemoryLimiter _limiter;
    private readonly BodyMemoryShare _share;
    private readonly TimeProvider _clock;
    private readonly long _began;
    private long _received;

    /// <param name="maxBytes">The maximum size of the body in bytes.</param>
    public StreamedBody(HttpContext http, long maxBytes)
    {
        _http = http;
        _limiter = http.RequestServices.GetRequiredService<BodyMemoryLimiter>();
        _clock = http.RequestServices.GetRequiredService<TimeProvider>();
        _share = _limiter.CreateEmptyShare(http);
        _began = _clock.GetTimestamp();
        if (http.Features.Get<IHttpMaxRequestBodySizeFeature>() is { IsReadOnly: false } limit)
        {
            limit.MaxRequestBodySize = maxBytes;
        }
    }

    /// <summary>The problem that ended the body early.</summary>
    public Problem? ReadProblem { get; private set; }

    public override bool CanRead => true;

    public override bool CanSeek => false;

    public override bool CanWrite => false;

    public override long Length => throw new NotSupportedException();

    public override long Position
    {
        get => _received;
        set => throw new NotSupportedException();
    }

    /// <exception cref="OperationCanceledException">
    /// The client sends too slowly, or there is not enough memory; see <see cref="ReadProblem"/>.
    /// </exception>
    public override async ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default)
    {
        if (!_share.TryGrowTo(buffer.Length))
        {
            ReadProblem = GatewayProblems.Overloaded;
            throw new OperationCanceledException();
        }

        _http.Features.Get<RequestSlot>()?.Release();
        var left = (_limiter.BodyTimeout * (1 + ((double)_received / Megabyte))) - _clock.GetElapsedTime(_began);
        using CancellationTokenSource timeout = new(left > TimeSpan.Zero ? left : TimeSpan.Zero, _clock);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellationToken);
        try
        {
            var arrived = (await RequestBodyPipeReader.Read(_http, either.Token)).Buffer;
            var taken = arrived.Slice(0, Math.Min(arrived.Length, buffer.Length));
            var count = (int)taken.Length;
            taken.CopyTo(buffer.Span);
            _http.Request.BodyReader.AdvanceTo(taken.End);
            _received += count;
            return count;
        }
        catch (OperationCanceledException) when (timeout.IsCancellationRequested)
        {
            // The connection cannot be used again, because the rest of the body may still arrive.
            _http.Response.Headers.Connection = "close";
            ReadProblem = GatewayProblems.TooSlow;
            throw;
        }
    }

    public override Task<int> ReadAsync(byte[] buffer, int offset, int count, CancellationToken cancellationToken) =>
        ReadAsync(buffer.AsMemory(offset, count), cancellationToken).AsTask();

    public override int Read(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    /// <summary>Takes capacity for the rest of the request; a problem if there is none.</summary>
    public async ValueTask<Problem?> ReacquireRequestSlot() =>
        _http.Features.Get<RequestSlot>() is { } slot && !await slot.TryReacquire() ? GatewayProblems.Overloaded : null;

    public override void Flush() { }

    public override long Seek(long offset, SeekOrigin origin) => throw new NotSupportedException();

    public override void SetLength(long value) => throw new NotSupportedException();

    public override void Write(byte[] buffer, int offset, int count) => throw new NotSupportedException();

    protected override void Dispose(bool disposing)
    {
        _share.Dispose();
        base.Dispose(disposing);
    }
}
