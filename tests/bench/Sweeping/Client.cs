using System.Net;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>A program with a key, or a browser with its cookies.</summary>
/// <param name="Role">The first word of its operations' names.</param>
internal sealed record Client(string Role, HttpClient Http, string? Key = null)
{
    /// <summary>Times each request, if it is set.</summary>
    public RequestTimer? Timer { get; init; }

    /// <summary>Tells this use of an operation from others, such as "100 people".</summary>
    public string? Variant { get; init; }

    public static Client Connect(string role, Uri server, string? key = null)
    {
        SocketsHttpHandler handler = new()
        {
            AllowAutoRedirect = false,
            AutomaticDecompression = DecompressionMethods.GZip,
        };
        HttpClient client = new(handler) { BaseAddress = server };
        client.DefaultRequestHeaders.Add("Accept-Language", "nb");
        return new(role, client, key);
    }

    public Client As(string variant) => this with { Variant = variant };

    public async Task<Reply> Get(string path) => (await TryGet(path)).EnsureSuccess();

    public Task<Reply> TryGet(string path) => Send(new(HttpMethod.Get, path));

    public Task<Reply> Post(string path, object? body = null) => Write(HttpMethod.Post, path, body, "If-Match");

    public Task<Reply> Patch(string path, object body) => Write(HttpMethod.Patch, path, body, "If-Match");

    public Task<Reply> Put(string path, object? body = null, string? version = "*") =>
        Write(HttpMethod.Put, path, body, "If-Match", version);

    public Task<Reply> PutNew(string path, object body) => Write(HttpMethod.Put, path, body, "If-None-Match");

    public Task<Reply> Delete(string path, string? version = "*") =>
        Write(HttpMethod.Delete, path, body: null, "If-Match", version);

    /// <summary>Sends the request, and disposes of it.</summary>
    public async Task<Reply> Send(HttpRequestMessage request)
    {
        using (request)
        {
            var path = request.RequestUri!.OriginalString;
            request.Headers.Authorization = Key is null ? null : new("Bearer", Key);
            return Timer is null
                ? await Exchange(request, path)
                : await Timer.Time(new(Role, request.Method.Method, path, Variant), () => Exchange(request, path));
        }
    }

    private async Task<Reply> Write(HttpMethod method, string path, object? body, string condition, string? tag = "*")
    {
        HttpRequestMessage request = new(method, path);
        request.Content = body is null or HttpContent ? body as HttpContent : JsonContent.Create(body);
        request.Headers.Add("Idempotency-Key", Guid.NewGuid().ToString());
        if (tag is not null)
        {
            request.Headers.Add(condition, tag);
        }

        var reply = await Send(request);
        return reply.EnsureSuccess();
    }

    private async Task<Reply> Exchange(HttpRequestMessage request, string path)
    {
        using var response = await Http.SendAsync(request);
        return new(path, response.StatusCode, await response.Content.ReadAsByteArrayAsync())
        {
            MediaType = response.Content.Headers.ContentType?.MediaType,
            Location = response.Headers.Location?.OriginalString,
            Version = response.Headers.ETag?.ToString(),
        };
    }
}
