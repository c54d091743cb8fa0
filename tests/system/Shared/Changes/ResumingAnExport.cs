using System.Net;
using System.Net.Http.Json;
using System.Security.Cryptography;
using System.Text.Json;
using NetworkBackend.Tests.Start;

namespace NetworkBackend.Tests.Changes;

/// <summary>Nothing remembers an export, so that nothing can forget it.</summary>
[Trait("Size", "long")]
[Collection("cluster")]
public class ResumingAnExport
{
    [Theory, OnDatabases]
    public async Task an_export_resumes_with_the_same_parts_after_the_server_was_killed(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        List<Part> all;
        (List<Part> Parts, string? Next) begun;
        await using (var server = await Server.StartOn(database, "--demo-network"))
        {
            begun = await Page(server.Client, "/v1/export?limit=2");
            all = [.. begun.Parts, .. await Rest(server.Client, begun.Next)];
            await server.Kill();
        }

        await using var next = await Server.StartOn(database);
        await Change(next.Operator);
        Assert.Equal(all.Skip(begun.Parts.Count), await Rest(next.Client, begun.Next));
        await AllAreWhole(next.Client, all);
    }

    [PostgresFact]
    public async Task an_export_resumes_with_the_same_parts_on_another_gateway()
    {
        await using var cluster = await Cluster.Cluster.Begin(silos: 2, gateways: 2);
        await cluster.StartAll();
        for (var i = 0; i < 3; i++)
        {
            await Change(cluster.Operator);
        }

        using HttpClient one = At(cluster.GatewayPorts[0]),
            other = At(cluster.GatewayPorts[1]);
        var begun = await Page(one, "/v1/export?limit=1");
        List<Part> all = [.. begun.Parts, .. await Rest(one, begun.Next)];
        await cluster.Gateway(0).Kill();
        await Change(cluster.Operator);

        Assert.Equal(all.Skip(1), await Rest(other, begun.Next));
        await AllAreWhole(other, all);
    }

    private static HttpClient At(int port) =>
        new(new SocketsHttpHandler { UseProxy = false }) { BaseAddress = new($"http://127.0.0.1:{port}") };

    /// <summary>Something that the export does not have.</summary>
    private static async Task Change(HttpClient by)
    {
        var id = $"ny-{Guid.NewGuid():n}"[..20];
        foreach (var address in new[] { $"/v1/centres/{id}", $"/v1/networks/{id}" })
        {
            using HttpRequestMessage request = new(HttpMethod.Put, address)
            {
                Content = JsonContent.Create(new { kind = "regional", name = id }),
            };
            request.Headers.TryAddWithoutValidation("If-None-Match", "*");
            Assert.Equal(HttpStatusCode.Created, (await by.SendAsync(request)).StatusCode);
        }
    }

    private static async Task<(List<Part> Parts, string? Next)> Page(HttpClient client, string address)
    {
        var page = await client.GetFromJsonAsync<JsonElement>(address);
        return (
            page.GetProperty("items").Deserialize<List<Part>>(JsonSerializerOptions.Web)!,
            page.GetProperty("next").GetString()
        );
    }

    private static async Task<List<Part>> Rest(HttpClient client, string? next)
    {
        var parts = new List<Part>();
        while (next is not null)
        {
            (var more, next) = await Page(client, next);
            parts.AddRange(more);
        }

        return parts;
    }

    private static async Task AllAreWhole(HttpClient client, List<Part> parts)
    {
        Assert.True(parts.Count > 1);
        foreach (var part in parts)
        {
            Assert.Equal(
                part.Sha256,
                Convert.ToHexStringLower(SHA256.HashData(await client.GetByteArrayAsync(part.Address)))
            );
        }
    }

    private sealed record Part(string Type, string Address, int Count, int Bytes, string Sha256);
}
