using System.Net;
using System.Net.Sockets;
using NetworkBackend.Tests.Gateway;

namespace NetworkBackend.Tests.Sources;

public sealed class ReadingSlowServers(CrowdedGateway gateway) : IClassFixture<CrowdedGateway>
{
    /// <summary>
    /// More than the gateway works on at once wait for a server that takes the connection and says nothing.
    /// </summary>
    [Fact]
    public async Task hanging_polls_of_a_slow_source_do_not_block_other_requests()
    {
        using TcpListener silent = new(IPAddress.Loopback, 0);
        silent.Start();
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var source = (
            await editor.Post(
                $"/v1/centres/{centre}/sources",
                new { address = $"http://{silent.LocalEndpoint}/feed", label = "Treg" }
            )
        )
            .IsStatus(201)
            .Text("id");
        List<Task<Reply>> polls = [];
        for (var i = 0; i < 10; i++)
        {
            polls.Add(CrowdedGateway.RetryUntilAdmitted(() => editor.Post($"/v1/sources/{source}/poll", null)));
            var read = await CrowdedGateway.RetryUntilAdmitted(() => editor.Get($"/v1/centres/{centre}"));
            read.IsStatus(200);
        }

        Assert.DoesNotContain(polls, it => it.IsCompleted);
        silent.Stop();
        Assert.All(await Task.WhenAll(polls), it => it.IsStatus(200));
    }
}
