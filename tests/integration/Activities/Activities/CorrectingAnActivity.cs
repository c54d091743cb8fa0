using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Activities;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Activities;

[Collection("gateway")]
[Trait("Size", "rest")]
public class CorrectingAnActivity(RunningGateway gateway)
{
    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    [Fact]
    public async Task a_redaction_erases_a_name_from_the_cancellation_reason_and_the_announcement()
    {
        var (path, id) = await Confirmed(inHours: 100);
        await gateway
            .Operator.Post($"{path}/shape", ExampleItems.Shape("cancelled", "Kari er innlagt"), IfMatch.Any)
            .IsStatus(200);
        await gateway
            .Operator.Post($"{path}/shape", ExampleItems.Shape("cancelled", "Sykdom"), IfMatch.Any)
            .IsStatus(200);
        var erased = await gateway.Operator.Post($"{path}/redactions", new { reason = "Et navn" }).IsStatus(200);
        Assert.Equal(("Sykdom", 1), (erased.Text("reason"), erased.Json.GetProperty("sequence").GetInt32()));
        var announcement = await Announcement(id);
        Assert.Contains("Sykdom", announcement.Content.Texts[0].Body, StringComparison.Ordinal);
        Assert.Empty(
            (await Grains.Update(announcement.Id).GetRevision(Caller.System, announcement.Revision - 1, default))
                .Value!
                .Content
                .Texts
        );
        var again = await gateway.Operator.Post($"{path}/redactions", new { reason = "Igjen" }).IsStatus(200);
        Assert.Equal(erased.Header("X-Position"), again.Header("X-Position"));
    }

    [Fact]
    public async Task the_announcement_follows_changed_tags_and_a_return_to_an_erased_title()
    {
        var (path, id) = await Confirmed(inHours: 100);
        await gateway
            .Operator.Patch(
                path,
                new
                {
                    title = "Annen kveld",
                    eraseEarlier = true,
                    tags = new[] { "a", "b" },
                },
                IfMatch.Any
            )
            .IsStatus(200);
        await gateway.Operator.Patch(path, new { tags = new[] { "b" } }, IfMatch.Any).IsStatus(200);
        await gateway
            .Operator.Patch(path, new { profile = new { kind = "gathering", title = "Kveld" } }, IfMatch.Any)
            .IsStatus(200);
        var content = (await Announcement(id)).Content;
        Assert.Equal(("Kveld", "b"), (content.Texts.Single().Title, content.Tags.Single()));
    }

    [Theory, InlineData(true, 3, 200), InlineData(true, 2, 404), InlineData(false, 3, 404)]
    public async Task marking_as_held_opens_an_evaluation_only_on_request_and_with_enough_attendees(
        bool askParticipants,
        int physical,
        int status
    )
    {
        var (path, id) = await Confirmed(inHours: -5);
        await gateway
            .Operator.Post($"{path}/hold", new { askParticipants, attended = new { physical } }, IfMatch.Any)
            .IsStatus(200);
        await Waiting.Until(() => Grains.Activity(id).DispatchOutbox(default));
        await gateway.Operator.Get($"{path}/evaluation").IsStatus(status);
    }

    [Fact]
    public async Task a_held_activity_accepts_only_text_corrections_that_erase_the_earlier_text()
    {
        var (path, _) = await Confirmed(inHours: -5);
        await gateway.Operator.Post($"{path}/hold", null, IfMatch.Any).IsStatus(200);
        await gateway.Operator.Patch(path, new { title = "Rettet" }, IfMatch.Any).IsStatus(409);
        await gateway.Operator.Patch(path, new { kind = "course", eraseEarlier = true }, IfMatch.Any).IsStatus(409);
        await gateway
            .Operator.Patch(path, new { rules = new { retentionDays = 700 }, eraseEarlier = true }, IfMatch.Any)
            .IsStatus(409);
        Assert.Equal(
            "Rettet",
            (await gateway.Operator.Patch(path, new { title = "Rettet", eraseEarlier = true }, IfMatch.Any))
                .IsStatus(200)
                .Text("title")
        );
    }

    [Fact]
    public async Task an_old_session_must_sign_in_again_to_see_participants()
    {
        var (path, id) = await Confirmed(inHours: 100);
        await gateway.Operator.Post($"{path}/open", null, IfMatch.Any).IsStatus(200);
        RegistrationId registrationId = new(
            (await gateway.Operator.Post($"{path}/registrations", new { mode = "physical", name = "Per" }))
                .IsStatus(201)
                .Text("id")
        );
        var (activity, old) = (Grains.Activity(id), Caller.System with { IsOldSession = true });
        Command command = new(old, gateway.UniqueName("old"), "");
        Refusal?[] refusals =
        [
            (await activity.ListVisibleRegistrations(old, null, null, 9, default)).Refusal,
            (await activity.ListRegistrations(old, null, null, 9, default)).Refusal,
            (await activity.GetRegistration(old, registrationId, default)).Refusal,
            (
                await activity.GetCertificate(
                    old,
                    new CertificateQuery(registrationId, ActivityFileFormat.Docx),
                    default
                )
            ).Refusal,
            (await activity.RevealPrivateLink(command, registrationId, default)).Refusal,
            (await activity.CreateCheckInLink(command, default)).Refusal,
        ];
        Assert.All(refusals, it => Assert.Equal("auth.sign_in_again", it?.Code));
        await activity.Get(old, default).Succeeds();
    }

    private async Task<UpdateView> Announcement(ActivityId id)
    {
        await Waiting.Until(() => Grains.Activity(id).DispatchOutbox(default));
        return (await Grains.Update(ActivityAnnouncement.IdFor(id, 0)).Get(Caller.Public, default)).Value!;
    }

    private async Task<(string Path, ActivityId Id)> Confirmed(int inHours)
    {
        var id = (
            await gateway.Operator.Post(
                "/v1/activities",
                ExampleItems.Activity(
                    await gateway.CreateCentre(),
                    TestClock.Now.AddHours(inHours),
                    TestClock.Now.AddHours(inHours + 2),
                    "Kveld",
                    kind: "gathering"
                )
            )
        )
            .IsStatus(201)
            .Text("id");
        await gateway.Operator.Post($"/v1/activities/{id}/confirm", null, IfMatch.Any).IsStatus(200);
        return ($"/v1/activities/{id}", new(id));
    }
}
