namespace NetworkBackend.Tests.Gateway;

[Collection("gateway")]
[Trait("Size", "rest")]
public class RepeatingARequest(RunningGateway gateway)
{
    [Fact]
    public async Task a_retry_with_the_same_idempotency_key_replays_the_first_response()
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var first = await editor.Post("/v1/updates", RunningGateway.DraftBody(centre), ("Idempotency-Key", "k-1"));
        var again = await editor.Post("/v1/updates", RunningGateway.DraftBody(centre), ("Idempotency-Key", "\"k-1\""));
        Assert.Equal((201, null), (first.Status, first.Header("Idempotency-Replayed")));
        Assert.Equal((201, "true"), (again.Status, again.Header("Idempotency-Replayed")));
        Assert.Equal(first.Body, again.Body);
        Assert.Equal(
            (first.Tag, first.Header("Location"), first.Header("X-Position")),
            (again.Tag, again.Header("Location"), again.Header("X-Position"))
        );
    }

    [Fact]
    public async Task an_idempotency_key_reused_with_another_body_gets_422()
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        await editor.Post("/v1/updates", RunningGateway.DraftBody(centre, "A"), ("Idempotency-Key", "k-1"));
        await editor
            .Post("/v1/updates", RunningGateway.DraftBody(centre, "B"), ("Idempotency-Key", "k-1"))
            .IsProblem(422, "idempotency.mismatch");
    }

    [Theory]
    [InlineData("invitations")]
    [InlineData("applications")]
    public async Task an_idempotency_key_reused_for_another_member_gets_422_and_adds_no_membership(string what)
    {
        var network = await gateway.CreateNetwork();
        var (one, other) = (await gateway.CreateCentre(), await gateway.CreateCentre());
        var path = $"/v1/networks/{network}/{what}";
        var replies = await Task.WhenAll(
            gateway.Operator.Post(path, new { member = one }, ("Idempotency-Key", network)),
            gateway.Operator.Post(path, new { member = other }, ("Idempotency-Key", network))
        );
        var refused = Assert.Single(replies, reply => reply.Status != 201);
        refused.IsProblem(422, "idempotency.mismatch");
        await gateway
            .Operator.Post(path, new { member = refused == replies[0] ? one : other }, ("Idempotency-Key", network))
            .IsProblem(422, "idempotency.mismatch");
        Assert.Single((await gateway.Operator.Get($"/v1/networks/{network}/members")).Items);
    }

    [Fact]
    public async Task the_same_idempotency_key_with_another_credential_is_a_new_request()
    {
        var centre = await gateway.CreateCentre();
        var one = await (await gateway.IssueKeyFor(centre, "editor")).Post(
            "/v1/updates",
            RunningGateway.DraftBody(centre),
            ("Idempotency-Key", "k-1")
        );
        var other = await (await gateway.IssueKeyFor(centre, "editor")).Post(
            "/v1/updates",
            RunningGateway.DraftBody(centre),
            ("Idempotency-Key", "k-1")
        );
        Assert.NotEqual(one.Text("id"), other.Text("id"));
        Assert.Null(other.Header("Idempotency-Replayed"));
    }

    [Fact]
    public async Task a_retried_publish_is_replayed_despite_its_outdated_etag()
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var draft = await RunningGateway.Draft(editor, centre);
        var path = $"/v1/updates/{draft.Text("id")}/publish";
        var first = await editor.Post(path, null, ("If-Match", draft.Tag!), ("Idempotency-Key", "p"));
        var again = await editor.Post(path, null, ("If-Match", draft.Tag!), ("Idempotency-Key", "p"));
        Assert.Equal((200, 200, "true"), (first.Status, again.Status, again.Header("Idempotency-Replayed")));
        Assert.Equal(first.Body, again.Body);
        await editor.Post(path, null, ("If-Match", draft.Tag!)).IsProblem(412, "precondition.failed");
    }

    [Fact]
    public async Task concurrent_requests_with_one_idempotency_key_create_one_update()
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var replies = await Task.WhenAll(
            Enumerable
                .Range(0, 16)
                .Select(_ => editor.Post("/v1/updates", RunningGateway.DraftBody(centre), ("Idempotency-Key", "many")))
        );
        Assert.All(replies, reply =>
            Assert.True(reply.Status == 201 || reply.IsProblem(409, "idempotency.in_progress").Status == 409)
        );
        Assert.Single(replies.Where(reply => reply.Status == 201).Select(reply => reply.Text("id")).Distinct());
        Assert.Single((await editor.Get($"/v1/updates?owner={centre}")).Items);
    }

    [Theory]
    [InlineData("")]
    [InlineData("\"open")]
    [InlineData("a b")]
    public async Task a_malformed_idempotency_key_gets_400(string key)
    {
        var centre = await gateway.CreateCentre();
        await gateway
            .Operator.Post("/v1/updates", RunningGateway.DraftBody(centre), ("Idempotency-Key", key))
            .IsProblem(400, "idempotency.key_invalid");
    }

    [Fact]
    public async Task a_retried_key_creation_returns_the_same_api_key()
    {
        var centre = await gateway.CreateCentre();
        var body = new
        {
            label = "l",
            organisation = centre,
            role = "reader",
        };
        var first = await gateway.Operator.Post("/v1/keys", body, ("Idempotency-Key", centre));
        var again = await gateway.Operator.Post("/v1/keys", body, ("Idempotency-Key", centre));
        Assert.Equal(first.Body, again.Body);
    }

    [Fact]
    public async Task a_retried_creation_of_a_revoked_key_gets_410_without_the_secret()
    {
        var centre = await gateway.CreateCentre();
        var body = new
        {
            label = "l",
            organisation = centre,
            role = "reader",
        };
        var issued = await gateway.Operator.Post("/v1/keys", body, ("Idempotency-Key", centre));
        Assert.Equal(204, (await gateway.Operator.Delete($"/v1/keys/{issued.Text("id")}")).Status);
        var again = await gateway
            .Operator.Post("/v1/keys", body, ("Idempotency-Key", centre))
            .IsProblem(410, "key.gone");
        Assert.DoesNotContain("rbs_", System.Text.Encoding.UTF8.GetString(again.Body), StringComparison.Ordinal);
    }
}
