using Microsoft.Extensions.DependencyInjection;

namespace NetworkBackend.Tests.Desk.Walks;

public enum ActivityStage
{
    Draft,
    WithoutHours,
    SignUpNotOpened,
    WithWaitingList,
    Course,
    Postponed,
    Cancelled,
}

public enum ActivityMoment
{
    Early,
    ShortlyBefore,
    Running,
    AfterFirstDay,
    Over,
}

/// <summary>Brings new joint activities to a stage and a time.</summary>
internal sealed class StagedActivity(AgeingSessions gateway, WalkingStaff staff)
{
    public async Task<WalkedItem> Create(ActivityStage stage, ActivityMoment moment)
    {
        DateTimeOffset starts = new(gateway.Clock.Now.UtcDateTime.Date.AddDays(4).AddHours(10), TimeSpan.Zero);
        var proposed = await gateway.Operator.Post("/v1/activities", RequestFor(stage, starts)).IsStatus(201);
        var id = proposed.Text("id");
        await Reach(stage, $"/v1/activities/{id}");

        DateTimeOffset[] moments =
        [
            gateway.Clock.Now,
            starts.AddMinutes(-20),
            starts.AddMinutes(30),
            starts.AddHours(20),
            starts.AddDays(4),
        ];
        var activity = gateway.Services.GetRequiredService<IGrainFactory>().Activity(new(id));
        gateway.Clock.Now = moments[(int)moment];
        await activity.RunDueWork(default);
        return new($"aktiviteter/{id}", moments, () => activity.RunDueWork(default));
    }

    private object RequestFor(ActivityStage stage, DateTimeOffset starts)
    {
        var hasHours = stage != ActivityStage.WithoutHours;
        DateTimeOffset[] days = stage == ActivityStage.Course ? [starts, starts.AddDays(2)] : [starts];
        var sessions = days.Select(it => new
        {
            starts = it,
            ends = it.AddHours(2),
            title = "Samling",
        });
        return ExampleItems.Activity(
            staff.Owner,
            hasHours ? starts : null,
            hasHours ? days[^1].AddHours(2) : null,
            period: hasHours ? null : TypedTime.Of(starts)[..10],
            seats: 2,
            location: new { kind = "house", centre = staff.Owner },
            organisers: [staff.Partner, staff.Invited],
            programme: days.Length > 1 ? sessions : null
        );
    }

    private async Task Reach(ActivityStage stage, string path)
    {
        await Post($"{path}/organisers/{staff.Partner}/accept", null);
        if (stage > ActivityStage.Draft)
        {
            await Post($"{path}/confirm", new { announce = false });
        }

        if (stage > ActivityStage.SignUpNotOpened)
        {
            await Post($"{path}/open", null);
            await OfferAPlace(path);
        }

        if (stage > ActivityStage.Course)
        {
            await Post($"{path}/shape", new { to = $"{stage}".ToLowerInvariant(), reason = "Sykdom" });
        }
    }

    /// <summary>Leaves one person booked, one with an offer, and one waiting.</summary>
    private async Task OfferAPlace(string path)
    {
        var editor = await gateway.IssueKeyFor(staff.Owner, "editor");
        List<string> registrations = [];
        foreach (var name in (string[])["Åse", "Ola", "Liv", "Per"])
        {
            var registered = await editor.Post($"{path}/registrations", new { name }).IsStatus(201);
            registrations.Add(registered.Text("id"));
        }

        await editor.Post($"{path}/registrations/{registrations[0]}/cancel", null).IsStatus(200);
    }

    private async Task Post(string path, object? body) =>
        await gateway.Operator.Post(path, body, IfMatch.Any).IsStatus(200);
}
