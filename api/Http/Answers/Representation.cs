using System.IO.Compression;
using Microsoft.Extensions.Primitives;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Limits;

namespace NetworkBackend.Api.Http.Answers;

/// <summary>
/// Cached bytes of a response. Each content coding is compressed once, at its first request, and has its own
/// <c>ETag</c>.
/// </summary>
/// <remarks>Thread-safe: concurrent compressions give the same bytes.</remarks>
internal sealed class Representation(
    byte[] body,
    string contentType,
    EntityTag tag,
    CompressionLevel level = CompressionLevel.Fastest
)
{
    public static readonly StringValues Vary = "Authorization, Acting-For, Accept-Encoding";
    private readonly EncodedVariant _plain = new(body, null, tag);
    private readonly StringValues _type = contentType;
    private EncodedVariant? _gzip;
    private EncodedVariant? _brotli;

    /// <summary>The uncompressed bytes.</summary>
    public byte[] Body => body;

    public string MediaType => contentType;

    /// <summary>When the content last changed, for clients that do not use <c>ETag</c>.</summary>
    public ModificationDate? LastModified { get; init; }

    /// <summary>Sends the bytes, or 304 if the client has them.</summary>
    public Task SendOrNotModified(HttpContext http, StringValues cacheControl)
    {
        var request = http.Request.Headers;
        var response = http.Response;
        var headers = response.Headers;
        var variant = GetOrCreateEncodedVariant(ContentCodings.Negotiate(request.AcceptEncoding));
        headers.CacheControl = cacheControl;
        headers.Vary = Vary;
        headers.LastModified = LastModified?.Header ?? default;
        var matched = MatchingClientEntityTag(request, variant);
        headers.ETag = matched.Count > 0 ? matched : variant.ETagHeader; // a 304 names the client's version, which may have another coding
        if (matched.Count > 0)
        {
            response.StatusCode = StatusCodes.Status304NotModified;
            return Task.CompletedTask;
        }

        headers.ContentType = _type;
        headers.ContentEncoding = variant.ContentEncodingHeader;
        headers.ContentLength = variant.Body.Length;
        if (HttpMethods.IsHead(http.Request.Method))
        {
            return Task.CompletedTask;
        }

        return ClientTimeouts.SendOrAbortSlowClient(http, variant.Body);
    }

    /// <summary>The tag of the client's copy if that is current; otherwise empty.</summary>
    private StringValues MatchingClientEntityTag(IHeaderDictionary request, EncodedVariant variant)
    {
        if (request.IfNoneMatch is { Count: > 0 } ifNoneMatch)
        {
            return variant.MatchesIfNoneMatchExactly(ifNoneMatch)
                ? variant.ETagHeader
                : tag.FindMatchingClientTag(ifNoneMatch);
        }

        return IsNotModifiedSince(request.IfModifiedSince) ? variant.ETagHeader : default;
    }

    /// <summary>
    /// Compares <c>If-Modified-Since</c>, which counts only without an <c>ETag</c> (RFC 9110, 13.1.3), in any of the
    /// three date formats (5.6.7).
    /// </summary>
    private bool IsNotModifiedSince(StringValues ifModifiedSince) =>
        LastModified?.MatchesIfModifiedSince(ifModifiedSince) == true;

    private EncodedVariant GetOrCreateEncodedVariant(ContentCoding coding)
    {
        if (body.Length < ContentCodings.MinBytesToCompress)
        {
            return _plain;
        }

        return coding switch
        {
            ContentCoding.Brotli => _brotli ??= CreateCompressedVariant(coding),
            ContentCoding.Gzip => _gzip ??= CreateCompressedVariant(coding),
            _ => _plain,
        };
    }

    private EncodedVariant CreateCompressedVariant(ContentCoding coding) =>
        new(ContentCodings.Compress(body, coding, level), ContentCodings.HeaderValueOf(coding), tag);

    private sealed class EncodedVariant(byte[] body, string? coding, EntityTag tag)
    {
        public byte[] Body => body;

        public StringValues ContentEncodingHeader { get; } = coding;

        public StringValues ETagHeader { get; } = tag.WithContentCoding(coding).Value;

        /// <summary>A fast path for the usual case, in which the client repeats the <c>ETag</c> unchanged.</summary>
        public bool MatchesIfNoneMatchExactly(StringValues ifNoneMatch) =>
            ifNoneMatch.Count == 1 && ifNoneMatch[0] == ETagHeader[0];
    }
}
