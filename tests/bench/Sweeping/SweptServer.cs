using static NetworkBackend.Bench.Sweeping.SweptNetwork;

namespace NetworkBackend.Bench.Sweeping;

/// <summary>A filled server, with a caller in each role.</summary>
internal sealed class SweptServer(Uri address, string operatorKey, Examples examples, RequestTimer timer)
{
    public Examples Examples => examples;
    public RequestTimer Timer => timer;
    public Caller Api { get; } = Caller.Connect("api", address, operatorKey);
    public Caller Visitor { get; } = Caller.Connect("visitor", address);
    public Caller Leader { get; } = Caller.Connect("leader", address);
    public Caller NetworkCoordinator { get; } = Caller.Connect("coordinator", address);
    public Caller Operator { get; } = Caller.Connect("operator", address);

    public Caller Timed(Caller caller) => caller with { Timer = timer };

    public async Task SignInEverybody()
    {
        await SignIn(Leader, examples.Leaders[MainCentre], "leader", MainCentre);
        await SignIn(NetworkCoordinator, examples.Leaders[Coordinator], "leader", Coordinator);
        var person = await Api.Post("/v1/persons", new { name = "Drifter" });
        await SignIn(Operator, person.Id, "operator", organisation: null);
    }

    /// <summary>Makes a new person the leader of a centre.</summary>
    public async Task<Caller> SignInAsLeaderOf(string centre)
    {
        var person = await Api.Post("/v1/persons", new { name = "Leder" });
        await Api.Put($"/v1/centres/{centre}/staff/{person.Id}", new { role = "leader" });
        var browser = Caller.Connect(Leader.Role, address);
        await SignIn(browser, person.Id, "leader", centre);
        return browser;
    }

    /// <summary>Empties the cache of pages with a write, and times the read.</summary>
    public async Task TimeUncached(Request read)
    {
        var renamed = new { name = $"Leder {Guid.NewGuid():N}" };
        await Api.Patch($"/v1/persons/{examples.Leaders[CentreIds[^1]]}", renamed);
        Caller[] callers = [Api, Visitor, Leader, NetworkCoordinator, Operator];
        await Timed(callers.Single(it => it.Role == read.Role)).TryGet(read.Path);
    }

    private async Task SignIn(Caller browser, string person, string role, string? organisation)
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
