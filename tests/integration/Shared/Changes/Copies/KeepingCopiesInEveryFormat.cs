using NetworkBackend.Tests.Desk;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Webhooks;

namespace NetworkBackend.Tests.Changes.Copies;

/// <summary>Other programs keep copies of one centre's items, each in the way of its format.</summary>
/// <remarks>
/// <see cref="Subscription"/> and <see cref="ParticipantListCopy"/> name what their formats cannot say. The agenda's
/// calendar can say only once a second that an activity has filled up, so the random steps leave theirs full.
/// </remarks>
[Collection("gateway")]
[Trait("Size", "rest")]
public sealed class KeepingCopiesInEveryFormat(RunningGateway gateway)
{
    private static readonly string[] feedFormats = ["rss", "atom", "json"];

    [Fact]
    public async Task every_copy_equals_its_original_after_each_random_change()
    {
        Random random = new(Trials.Seed);
        for (var round = 0; round < Trials.Size(1, 5, 60); round++)
        {
            await ChangeAndCompare(await gateway.CreateCentre(), random);
        }
    }

    [Fact]
    public async Task an_activitys_entry_changes_when_it_fills_up_or_its_organisers_change()
    {
        var owner = await gateway.CreateCentre();
        var partner = await gateway.CreateCentre();
        var request = ExampleItems.Activity(
            owner,
            "2099-03-02T10:00",
            "2099-03-02T12:00",
            seats: 1,
            organisers: [partner]
        );
        var proposed = await gateway.Operator.Post("/v1/activities", request).IsStatus(201);
        var activity = proposed.Header("Location");
        Subscription reader = new(gateway.Public, $"/feeds/activities.atom?centre={owner}");

        foreach (var step in new[] { "confirm", "open", $"organisers/{partner}/accept", $"organisers/{partner}/leave" })
        {
            await gateway.Operator.Post($"{activity}/{step}", null, IfMatch.Any).IsStatus(200);
            await reader.RefreshAndCompare(["Kurs"], withdrawn: 0);
        }

        await gateway.Operator.Post($"{activity}/registrations", new { name = "Gerd Prøve" }).IsStatus(201);
        await reader.RefreshAndCompare(["Kurs"], withdrawn: 0);
    }

    private async Task ChangeAndCompare(string id, Random random)
    {
        await using var program = await RegistrationSubscriber.Start(gateway, id);
        using var staff = await Visitor.SignInAt(gateway, id);
        CopiedCentre centre = new(gateway, id, program.Key, staff, random);
        ParticipantListCopy participants = new(program);
        Disk changeLog = new() { Next = await gateway.Public.ReadToEnd("/v1/changes?limit=100") };
        var news = Subscribe(feedFormats.Select(it => $"/feeds/centres/{id}.{it}"));
        var agendas = Subscribe([
            .. feedFormats.Select(it => $"/feeds/activities.{it}?centre={id}"),
            $"/calendars/centres/{id}.ics",
            $"/calendars/agenda.ics?centre={id}",
        ]);

        foreach (var step in centre.PlanSteps().Prepend(centre.Open))
        {
            await step();

            await participants.RefreshAndCompare(centre.ActivityPath);
            await Task.WhenAll(
                news.Select(it => it.RefreshAndCompare(centre.TitlesByUpdate.Values, centre.WithdrawnUpdates.Count))
            );
            await Task.WhenAll(agendas.Select(it => it.RefreshAndCompare([centre.ActivityTitle], withdrawn: 0)));
            await FollowChangeLogAndCompare(changeLog, centre);
        }
    }

    private Subscription[] Subscribe(IEnumerable<string> addresses) =>
        [.. addresses.Select(it => new Subscription(gateway.Public, it))];

    private async Task FollowChangeLogAndCompare(Disk copy, CopiedCentre centre)
    {
        Mirror mirror = new(gateway.Public, copy, copy.Next!, die: () => { });
        while (await mirror.Step()) { }

        var updates = centre.TitlesByUpdate.Keys.Concat(centre.WithdrawnUpdates).Select(it => $"/v1/updates/{it}");
        foreach (var path in updates.Append(centre.ActivityPath))
        {
            var original = await gateway.Public.Get(path);
            Assert.Equal(
                original.Status == 200 ? Mirror.Told(original.Json) : null,
                copy.Things.GetValueOrDefault(path)
            );
        }
    }
}
