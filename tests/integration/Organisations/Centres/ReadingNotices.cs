using NetworkBackend.Activities;
using NetworkBackend.Centres;
using NetworkBackend.Consultations;
using Arranging = NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Centres;

/// <summary>Of consultations and activities in one sequence, through the whole silo, on both databases.</summary>
[Trait("Size", "long")]
public class ReadingNotices
{
    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly ConsultationId consultationId = new("con-bbbbbbbbbbbb");
    private static readonly ActivityId activity = new("act-bbbbbbbb");
    private static readonly OrganisationId sagatun = Arranging.Sagatun;
    private static readonly OrganisationId kbt = Arranging.Kbt;

    [Theory, OnDatabases]
    public async Task notices_are_listed_in_chronological_order_across_pages(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var silo = await SiloHost.Start(database);
        await Happens(silo.Grains);

        var all = await Notices(silo, kbt, null, 100);
        Assert.Equal(
            ["activity.invited", "response.begun", "activity.confirmed", "response.abandoned", "activity.reshaped"],
            all.Select(it => it.Type)
        );
        Assert.All(all, notice =>
            Assert.Equal(
                notice.Type[0] == 'a' ? (null, activity) : ((ConsultationId?)consultationId, (ActivityId?)null),
                (notice.Consultation, notice.Activity)
            )
        );
        Assert.Equal(all.Select(it => it.Seq).Order(), all.Select(it => it.Seq));
        Assert.Equal(
            ["response.begun", "activity.accepted", "activity.confirmed", "response.abandoned", "activity.reshaped"],
            (await Notices(silo, sagatun, null, 100)).Select(it => it.Type)
        );

        List<CentreNotice> pages = [];
        for (
            NoticeCursor? after = null;
            await Notices(silo, kbt, after, 2) is { IsEmpty: false } page;
            after = new(page[^1].Seq, page[^1].Type)
        )
        {
            pages.AddRange(page);
        }

        Assert.Equal(all.Select(it => (it.Seq, it.Type)), pages.Select(it => (it.Seq, it.Type)));
    }

    [Fact]
    public async Task only_the_centres_own_staff_can_read_its_notices()
    {
        await using var database = await Databases.CreateWithSchema(DatabaseKind.Sqlite);
        await using var silo = await SiloHost.Start(database);
        await Happens(silo.Grains);
        Assert.Equal(
            "notice.not_your_centre",
            (await silo.Grains.CentreQueries.ListNotices(Arranging.Editor(sagatun), kbt, null, 100, none)).Refusal?.Code
        );
        Assert.Equal(
            "notice.not_your_centre",
            (await silo.Grains.CentreQueries.ListNotices(Caller.Public, kbt, null, 100, none)).Refusal?.Code
        );
        Assert.NotEmpty(
            (await silo.Grains.CentreQueries.ListNotices(Arranging.Reader(kbt), kbt, null, 100, none)).Value
        );
    }

    private static async Task<ImmutableArray<CentreNotice>> Notices(
        SiloHost silo,
        OrganisationId organisation,
        NoticeCursor? after,
        int limit
    ) =>
        (
            await silo.Grains.CentreQueries.ListNotices(
                Arranging.Editor(organisation),
                organisation,
                after,
                limit,
                none
            )
        ).Value;

    /// <summary>Sagatun and kbt arrange something, and answer a hearing meanwhile.</summary>
    private static async Task Happens(IGrainFactory grains)
    {
        foreach (var centre in new[] { sagatun, kbt })
        {
            await grains
                .Centre(centre)
                .SaveProfile(
                    new(Caller.System, $"centre-{centre}", ""),
                    new(CentreKind.Regional, $"Senteret {centre}", null, null, null, null, [], [], null),
                    none
                )
                .Succeeds();
        }

        var (now, activityGrain, answer) = (
            TestClock.Now,
            grains.Activity(activity),
            grains.Consultation(consultationId)
        );
        ActivityTime time = new(new(now.AddDays(100), null), new(now.AddDays(100).AddHours(7), null), null);
        await answer
            .Create(
                Does(sagatun),
                new(
                    sagatun,
                    new("NOU 2026: 1", "Departementet", null, [], []),
                    new(now.AddDays(200), null),
                    PlanRule.Usual
                ),
                none
            )
            .Succeeds();
        await answer.Open(Does(sagatun), none).Succeeds();
        await activityGrain
            .Propose(Does(sagatun), Arranging.Conference with { Organisers = [kbt], Time = time }, none)
            .Succeeds();
        NewResponse response = new(
            sagatun,
            [kbt],
            "nb",
            new(2, [], IfMissed.DoNotSubmit),
            false,
            [new("En", "Vi støtter forslaget.", null)]
        );
        await answer.BeginResponse(Does(sagatun), response, none).Succeeds();
        await activityGrain.AnswerInvitation(Does(kbt), kbt, accepts: true, none).Succeeds();
        await activityGrain.ConfirmAndPublish(Does(sagatun), new ActivityConfirmation(BasedOn: null), none).Succeeds();
        await answer.AbandonResponse(Does(sagatun), "For sent", none).Succeeds();
        await activityGrain
            .ChangeFormatScheduleOrCancel(Does(kbt), null, Arranging.To(ActivityShape.Digital), false, none)
            .Succeeds();
    }

    private static Command Does(OrganisationId organisation) =>
        new(Arranging.Editor(organisation), Guid.NewGuid().ToString(), "");
}
