using System.Text.Json;

namespace NetworkBackend.Tests.Updates;

[Collection("gateway")]
public class LookingBackAtRevisions(RunningGateway gateway)
{
    [Fact]
    public async Task revisions_are_paginated_without_bodies_and_a_single_revision_has_the_full_text()
    {
        var path = await Revised(4);
        var first = await gateway.Operator.Get($"{path}/revisions?limit=3");
        var second = await gateway.Operator.Get(first.Text("next")!);
        Assert.Equal(
            [1, 2, 3, 4, 5],
            first.Items.Concat(second.Items).Select(it => it.GetProperty("number").GetInt32())
        );
        Assert.Equal(JsonValueKind.Null, second.Json.GetProperty("next").ValueKind);
        Assert.False(first.Items.First().GetProperty("texts")[0].TryGetProperty("body", out _));

        var third = await gateway.Operator.Get($"{path}/revisions/3");
        var text = third.Json.GetProperty("texts")[0];
        Assert.Equal(
            ("Nytt 2", "**Tekst** 2", "<p><strong>Tekst</strong> 2</p>"),
            (
                text.GetProperty("title").GetString(),
                text.GetProperty("body").GetString(),
                text.GetProperty("html").GetString()!.Trim()
            )
        );
    }

    [Fact]
    public async Task an_unknown_revision_gets_404()
    {
        var path = await Revised(0);
        await gateway.Public.Get($"{path}/revisions/2").IsProblem(404, "update.no_revision");
        await gateway.Public.Get($"{path}/revisions/0").IsProblem(404, "route.not_found");
    }

    [Fact]
    public async Task the_list_of_updates_has_summaries_but_no_bodies()
    {
        var path = await Revised(0);
        var owner = (await gateway.Public.Get(path)).Text("owner");
        var listed = Assert.Single((await gateway.Public.Get($"/v1/updates?owner={owner}")).Items).GetProperty("texts")[
            0
        ];
        Assert.Equal("Tekst.", listed.GetProperty("summary").GetString());
        Assert.False(listed.TryGetProperty("body", out _));
    }

    private async Task<string> Revised(int times)
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var reply = await RunningGateway.PublishUpdate(editor, centre);
        var path = $"/v1/updates/{reply.Text("id")}";
        for (var i = 1; i <= times; i++)
        {
            reply = await editor.Patch(
                path,
                new { texts = ExampleItems.InBokmal($"Nytt {i}", $"**Tekst** {i}") },
                ("If-Match", reply.Tag!)
            );
            Assert.Equal(200, reply.Status);
        }

        return path;
    }
}
