using System.Net;
using System.Text;
using System.Text.Json;

namespace NetworkBackend.Bench.Sweeping;

internal sealed record Reply(string Path, HttpStatusCode Status, byte[] Body)
{
    private const int MaxShownCharacters = 500;

    public string? MediaType { get; init; }
    public string? Location { get; init; }

    /// <summary>The ETag.</summary>
    public string? Version { get; init; }

    public bool IsSuccess => Status < HttpStatusCode.BadRequest;
    public string Text => Encoding.UTF8.GetString(Body);
    public JsonElement Json => JsonElement.Parse(Body);
    public string Id => Field("id");

    public string Field(string name) => Json.GetProperty(name).ToString();

    public Reply EnsureSuccess()
    {
        if (IsSuccess)
        {
            return this;
        }

        var cause = string.Concat(Text.Split("<main")[^1].Take(MaxShownCharacters));
        throw new HttpRequestException($"{Path}: {(int)Status} {cause}", inner: null, Status);
    }
}
