using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Tests.Gateway;

public class GeneratingTheOpenApiDocument
{
    private readonly PausedGenerator _generator = new();

    [Fact]
    public async Task concurrent_callers_share_one_generation()
    {
        DocumentEndpoint endpoint = new(_generator);
        var first = endpoint.GetParsedDocument(CancellationToken.None);
        var second = endpoint.GetParsedDocument(CancellationToken.None);

        _generator.Pause.SetResult();
        await Task.WhenAll(first, second);

        Assert.Equal(1, _generator.Calls);
    }

    [Fact]
    public async Task the_generation_outlasts_a_cancelled_request()
    {
        DocumentEndpoint endpoint = new(_generator);
        using CancellationTokenSource request = new();
        var abandoned = endpoint.GetParsedDocument(request.Token);
        await request.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => abandoned);

        _generator.Pause.SetResult();
        await endpoint.GetParsedDocument(CancellationToken.None);

        Assert.Equal(1, _generator.Calls);
    }

    [Fact]
    public async Task a_failed_generation_is_tried_again()
    {
        DocumentEndpoint endpoint = new(_generator);
        _generator.Pause.SetException(new IOException());
        await Assert.ThrowsAsync<IOException>(() => endpoint.GetParsedDocument(CancellationToken.None));

        _generator.Pause = new();
        _generator.Pause.SetResult();
        var document = await endpoint.GetParsedDocument(CancellationToken.None);

        Assert.Equal("Example", document.GetProperty("info").GetProperty("title").GetString());
    }

    private sealed class PausedGenerator : IOpenApiDocumentProvider
    {
        private int _calls;

        public int Calls => _calls;

        public TaskCompletionSource Pause { get; set; } = new();

        public async Task<OpenApiDocument> GetOpenApiDocumentAsync(CancellationToken cancellationToken = default)
        {
            Interlocked.Increment(ref _calls);
            await Pause.Task.WaitAsync(cancellationToken);
            return new() { Info = new() { Title = "Example" } };
        }
    }
}
