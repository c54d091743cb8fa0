using NetworkBackend.Keys;
using NetworkBackend.Persons;

namespace NetworkBackend.Tests.Keys;

[Collection("gateway")]
public class RotatingAKey(RunningGateway gateway)
{
    private static readonly DateTimeOffset noon = new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly OrganisationId kbt = new("kbt");
    private static readonly KeyId id = new("key-aaaaaaaaaaaa");
    private static readonly KeyId next = new("key-bbbbbbbbbbbb");
    private static readonly ApiKey issued = ApiKey.None.With(
        new KeyIssued(new("Nettsiden", kbt, Role.Editor, null, [], noon.AddDays(10)), ApiKey.HashOf("secret"), noon)
    );

    private static Decision<KeyEvent> Rotate(ApiKey key, Caller by, DateTimeOffset? now = null) =>
        key.Rotate(by, id, next, TimeSpan.FromHours(2), now ?? noon);

    private static Caller As(Role role, string organisation = "kbt", KeyId? key = null) =>
        new(null, new OrganisationId(organisation), role, [], key);

    [Fact]
    public void only_a_leader_the_system_or_the_key_itself_can_rotate_a_key()
    {
        KeyRotated rotated = new(next, noon.AddHours(2));
        Assert.Equal([rotated], Rotate(issued, As(Role.Leader)).Events.ToArray());
        Assert.Equal([rotated], Rotate(issued, Caller.System).Events.ToArray());
        Assert.Equal([rotated], Rotate(issued, As(Role.Editor, key: id)).Events.ToArray());
        Assert.Equal(KeyRefusals.NotFound, Rotate(issued, As(Role.Editor, key: next)).Refusal);
        Assert.Equal(KeyRefusals.NotFound, Rotate(issued, As(Role.Leader, "varres")).Refusal);
        Assert.Equal(KeyRefusals.NotFound, Rotate(ApiKey.None, Caller.System).Refusal);
    }

    /// <summary>
    /// A leader can make a key for a colleague. With it they would take over what the colleague's own key shows.
    /// </summary>
    [Fact]
    public void a_personal_key_cannot_be_rotated_with_another_key_of_the_same_person()
    {
        PersonId kari = new("per-aaaaaaaa");
        var own = issued with { Request = issued.Request! with { Person = kari } };

        Assert.Equal(KeyRefusals.NotItself, Rotate(own, As(Role.Leader, key: next) with { Person = kari }).Refusal);
        Assert.Equal(KeyRefusals.NotItself, Rotate(own, Caller.System with { Person = kari, Key = next }).Refusal);
        Assert.Null(Rotate(own, As(Role.Editor, key: id) with { Person = kari }).Refusal);
        Assert.Null(Rotate(own, As(Role.Leader, key: next) with { Person = new("per-bbbbbbbb") }).Refusal);
        Assert.Null(Rotate(issued, As(Role.Leader, key: next) with { Person = kari }).Refusal);
    }

    [Fact]
    public void a_rotated_revoked_or_expired_key_cannot_be_rotated()
    {
        var rotated = issued.With(new KeyRotated(next, noon.AddHours(2)));
        Assert.Equal(KeyRefusals.Rotated, Rotate(rotated, Caller.System).Refusal);
        Assert.Equal(KeyRefusals.Ended, Rotate(rotated, Caller.System, noon.AddHours(2)).Refusal);
        Assert.Equal(KeyRefusals.Ended, Rotate(issued.With(new KeyRevoked(noon)), Caller.System).Refusal);
        Assert.Equal(KeyRefusals.Ended, Rotate(issued, Caller.System, noon.AddDays(10)).Refusal);
    }

    [Fact]
    public void a_rotated_key_stays_valid_until_the_overlap_ends()
    {
        var rotated = issued.With(new KeyRotated(next, noon.AddHours(2)));
        Assert.True(rotated.Authenticate(id, "secret", null, noon.AddHours(2).AddTicks(-1)).Succeeded);
        Assert.Equal(KeyRefusals.Unknown, rotated.Authenticate(id, "secret", null, noon.AddHours(2)).Refusal);
    }

    [Fact]
    public async Task rotation_issues_a_new_key_with_the_same_label_role_and_scopes()
    {
        var centre = await gateway.CreateCentre();
        var first = await gateway
            .Operator.Post(
                "/v1/keys",
                new
                {
                    label = "l",
                    organisation = centre,
                    role = "editor",
                    scopes = new[] { "updates.write", "keys.rotate" },
                }
            )
            .IsStatus(201);
        var old = gateway.Public.With(first.Text("key"));
        var second = await old.Post(
                $"/v1/keys/{first.Text("id")}/rotate",
                new { overlapHours = 1 },
                ("Idempotency-Key", "turn")
            )
            .IsStatus(201);
        var fresh = gateway.Public.With(second.Text("key"));

        Assert.NotEqual(first.Text("key"), second.Text("key"));
        foreach (var member in new[] { "label", "organisation", "role", "scopes", "person", "expires" })
        {
            Assert.Equal(first.Json.GetProperty(member).ToString(), second.Json.GetProperty(member).ToString());
        }

        await RunningGateway.Draft(old, centre);
        await RunningGateway.Draft(fresh, centre);
        Assert.Equal(
            second.Text("key"),
            (
                await old.Post(
                    $"/v1/keys/{first.Text("id")}/rotate",
                    new { overlapHours = 1 },
                    ("Idempotency-Key", "turn")
                )
            )
                .IsStatus(201)
                .Text("key")
        );
        await old.Post($"/v1/keys/{first.Text("id")}/rotate", null).IsProblem(409, "key.rotated");
        await fresh.Post($"/v1/keys/{first.Text("id")}/rotate", null).IsProblem(404, "key.not_found");

        var listed = (await gateway.Operator.Get("/v1/keys?limit=100")).Items.SingleOrDefault(it =>
            it.GetProperty("id").GetString() == first.Text("id")
        );
        if (listed.ValueKind != System.Text.Json.JsonValueKind.Undefined)
        {
            Assert.Equal(second.Text("id"), listed.GetProperty("successor").GetString());
            Assert.True(listed.GetProperty("retires").GetDateTimeOffset() > TestClock.Now);
        }
    }

    [Fact]
    public async Task rotation_without_overlap_invalidates_the_old_key_immediately()
    {
        var centre = await gateway.CreateCentre();
        var first = await gateway
            .Operator.Post(
                "/v1/keys",
                new
                {
                    label = "l",
                    organisation = centre,
                    role = "reader",
                }
            )
            .IsStatus(201);
        var second = await gateway
            .Operator.Post($"/v1/keys/{first.Text("id")}/rotate", new { overlapHours = 0 })
            .IsStatus(201);
        await gateway.Public.With(first.Text("key")).Get("/v1/centres").IsProblem(401, "auth.invalid_key");
        await gateway.Public.With(second.Text("key")).Get("/v1/centres").IsStatus(200);
        await gateway.Operator.Post($"/v1/keys/{first.Text("id")}/rotate", null).IsProblem(409, "key.ended");
    }

    [Fact]
    public async Task concurrent_rotations_issue_exactly_one_successor()
    {
        var centre = await gateway.CreateCentre();
        var leader = await gateway.IssueKeyFor(centre, "leader");
        var first = await leader
            .Post(
                "/v1/keys",
                new
                {
                    label = "l",
                    organisation = centre,
                    role = "reader",
                }
            )
            .IsStatus(201);
        var replies = await Task.WhenAll(
            Enumerable.Range(0, 8).Select(_ => leader.Post($"/v1/keys/{first.Text("id")}/rotate", null))
        );

        var winner = Assert.Single(replies, it => it.Status == 201);
        Assert.All(replies.Where(it => it.Status != 201), it => it.IsProblem(409, "key.rotated"));
        var listed = (await leader.Get("/v1/keys?limit=100")).Items.ToDictionary(it =>
            it.GetProperty("id").GetString()!
        );
        Assert.Equal(winner.Text("id"), listed[first.Text("id")].GetProperty("successor").GetString());
        await gateway.Public.With(winner.Text("key")).Get("/v1/centres").IsStatus(200);
        var live = listed.Values.Where(json =>
            json.GetProperty("label").GetString() == "l"
            && json.GetProperty("revoked").ValueKind == System.Text.Json.JsonValueKind.Null
        );
        Assert.Equal(
            new[] { first.Text("id"), winner.Text("id") }.Order(),
            live.Select(it => it.GetProperty("id").GetString()!).Order()
        );
    }

    /// <summary>Whoever took a key may have exchanged it, and that one too, while its leader revokes it.</summary>
    [Fact]
    public async Task revoking_with_successors_also_revokes_keys_from_concurrent_rotations()
    {
        var centre = await gateway.CreateCentre();
        var leader = await gateway.IssueKeyFor(centre, "leader");
        var taken = await leader
            .Post(
                "/v1/keys",
                new
                {
                    label = "l",
                    organisation = centre,
                    role = "reader",
                }
            )
            .IsStatus(201);
        List<Reply> had = [taken];
        var thief = Task.Run(async () =>
        {
            while (
                await gateway.Public.With(had[^1].Text("key")).Post($"/v1/keys/{had[^1].Text("id")}/rotate", null)
                    is { Status: 201 } next
            )
            {
                had.Add(next);
            }
        });
        await Waiting.Until(() => had.Count > 3);

        await leader.Delete($"/v1/keys/{taken.Text("id")}?successors=true").IsStatus(204);
        await thief;
        foreach (var key in had)
        {
            await gateway.Public.With(key.Text("key")).Get("/v1/centres").IsProblem(401, "auth.invalid_key");
        }
    }

    [Fact]
    public async Task revoking_only_the_old_key_leaves_its_successor_valid()
    {
        var centre = await gateway.CreateCentre();
        var leader = await gateway.IssueKeyFor(centre, "leader");
        var first = await leader
            .Post(
                "/v1/keys",
                new
                {
                    label = "l",
                    organisation = centre,
                    role = "reader",
                }
            )
            .IsStatus(201);
        var second = await leader.Post($"/v1/keys/{first.Text("id")}/rotate", null).IsStatus(201);
        await leader.Delete($"/v1/keys/{first.Text("id")}").IsStatus(204);
        await gateway.Public.With(first.Text("key")).Get("/v1/centres").IsProblem(401, "auth.invalid_key");
        await gateway.Public.With(second.Text("key")).Get("/v1/centres").IsStatus(200);
    }

    [Fact]
    public async Task the_key_list_shows_the_hour_of_last_use()
    {
        var centre = await gateway.CreateCentre();
        var leader = await gateway.IssueKeyFor(centre, "leader");
        var issued = await leader
            .Post(
                "/v1/keys",
                new
                {
                    label = "l",
                    organisation = centre,
                    role = "reader",
                }
            )
            .IsStatus(201);

        async Task<System.Text.Json.JsonElement> Listed() =>
            (await leader.Get("/v1/keys"))
                .Items.Single(it => it.GetProperty("id").GetString() == issued.Text("id"))
                .GetProperty("lastUsed");

        Assert.Equal(System.Text.Json.JsonValueKind.Null, (await Listed()).ValueKind);
        await gateway.Public.With(issued.Text("key")).Get("/v1/centres").IsStatus(200);
        await Waiting.Until(async () => (await Listed()).ValueKind != System.Text.Json.JsonValueKind.Null);
        var used = (await Listed()).GetDateTimeOffset();
        Assert.InRange(used, TestClock.Now.AddHours(-2), TestClock.Now);
        Assert.Equal((0, 0), (used.Minute, used.Second));
    }
}
