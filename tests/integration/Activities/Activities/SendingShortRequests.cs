using System.Text.Json.Nodes;
using Microsoft.Extensions.DependencyInjection;

namespace NetworkBackend.Tests.Activities;

/// <summary>A program leaves out the steps and fields that a simple activity does not need.</summary>
[Collection("site")]
[Trait("Size", "rest")]
public class SendingShortRequests(RunningGateway gateway)
{
    private static readonly object kari = new { name = "Kari Nordmann", externalId = "17" };
    private static readonly object move = new { starts = "2099-09-22T10:00", reason = "Opptatt" };

    [Theory]
    [InlineData("{}", "open")]
    [InlineData("""{ "access": "sign-up" }""", "open")]
    [InlineData("""{ "format": "hybrid" }""", "open")]
    [InlineData("""{ "access": "walk-in" }""", "confirmed")]
    [InlineData("""{ "access": "referral" }""", "confirmed")]
    [InlineData("""{ "signUpUrl": "https://example.org/pamelding" }""", "confirmed")]
    [InlineData("""{ "starts": "2020-09-15T10:00", "ends": "2020-09-15T12:00" }""", "confirmed")]
    [InlineData("""{ "starts": null, "ends": null, "period": "2099-09-15" }""", "confirmed")]
    [InlineData("""{ "publish": false }""", "proposed")]
    public async Task publishing_opens_registration_only_if_people_can_sign_up_here(string fields, string state)
    {
        var created = await Publish(await gateway.CreateCentre(), fields).IsStatus(201);

        Assert.Equal(state, created.Text("state"));
    }

    [Fact]
    public async Task a_refused_publication_creates_nothing()
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var body = Body(centre, """{ "starts": null, "ends": null, "period": "2099" }""");

        await editor.Post("/v1/activities", body).IsProblem(409, "activity.needs_times");

        Assert.Empty((await editor.Get($"/v1/activities?centre={centre}")).Items);
    }

    [Theory, InlineData("updates.publish", 1), InlineData("pictures.write", 0)]
    public async Task a_repeated_publication_is_announced_once_if_the_key_may_publish(string scope, int announcements)
    {
        var centre = await gateway.CreateCentre();
        var program = await gateway.IssueKeyFor(centre, "editor", "activities.write", scope);

        var first = await program.Post("/v1/activities", Body(centre), ("Idempotency-Key", "tur")).IsStatus(201);
        var second = await program.Post("/v1/activities", Body(centre), ("Idempotency-Key", "tur")).IsStatus(201);

        Assert.Equal((first.Text("id"), "open"), (second.Text("id"), second.Text("state")));
        await gateway
            .Services.GetRequiredService<IGrainFactory>()
            .Activity(new(first.Text("id")))
            .DispatchOutbox(CancellationToken.None);
        Assert.Equal(announcements, (await gateway.Public.Get($"/v1/feeds/centres/{centre}")).Items.Count());
    }

    [Theory, InlineData("physical"), InlineData("digital")]
    public async Task a_registration_and_a_move_use_the_activitys_only_format(string format)
    {
        var activity = await PathOfPublished(format);

        var registration = await gateway
            .Operator.Post($"{activity}/registrations", new { name = "Kari" })
            .IsStatus(201);
        await gateway.Operator.Post($"{activity}/shape", move, IfMatch.Any).IsStatus(200);

        Assert.Equal((format, "registered"), (registration.Text("mode"), registration.Text("state")));
        var moved = await gateway.Public.Get(activity);
        Assert.Equal(format, moved.Text("format"));
        Assert.Contains("2099-09-22T", moved.Json.GetRawText(), StringComparison.Ordinal);
    }

    [Fact]
    public async Task a_registration_for_a_hybrid_activity_needs_a_mode()
    {
        var activity = await PathOfPublished("hybrid");

        var reply = await gateway.Operator.Post($"{activity}/registrations", new { name = "Kari" });

        reply.IsProblem(422, "registration.mode_required");
    }

    [Theory, InlineData("digital"), InlineData("hybrid")]
    public async Task a_person_sent_again_without_a_mode_after_a_new_format_stays_as_they_are(string format)
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.IssueKeyFor(centre, "editor");
        var activity = (await Publish(centre, "{}")).Header("Location");
        var registration = (await editor.Post($"{activity}/registrations", kari).IsStatus(201)).Header("Location")!;
        await editor.Post($"{activity}/shape", new { to = format, reason = "Storm" }, IfMatch.Any).IsStatus(200);
        var before = await editor.Get(registration);

        await editor.Post($"{activity}/registrations", kari).IsStatus(200);

        Assert.Equal(before.Body, (await editor.Get(registration)).Body);
    }

    [Fact]
    public async Task an_empty_object_in_a_list_does_not_register_the_caller()
    {
        var centre = await gateway.CreateCentre();
        var editor = await gateway.CreatePersonFor(centre, "editor");
        var activity = (await Publish(centre, "{}")).Header("Location");

        var results = await editor.Post(
            $"{activity}/registrations/list",
            new { registrations = new[] { new { }, kari } }
        );

        Assert.Equal([400, 201], results.Items.Select(it => it.GetProperty("status").GetInt32()));
    }

    [Theory, InlineData("cancelled"), InlineData("postponed")]
    public async Task a_move_without_to_does_not_resume_an_activity_that_was_called_off(string to)
    {
        var shape = $"{await PathOfPublished("physical")}/shape";
        await gateway.Operator.Post(shape, new { to, reason = "Sykdom" }, IfMatch.Any).IsStatus(200);

        await gateway.Operator.Post(shape, move, IfMatch.Any).IsProblem(409, "shape.to_required");
    }

    [Fact]
    public async Task a_reason_without_a_change_still_needs_to()
    {
        var shape = $"{await PathOfPublished("physical")}/shape";

        await gateway.Operator.Post(shape, new { reason = "Avlyst" }, IfMatch.Any).IsProblem(400, "body.invalid");
    }

    private async Task<string> PathOfPublished(string format)
    {
        var created = await Publish(await gateway.CreateCentre(), $$"""{ "format": "{{format}}" }""").IsStatus(201);
        return created.Header("Location")!;
    }

    private Task<Reply> Publish(string centre, string fields) =>
        gateway.Operator.Post("/v1/activities", Body(centre, fields));

    private static JsonObject Body(string centre, string fields = "{}")
    {
        JsonObject body = new()
        {
            ["owner"] = centre,
            ["publish"] = true,
            ["kind"] = "gathering",
            ["title"] = "Tur",
            ["format"] = "physical",
            ["starts"] = "2099-09-15T10:00",
            ["ends"] = "2099-09-15T12:00",
        };
        foreach (var (name, value) in JsonNode.Parse(fields)!.AsObject())
        {
            body[name] = value?.DeepClone();
        }

        return body;
    }
}
