using System.Security.Cryptography;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Keys;
using NetworkBackend.Persons;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Keys;

/// <summary>A leader has made a sign-in link for a colleague, and still has a copy when her own role ends.</summary>
[Collection("desk")]
public class EndingAMakersLinks(RunningGateway gateway) : IAsyncLifetime
{
    private string _centre = "";
    private string _colleague = "";
    private string _maker = "";
    private Client _leader = null!;

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    private string RolePath => $"/v1/centres/{_centre}/staff/{_maker}";

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        _leader = await gateway.CreatePersonFor(_centre, "leader");
        _maker = await PersonOf(_leader);
        _colleague = await PersonOf(await gateway.CreatePersonFor(_centre, "leader"));
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory]
    [InlineData("removed"), InlineData("demoted"), InlineData("resigned"), InlineData("erased")]
    public async Task an_unused_link_ends_with_its_makers_role(string how)
    {
        var link = await IssueLink(_leader, _colleague);
        Assert.True(await Works(link));

        var ended = how switch
        {
            "removed" => await gateway.Operator.Delete(RolePath),
            "demoted" => await gateway.Operator.Put(RolePath, new { role = "editor" }),
            "resigned" => await _leader.Delete(RolePath),
            _ => await gateway.Operator.Post($"/v1/persons/{_maker}/erase", null),
        };

        Assert.InRange(ended.Status, 200, 204);
        Assert.False(await Works(link));
        Assert.Equal("auth.link_ended", (await SignIn(link)).Refusal?.Code);
    }

    [Fact]
    public async Task a_role_that_is_given_back_restores_no_link_but_can_make_a_new_one()
    {
        var link = await IssueLink(_leader, _colleague);

        await gateway.Operator.Put(RolePath, new { role = "editor" }).IsStatus(200);
        await gateway.Operator.Put(RolePath, new { role = "leader" }).IsStatus(200);

        Assert.False(await Works(link));
        Assert.True(await Works(await IssueLink(_leader, _colleague)));
    }

    [Fact]
    public async Task signing_the_maker_out_everywhere_ends_the_link()
    {
        var link = await IssueLink(_leader, _colleague);

        Assert.Null(await Grains.Person(new(_maker)).RevokeCredentials(By(Caller.System), new(_centre), default));

        Assert.False(await Works(link));
    }

    [Fact]
    public async Task a_programs_link_ends_with_the_role_of_the_leader_who_made_its_key()
    {
        var program = await IssueKey(_leader, "leader", _centre);
        var link = await IssueLink(program, _colleague);

        await gateway.Operator.Delete(RolePath).IsStatus(204);

        Assert.False(await Works(link));
    }

    [Theory, InlineData("leader"), InlineData("operator")]
    public async Task a_link_ends_with_the_api_key_that_made_it(string role)
    {
        var key = await IssueKey(gateway.Operator, role, role == "leader" ? _centre : null);
        var link = await IssueLink(key, _colleague);
        Assert.True(await Works(link));

        await Revoke(key);

        Assert.False(await Works(link));
    }

    [Fact]
    public async Task an_operators_link_outlasts_her_session_but_not_her_last_key()
    {
        var key = await IssueKey(gateway.Operator, "operator", organisation: null, _maker);
        var session = await BeginSession(await IssueLink(key, _maker, "operator"));
        var link = await IssueLink(session, _colleague);

        await Revoke(session);
        Assert.True(await Works(link));
        await Revoke(key);
        Assert.False(await Works(link));
    }

    [Fact]
    public async Task a_link_outlasts_its_makers_session_and_her_role_at_another_centre()
    {
        var secondJob = $"/v1/centres/{await gateway.CreateCentre()}/staff/{_maker}";
        var session = await BeginSession(await IssueLink(gateway.Operator, _maker, "leader"));
        var link = await IssueLink(session, _colleague);

        await Revoke(session);
        await gateway.Operator.Put(secondJob, new { role = "editor" }).IsStatus(200);
        await gateway.Operator.Delete(secondJob).IsStatus(204);

        Assert.True(await Works(link));
    }

    [Fact]
    public async Task a_session_that_began_with_the_link_outlasts_the_makers_role()
    {
        var colleague = await BeginSession(await IssueLink(_leader, _colleague));

        await gateway.Operator.Delete(RolePath).IsStatus(204);

        await colleague.Get("/v1/keys/current").IsStatus(200);
    }

    [Fact]
    public async Task a_link_that_an_earlier_release_stored_ends_too()
    {
        OrganisationId centre = new(_centre);
        KeyRequest request = new(
            "Lenke",
            centre,
            Role.Editor,
            new PersonId(_colleague),
            [],
            null,
            KeyPurpose.SignInLink
        );
        var command = By(TestCaller.Leader(centre, new PersonId(_maker)));

        // This stores the request as it is.
        var issued = await Grains.ApiKey(NewKeyId()).IssueSuccessor(command, request, first: null, default);
        Assert.True(await Works(issued.Value!.Secret!));
        await gateway.Operator.Delete(RolePath).IsStatus(204);

        using Visitor visitor = new(gateway.Public.Http.BaseAddress!);
        await visitor.Open($"/logg-inn?kode={issued.Value.Secret}");
        visitor.Shows("Lenken virker ikke lenger");
    }

    private static Command By(Caller caller) => new(caller, Guid.NewGuid().ToString(), "");

    private static KeyId NewKeyId() => new($"key-{RandomNumberGenerator.GetString("abcdefghijklmnop", 20)}");

    private static async Task<string> PersonOf(Client client) => (await client.Get("/v1/keys/current")).Text("person");

    private async Task<Client> IssueKey(Client by, string role, string? organisation, string? person = null)
    {
        var request = new
        {
            label = "Skript",
            organisation,
            role,
            person,
        };
        var issued = await by.Post("/v1/keys", request).IsStatus(201);
        return gateway.Public.With(issued.Text("key"));
    }

    private async Task<string> IssueLink(Client by, string person, string role = "editor")
    {
        var request = new
        {
            label = "Lenke",
            organisation = role == "operator" ? null : _centre,
            role,
            person,
            purpose = "sign-in-link",
        };
        var issued = await by.Post("/v1/keys", request).IsStatus(201);
        return issued.Text("key");
    }

    private Task Revoke(Client key) =>
        Grains.ApiKey(KeyId.In(key.Key!)!.Value).Revoke(By(Caller.System), default).Succeeds();

    private async Task<bool> Works(string link)
    {
        var target = await Grains.ApiKey(KeyId.In(link)!.Value).GetSignInLinkTarget(link, default);
        return target.Value!.Works;
    }

    private Task<Outcome<KeyView>> SignIn(string link) =>
        Grains
            .ApiKey(KeyId.In(link)!.Value)
            .SignIn(By(Caller.Public), link, NewKeyId(), new SessionDevice("Telefon", IsShared: false), default);

    private async Task<Client> BeginSession(string link) => gateway.Public.With((await SignIn(link)).Value!.Secret);
}
