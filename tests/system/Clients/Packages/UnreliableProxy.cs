using System.Collections.Concurrent;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Extensions;

namespace NetworkBackend.Tests.Clients.Packages;

internal enum NetworkFault
{
    LostResponse,
    TooManyRequests,
    HalfResponse,
    Unavailable,
}

/// <summary>
/// Stands before a server. The first attempt of each write, and some reads, get the next of its faults.
/// </summary>
internal sealed class UnreliableProxy(Func<Uri> server, params NetworkFault[] faults) : IAsyncDisposable
{
    private const int ReadsForEachFault = 40;
    private readonly HttpClient _http = new(new SocketsHttpHandler { UseProxy = false, AllowAutoRedirect = false });
    private readonly ConcurrentDictionary<string, bool> _writes = [];
    private WebApplication? _app;
    private int _reads;
    private int _injected;

    public Uri Address { get; } = new($"http://127.0.0.1:{Ports.Take()}");

    public int Injected => _injected;

    /// <summary>Runs when the server has answered a write, before the client hears of it.</summary>
    public Func<Task> AfterWrite { get; set; } = () => Task.CompletedTask;

    public Task Start()
    {
        var builder = WebApplication.CreateEmptyBuilder(new());
        builder.WebHost.UseKestrelCore().UseUrls(Address.AbsoluteUri);
        _app = builder.Build();

        // It also stands in for a receiver of webhooks.
        _app.Run(http => http.Request.Path == "/receiver" ? Task.CompletedTask : Handle(http));
        return _app.StartAsync();
    }

    public async ValueTask DisposeAsync()
    {
        await (_app?.DisposeAsync() ?? ValueTask.CompletedTask);
        _http.Dispose();
    }

    private async Task Handle(HttpContext http)
    {
        var fault = NextFault(http.Request);
        if (fault is NetworkFault.TooManyRequests or NetworkFault.Unavailable)
        {
            http.Response.StatusCode = fault == NetworkFault.Unavailable ? 503 : 429;
            http.Response.Headers.RetryAfter = "1";
            return;
        }

        using var response = await Forward(http.Request);
        if (response is null || fault == NetworkFault.LostResponse)
        {
            http.Abort();
            return;
        }

        var body = await response.Content.ReadAsByteArrayAsync();
        http.Response.StatusCode = (int)response.StatusCode;
        foreach (
            var (name, values) in response
                .Headers.Concat(response.Content.Headers)
                .Where(it => it.Key != "Transfer-Encoding")
        )
        {
            http.Response.Headers[name] = values.ToArray();
        }

        if (body.Length > 0)
        {
            http.Response.ContentLength = body.Length;
            await http.Response.Body.WriteAsync(
                body.AsMemory(0, fault == NetworkFault.HalfResponse ? body.Length / 2 : body.Length)
            );
        }
    }

    private NetworkFault? NextFault(HttpRequest request)
    {
        var isDue = HttpMethods.IsGet(request.Method)
            ? Interlocked.Increment(ref _reads) % ReadsForEachFault == 0
            : _writes.TryAdd(request.Headers["Idempotency-Key"].ToString(), true);
        return isDue ? faults[(Interlocked.Increment(ref _injected) - 1) % faults.Length] : null;
    }

    /// <summary>Null while the server is down.</summary>
    private async Task<HttpResponseMessage?> Forward(HttpRequest incoming)
    {
        using MemoryStream body = new();
        await incoming.Body.CopyToAsync(body);
        using HttpRequestMessage request = new(
            new(incoming.Method),
            new Uri(server(), incoming.GetEncodedPathAndQuery())
        );
        request.Content = new ByteArrayContent(body.ToArray());
        foreach (var (name, value) in incoming.Headers.Where(it => it.Key != "Host"))
        {
            _ =
                request.Headers.TryAddWithoutValidation(name, $"{value}")
                || request.Content.Headers.TryAddWithoutValidation(name, $"{value}");
        }

        try
        {
            var response = await _http.SendAsync(request);
            await (request.Method == HttpMethod.Get ? Task.CompletedTask : AfterWrite());
            return response;
        }
        catch (HttpRequestException)
        {
            return null;
        }
    }
}
