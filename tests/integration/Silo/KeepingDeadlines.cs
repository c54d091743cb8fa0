using NetworkBackend.Consultations;
using NetworkBackend.Tests.Faults;
using static NetworkBackend.Tests.Consultations.Example;
using static NetworkBackend.Tests.Consultations.InASilo;

namespace NetworkBackend.Tests.Silo;

/// <summary>What falls due while nothing runs is done at the next start.</summary>
[Trait("Size", "long")]
public sealed class KeepingDeadlines
{
    private static readonly DateTimeOffset noon = new(2025, 3, 1, 12, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset deadline = new(2025, 6, 1, 10, 0, 0, TimeSpan.Zero);
    private static readonly DateTimeOffset[] reminders = [.. Planning.ReminderTimes(deadline, PlanRule.Usual)];
    private static readonly ConsultationId id = new("con-aaaaaaaaaaaa");
    private static readonly ConsultationId other = new("con-bbbbbbbbbbbb");
    private static readonly CancellationToken none = CancellationToken.None;

    [Theory, OnDatabases]
    public async Task each_consultation_deadline_takes_effect_once_across_restarts(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await Running(database, noon, silo => BeginAndSign(silo, id));

        await AssertHolds(database, reminders[0].AddHours(-1), ConsultationState.Open, "response.signing");
        await AssertHolds(database, reminders[0], ConsultationState.Open, "response.reminder");
        await AssertHolds(database, deadline.AddHours(-1), ConsultationState.Open, "response.reminder");
        await AssertHolds(database, deadline.AddSeconds(20), ConsultationState.Closed, "response.reminder");

        // A party that has answered gets no reminder. Of two that passed while nothing ran, the others get the last.
        await Running(database, deadline.AddDays(1), async silo =>
        {
            Assert.Equal(["response.begun", "response.signing"], await Notices(silo, id, Varres));
            Assert.Equal(
                ["response.begun", "response.signing", "response.reminder", "response.reminder"],
                await Notices(silo, id, Bikuben)
            );
            Assert.Equal(
                ["verdict_given", "centres_reminded", "centres_reminded", "closed"],
                await Events(silo, id, 4)
            );
        });
    }

    [Theory, OnDatabases]
    public async Task deadlines_missed_during_downtime_take_effect_in_order_at_the_next_start(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await Running(database, noon, async silo =>
        {
            await Begin(silo, id);
            await BeginAndSign(silo, other);
        });

        for (var start = 0; start < 2; start++)
        {
            await Running(database, deadline.AddDays(1 + start), async silo =>
            {
                Assert.Equal(["section_written", "closed"], await Events(silo, id, 2));
                Assert.Equal(["verdict_given", "centres_reminded", "closed"], await Events(silo, other, 3));
            });
        }
    }

    [Theory, OnDatabases]
    public async Task a_deadline_moved_just_before_shutdown_takes_effect_at_the_new_time(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await Running(database, noon, async silo =>
        {
            await BeginAndSign(silo, id);
            await Move(silo, id, deadline.AddDays(14));
        });

        await AssertHolds(database, deadline.AddDays(1), ConsultationState.Open, "consultation.plan_moved");
        await AssertHolds(database, deadline.AddDays(15), ConsultationState.Closed, "response.reminder");
    }

    /// <summary>Starts at an instant, at full size twice: what bikuben heard of last came once.</summary>
    private static async Task AssertHolds(
        FreshDatabase database,
        DateTimeOffset at,
        ConsultationState hearing,
        string last
    )
    {
        string[] first = [];
        await Running(database, at, async silo =>
        {
            first = await Notices(silo, id, Bikuben);
            Assert.Equal(
                (hearing, ResponseState.Signing, last),
                (
                    AssertSucceeded(await silo.Grains.Consultation(id).Get(Leader(Kbt), none)).State,
                    await Response(silo, id),
                    first[^1]
                )
            );
        });
        if (Trials.AreLong)
        {
            await Running(database, at, async silo => Assert.Equal(first, await Notices(silo, id, Bikuben)));
        }
    }

    private static async Task Running(FreshDatabase database, DateTimeOffset at, Func<SiloHost, Task> act)
    {
        await using var silo = await SiloHost.Start(database, null, new SetClock(at).Set);
        await act(silo);
    }

    private static Task<IConsultationGrain> Begin(SiloHost silo, ConsultationId consultationId) =>
        NetworkBackend.Tests.Consultations.InASilo.Begin(
            silo.Grains,
            consultationId,
            deadline,
            new(
                Kbt,
                [Kbt, Varres, Bikuben],
                "nb",
                new(2, [], IfMissed.SubmitForSigners),
                false,
                [new("En", "Vi støtter forslaget.", null)]
            )
        );

    /// <summary>Varres signs, the others say nothing.</summary>
    private static async Task BeginAndSign(SiloHost silo, ConsultationId consultationId)
    {
        await Begin(silo, consultationId);
        await silo.Grains.Consultation(consultationId).BeginSigning(Kbt);
        await silo.Grains.Consultation(consultationId).GiveVerdict(Varres);
    }

    private static async Task Move(SiloHost silo, ConsultationId consultationId, DateTimeOffset to) =>
        AssertSucceeded(
            await silo
                .Grains.Consultation(consultationId)
                .Edit(CommandBy(Kbt), null, new(null, null, null, new(to, null), null, null, null), none)
        );

    private static async Task<ResponseState> Response(SiloHost silo, ConsultationId consultationId) =>
        AssertSucceeded(await silo.Grains.Consultation(consultationId).GetResponse(Leader(Kbt), none)).State;

    private static async Task<string[]> Notices(SiloHost silo, ConsultationId of, OrganisationId centre) =>
        [
            .. AssertSucceeded(await silo.Grains.CentreQueries.ListNotices(Leader(centre), centre, null, 100, none))
                .Where(it => it.Consultation == of)
                .Select(it => it.Type),
        ];

    /// <summary>The last ones that happened, without their concept's name.</summary>
    private static async Task<string[]> Events(SiloHost silo, ConsultationId of, int last) =>
        [
            .. (
                await silo.Get<IReadModel>()
                    .Query(
                        $"SELECT type FROM journal WHERE stream = {$"consultation/h:{of}"} ORDER BY version",
                        row => row.Text("type")["consultation.".Length..],
                        none
                    )
            ).TakeLast(last),
        ];
}
