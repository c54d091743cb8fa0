using System.Collections.Concurrent;
using System.Net;
using System.Net.Http.Headers;

namespace NetworkBackend.Bench;

/// <summary>
/// Repeats an operation with 16 concurrent callers and prints its average cost. Without meters it only warms up the
/// server.
/// </summary>
internal sealed class Costing(
    HttpMessageInvoker client,
    string address,
    IReadOnlyDictionary<string, string> keys,
    Meters? meters,
    int number
)
{
    private const int Callers = 16;
    private long _received;
    private Used? _last;

    /// <summary>The number of repetitions.</summary>
    public int Number => number;

    public async Task Measure(string what, Func<int, Task> act)
    {
        if (meters is null)
        {
            await RunUnmeasured(act);
            return;
        }

        // Reading takes eleven seconds, so the end of one operation is the beginning of the next.
        var (began, received) = (_last ?? await meters.Read(), Interlocked.Read(ref _received));
        await RunUnmeasured(act);
        _last = await meters.Read();
        Console.WriteLine(_last.Value.Since(began, Interlocked.Read(ref _received) - received, number).Row(what));
    }

    /// <summary>The same for preparations, whose cost is not printed.</summary>
    public async Task RunUnmeasured(Func<int, Task> act)
    {
        _last = null;
        ConcurrentQueue<int> left = new(Enumerable.Range(0, number));
        await Task.WhenAll(
            Enumerable
                .Range(0, Callers)
                .Select(async _ =>
                {
                    while (left.TryDequeue(out var next))
                    {
                        await act(next);
                    }
                })
        );
    }

    /// <param name="method">The HTTP method.</param>
    /// <param name="by">The organisation whose key is used; null for an anonymous request.</param>
    /// <param name="tag">The ETag for <c>If-Match</c>; * to create a resource.</param>
    /// <param name="content">The body.</param>
    public async Task<(string Body, string? Tag)> Send(
        HttpMethod method,
        string path,
        string? by,
        string? tag,
        object? content
    )
    {
        using HttpRequestMessage request = new(method, address + path);
        request.Headers.Authorization = by is null ? null : new AuthenticationHeaderValue("Bearer", keys[by]);
        if (tag is not null)
        {
            var isCreation = method == HttpMethod.Put && tag == "*";
            var header = method == HttpMethod.Get || isCreation ? "If-None-Match" : "If-Match";
            request.Headers.TryAddWithoutValidation(header, tag);
        }

        if (content is not null)
        {
            request.Content = JsonContent.Create(content);
            request.Headers.TryAddWithoutValidation("Idempotency-Key", Guid.NewGuid().ToString("N"));
        }

        using var answer = await client.SendAsync(request, CancellationToken.None);
        var text = await answer.Content.ReadAsStringAsync();
        Interlocked.Add(ref _received, text.Length);
        return answer.IsSuccessStatusCode || answer.StatusCode == HttpStatusCode.NotModified
            ? (text, answer.Headers.ETag?.ToString())
            : throw new InvalidOperationException($"{method} {path}: {(int)answer.StatusCode}: {text}");
    }
}
