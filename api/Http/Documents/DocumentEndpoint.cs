using System.Text.Encodings.Web;
using System.Text.Json;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.OpenApi;
using NetworkBackend.Api.Http.Conditionals;

namespace NetworkBackend.Api.Http.Documents;

/// <summary>Serves the OpenAPI document, which is generated once.</summary>
internal sealed class DocumentEndpoint([FromKeyedServices("v1")] IOpenApiDocumentProvider provider) : ISingleton
{
    /// <summary>Without indentation, which would double the size.</summary>
    private static readonly JsonSerializerOptions compact = new()
    {
        Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping,
        MaxDepth = 256,
    };

    private readonly SharedComputation<Representation> _generated = new();

    /// <summary>The served document, parsed.</summary>
    public async Task<JsonElement> GetParsedDocument(CancellationToken cancellation)
    {
        var document = await _generated.GetOrCompute(GenerateOpenApiDocument, cancellation);
        return JsonSerializer.Deserialize<JsonElement>(document.Body);
    }

    public async Task ServeOpenApiDocument(HttpContext http)
    {
        var document = await _generated.GetOrCompute(GenerateOpenApiDocument, http.RequestAborted);
        await document.SendOrNotModified(http, "public, no-cache");
    }

    private async Task<Representation> GenerateOpenApiDocument()
    {
        var document = await provider.GetOpenApiDocumentAsync();
        var indented = await document.SerializeAsync(OpenApiSpecVersion.OpenApi3_1, OpenApiConstants.Json);
        var body = JsonSerializer.SerializeToUtf8Bytes(JsonSerializer.Deserialize<JsonElement>(indented), compact);
        return new(
            body,
            "application/json; charset=utf-8",
            EntityTag.Of(body),
            System.IO.Compression.CompressionLevel.Optimal
        );
    }
}
