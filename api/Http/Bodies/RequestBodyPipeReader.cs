using System.IO.Pipelines;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Http.Bodies;

/// <summary>
/// Reads from a request's body. Kestrel logs an error if a read throws and the connection stays open. So a cancelled
/// read is completed, and a broken connection is aborted.
/// </summary>
internal static class RequestBodyPipeReader
{
    /// <summary>
    /// Returns what has arrived, or waits for it. The caller advances <see cref="HttpRequest.BodyReader"/>.
    /// </summary>
    /// <exception cref="OperationCanceledException">The wait or the request was cancelled.</exception>
    /// <exception cref="BadHttpRequestException">The body is invalid, or the connection is broken.</exception>
    public static async ValueTask<ReadResult> Read(HttpContext http, CancellationToken cancellation)
    {
        try
        {
            if (http.Request.BodyReader.TryRead(out var read))
            {
                return read;
            }

            // Releases the slot before waiting: waiting sends "100 Continue", after which the client may send another
            // request.
            http.Features.Get<RequestSlot>()?.Release();
            return await WaitForData(http, cancellation);
        }
        catch (IOException failure) when (failure is not BadHttpRequestException)
        {
            // An overflow is an invalid chunk size, which gets a response. Otherwise the connection is broken.
            if (failure.InnerException is not OverflowException)
            {
                http.Abort();
            }

            throw new BadHttpRequestException("The body cannot be read.", failure);
        }
    }

    private static async Task<ReadResult> WaitForData(HttpContext http, CancellationToken cancellation)
    {
        var reader = http.Request.BodyReader;
        var reading = reader.ReadAsync(http.RequestAborted).AsTask();
        try
        {
            return await reading.WaitAsync(cancellation);
        }
        catch (OperationCanceledException) when (!http.RequestAborted.IsCancellationRequested)
        {
            reader.CancelPendingRead();
            reader.AdvanceTo((await reading).Buffer.End);
            throw;
        }
    }
}
