using System.Globalization;
using Microsoft.Net.Http.Headers;
using NetworkBackend.Api.Http.Browsers;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Files;
using NetworkBackend.Web.Materials;

namespace NetworkBackend.Api.Files;

/// <summary>
/// Sends a file part by part, the whole one or a range (RFC 9110, 14), so that an interrupted download can continue.
/// Browsers save it and never show it as a page of this site.
/// </summary>
internal sealed class FileDownload(ServedFile served, IGrainFactory grains)
{
    private readonly AttachedFile _file = served.File;

    public async Task Send(HttpContext http)
    {
        var request = http.Request.Headers;
        var response = http.Response;
        EntityTag tag = new($"\"{_file.Hash[..24]}\"");
        SecurityHeaders.WriteForUntrustedDocument(http);
        response.Headers.ETag = tag.Value;
        response.Headers.Vary = Representation.Vary;
        response.Headers.AcceptRanges = "bytes";

        // Asked each time, so that a new version replaces the old one at once.
        response.Headers.CacheControl = served.IsPublic ? "public, no-cache" : "private, no-store";
        if (served.IsOld)
        {
            response.Headers.Link = $"<{FileUrls.LatestVersionPath(_file)}>; rel=\"latest-version\"";
            response.Headers["X-Robots-Tag"] = "noindex";
        }

        // Android continues a download with If-Match instead of If-Range.
        if (request.IfMatch.Count > 0 && tag.FindMatchingClientTag(request.IfMatch) is null)
        {
            await FileProblems.Changed.ExecuteAsync(http);
            return;
        }

        if (tag.FindMatchingClientTag(request.IfNoneMatch) is not null)
        {
            response.StatusCode = StatusCodes.Status304NotModified;
            return;
        }

        var from = 0L;
        var to = _file.Length;
        var isRangeRequest = request.Range.Count == 1 && (request.IfRange.Count == 0 || request.IfRange == tag.Value);
        if (
            isRangeRequest
            && RangeHeaderValue.TryParse(request.Range.ToString(), out var range)
            && range.Unit == "bytes"
            && range.Ranges.Count == 1
        )
        {
            (from, to) = HalfOpenByteRangeOf(range.Ranges.First());
            if (from >= to)
            {
                response.Headers.ContentRange = string.Create(CultureInfo.InvariantCulture, $"bytes */{_file.Length}");
                await FileProblems.Range.ExecuteAsync(http);
                return;
            }

            response.StatusCode = StatusCodes.Status206PartialContent;
            response.Headers.ContentRange = string.Create(
                CultureInfo.InvariantCulture,
                $"bytes {from}-{to - 1}/{_file.Length}"
            );
        }

        ContentDispositionHeaderValue disposition = new("attachment");
        disposition.SetHttpFileName(
            served.IsOld
                ? string.Create(CultureInfo.InvariantCulture, $"gammel versjon {_file.Number} - {_file.Name}")
                : _file.Name
        );
        response.Headers.ContentDisposition = disposition.ToString();
        response.ContentType = _file.MediaType;
        response.ContentLength = to - from;
        if (!HttpMethods.IsHead(http.Request.Method))
        {
            await Send(http, from, to);
        }
    }

    /// <summary>The first byte, and the one after the last.</summary>
    private (long From, long To) HalfOpenByteRangeOf(RangeItemHeaderValue range) =>
        range switch
        {
            { From: null, To: { } last } => (Math.Max(0, _file.Length - last), _file.Length),
            { From: { } first, To: { } last } => (first, Math.Min(_file.Length - 1, last) + 1),
            _ => (range.From ?? 0, _file.Length),
        };

    private async Task Send(HttpContext http, long from, long to)
    {
        while (from < to && !http.RequestAborted.IsCancellationRequested)
        {
            var number = (int)(from / FileParts.Size);
            var skipped = (int)(from % FileParts.Size);
            var part = await grains.FileQueries.GetPart(_file.Id, number, http.RequestAborted);
            if (part.Length <= skipped)
            {
                http.Abort(); // erased meanwhile
                return;
            }

            var count = (int)Math.Min(part.Length - skipped, to - from);
            await ClientTimeouts.SendOrAbortSlowClient(http, part.AsMemory().Slice(skipped, count));
            from += count;
        }
    }
}
