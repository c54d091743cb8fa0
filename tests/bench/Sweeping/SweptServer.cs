using System.Net;
using static NetworkBackend.Bench.Sweeping.SweptNetwork;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>A filled server, with a client in each role.</summary>
internal sealed class SweptServer(Uri address, string operatorKey, Examples examples, RequestTimer timer)
{
    public Examples Examples => examples;
    public RequestTimer Timer => timer;
    public Client Api { get; } = Client.Connect("api", address, operatorKey);
    public Client Visitor { get; } = Client.Connect("visitor", address);
    public Client Leader { get; } = Client.Connect("leader", address);
    public Client NetworkCoordinator { get; } = Client.Connect("coordinator", address);
    public Client Operator { get; } = Client.Connect("operator", address);

    public Client Timed(Client client) => client with { Timer = timer };

    public async Task SignInEverybody()
    {
        await SignIn(Leader, examples.Leaders[MainCentre], "leader", MainCentre);
        await SignIn(NetworkCoordinator, examples.Leaders[Coordinator], "leader", Coordinator);
        var person = await Api.Post("/v1/persons", new { name = "Drifter" });
        await SignIn(Operator, person.Id, "operator", organisation: null);
    }

    /// <summary>Makes a new person the leader of a centre.</summary>
    public async Task<Client> SignInAsLeaderOf(string centre)
    {
        var person = await Api.Post("/v1/persons", new { name = "Leder" });
        await Api.Put($"/v1/centres/{centre}/staff/{person.Id}", new { role = "leader" });
        var browser = Client.Connect(Leader.Role, address);
        await SignIn(browser, person.Id, "leader", centre);
        return browser;
    }

    /// <summary>Empties the cache of pages with a write that leaves no work behind, and times the read.</summary>
    public async Task<HttpStatusCode> TimeUncached(Request read)
    {
        await Api.Post("/v1/persons", new { name = "Ny kollega" });
        Client[] clients = [Api, Visitor, Leader, NetworkCoordinator, Operator];
        var reply = await Timed(clients.Single(it => it.Role == read.Role)).TryGet(read.Path);
        return reply.Status;
    }

    private async Task SignIn(Client browser, string person, string role, string? organisation)
    {
        var link = new
        {
            label = "Lenke",
            purpose = "sign-in-link",
            person,
            role,
            organisation,
        };
        var issued = await Api.Post("/v1/keys", link);
        var page = await browser.Get($"/logg-inn?kode={issued.Field("key")}");
        await browser.Submit(page, "[name=kode]");
    }
}
