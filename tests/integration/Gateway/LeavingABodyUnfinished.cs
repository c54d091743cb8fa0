using System.Net.Sockets;
using System.Text;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;
using NetworkBackend.Api;
using NetworkBackend.Api.Http.Limits;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Gateway;

/// <summary>
/// A phone that loses its network in the middle of a request is no error of the server, and must not wake an operator.
/// </summary>
[Trait("Size", "rest")]
public class LeavingABodyUnfinished(LeavingABodyUnfinished.Watched gateway)
    : IClassFixture<LeavingABodyUnfinished.Watched>
{
    public static TheoryData<string, string> Requests =>
        new() { { "/v1/updates", "application/json" }, { "/v1/files?owner={centre}&name=a.pdf", "application/pdf" } };

    [Theory, MemberData(nameof(Requests))]
    public async Task an_unfinished_request_body_gets_408_and_logs_no_error(string path, string type)
    {
        gateway.Errors.Clear();
        using var socket = await Begun(
            path.Replace("{centre}", await gateway.CreateCentre(), StringComparison.Ordinal),
            type
        );
        using StreamReader answer = new(new NetworkStream(socket));

        Assert.StartsWith("HTTP/1.1 408 ", await answer.ReadLineAsync(), StringComparison.Ordinal);
        try
        {
            await answer.ReadToEndAsync();
        }
        catch (IOException)
        {
            // The server breaks the connection off when the rest does not come.
        }

        Assert.Empty(gateway.Errors.Lines);
    }

    [Theory, MemberData(nameof(Requests))]
    public async Task a_connection_reset_during_the_request_body_logs_no_error(string path, string type)
    {
        gateway.Errors.Clear();
        var address = path.Replace("{centre}", await gateway.CreateCentre(), StringComparison.Ordinal);
        var memory = gateway.Services.GetRequiredService<BodyMemoryLimiter>();

        // Whether the request or the connection notices it first is a race.
        for (var i = 0; i < Trials.Size(30, 150, 1000); i++)
        {
            using (var socket = await Begun(address, type))
            {
                await Waiting.Until(() => memory.ClientCount > 0 || socket.Available > 0);
                socket.Close(timeout: 0);
            }

            await Waiting.Until(() => memory.ClientCount == 0);
        }

        Assert.Empty(gateway.Errors.Lines);
    }

    private async Task<Socket> Begun(string path, string type)
    {
        Socket socket = new(SocketType.Stream, ProtocolType.Tcp);
        await socket.ConnectAsync(gateway.Public.Http.BaseAddress!.Host, gateway.Public.Http.BaseAddress.Port);
        await socket.SendAsync(
            Encoding.ASCII.GetBytes(
                $"POST {path} HTTP/1.1\r\nHost: a\r\nAuthorization: Bearer {gateway.Operator.Key}\r\nContent-Type: {type}\r\nContent-Length: 1000\r\n\r\n%PDF-"
            )
        );
        return socket;
    }

    public sealed class Watched : RunningGateway
    {
        internal LoggedErrors Errors { get; } = new();

        internal override GatewayOptions Options => new() { BodySeconds = 1 };

        protected override void Add(IServiceCollection services) => services.AddSingleton<ILoggerProvider>(Errors);
    }
}
