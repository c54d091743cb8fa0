using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using NetworkBackend.Api.Http.Documents;

namespace NetworkBackend.Tests.Gateway;

public class GeneratingTheOpenApiDocument
{
    private readonly PausedGenerator generator = new();

    [Fact]
    public async Task concurrent_callers_share_one_generation()
    {
        DocumentEndpoint endpoint = new(generator);
        var first = endpoint.GetParsedDocument(CancellationToken.None);
        var second = endpoint.GetParsedDocument(CancellationToken.None);

        generator.Pause.SetResult();
        await Task.WhenAll(first, second);

        Assert.Equal(1, generator.Calls);
    }

    [Fact]
    public async Task the_generation_outlasts_a_cancelled_request()
    {
        DocumentEndpoint endpoint = new(generator);
        using CancellationTokenSource request = new();
        var abandoned = endpoint.GetParsedDocument(request.Token);
        await request.CancelAsync();
        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => abandoned);

        generator.Pause.SetResult();
        await endpoint.GetParsedDocument(CancellationToken.None);

        Assert.Equal(1, generator.Calls);
    }

    [Fact]
    public async Task a_failed_generation_is_tried_again()
    {
        DocumentEndpoint endpoint = new(generator);
        generator.Pause.SetException(new IOException());
        await Assert.ThrowsAsync<IOException>(() => endpoint.GetParsedDocument(CancellationToken.None));

        generator.Pause = new();
        generator.Pause.SetResult();
        var document = await endpoint.GetParsedDocument(CancellationToken.None);

        Assert.Equal("Example", document.GetProperty("info").GetProperty("title").GetString());
    }

    private sealed class PausedGenerator : IOpenApiDocumentProvider
    {
        private int calls;

        public int Calls => calls;

        public TaskCompletionSource Pause { get; set; } = new();

        public async Task<OpenApiDocument> GetOpenApiDocumentAsync(CancellationToken cancellationToken = default)
        {
            Interlocked.Increment(ref calls);
            await Pause.Task.WaitAsync(cancellationToken);
            return new() { Info = new() { Title = "Example" } };
        }
    }
}
