using NetworkBackend.Activities;
using NetworkBackend.Tests.Silo;
using static NetworkBackend.Tests.Activities.Example;
using SiloHost = NetworkBackend.Tests.Silo.SiloHost;

namespace NetworkBackend.Tests.Statistics;

[Trait("Size", "long")]
public class CountingWhatWasHeld
{
    private static readonly CancellationToken none = CancellationToken.None;

    /// <summary>Since what the demo network held.</summary>
    private static readonly AttendanceFilter all = new(new() { From = new(2025, 12, 31, 0, 0, 0, TimeSpan.Zero) });

    [Theory, OnDatabases]
    public async Task a_held_activity_counts_in_the_attendance_statistics_of_each_organiser(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon);
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var activity = silo.Grains.Activity(new("act-aaaaaaaaaaaa"));
        await Open(activity);
        var (one, two) = (
            await Come(activity, 1, AttendanceMode.Physical, 3),
            await Come(activity, 2, AttendanceMode.Digital, 2)
        );
        await Come(activity, 3, AttendanceMode.Physical, 1);
        Assert.Empty(await Counts(silo, all));

        clock.Now = Starts.AddHours(1);
        await activity.RecordAttendance(Does("one"), new AttendanceMark(one), none).Succeeds();
        Assert.Empty(await Counts(silo, all));
        await activity.MarkAsHeld(Does("hold"), new ActivityCompletion(BasedOn: null), none).Succeeds();
        Assert.Equal(
            [(Kbt, 1L, new(4, 2), new(3, 0)), (Sagatun, 1L, new(4, 2), new(3, 0))],
            (await Counts(silo, all)).Select(it => (it.Centre, it.Joint, it.Taken, it.Attended))
        );

        await activity.RecordAttendance(Does("two"), new AttendanceMark(two), none).Succeeds();
        Assert.All(await Counts(silo, all), it =>
            Assert.Equal((1, new PeopleByMode(3, 2)), (it.Activities, it.Attended))
        );
        Assert.Equal(
            [(3, 4), (2, 2)],
            (await activity.Get(Caller.Public, none)).Value!.Pools.Select(it => (it.Attended, it.Taken))
        );
        Assert.All(
            (
                await silo.Grains.ActivityQueries.List(
                    Caller.Public,
                    new(null, null, null, null, null, null),
                    null,
                    9,
                    none
                )
            )[0].Pools,
            it => Assert.NotEqual(0, it.Attended)
        );

        await activity
            .MarkAsHeld(Does("counted"), new ActivityCompletion(BasedOn: null, new(70, null)), none)
            .Succeeds();
        Assert.All(await Counts(silo, all), it => Assert.Equal(new PeopleByMode(70, 2), it.Attended));

        await activity.AnswerInvitation(new(Editor(Kbt), "leave", ""), Kbt, accepts: false, none).Succeeds();
        Assert.Equal([(Kbt, 1L), (Sagatun, 1L)], (await Counts(silo, all)).Select(it => (it.Centre, it.Joint)));
    }

    /// <summary>
    /// The last hour of a year in Norway is in that year, and the year ends an hour before it does in UTC.
    /// </summary>
    [Theory, OnDatabases]
    public async Task attendance_statistics_use_norwegian_calendar_years_and_apply_the_filters(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind, Noon);
        SetClock clock = new(Noon);
        await using var silo = await SiloHost.Start(database, with: clock.Set);
        var newYear = new DateTimeOffset(2025, 12, 31, 23, 0, 0, TimeSpan.Zero);
        await Held(silo, "act-aaaaaaaaaaaa", newYear.AddHours(-1), ActivityKind.Course);
        await Held(silo, "act-bbbbbbbbbbbb", newYear, ActivityKind.Course);
        await Held(silo, "act-cccccccccccc", newYear.AddDays(9), ActivityKind.Debate);

        Assert.Equal(
            [(2025, ActivityKind.Course, 1), (2026, ActivityKind.Course, 1), (2026, ActivityKind.Debate, 1)],
            (await Counts(silo, all)).Select(it => (it.Year, it.Kind, it.Activities))
        );
        Assert.Equal([2025], (await Counts(silo, all with { Year = 2025 })).Select(it => it.Year));
        Assert.Equal(
            [ActivityKind.Debate],
            (await Counts(silo, new(all.Selection with { Kinds = ["debate"] }))).Select(it => it.Kind)
        );
        Assert.Equal(
            [2026],
            (await Counts(silo, new(all.Selection with { From = newYear, To = newYear.AddTicks(10) }))).Select(it =>
                it.Year
            )
        );
        Assert.Empty(await Counts(silo, new(all.Selection with { To = newYear.AddHours(-1) })));
        Assert.Empty(await Counts(silo, new(all.Selection with { Centres = [Kbt] })));
        Assert.Equal(
            3,
            (await Counts(silo, new(all.Selection with { Centres = [Kbt, Sagatun], From = newYear.AddYears(-1) }))).Sum(
                it => it.Activities
            )
        );
        Assert.All(await Counts(silo, all), it => Assert.NotEqual(it.Centre.Value, it.Name));
    }

    private static async Task<IReadOnlyList<AttendanceCount>> Counts(SiloHost silo, AttendanceFilter filter) =>
        await silo.Grains.ActivityQueries.ListAttendanceCounts(filter, none);

    private static async Task Open(IActivityGrain activity)
    {
        NewActivity hybrid = Conference with
        {
            Format = ActivityFormat.Hybrid,
            Organisers = [Kbt, Varres],
            Pools = new(new(250, []), new(100, []), null),
        };
        await activity.Propose(Does("propose"), hybrid, none).Succeeds();
        await activity.AnswerInvitation(new(Editor(Kbt), "accept", ""), Kbt, accepts: true, none).Succeeds();
        await activity.ConfirmAndPublish(Does("confirm"), new ActivityConfirmation(BasedOn: null), none).Succeeds();
        await activity.OpenRegistration(Does("open"), null, none).Succeeds();
    }

    private static async Task Held(SiloHost silo, string id, DateTimeOffset starts, ActivityKind kind)
    {
        var activityGrain = silo.Grains.Activity(new(id));
        NewActivity activity = Conference with
        {
            Profile = Profile with { Kind = kind },
            Time = new(new(starts, null), new(starts.AddHours(2), null), null),
            Organisers = [],
        };
        await activityGrain.Propose(Does($"propose {id}"), activity, none).Succeeds();
        await activityGrain
            .ConfirmAndPublish(Does($"confirm {id}"), new ActivityConfirmation(BasedOn: null), none)
            .Succeeds();
        await activityGrain.MarkAsHeld(Does($"hold {id}"), new ActivityCompletion(BasedOn: null), none).Succeeds();
    }

    private static async Task<RegistrationId> Come(
        IActivityGrain activity,
        int person,
        AttendanceMode mode,
        int party
    ) =>
        (
            await activity.RegisterParticipant(
                new(Person(person), $"come-{person}", ""),
                Activities.Example.SeatRequest(mode, party),
                none
            )
        )
            .Value!
            .Id;

    private static Command Does(string what) => new(Editor(Sagatun), what, "");
}
