using Microsoft.Extensions.DependencyInjection;
using NetworkBackend.Consultations;
using NetworkBackend.Deadlines;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Desk.Walks;

/// <summary>No form that a page shows is refused because of the item's state, the time, or the sender's role.</summary>
[Collection("passing months")]
[Trait("Size", "rest")]
public class SendingOfferedForms(AgeingSessions gateway)
{
    private static readonly int steps = Trials.Size(12, 16, 24);

    private readonly Random _random = new(Trials.Seed);

    private IGrainFactory Grains => gateway.Services.GetRequiredService<IGrainFactory>();

    public static TheoryData<ActivityStage, ActivityMoment> ActivitySituations()
    {
        if (!Trials.AreLong)
        {
            return new()
            {
                { ActivityStage.WithoutHours, ActivityMoment.Early },
                { ActivityStage.SignUpNotOpened, ActivityMoment.Running },
                { ActivityStage.Cancelled, ActivityMoment.ShortlyBefore },
            };
        }

        TheoryData<ActivityStage, ActivityMoment> situations = [];
        foreach (var stage in Enum.GetValues<ActivityStage>())
        {
            foreach (var moment in Enum.GetValues<ActivityMoment>())
            {
                situations.Add(stage, moment);
            }
        }

        return situations;
    }

    [Theory, MemberData(nameof(ActivitySituations))]
    public async Task the_unfolded_buttons_of_an_activity_work(ActivityStage stage, ActivityMoment moment)
    {
        using var staff = await WalkingStaff.Create(gateway);
        FormWalk walk = new(gateway, staff, _random);

        await walk.PressUnfoldedButtons($"{stage}, {moment}", () =>
            new StagedActivity(gateway, staff).Create(stage, moment)
        );

        AssertNoRefusal(walk);
    }

    [Fact]
    public Task the_forms_of_activities_work_in_any_order() => WalkItems(CreateActivity);

    [Fact]
    public Task the_forms_of_updates_work_in_any_order() => WalkItems(CreateUpdate);

    [Fact]
    public Task the_forms_of_joint_texts_work_in_any_order() => WalkItems(CreateJointText);

    private static void AssertNoRefusal(FormWalk walk) =>
        Assert.True(walk.Refusals.Count == 0, $"seed {Trials.Seed}\n{string.Join('\n', walk.Refusals)}");

    private async Task WalkItems(Func<WalkingStaff, Task<(string Stage, WalkedItem Item)>> create)
    {
        using var staff = await WalkingStaff.Create(gateway);
        FormWalk walk = new(gateway, staff, _random);
        for (var count = 0; count < Trials.Size(2, 25, 200); count++)
        {
            var (stage, item) = await create(staff);
            await walk.Walk(stage, item, steps);
        }

        AssertNoRefusal(walk);
        Assert.InRange(walk.DistinctButtons, Trials.Size(5, 15, 15), int.MaxValue);
    }

    private async Task<(string, WalkedItem)> CreateActivity(WalkingStaff staff)
    {
        var stage = Choose<ActivityStage>();
        var moment = _random.Next(2) == 0 ? ActivityMoment.Early : Choose<ActivityMoment>();
        return ($"{stage}, {moment}", await new StagedActivity(gateway, staff).Create(stage, moment));
    }

    private async Task<(string, WalkedItem)> CreateUpdate(WalkingStaff staff)
    {
        var stage = _random.GetItems(["draft", "scheduled", "published"], 1)[0];
        var request = ExampleItems.Update(
            staff.Owner,
            inviteCentres: [staff.Partner, staff.Invited],
            publish: stage == "published"
        );
        var created = await gateway.Operator.Post("/v1/updates", request).IsStatus(201);
        var id = created.Text("id");
        var answer = new { answer = "accept", comment = "Fint." };
        await gateway.Operator.Post($"/v1/updates/{id}/consents/{staff.Partner}", answer).IsStatus(200);
        DateTimeOffset publishAt = new(gateway.Clock.Now.UtcDateTime.Date.AddHours(36), TimeSpan.Zero);
        if (stage == "scheduled")
        {
            await gateway.Operator.Put($"/v1/updates/{id}/schedule", new { publishAt }, IfMatch.Any).IsStatus(200);
        }

        var update = Grains.Update(new(id)).AsReference<IHasDeadlines>();
        return (
            stage,
            new($"saker/{id}", [publishAt.AddMinutes(1), publishAt.AddDays(40)], () => update.RunDueWork(default))
        );
    }

    private async Task<(string, WalkedItem)> CreateJointText(WalkingStaff staff)
    {
        var stage = Choose<TextStage>();
        var kind = Choose<JointTextKind>();
        StagedJointText texts = new(gateway, new(staff.Owner), new(staff.Partner)) { Kind = kind };
        var id = await texts.Create(stage);
        var grain = Grains.Consultation(id);
        var view = await grain.Get(Caller.System, default);
        DateTimeOffset[] dates = [view.Value!.Deadline.AddDays(-7), view.Value.Deadline];
        WalkedItem item = new($"svar/{id}", [.. dates.Select(it => it.AddMinutes(1))], () => grain.RunDueWork(default));
        return ($"{kind}, {stage}", item);
    }

    private T Choose<T>()
        where T : struct, Enum => _random.GetItems(Enum.GetValues<T>(), 1)[0];
}
