using System.Net;
using System.Net.Http.Json;
using System.Runtime.CompilerServices;
using System.Security.Authentication;
using System.Text;

namespace NetworkBackend.ApiClient;

/// <summary>Sends requests to one server, and repeats them where that can help.</summary>
internal sealed class Transport(HttpClient http, NetworkClientOptions options, string? key)
{
    private const string IdempotencyKey = "Idempotency-Key";
    private readonly string? _key = Checked(key?.Trim());

    public Uri Origin { get; } = Urls.Origin(options.Url);

    public async Task<ApiResponse> SendAsync(ApiRequest request, CancellationToken cancellationToken)
    {
        // Made once, so that every attempt has the same idempotency key and body.
        request = request with { IdempotencyKey = request.IdempotencyKey ?? Guid.NewGuid().ToString() };
        var content = request.Body as HttpContent ?? JsonContent.Create(request.Body, options: ApiObject.JsonOptions);
        var body = request.Body is null
            ? null
            : await content.ReadAsByteArrayAsync(cancellationToken).ConfigureAwait(false);
        for (var retries = 0; ; retries++)
        {
            using var message = CreateMessage(request);
            message.Content = body is null
                ? null
                : new ByteArrayContent(body) { Headers = { ContentType = content.Headers.ContentType } };
            try
            {
                return await AttemptAsync(message, cancellationToken).ConfigureAwait(false);
            }
            catch (Exception failure)
                when (retries < options.MaxRetries && Retries.Delay(failure, retries) is { } delay)
            {
                await Task.Delay(delay, options.Clock, cancellationToken).ConfigureAwait(false);
            }
        }
    }

    public async Task<T> SendAsync<T>(ApiRequest request, CancellationToken cancellationToken) =>
        (await SendAsync(request, cancellationToken).ConfigureAwait(false)).Read<T>();

    public Task<T> GetAsync<T>(string path, CancellationToken cancellationToken) =>
        SendAsync<T>(new(HttpMethod.Get, path), cancellationToken);

    /// <summary>
    /// The pages of a list. The change log has no last page: at its end, <c>next</c> leads to the same page again.
    /// </summary>
    public async IAsyncEnumerable<T> PagesAsync<T>(
        string path,
        [EnumeratorCancellation] CancellationToken cancellationToken
    )
        where T : IPage
    {
        for (var next = path; next is not null; )
        {
            var page = await GetAsync<T>(next, cancellationToken).ConfigureAwait(false);
            yield return page;
            next = page.Next == next ? null : page.Next;
        }
    }

    public IAsyncEnumerable<T> ListAsync<T>(string path, CancellationToken cancellationToken) =>
        PagesAsync<Page<T>>(path, cancellationToken).SelectMany(page => page.Items);

    private HttpRequestMessage CreateMessage(ApiRequest request)
    {
        HttpRequestMessage message = new(request.Method, Urls.Resolve(Origin, request.Path));
        foreach (var (name, value) in request.Headers)
        {
            message.Headers.Add(name, value);
        }

        message.Headers.Authorization ??= _key is null ? null : new("Bearer", _key);
        message.Headers.IfMatch.ParseAdd(request.IfMatch);
        if (
            request.Method != HttpMethod.Get
            && request.Method != HttpMethod.Head
            && !message.Headers.Contains(IdempotencyKey)
        )
        {
            message.Headers.Add(IdempotencyKey, request.IdempotencyKey);
        }

        // HttpClient would report this like a lost connection, and the retries would hide it for a minute.
        return Ascii.IsValid(request.IdempotencyKey)
            ? message
            : throw new ArgumentException("An idempotency key must be ASCII.", nameof(request));
    }

    private async Task<ApiResponse> AttemptAsync(HttpRequestMessage message, CancellationToken cancellationToken)
    {
        var url = message.RequestUri;
        using var timeout = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        timeout.CancelAfter(options.Timeout);
        try
        {
            using var response = await http.SendAsync(message, timeout.Token).ConfigureAwait(false);
            var body = await response.Content.ReadAsByteArrayAsync(timeout.Token).ConfigureAwait(false);

            // The caller's own HttpClient may have followed a redirect, without the key. Its 200 does not mean that
            // anything was written.
            var status = message.RequestUri == url ? response.StatusCode : HttpStatusCode.Redirect;
            var retryAfter = response.Headers.RetryAfter?.Delta
                ?? (response.Headers.RetryAfter?.Date - options.Clock.GetUtcNow());
            return (int)status is < 300 or 304
                ? new(status, response.Headers, body) { ContentHeaders = response.Content.Headers }
                : throw ApiException.From(status, Redact(Encoding.UTF8.GetString(body)), retryAfter);
        }
        catch (Exception failure) when (failure is HttpRequestException or IOException or OperationCanceledException)
        {
            cancellationToken.ThrowIfCancellationRequested();

            // Only the words of the cause, so that the key can be taken out of them.
            var reason =
                failure is OperationCanceledException
                    ? "The request timed out."
                    : Redact(failure.GetBaseException().Message);
            throw new ConnectionException($"No response from {Origin}: {reason}")
            {
                IsPermanent = failure.InnerException is AuthenticationException,
            };
        }
    }

    private string Redact(string text) => _key is null ? text : text.Replace(_key, "[key]", StringComparison.Ordinal);

    private static string? Checked(string? key) =>
        key is "" || key.AsSpan().ContainsAnyExceptInRange('!', '~')
            ? throw new ArgumentException("The key is empty or has invalid characters. Copy it again.", nameof(key))
            : key;
}
