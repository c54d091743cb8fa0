using System.Text.Json;
using System.Text.Json.Nodes;
using NetworkBackend.Tests.Pictures;

namespace NetworkBackend.Tests.Gateway.Conventions;

/// <summary>Requests as bytes, which the tests' client does not compare with the schema.</summary>
internal static class ProgramRequests
{
    /// <summary>Meets the precondition if the operation asks for one.</summary>
    public static async Task<Reply> Write(this Client client, string method, string path, JsonNode? body)
    {
        var reply = await client.Send(method, path, Content());
        if (reply.Status != 428)
        {
            return reply;
        }

        var tag = (await client.Get(path)).Tag;
        reply = await client.Send(method, path, Content(), ("If-Match", tag ?? "*"));
        var isNew = method == "PUT" && reply.Status is 400 or 404 or 412 or 428 && tag is null;
        return isNew ? await client.Send(method, path, Content(), ("If-None-Match", "*")) : reply;

        ByteArrayContent? Content() =>
            body is null ? null : Bytes(JsonSerializer.SerializeToUtf8Bytes(body), "application/json");
    }

    public static Task<string> UploadPicture(this Client client, string owner) =>
        client.Upload($"/v1/pictures?owner={owner}&alt=Bilde", Drawings.Png(8, 6));

    public static async Task<string> Upload(this Client client, string path, byte[] content) =>
        (await client.Send("POST", path, Bytes(content, "application/octet-stream"))).IsStatus(201).Text("id");

    private static ByteArrayContent Bytes(byte[] content, string type) =>
        new(content) { Headers = { ContentType = new(type) } };
}
