using System.Text.Json;

namespace NetworkBackend.Tests.Changes;

[Collection("gateway")]
public class FollowingWhatIsForMembers(RunningGateway gateway)
{
    [Fact]
    public async Task the_members_change_feed_lists_members_only_changes_and_no_public_ones()
    {
        var (network, owner) = (await gateway.CreateNetwork(), await gateway.CreateCentre());
        var (editor, reader) = (
            await Member(network, owner, "editor"),
            await Member(network, await gateway.CreateCentre(), "reader")
        );
        var mine = await Publish(editor, owner, "members", network);
        await Publish(editor, owner, "public", network);
        var path = $"/v1/updates/{mine.Text("id")}";
        var revised = await editor.Patch(path, new { tags = new[] { "ny" } }, ("If-Match", mine.Tag!));
        Assert.Equal(
            200,
            (await editor.Post($"{path}/withdraw", new { reason = "Feil" }, ("If-Match", revised.Tag!))).Status
        );

        var page = await reader.Get(Of(network));

        Assert.Equal(["update.published", "update.revised", "update.withdrawn"], page.Items.Select(TypeOf));
        Assert.Equal([false, false, true], page.Items.Select(IsGone));
        Assert.Equal("no-cache, private", page.Header("Cache-Control"));
        Assert.Empty((await reader.Get(page.Text("next"))).Items);
        Assert.Equal(["update.withdrawn"], (await reader.Get($"{Of(network)}?coalesce=true")).Items.Select(TypeOf));
        Assert.Equal(
            ["update.revised"],
            (await reader.Get($"{Of(network)}?types=update.published,update.revised&coalesce=true")).Items.Select(
                TypeOf
            )
        );
        await reader
            .Get(page.Text("next").Replace(Of(network), "/v1/changes", StringComparison.Ordinal))
            .IsProblem(400, "cursor.invalid");
    }

    [Fact]
    public async Task outsiders_and_former_members_get_404_for_the_members_change_feed()
    {
        var (network, owner, member) = (
            await gateway.CreateNetwork(),
            await gateway.CreateCentre(),
            await gateway.CreateCentre()
        );
        var (editor, reader) = (await Member(network, owner, "editor"), await Member(network, member, "reader"));
        await Publish(editor, owner, "members", network);
        var next = (await reader.Get(Of(network))).Text("next");
        Assert.Equal(200, (await gateway.Operator.Post($"/v1/networks/{network}/members/{member}/leave", null)).Status);

        foreach (
            var client in new[]
            {
                gateway.Public,
                reader,
                await gateway.IssueKeyFor(await gateway.CreateCentre(), "leader"),
            }
        )
        {
            foreach (var address in new[] { Of(network), next, Of("there-is-none") })
            {
                await client.Get(address).IsProblem(404, "changes.not_found");
            }
        }

        Assert.Single((await gateway.Operator.Get(Of(network))).Items);
    }

    [Fact]
    public async Task an_update_removed_from_a_network_is_marked_deleted_only_in_the_feed_of_the_network()
    {
        var (one, other, owner) = (
            await gateway.CreateNetwork(),
            await gateway.CreateNetwork(),
            await gateway.CreateCentre()
        );
        var editor = await Member(one, owner, "editor");
        await Join(other, owner);
        var update = await Publish(editor, owner, "members", one, other);

        Assert.Equal(
            200,
            (
                await editor.Patch(
                    $"/v1/updates/{update.Text("id")}",
                    new { networks = new[] { other } },
                    ("If-Match", update.Tag!)
                )
            ).Status
        );

        Assert.Equal(
            [("update.published", false), ("update.revised", true)],
            (await editor.Get(Of(one))).Items.Select(it => (TypeOf(it), IsGone(it)))
        );
        Assert.Equal(
            [("update.published", false), ("update.revised", false)],
            (await editor.Get(Of(other))).Items.Select(it => (TypeOf(it), IsGone(it)))
        );
    }

    [Fact]
    public async Task a_co_publishers_consent_appears_in_the_members_change_feed()
    {
        var (network, owner, asked) = (
            await gateway.CreateNetwork(),
            await gateway.CreateCentre(),
            await gateway.CreateCentre()
        );
        var editor = await Member(network, owner, "editor");
        var update = await Publish(editor, owner, "members", network);
        Assert.Equal(
            200,
            (
                await editor.Patch(
                    $"/v1/updates/{update.Text("id")}",
                    new { inviteCentres = new[] { asked } },
                    ("If-Match", update.Tag!)
                )
            ).Status
        );
        Assert.Single((await editor.Get(Of(network))).Items);

        Assert.Equal(
            200,
            (
                await (await gateway.IssueKeyFor(asked, "editor")).Post(
                    $"/v1/updates/{update.Text("id")}/consents/{asked}",
                    new { answer = "accept" }
                )
            ).Status
        );

        Assert.Equal("update.centres_changed", TypeOf((await editor.Get(Of(network))).Items.Last()));
    }

    private static string Of(string network) => $"/v1/changes/networks/{network}/members";

    private static string? TypeOf(JsonElement change) => change.GetProperty("type").GetString();

    private static bool IsGone(JsonElement change) => change.GetProperty("deleted").GetBoolean();

    private async Task<Client> Member(string network, string organisation, string role)
    {
        await Join(network, organisation);
        return await gateway.IssueKeyFor(organisation, role);
    }

    private async Task Join(string network, string organisation) =>
        Assert.Equal(
            200,
            (
                await gateway.Operator.Put(
                    $"/v1/networks/{network}/members:sync",
                    new { members = new[] { new { member = organisation, role = "member" } } }
                )
            ).Status
        );

    private static async Task<Reply> Publish(Client editor, string owner, string audience, params string[] networks)
    {
        var draft = await editor.Post(
            "/v1/updates",
            ExampleItems.Update(owner, "Innad", body: "For oss.", audience, networks)
        );
        return await editor
            .Post($"/v1/updates/{draft.Text("id")}/publish", null, ("If-Match", draft.Tag!))
            .IsStatus(200);
    }
}
