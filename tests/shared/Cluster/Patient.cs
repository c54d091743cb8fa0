using System.Collections.Immutable;
using System.Diagnostics;
using System.Net;
using System.Text.RegularExpressions;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Cluster;

/// <summary>
/// Sends by one gateway as long as it answers, and by the next when it does not: again and again, as it was, until
/// there is an answer. An outage is no answer, and neither is that the first of them still runs.
/// </summary>
internal sealed partial class Patient(ImmutableArray<int> gateways, Outages outages)
    : DelegatingHandler(new ConnectionErrorHandler())
{
    private const string IdempotencyKey = "Idempotency-Key";
    private const string StillRuns = "idempotency.in_progress";
    private static readonly TimeSpan forAll = TimeSpan.FromSeconds(100);
    private static readonly TimeSpan between = TimeSpan.FromMilliseconds(100);
    private int _gateway;

    /// <summary>How long it waits for one answer.</summary>
    public TimeSpan ForOneAttempt { get; init; } = TimeSpan.FromSeconds(10);

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request,
        CancellationToken cancellationToken
    )
    {
        var address = request.RequestUri!;
        var began = Stopwatch.GetTimestamp();
        if (request.Method != HttpMethod.Get && !request.Headers.Contains(IdempotencyKey))
        {
            // An attempt without an answer may have been carried out.
            request.Headers.Add(IdempotencyKey, Guid.NewGuid().ToString("n"));
        }

        for (var attempt = 0; ; attempt++)
        {
            var gateway = Volatile.Read(ref _gateway);
            request.RequestUri = new UriBuilder(address) { Port = gateways[gateway] }.Uri;
            if (await Attempt(request, cancellationToken) is { } response)
            {
                if (attempt > 0)
                {
                    outages.Note(request.Method == HttpMethod.Get, Stopwatch.GetElapsedTime(began));
                }

                return response;
            }

            if (Stopwatch.GetElapsedTime(began) > forAll)
            {
                throw new HttpRequestException($"no answer to {request.Method} {address} in {forAll.TotalSeconds} s");
            }

            Interlocked.CompareExchange(ref _gateway, (gateway + 1) % gateways.Length, gateway);
            await Task.Delay(between, cancellationToken); // nothing says when there is somebody to answer
        }
    }

    private async Task<HttpResponseMessage?> Attempt(HttpRequestMessage request, CancellationToken cancellation)
    {
        using CancellationTokenSource timeout = new(ForOneAttempt);
        using var either = CancellationTokenSource.CreateLinkedTokenSource(timeout.Token, cancellation);
        try
        {
            var response = await base.SendAsync(request, either.Token);
            await response.Content.LoadIntoBufferAsync(either.Token);
            if (
                response.StatusCode < HttpStatusCode.InternalServerError
                && response.StatusCode != HttpStatusCode.Conflict
            )
            {
                return response;
            }

            var said = await response.Content.ReadAsStringAsync(cancellation);
            if (response.StatusCode >= HttpStatusCode.InternalServerError && !IsOutage(response))
            {
                throw new InvalidOperationException(
                    $"{request.Method} {request.RequestUri} was answered {(int)response.StatusCode}, which no fault of another excuses: {said}"
                );
            }

            var code = Code().Match(said).Groups["code"].Value;
            if (response.StatusCode == HttpStatusCode.Conflict && code != StillRuns)
            {
                return response;
            }

            outages.CountRefusal(code);
            return null;
        }
        catch (HttpRequestException)
        {
            return null;
        }
        catch (OperationCanceledException) when (!cancellation.IsCancellationRequested)
        {
            return null;
        }
    }

    /// <summary>An outage says when to come again.</summary>
    private static bool IsOutage(HttpResponseMessage response) =>
        response.StatusCode == HttpStatusCode.ServiceUnavailable && response.Headers.RetryAfter is not null;

    [GeneratedRegex(@"""code"":\s*""(?<code>[a-z_.]+)""")]
    private static partial Regex Code();
}
