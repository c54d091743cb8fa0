using NetworkBackend.Activities;
using NetworkBackend.Tests.Faults;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// What was written down and read again goes on as if it had never been away: the same random commands come to the same
/// events, for ever.
/// </summary>
public class SnapshotsOfSeats
{
    private const int Steps = 120;

    [Fact, Trait("Size", "rest")]
    public void an_activity_read_from_a_snapshot_handles_random_commands_like_the_original()
    {
        Dictionary<string, int> done = [];
        for (var seed = Trials.Seed; seed < Trials.Seed + Trials.Size(20, 300, 2_000); seed++)
        {
            Random random = new(seed);
            var (activity, now) = (Begin(random), Noon);
            var copy = activity;
            for (var step = 0; step < Steps; step++)
            {
                now += TimeSpan.FromHours(random.Next(12) == 0 ? 60 : random.Next(6));
                var (what, command) = Command(random, activity, step, now);
                var (events, same) = (command(activity), command(copy));
                Assert.True(
                    Text(events) == Text(same),
                    $"seed {seed}, step {step}, {what}: {Text(events)} and {Text(same)}"
                );
                done[what] = done.GetValueOrDefault(what) + events.Events.Length;
                activity = events.Events.Aggregate(activity, (state, change) => state.With(change));
                copy =
                    random.Next(4) == 0
                        ? Again(activity)
                        : same.Events.Aggregate(copy, (state, change) => state.With(change));
                Assert.True(
                    (activity.NextAutomaticChangeAt, activity.State) == (copy.NextAutomaticChangeAt, copy.State),
                    $"seed {seed}, step {step}, {what}: {activity.NextAutomaticChangeAt} {activity.State} and {copy.NextAutomaticChangeAt} {copy.State}"
                );
            }
        }

        Assert.All(new[] { "register", "cancel", "accept", "choose", "clock", "rules", "seats", "shape", "halt" }, it =>
            Assert.True(done.GetValueOrDefault(it) > 0, it)
        );
    }

    [Fact]
    public void a_snapshot_serialises_to_the_same_json_after_a_round_trip()
    {
        var activity = OpenWith(
                new(new(4, [new(Kbt, 1)]), new(2, []), ReleaseOfShares),
                ActivityFormat.Hybrid,
                SeatRules.Usual with
                {
                    MostPasses = 2,
                }
            )
            .RegisterEach(1, party: 2)
            .RegisterEach(2, party: 3)
            .RegisterEach([3, 4, 5])
            .RegisterEach([11, 12, 13], AttendanceMode.Digital)
            .After(current => current.Bookings.CancelRegistration(Id(1), true, Noon));
        Assert.Equal(JournalJson.Write(activity), JournalJson.Write(Again(activity)));
        Assert.NotEmpty(activity.Seats.Physical!.AllPasses);
        Assert.Equal(
            JournalJson.Write(activity.Seats.Physical.AllPasses),
            JournalJson.Write(Again(activity).Seats.Physical!.AllPasses)
        );
    }

    private static Activity Again(Activity activity) => JournalJson.Read<Activity>(JournalJson.Write(activity));

    private static string Text(Decision<ActivityEvent> decision) =>
        decision.Refusal is { } refusal
            ? refusal.Code
            : string.Join(
                '\n',
                decision.Events.Select(it =>
                    $"{EventJson<ActivityEvent>.NameOf(it)} {EventJson<ActivityEvent>.Write(it)}"
                )
            );

    private static Activity Begin(Random random) =>
        OpenWith(
            new(new(random.Next(5, 10), [new(Kbt, 2)]), new(random.Next(3, 6), []), ReleaseOfShares),
            ActivityFormat.Hybrid,
            SeatRules.Usual with
            {
                MostPasses = random.Next(4),
                LargestParty = 4,
                OfferHours = random.Next(3) == 0 ? 0 : 48,
            }
        );

    private static (string What, Func<Activity, Decision<ActivityEvent>> Decide) Command(
        Random random,
        Activity current,
        int step,
        DateTimeOffset now
    )
    {
        var (id, mode) = (
            current.Seats.All.IsEmpty
                ? Id(0)
                : current.Seats.All.Values.ElementAt(random.Next(current.Seats.All.Count)).Id,
            (AttendanceMode)random.Next(2)
        );
        var (party, seats, large) = (
            random.Next(3) == 0 ? random.Next(1, 5) : 1,
            random.Next(3, 10),
            random.Next(1, 5)
        );
        OrganisationId? share = random.Next(4) == 0 ? Kbt : null;
        var offered = current.Seats.All.Values.FirstOrDefault(one => one.State == RegistrationState.Offered)?.Id ?? id;
        return random.Next(24) switch
        {
            < 10 => ("register", activity =>
                activity.SignUps.Register(Person(step, share), Id(step + 1), SeatRequest(mode, party, share), [], now)
            ),
            < 13 => ("cancel", activity => activity.Bookings.CancelRegistration(id, seats > 5, now)),
            < 15 => ("accept", activity => activity.Bookings.AcceptSeatOffer(offered, now)),
            < 18 => ("choose", activity => activity.Bookings.ChooseAttendanceMode(id, mode, now)),
            < 20 => ("clock", activity => activity.ApplyDueChanges(now)),
            20 => ("rules", activity =>
                activity.Change(new(null, null, null, null, null, activity.SeatRules with { MostPasses = large }))
            ),
            21 => ("seats", activity => activity.Change(More(activity))),
            22 => ("halt", activity => activity.Reshape(To(ActivityShape.Postponed), now)),
            _ => ("shape", activity => activity.Reshape(Other(seats, large), now)),
        };
    }

    private static ActivityChange More(Activity activity) =>
        new(
            null,
            null,
            null,
            null,
            new(
                Larger(activity.Seats.Physical?.Plan),
                Larger(activity.Seats.Digital?.Plan),
                activity.SeatsReservedUntil is { } until ? new(until, null) : null
            ),
            null
        );

    private static PoolPlan? Larger(PoolPlan? plan) =>
        plan is { Capacity: { } seats } ? plan with { Capacity = seats + 1 } : plan;

    private static ScheduleChange Other(int seats, int chance)
    {
        var change = chance switch
        {
            1 => To(ActivityShape.Physical, seats),
            2 => To(ActivityShape.Digital, digital: seats),
            _ => To(ActivityShape.Hybrid, seats, seats),
        };
        return (seats % 3 == 0 ? change.At(Starts.AddDays(seats)) : change) with
        {
            Unanswered = seats % 2 == 0 ? Unanswered.Release : Unanswered.Keep,
        };
    }
}
