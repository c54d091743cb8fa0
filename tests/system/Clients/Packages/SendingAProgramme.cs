using NetworkBackend.ApiClient;

namespace NetworkBackend.Tests.Clients.Packages;

[Collection("clients")]
public class SendingAProgramme(Sandbox sandbox)
{
    private const string Owner = "kbt";

    private NetworkClient Client => new($"{sandbox.Server.Address}", sandbox.Operator.Key);

    [Fact]
    public Task the_csharp_client_sends_lists_and_deletes_an_offering() =>
        SendListAndDelete(
            Client.ExternalOfferings,
            new([new("nb", "Turgruppe", "Vi går.")])
            {
                Town = "Hamar",
                Times = [new(["tue"], "11:00", "13:00") { From = new(2099, 1, 1) }],
                Exceptions = [new(new(2099, 1, 6), Times: [])],
            }
        );

    [Fact]
    public Task the_csharp_client_sends_lists_and_deletes_an_activity()
    {
        DateTimeOffset starts = new(2099, 5, 5, 18, 0, 0, TimeSpan.FromHours(2));
        return SendListAndDelete(Client.ExternalActivities, new("Quiz") { Starts = starts, Ends = starts.AddHours(2) });
    }

    private static async Task SendListAndDelete<TItem>(ExternalItemsClient<TItem> items, TItem item)
        where TItem : ApiObject
    {
        Assert.Equal("created", (await items.PutAsync(Owner, "a/17", item)).Result);
        Assert.Equal("unchanged", (await items.PutAsync(Owner, "a/17", item)).Result);
        Assert.Equal("a/17", Assert.Single(await items.ListAsync(Owner).ToListAsync()).ExternalId);

        await items.DeleteAsync(Owner, "a/17");

        Assert.Empty(await items.ListAsync(Owner).ToListAsync());
    }
}
