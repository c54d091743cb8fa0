using System.Text.Json;

namespace NetworkBackend.Tests.Persons;

[Collection("gateway")]
public class LookingAfterPeople(RunningGateway gateway)
{
    [Fact]
    public async Task only_a_centres_own_staff_can_read_the_staff_list()
    {
        var (centre, person, key) = await Editor();
        var listed = Assert.Single((await key.Get($"/v1/centres/{centre}/staff")).Items);
        Assert.Equal(
            (person, "Kari Nordmann", "editor"),
            (
                listed.GetProperty("person").GetString(),
                listed.GetProperty("name").GetString(),
                listed.GetProperty("role").GetString()
            )
        );

        await gateway.Public.Get($"/v1/centres/{centre}/staff").IsProblem(401, "auth.required");
        var stranger = await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader");
        await stranger.Get($"/v1/centres/{centre}/staff").IsProblem(403, "staff.not_yours");
    }

    [Fact]
    public async Task a_person_is_visible_to_themselves_and_their_leaders_but_not_to_editors()
    {
        var (centre, person, key) = await Editor();
        var leader = await gateway.IssueKeyFor(centre, "leader");
        Assert.Equal("Kari Nordmann", (await key.Get($"/v1/persons/{person}")).Text("name"));
        Assert.Equal("Kari Nordmann", (await leader.Get($"/v1/persons/{person}")).Text("name"));
        await (await gateway.IssueKeyFor(centre, "editor"))
            .Get($"/v1/persons/{person}")
            .IsProblem(404, "person.not_found");
    }

    [Fact]
    public async Task a_person_can_export_their_data_page_by_page_but_their_leader_cannot()
    {
        var (centre, person, key) = await Editor();
        var draft = await RunningGateway.Draft(key, centre);
        var export = await key.Get($"/v1/persons/{person}/export?limit=2");
        Assert.Equal("no-store", export.Header("Cache-Control"));
        Assert.Single(export.Json.GetProperty("keys").EnumerateArray());
        var items = export.Items.ToList();
        while (export.Json.GetProperty("next").GetString() is { } next)
        {
            export = await key.Get(next);
            items.AddRange(export.Items);
        }

        Assert.Equal(
            ["update.drafted", "person.authority_granted", "person.registered"],
            items.Select(it => it.GetProperty("type").GetString())
        );
        Assert.Equal($"update/u:{draft.Text("id")}", items[0].GetProperty("of").GetString());
        await (await gateway.IssueKeyFor(centre, "leader"))
            .Get($"/v1/persons/{person}/export")
            .IsProblem(403, "person.not_oneself");
    }

    [Fact]
    public async Task erasing_a_person_removes_their_details_and_keeps_their_published_updates()
    {
        var (centre, person, key) = await Editor();
        var published = await RunningGateway.PublishUpdate(key, centre);
        await (await gateway.IssueKeyFor(centre, "leader"))
            .Post($"/v1/persons/{person}/erase", null)
            .IsProblem(403, "person.not_oneself");

        var erased = await key.Post($"/v1/persons/{person}/erase", null);
        Assert.Equal((200, JsonValueKind.Null), (erased.Status, erased.Json.GetProperty("name").ValueKind));
        await key.Get($"/v1/persons/{person}").IsProblem(401, "auth.invalid_key");
        var known = await gateway.Operator.Get($"/v1/persons/{person}");
        Assert.Equal(
            (JsonValueKind.Null, JsonValueKind.Null, 0),
            (
                known.Json.GetProperty("name").ValueKind,
                known.Json.GetProperty("email").ValueKind,
                known.Json.GetProperty("authorities").GetArrayLength()
            )
        );
        Assert.Empty((await gateway.Operator.Get($"/v1/centres/{centre}/staff")).Items);
        Assert.Equal(200, (await gateway.Public.Get($"/v1/updates/{published.Text("id")}")).Status);
        Assert.Equal(200, (await gateway.Operator.Post($"/v1/persons/{person}/erase", null)).Status);
        await gateway
            .Operator.Put($"/v1/centres/{centre}/staff/{person}", new { role = "editor" })
            .IsProblem(409, "person.erased");
    }

    [Fact]
    public async Task a_leader_can_correct_a_persons_details_unless_the_person_has_a_role_elsewhere()
    {
        var (centre, person, key) = await Editor();
        var (leader, stranger) = (
            await gateway.IssueKeyFor(centre, "leader"),
            await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader")
        );
        var corrected = await leader.Patch($"/v1/persons/{person}", new { name = "Kari Nordman" }).IsStatus(200);
        Assert.Equal(("Kari Nordman", "kari@senteret.example"), (corrected.Text("name"), corrected.Text("email")));
        Assert.Equal(
            JsonValueKind.Null,
            (await key.Patch($"/v1/persons/{person}", new { email = "" }))
                .IsStatus(200)
                .Json.GetProperty("email")
                .ValueKind
        );
        await leader.Patch($"/v1/persons/{person}", new { email = "kari" }).IsProblem(422, "person.email");
        await stranger.Patch($"/v1/persons/{person}", new { name = "K" }).IsProblem(404, "person.not_found");

        await gateway
            .Operator.Put($"/v1/centres/{await gateway.CreateCentre()}/staff/{person}", new { role = "reader" })
            .IsStatus(200);
        await leader.Patch($"/v1/persons/{person}", new { name = "K" }).IsProblem(403, "person.not_oneself");
        await key.Patch($"/v1/persons/{person}", new { name = "K" }).IsProblem(403, "person.acts_elsewhere");
        await gateway.Operator.Patch($"/v1/persons/{person}", new { name = "Kari Nordmann" }).IsStatus(200);
    }

    [Fact]
    public async Task a_leader_can_erase_a_person_without_roles_registered_by_the_same_organisation()
    {
        var centre = await gateway.CreateCentre();
        var leader = await gateway.IssueKeyFor(centre, "leader");
        var person = (await leader.Post("/v1/persons", new { name = "Feil Person" })).Text("id");
        await (await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader"))
            .Post($"/v1/persons/{person}/erase", null)
            .IsProblem(404, "person.not_found");
        Assert.Equal(
            JsonValueKind.Null,
            (await leader.Post($"/v1/persons/{person}/erase", null)).IsStatus(200).Json.GetProperty("name").ValueKind
        );
        await leader.Patch($"/v1/persons/{person}", new { name = "K" }).IsProblem(409, "person.erased");
    }

    /// <summary>A centre, somebody who edits for it, and their own key.</summary>
    private async Task<(string Centre, string Person, Client Key)> Editor()
    {
        var centre = await gateway.CreateCentre();
        var leader = await gateway.IssueKeyFor(centre, "leader");
        var person = (
            await leader.Post("/v1/persons", new { name = "Kari Nordmann", email = "kari@senteret.example" })
        ).Text("id");
        Assert.Equal(200, (await leader.Put($"/v1/centres/{centre}/staff/{person}", new { role = "editor" })).Status);
        var key = await leader.Post(
            "/v1/keys",
            new
            {
                label = "test",
                organisation = centre,
                role = "editor",
                person,
            }
        );
        return (centre, person, gateway.Public.With(key.Text("key")));
    }
}
