using NetworkBackend.Activities;
using NetworkBackend.Minutes;

namespace NetworkBackend.Tests.Changes;

/// <summary>
/// What becomes public of activities besides what they are: that one is full, and what came of another.
/// </summary>
internal sealed class Aftermath(IGrainFactory grains, int seed)
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly OrganisationId centre = new("kbt");
    private int _commands;

    private Command ByCentre => new(TestCaller.Leader(centre), $"aftermath-{seed}-{_commands++}", "");

    private ActivityId Small => new($"act-{seed:x8}f1");

    /// <summary>Something with one seat.</summary>
    public async Task Open()
    {
        var starts = TestClock.Now.AddDays(100);
        var activity = await Confirmed(Small, new(new(starts, null), new(starts.AddHours(3), null), null));
        await activity.OpenRegistration(ByCentre, null, none).Succeeds();
    }

    /// <summary>The last that happens to it is that somebody takes its only seat.</summary>
    public async Task FillUp()
    {
        var activity = grains.Activity(Small);
        Command somebody = new(TestCaller.Reader(centre, new("per-00000001")), $"aftermath-{seed}-somebody", "");
        await activity
            .RegisterParticipant(somebody, new(AttendanceMode.Physical, 1, null, null, null), none)
            .Succeeds();
        Assert.Equal(ActivityState.Full, (await activity.Get(Caller.Public, none)).Value!.State);
    }

    /// <summary>Some of it is written before everybody may read it, some of it after.</summary>
    public async Task Report()
    {
        ActivityId id = new($"act-{seed:x8}f2");
        var activity = await Confirmed(id, new(null, null, "2025"));
        var (evaluation, proceedings) = (grains.Evaluation(id), grains.Minutes(id));
        await evaluation
            .SavePlan(ByCentre, 0, new([new("overall", null, null, [])], new(TestClock.Now.AddDays(1), null), 3), none)
            .Succeeds();
        await proceedings.WritePart(ByCentre, PartId.OfQuestion(1), 0, new("Hva er mulig?", "Mye."), none).Succeeds();
        await activity.MarkAsHeld(ByCentre, new ActivityCompletion(BasedOn: null), none).Succeeds();
        await activity.MarkAsReported(ByCentre, null, [], none).Succeeds();
        foreach (var code in (await evaluation.CreateCodes(ByCentre, 4, none)).Value)
        {
            await evaluation.SubmitAnswers(ByCentre, code, [new("overall", 4, null)], none).Succeeds();
        }

        await proceedings.WritePart(ByCentre, PartId.Minutes, 0, new("Referat", "Vi ble enige."), none).Succeeds();
        await evaluation.Close(ByCentre, none).Succeeds();
    }

    private async Task<IActivityGrain> Confirmed(ActivityId id, ActivityTime time)
    {
        var activity = grains.Activity(id);
        ActivityProfile profile = new(
            ActivityKind.Course,
            "Kurs",
            "nb",
            null,
            null,
            null,
            "Trondheim",
            null,
            FundingStatus.Secured,
            ["hope"],
            []
        );
        await activity
            .Propose(
                ByCentre,
                new(
                    centre,
                    profile,
                    ActivityFormat.Physical,
                    time,
                    [],
                    [],
                    new(new(1, []), null, null),
                    SeatRules.Usual
                ),
                none
            )
            .Succeeds();
        await activity.ConfirmAndPublish(ByCentre, new ActivityConfirmation(BasedOn: null), none).Succeeds();
        return activity;
    }
}
