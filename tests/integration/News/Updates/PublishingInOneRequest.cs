namespace NetworkBackend.Tests.Updates;

[Collection("gateway")]
public class PublishingInOneRequest(RunningGateway gateway)
{
    [Fact]
    public async Task an_update_created_with_publish_is_in_the_feed_when_the_request_returns()
    {
        var (owner, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var editor = await gateway.IssueKeyFor(owner, "editor");

        var update = await editor.Post("/v1/updates", Written(owner, other), ("Idempotency-Key", "one"));
        var repeated = await editor.Post("/v1/updates", Written(owner, other), ("Idempotency-Key", "one"));

        Assert.Equal((201, "published"), (update.Status, update.Text("state")));
        Assert.Equal(update.Text("id"), repeated.Text("id"));
        Assert.Equal(
            update.Text("id"),
            (await gateway.Public.Get($"/v1/feeds/centres/{owner}")).Items.Single().GetProperty("update").GetString()
        );
        var asked = await (await gateway.IssueKeyFor(other, "editor")).Get($"/v1/centres/{other}/waiting");
        Assert.Equal("update.invited", asked.Items.Single().GetProperty("type").GetString());
    }

    [Fact]
    public async Task creating_with_publish_gets_403_without_the_publish_scope()
    {
        var owner = await gateway.CreateCentre();
        var writer = await gateway.IssueKeyFor(owner, "editor", "updates.write");

        await writer.Post("/v1/updates", Written(owner)).IsProblem(403, "update.publish_out_of_scope");
        Assert.Equal("draft", (await RunningGateway.Draft(writer, owner)).Text("state"));
    }

    [Fact]
    public async Task combining_publish_with_a_scheduled_time_gets_400()
    {
        var owner = await gateway.CreateCentre();
        var refused = await gateway.Operator.Post(
            "/v1/updates",
            new
            {
                owner,
                publish = true,
                publishAt = "2099-01-01T09:00",
                texts = ExampleItems.InBokmal("Nytt", ""),
            }
        );

        refused.IsProblem(400, "body.invalid");
        Assert.True(refused.Json.GetProperty("errors").TryGetProperty("$.publish", out _));
    }

    private static object Written(string owner, params string[] inviteCentres) =>
        ExampleItems.Update(owner, inviteCentres: inviteCentres, publish: true);
}
