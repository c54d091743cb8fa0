using System.Text.Json;
using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Keys;
using NetworkBackend.Persons;
using NetworkBackend.Tests.Desk;

namespace NetworkBackend.Tests.Keys;

/// <summary>A leader has made an API key, and may have kept a copy when her role ended.</summary>
[Collection("desk")]
public class KeepingAFormerLeadersKey(RunningGateway gateway) : IAsyncLifetime
{
    private string _centre = "";
    private string _person = "";
    private string _participants = "";
    private Client _leaving = null!;
    private Client _staying = null!;

    private string RolePath => $"/v1/centres/{_centre}/staff/{_person}";

    public async Task InitializeAsync()
    {
        _centre = await gateway.CreateCentre();
        _leaving = await gateway.CreatePersonFor(_centre, "leader");
        _staying = await gateway.CreatePersonFor(_centre, "leader");
        _person = (await _leaving.Get("/v1/keys/current")).Text("person");
        var tomorrow = TestClock.Now.AddDays(1);
        var course = ExampleItems.Activity(_centre, tomorrow, tomorrow.AddHours(1), seats: 5);
        var path = $"/v1/activities/{(await _staying.Post("/v1/activities", course)).Text("id")}";
        await _staying.Post($"{path}/confirm", new { announce = false }, IfMatch.Any).IsStatus(200);
        _participants = $"{path}/registrations";
    }

    public Task DisposeAsync() => Task.CompletedTask;

    [Theory, InlineData("removed"), InlineData("demoted"), InlineData("resigned"), InlineData("erased")]
    public async Task the_key_reads_no_participants_from_the_next_request_and_keeps_its_other_permissions(string how)
    {
        var key = await Issue(_leaving, "editor");
        var others = await Issue(_staying, "editor");
        await key.Get(_participants).IsStatus(200);

        var ended = how switch
        {
            "removed" => await _staying.Delete(RolePath),
            "demoted" => await _staying.Put(RolePath, new { role = "editor" }),
            "resigned" => await _leaving.Delete(RolePath),
            _ => await gateway.Operator.Post($"/v1/persons/{_person}/erase", null),
        };

        Assert.InRange(ended.Status, 200, 204);
        await key.Get(_participants).IsProblem(403, "auth.out_of_scope");
        var current = (await key.Get("/v1/keys/current")).Json;
        Assert.True(current.GetProperty("needsReplacement").GetBoolean());
        Assert.DoesNotContain(
            "registrations.read",
            current.GetProperty("permissions").GetRawText(),
            StringComparison.Ordinal
        );
        await RunningGateway.Draft(key, _centre);
        await others.Get(_participants).IsStatus(200);
    }

    [Fact]
    public async Task a_demoted_leaders_personal_key_follows_her_role()
    {
        var own = await Issue(_leaving, "editor", _person);

        await _staying.Put(RolePath, new { role = "editor" }).IsStatus(200);

        await own.Get(_participants).IsStatus(200);
        Assert.Empty(await KeysToReplace(_staying));
    }

    [Fact]
    public async Task the_keys_that_it_issued_or_was_rotated_to_lose_the_permission_too()
    {
        var key = await Issue(_leaving, "leader");
        var issued = await Issue(key, "editor");
        var rotatedBefore = await Rotate(key, key);

        await RemoveLeader();
        var rotatedAfter = await Rotate(rotatedBefore, rotatedBefore);

        foreach (var descendant in new[] { issued, rotatedBefore, rotatedAfter })
        {
            await descendant.Get(_participants).IsProblem(403, "auth.out_of_scope");
        }
    }

    [Fact]
    public async Task a_key_counts_as_made_by_the_leader_who_last_replaced_it()
    {
        var hers = await Rotate(await Issue(_staying, "editor"), _leaving);
        var theirs = await Rotate(await Issue(_leaving, "editor"), _staying);

        await RemoveLeader();

        await hers.Get(_participants).IsStatus(403);
        await theirs.Get(_participants).IsStatus(200);
    }

    [Fact]
    public async Task the_key_cannot_get_access_through_a_link_another_key_or_a_role()
    {
        var key = await Issue(_leaving, "leader");
        var other = KeyId.In((await Issue(_staying, "editor")).Key!);
        var colleague = (await _staying.Get("/v1/keys/current")).Text("person");
        await _staying.Put(RolePath, new { role = "reader" }).IsStatus(200);
        var link = new
        {
            label = "link",
            organisation = _centre,
            role = "leader",
            person = colleague,
            purpose = "sign-in-link",
        };

        await key.Post("/v1/keys", link).IsProblem(403, "key.former_leader");
        await key.Post($"/v1/keys/{other}/rotate", new { }).IsProblem(403, "key.former_leader");
        await key.Put(RolePath, new { role = "leader" }).IsProblem(403, "key.former_leader");
    }

    [Fact]
    public async Task the_key_cannot_remove_the_other_leaders_or_their_keys()
    {
        var key = await Issue(_leaving, "leader");
        var other = KeyId.In((await Issue(_staying, "editor")).Key!);
        var colleague = $"/v1/centres/{_centre}/staff/{(await _staying.Get("/v1/keys/current")).Text("person")}";

        await RemoveLeader();

        await key.Delete($"/v1/keys/{other}").IsProblem(403, "key.former_leader");
        await key.Put(colleague, new { role = "reader" }).IsProblem(403, "key.former_leader");
        await key.Delete(colleague).IsProblem(403, "key.former_leader");
    }

    [Fact]
    public async Task the_key_edits_an_activity_but_cannot_invite_another_centre_to_its_participants()
    {
        var key = await Issue(_leaving, "editor");
        var activity = _participants.Replace("/registrations", "", StringComparison.Ordinal);
        var invitation = new { organisers = new[] { await gateway.CreateCentre() } };

        await RemoveLeader();

        await key.Patch(activity, invitation, IfMatch.Any).IsProblem(403, "key.former_leader");
        await key.Patch(activity, new { summary = "Ta med sko." }, IfMatch.Any).IsStatus(200);
        await _staying.Patch(activity, invitation, IfMatch.Any).IsStatus(200);
    }

    [Fact]
    public async Task a_door_link_that_the_key_made_ends()
    {
        var key = await Issue(_leaving, "editor");
        var made = await key.Post(_participants.Replace("registrations", "door-link", StringComparison.Ordinal), null)
            .IsStatus(201);
        using Visitor volunteer = new(gateway.Public.Http.BaseAddress!);
        await volunteer.Open(made.Text("link"));
        Assert.Equal(200, volunteer.Status);

        await RemoveLeader();

        await volunteer.Open(made.Text("link"));
        Assert.Equal(404, volunteer.Status);
    }

    [Fact]
    public async Task only_leaders_get_a_task_and_replacing_the_key_at_the_desk_clears_it()
    {
        var key = await Issue(_leaving, "editor");
        Assert.Empty(await KeysToReplace(_staying));
        await RemoveLeader();
        Assert.Equal([KeyId.In(key.Key!)!.Value.Value], await KeysToReplace(_staying));
        Assert.Empty(await KeysToReplace(await gateway.CreatePersonFor(_centre, "editor")));

        using var leader = await Visitor.SignInAt(gateway, _centre, "leader");
        await leader.Open($"/desk/{_centre}");
        leader.Shows("Bytt API-nøkkelen som en tidligere leder har laget");
        await leader.Follow("Skjema");
        leader.Shows("Da kan det lese deltakerlister igjen");
        leader.Shows("Ble laget for:");
        leader.ShowsNo("Kan lese deltakerlister");
        await leader.Press("Bytt nøkkel");

        var replacement = gateway.Public.With(leader.Page.QuerySelector("input[readonly]")!.GetAttribute("value")!);
        await replacement.Get(_participants).IsStatus(200);
        await key.Get(_participants).IsStatus(403);
        Assert.Empty(await KeysToReplace(_staying));
    }

    [Fact]
    public async Task keys_that_an_earlier_release_stored_without_their_maker_lose_the_permission()
    {
        var grains = gateway.Services.GetRequiredService<IGrainFactory>();
        OrganisationId centre = new(_centre);
        KeyRequest request = new("Skjema", centre, Role.Editor, Person: null, Scopes: [], Expires: null);
        KeyId first = new("key-ofanearlierrelease");
        KeyId second = new($"{first}b");
        Command issuing = new(TestCaller.Leader(centre, new PersonId(_person)), $"issue-{first}", "");
        Command rotating = new(new Caller(Person: null, centre, Role.Editor, [], first), $"rotate-{first}", "");

        // These two store the request as it is. The rotation then finds its successor issued.
        var old = await grains.ApiKey(first).IssueSuccessor(issuing, request, first: null, default);
        var rotated = await grains.ApiKey(second).IssueSuccessor(rotating.Step("successor"), request, first, default);
        await grains.ApiKey(first).Rotate(rotating, second, TimeSpan.FromHours(1), default).Succeeds();
        await RemoveLeader();

        await gateway.Public.With(old.Value!.Secret!).Get(_participants).IsProblem(403, "auth.out_of_scope");
        await gateway.Public.With(rotated.Value!.Secret!).Get(_participants).IsProblem(403, "auth.out_of_scope");
        Assert.Equal([second.Value], await KeysToReplace(_staying));
    }

    private async Task RemoveLeader() => Assert.InRange((await _staying.Delete(RolePath)).Status, 200, 204);

    private async Task<Client> Issue(Client by, string role, string? person = null)
    {
        var issued = await by.Post(
                "/v1/keys",
                new
                {
                    label = "Skjema",
                    organisation = _centre,
                    role,
                    person,
                }
            )
            .IsStatus(201);
        return gateway.Public.With(issued.Text("key"));
    }

    private async Task<Client> Rotate(Client key, Client by)
    {
        var rotated = await by.Post($"/v1/keys/{KeyId.In(key.Key!)}/rotate", new { }).IsStatus(201);
        return gateway.Public.With(rotated.Text("key"));
    }

    private async Task<string[]> KeysToReplace(Client by)
    {
        var tasks = await by.Get($"/v1/centres/{_centre}/waiting").IsStatus(200);
        return [.. tasks.Items.Where(IsAboutKey).Select(it => it.GetProperty("keyId").GetString()!)];

        static bool IsAboutKey(JsonElement task) => task.GetProperty("type").GetString() == "key.needs_replacement";
    }
}
