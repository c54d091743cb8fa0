namespace NetworkBackend.Tests.Activities;

/// <summary>
/// To anybody else a registration that there is looks like one that there is not: status, body, fields and length.
/// </summary>
[Collection("site")]
public class AnsweringOutsiders(RunningGateway gateway)
{
    /// <summary>Fields that are another with each answer.</summary>
    private static readonly string[] ofTheMoment = ["Date", "X-Trace-Id", "RateLimit"];

    [Fact]
    public async Task an_outsider_gets_the_same_response_for_an_existing_and_a_missing_registration()
    {
        var (path, owner) = await Open();
        var (one, other) = (
            await gateway.CreatePersonFor(owner, "reader"),
            await gateway.CreatePersonFor(owner, "reader")
        );
        var hers = (await one.Post($"{path}/registrations", new { mode = "physical" })).Text("id");
        var nobodys = $"reg-{new string('a', hers.Length - "reg-".Length)}";
        foreach (var by in new[] { other, gateway.Public })
        {
            foreach (var what in new[] { "", "/notices", "/certificate.md", "/certificate.html", "/certificate.docx" })
            {
                Same(
                    await by.Get($"{path}/registrations/{hers}{what}"),
                    await by.Get($"{path}/registrations/{nobodys}{what}")
                );
            }

            foreach (var what in new[] { "cancel", "accept", "attend" })
            {
                Same(
                    await by.Post($"{path}/registrations/{hers}/{what}", null),
                    await by.Post($"{path}/registrations/{nobodys}/{what}", null)
                );
            }
        }
    }

    [Fact]
    public async Task registering_another_person_is_refused_alike_for_registered_unregistered_and_unknown_ids()
    {
        var (path, owner) = await Open();
        var asks = await gateway.CreatePersonFor(owner, "reader");
        var (registered, not) = (await Person(), await Person());
        Assert.Equal(
            201,
            (
                await gateway.Operator.Post($"{path}/registrations", new { mode = "physical", person = registered })
            ).Status
        );
        var nobody = $"per-{new string('a', registered.Length - "per-".Length)}";
        Task<Reply> Ask(string person) => asks.Post($"{path}/registrations", new { mode = "physical", person });
        Same(await Ask(registered), await Ask(not));
        Same(await Ask(registered), await Ask(nobody).IsProblem(403, "role.editor_required"));
    }

    private static void Same(Reply one, Reply other)
    {
        Assert.InRange(one.Status, 400, 404);
        Assert.Equal((one.Status, one.Said(), one.Body.Length), (other.Status, other.Said(), other.Body.Length));
        Assert.Equal(Fields(one), Fields(other));
    }

    private static IEnumerable<string> Fields(Reply of) =>
        of
            .Headers.Where(it => !ofTheMoment.Contains(it.Key, StringComparer.OrdinalIgnoreCase))
            .Select(it => $"{it.Key}: {it.Value}")
            .Order(StringComparer.Ordinal);

    private async Task<string> Person() =>
        (await gateway.Operator.Post("/v1/persons", new { name = gateway.UniqueName("Person") })).Text("id");

    private async Task<(string There, string Owner)> Open()
    {
        var (owner, starts) = (await gateway.CreateCentre(), TestClock.Now.AddDays(30));
        var activity = await gateway.Operator.Post(
            "/v1/activities",
            ExampleItems.Activity(owner, starts, starts.AddHours(3), seats: 9)
        );
        var path = $"/v1/activities/{activity.Text("id")}";
        foreach (var step in new[] { "confirm", "open" })
        {
            Assert.Equal(200, (await gateway.Operator.Post($"{path}/{step}", null, IfMatch.Any)).Status);
        }

        return (path, owner);
    }
}
