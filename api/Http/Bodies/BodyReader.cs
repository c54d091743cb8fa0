using System.Buffers;
using System.Text;
using System.Text.Json;
using System.Text.Unicode;
using Microsoft.Net.Http.Headers;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Http.Bodies;

/// <summary>A request body: JSON, nothing, or a problem.</summary>
/// <param name="Element">The JSON; undefined without a body.</param>
/// <param name="Problem">The problem with the body.</param>
internal readonly record struct ReadBody(JsonElement Element, Problem? Problem)
{
    public bool IsAbsent => Element.ValueKind == JsonValueKind.Undefined;

    public static implicit operator ReadBody(Problem problem) => new(default, problem);
}

/// <summary>Reads request bodies as JSON.</summary>
internal static class BodyReader
{
    public const int MaxBytes = 1024 * 1024;

    public static async ValueTask<ReadBody> ReadJson(HttpRequest request)
    {
        var (bytes, problem) = await ReadBytes(request, IsJson, GatewayProblems.MediaType);
        return problem ?? (bytes.Length == 0 ? default : Parse(WithoutByteOrderMark(bytes)));
    }

    /// <summary>Reads a body of another media type within the same limits. Empty without a body.</summary>
    /// <param name="isRight">True for the expected media type.</param>
    /// <param name="mediaTypeProblem">The problem for another media type.</param>
    /// <param name="maxBytes">The maximum size in bytes.</param>
    public static async ValueTask<(byte[] Bytes, Problem? Problem)> ReadBytes(
        HttpRequest request,
        Func<HttpRequest, bool> isRight,
        Problem mediaTypeProblem,
        int maxBytes = MaxBytes
    )
    {
        if (CheckHeaders(request, isRight, mediaTypeProblem, maxBytes) is { } problem)
        {
            return ([], problem);
        }

        var slot = request.HttpContext.Features.Get<RequestSlot>();
        using var share = request
            .HttpContext.RequestServices.GetRequiredService<BodyMemoryLimiter>()
            .CreateEmptyShare(request.HttpContext);
        var (bytes, refused) = await ReadAllWithTimeout(request.HttpContext, share, maxBytes);
        if (refused is not null)
        {
            return ([], refused);
        }

        if (slot is not null && !await slot.TryReacquire())
        {
            return ([], GatewayProblems.Overloaded);
        }

        return bytes.Length == 0 || isRight(request) ? (bytes, null) : ([], mediaTypeProblem);
    }

    /// <summary>Checks the headers before the body is read.</summary>
    private static Problem? CheckHeaders(
        HttpRequest request,
        Func<HttpRequest, bool> isRight,
        Problem mediaTypeProblem,
        int maxBytes
    )
    {
        if (request.ContentLength > maxBytes)
        {
            return GatewayProblems.BodyTooLargeProblem(maxBytes);
        }

        var coding = request.Headers.ContentEncoding;
        if (coding.Count > 0 && coding is not ["identity"])
        {
            return GatewayProblems.ContentEncoding;
        }

        return request.ContentLength > 0 && !isRight(request) ? mediaTypeProblem : null;
    }

    private static bool IsJson(HttpRequest request) =>
        MediaTypeHeaderValue.TryParse(request.ContentType, out var type)
        && (!type.Charset.HasValue || type.Charset.Equals("utf-8", StringComparison.OrdinalIgnoreCase))
        && (
            type.MediaType.Equals("application/json", StringComparison.OrdinalIgnoreCase)
            || (
                HttpMethods.IsPatch(request.Method)
                && type.MediaType.Equals("application/merge-patch+json", StringComparison.OrdinalIgnoreCase)
            )
        );

    private static async ValueTask<(byte[] Bytes, Problem? Problem)> ReadAllWithTimeout(
        HttpContext http,
        BodyMemoryShare share,
        int maxBytes
    )
    {
        using var timeout = share.CreateBodyReadTimeout();
        try
        {
            return await ReadAllWithinLimits(http, share, maxBytes, timeout.Token);
        }
        catch (OperationCanceledException) when (!http.RequestAborted.IsCancellationRequested)
        {
            // The connection cannot be used again, because the rest of the body may still arrive.
            http.Response.Headers.Connection = "close";
            return ([], GatewayProblems.TooSlow);
        }
    }

    /// <summary>
    /// Reads the whole body. Only received bytes count towards the memory limit, not the announced length.
    /// </summary>
    private static async ValueTask<(byte[] Bytes, Problem? Problem)> ReadAllWithinLimits(
        HttpContext http,
        BodyMemoryShare share,
        int maxBytes,
        CancellationToken timeout
    )
    {
        var reader = http.Request.BodyReader;
        while (true)
        {
            var read = await RequestBodyPipeReader.Read(http, timeout);
            var problem = ReserveMemory(share, read.Buffer.Length, maxBytes);
            if (problem is not null || read.IsCompleted)
            {
                var bytes = problem is null ? read.Buffer.ToArray() : [];
                reader.AdvanceTo(read.Buffer.End);
                return (bytes, problem);
            }

            reader.AdvanceTo(read.Buffer.Start, read.Buffer.End);
        }
    }

    /// <summary>Reserves memory for the bytes received so far; null if that succeeds.</summary>
    private static Problem? ReserveMemory(BodyMemoryShare share, long received, int maxBytes)
    {
        if (received > maxBytes)
        {
            return GatewayProblems.BodyTooLargeProblem(maxBytes);
        }

        return share.TryGrowTo(received) ? null : GatewayProblems.Overloaded;
    }

    /// <summary>
    /// Windows programs begin a file with a byte order mark, which nobody sees. RFC 8259, section 8.1, allows to ignore
    /// it.
    /// </summary>
    private static byte[] WithoutByteOrderMark(byte[] bytes) =>
        bytes.AsSpan().StartsWith(Encoding.UTF8.Preamble) ? bytes[Encoding.UTF8.Preamble.Length..] : bytes;

    private static ReadBody Parse(byte[] bytes)
    {
        try
        {
            return Utf8.IsValid(bytes)
                ? new ReadBody(JsonElement.Parse(bytes, new JsonDocumentOptions { MaxDepth = Json.Depth }), null)
                : InvalidUtf8Problem(bytes);
        }
        catch (JsonException failure)
        {
            return failure is { LineNumber: { } line, BytePositionInLine: { } before }
                ? GatewayProblems.MalformedJsonProblemAt(line + 1, before + 1)
                : GatewayProblems.Malformed;
        }
    }

    private static Problem InvalidUtf8Problem(ReadOnlySpan<byte> bytes)
    {
        Utf8.ToUtf16(bytes, new char[bytes.Length], out var valid, out _, replaceInvalidSequences: false);
        var read = bytes[..valid];
        return GatewayProblems.MalformedJsonProblemAt(read.Count((byte)'\n') + 1, valid - read.LastIndexOf((byte)'\n'));
    }
}
