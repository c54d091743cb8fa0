using System.Net;
using System.Net.Sockets;
using System.Text.RegularExpressions;
using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Shared.Outbound;

namespace NetworkBackend.Sources.Fetching;

/// <summary>
/// Fetches URLs that users have entered, with conditional requests (RFC 9110, 13). Destination, duration and size are
/// limited. Errors of the other side are results, not exceptions. One instance for each process.
/// </summary>
internal sealed partial class SourceFetcher(
    OutboundOptions options,
    CheckedConnections connections,
    HostLimiter limiter,
    TimeProvider clock
) : IDisposable, ISingleton
{
    private const string BrowserPrefix = "Mozilla/5.0 (X11; Linux x86_64) Chrome/130.0.0.0";

    private static readonly TimeSpan queueTimeout = TimeSpan.FromMinutes(5);

    private readonly HttpClient _client = new(connections.CreateHandler()) { Timeout = Timeout.InfiniteTimeSpan };

    /// <summary>Sends the request and follows redirects.</summary>
    /// <exception cref="OperationCanceledException">The caller has cancelled.</exception>
    public async Task<FetchResult> Fetch(FetchRequest request, CancellationToken cancellation)
    {
        var address = request.Address;
        Uri? moved = null;
        var forGood = true;
        for (var i = 0; i <= options.MaxRedirects; i++)
        {
            if (CheckAddress(address) is { } failure)
            {
                return new FetchResult.Failed(failure);
            }

            var step = await SendOneRequest(request with { Address = address }, cancellation);
            if (step.RedirectTarget is not { } next)
            {
                return moved is null ? step.Result! : step.Result! with { MovedTo = moved };
            }

            if (request.StaysAtHost && next.IdnHost != request.Address.IdnHost)
            {
                return new FetchResult.Failed(FetchFailure.AccessDenied);
            }

            // A redirect from https to http is followed but not stored, because an attacker on the network may have
            // sent it.
            forGood &=
                step.IsPermanentRedirect && !(address.Scheme == Uri.UriSchemeHttps && next.Scheme == Uri.UriSchemeHttp);
            address = next;
            moved = forGood ? next : moved;
        }

        return new FetchResult.Failed(FetchFailure.TooManyRedirects);
    }

    /// <summary>The same within a deadline, whose end is a failure like any other.</summary>
    public async Task<FetchResult> FetchBefore(FetchRequest request, CancellationToken deadline)
    {
        try
        {
            return await Fetch(request, deadline);
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            return new FetchResult.Failed(FetchFailure.TimedOut);
        }
    }

    public void Dispose() => _client.Dispose();

    private async Task<ResultOrRedirect> SendOneRequest(FetchRequest request, CancellationToken cancellation)
    {
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        timeout.CancelAfter(queueTimeout);
        var hasSlot = false;
        try
        {
            using var slot = await limiter.WaitForSlot(request.Address.IdnHost, timeout.Token);
            hasSlot = true;
            timeout.CancelAfter(options.Timeout);
            using var message = CreateRequest(request);
            using var response = await _client.SendAsync(
                message,
                HttpCompletionOption.ResponseHeadersRead,
                timeout.Token
            );
            return await InterpretResponse(request, response, timeout.Token);
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return FailedHop(hasSlot ? FetchFailure.TimedOut : FetchFailure.HostBusy);
        }
        catch (HttpRequestException e)
        {
            return FailedHop(FailureOf(e));
        }
        catch (Exception e) when (e is IOException or InvalidDataException or SocketException)
        {
            return FailedHop(FetchFailure.InvalidResponse);
        }
    }

    private async Task<ResultOrRedirect> InterpretResponse(
        FetchRequest request,
        HttpResponseMessage response,
        CancellationToken cancellation
    )
    {
        switch (response.StatusCode)
        {
            case HttpStatusCode.OK:
                return new(await ReadContent(request, response, cancellation));
            case HttpStatusCode.NotModified:
                return new(new FetchResult.NotModified(null, RemainingFreshness(response)));
            case HttpStatusCode.Gone:
                return new(new FetchResult.Gone());
            case HttpStatusCode.MovedPermanently or HttpStatusCode.PermanentRedirect:
                return RedirectHop(request, response, true);
            case HttpStatusCode.Found or HttpStatusCode.SeeOther or HttpStatusCode.TemporaryRedirect:
                return RedirectHop(request, response, false);
            default:
                return new(new FetchResult.Failed(FailureOf(response), response.RetryAfter(clock)));
        }
    }

    private static ResultOrRedirect RedirectHop(FetchRequest request, HttpResponseMessage response, bool isForGood) =>
        response.Headers.Location is { } location && Uri.TryCreate(request.Address, location, out var next)
            ? new(null, next, isForGood)
            : FailedHop(FetchFailure.InvalidResponse);

    private async Task<FetchResult> ReadContent(
        FetchRequest request,
        HttpResponseMessage response,
        CancellationToken cancellation
    )
    {
        var url = request.Address;
        var maxBytes = request.MaxBytes ?? options.MaxResponseBytes;
        if (response.Content.Headers.ContentLength > maxBytes)
        {
            return new FetchResult.Failed(FetchFailure.TooLarge);
        }

        await using var received = await response.Content.ReadAsStreamAsync(cancellation);
        await using var stream = ContentDecoder.Decompress(
            received,
            response.Content.Headers.ContentEncoding.LastOrDefault()
        );
        if (await ContentDecoder.ReadUpToLimit(stream, maxBytes, cancellation) is not { } body)
        {
            return new FetchResult.Failed(FetchFailure.TooLarge);
        }

        var isKept = response.Headers.CacheControl?.NoStore != true; // an expired response can still be validated (RFC 9111, 5.3)
        return new FetchResult.Content(
            body,
            HeaderValue(response, "Content-Type"),
            isKept ? HeaderValue(response, "ETag") : null,
            isKept ? HeaderValue(response, "Last-Modified") : null,
            url,
            ParseLinkHeaders(url, response),
            null,
            RemainingFreshness(response)
        );
    }

    private HttpRequestMessage CreateRequest(FetchRequest request)
    {
        HttpRequestMessage message = new(HttpMethod.Get, request.Address);
        var userAgent = request.BeginsLikeBrowser ? $"{BrowserPrefix} {options.UserAgent}" : options.UserAgent;
        message.Headers.TryAddWithoutValidation("User-Agent", userAgent);
        message.Headers.TryAddWithoutValidation("Accept", request.AcceptedMediaTypes);
        message.Headers.TryAddWithoutValidation("Accept-Encoding", "gzip, br");
        AddHeaderIfGiven(message, "If-None-Match", request.ETag);
        AddHeaderIfGiven(message, "If-Modified-Since", request.LastModified);
        return message;
    }

    private static void AddHeaderIfGiven(HttpRequestMessage message, string header, string? value)
    {
        if (value is not null)
        {
            message.Headers.TryAddWithoutValidation(header, value);
        }
    }

    /// <summary>Checks the URL itself. Its IP addresses are checked when connecting.</summary>
    private static FetchFailure? CheckAddress(Uri address)
    {
        if (!FeedUrls.IsHttpOrHttps(address))
        {
            return FetchFailure.NotHttp;
        }

        return PublicAddresses.HasWebSchemeAndPort(address) ? null : FetchFailure.PortRefused;
    }

    private static FetchFailure FailureOf(HttpRequestException e) =>
        (e.HttpRequestError, e.GetBaseException()) switch
        {
            (_, AddressRefusedException { IsOffline: true }) => FetchFailure.Offline,
            (_, AddressRefusedException) => FetchFailure.AddressNotPublic,
            (HttpRequestError.NameResolutionError, _)
            or (
                _,
                SocketException
                {
                    SocketErrorCode: SocketError.HostNotFound or SocketError.NoData or SocketError.TryAgain
                }
            ) => FetchFailure.NameNotFound,
            (HttpRequestError.SecureConnectionError, _) => FetchFailure.TlsFailed,
            (HttpRequestError.ConnectionError, TimeoutException or OperationCanceledException) => FetchFailure.TimedOut,
            (HttpRequestError.ConnectionError, _) => FetchFailure.ConnectionFailed,
            (HttpRequestError.ConfigurationLimitExceeded, _) => FetchFailure.TooLarge,
            _ => FetchFailure.InvalidResponse,
        };

    private static FetchFailure FailureOf(HttpResponseMessage response) =>
        response.StatusCode switch
        {
            _ when HeaderValue(response, "cf-mitigated") == "challenge" => FetchFailure.ChallengeRequired,
            HttpStatusCode.NotFound => FetchFailure.NotFound,
            HttpStatusCode.Unauthorized or HttpStatusCode.Forbidden or HttpStatusCode.UnavailableForLegalReasons =>
                FetchFailure.AccessDenied,
            HttpStatusCode.TooManyRequests => FetchFailure.RateLimited,
            >= HttpStatusCode.InternalServerError => FetchFailure.Unavailable,
            var other => FetchFailure.UnexpectedStatus((int)other),
        };

    /// <summary>The freshness lifetime minus the response's age (RFC 9111, 4.2); null if it is already stale.</summary>
    private static TimeSpan? RemainingFreshness(HttpResponseMessage response)
    {
        var age = response.Headers.Age is { } spent && spent > TimeSpan.Zero ? spent : TimeSpan.Zero;
        if (response.Headers.CacheControl?.MaxAge is { } fresh)
        {
            return HttpStatusMeaning.ClampPause(fresh - age);
        }

        return response.Content.Headers.Expires is { } expires && response.Headers.Date is { } date
            ? HttpStatusMeaning.ClampPause(expires - date - age)
            : null;
    }

    private static string? HeaderValue(HttpResponseMessage response, string name) =>
        response.Headers.NonValidated.TryGetValues(name, out var values)
        || response.Content.Headers.NonValidated.TryGetValues(name, out values)
            ? values.ToString()
            : null;

    private static ImmutableArray<(string Relation, string Address)> ParseLinkHeaders(
        Uri url,
        HttpResponseMessage response
    ) =>
        [
            .. from match in LinkValuePattern().Matches(HeaderValue(response, "Link") ?? "").Take(20)
            from relation in match.Groups[2].Value.Split(' ')
            let address = Uri.TryCreate(url, match.Groups[1].Value, out var absolute)
            && FeedUrls.IsHttpOrHttps(absolute)
                ? absolute.AbsoluteUri
                : null
            where address is not null
            select (relation.ToLowerInvariant(), address),
        ];

    private static ResultOrRedirect FailedHop(FetchFailure failure) => new(new FetchResult.Failed(failure));

    [GeneratedRegex("""<([^<>]{1,2000})>\s*;[^,<]{0,200}?\brel\s*=\s*"?([^",;<]{1,100})""", RegexOptions.IgnoreCase)]
    private static partial Regex LinkValuePattern();

    private sealed record ResultOrRedirect(
        FetchResult? Result,
        Uri? RedirectTarget = null,
        bool IsPermanentRedirect = false
    );
}
