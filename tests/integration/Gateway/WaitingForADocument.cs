using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Api.Feeds.Syndication;
using NetworkBackend.Tests.Gateway.Running;

namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
public class WaitingForADocument(RunningGateway gateway)
{
    [Fact]
    public async Task is_for_those_alone_who_ask_for_what_is_not_made_while_others_are_in_the_making()
    {
        var address = $"/feeds/centres/{await gateway.Centre()}.atom";
        (await gateway.Public.Get(address)).IsStatus(200);
        var room = gateway.Services.GetRequiredService<FeedDocumentLimiter>();
        IDisposable?[] making = [await room.Enter(new("key-one", 0, 0), default), await room.Enter(new("key-other", 0, 0), default)];

        var next = gateway.Public.Get(address, ("Host", "elsewhere.example"));
        await Waiting.Until(() => room.Spenders > making.Length);
        (await gateway.Public.Get(address)).IsStatus(200);

        Assert.False(next.IsCompleted);
        Assert.All(making, it => it!.Dispose());
        (await next).IsStatus(200);
    }
}
