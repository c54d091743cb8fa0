using NetworkBackend.Activities;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Tests.Faults;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// The same random commands in two worlds. In one, some sign-ups repeat the first; in the other they are newcomers. Outsiders see the same in both, until
/// somebody gets a seat that a repeat only seems to have.
/// </summary>
public class RandomRepeats
{
    private const int Steps = 40;

    [Fact]
    public void look_like_newcomers_until_the_last_seat()
    {
        var (stories, compared) = (Trials.Size(200, 3_000, 20_000), 0);
        for (var story = 0; story < stories; story++)
        {
            Random random = new(Trials.Seed + story);
            var rules = SeatRules.Usual with { LargestParty = 3, MostPasses = 20, OfferHours = random.Next(2) * 48 };
            var other = OpenWith(new(new(random.Next(4, 12), []), new(random.Next(3, 6), []), null), ActivityFormat.Hybrid, rules).Come(1);
            var repeated = other;
            for (var step = 0; step < Steps; step++)
            {
                var command = Command(random, other.Seats.All.Count, Noon.AddHours(step * 9));
                var (real, concealed) = (command(other, null), command(repeated, new(Id(1), IsKnownToCaller: false)));
                (other, repeated) = (After(other, real), After(repeated, concealed));
                if (HasGivenLastSeat(repeated, other))
                {
                    break;
                }

                compared += repeated.Seats.RepeatsOf(Id(1)).Any() ? 1 : 0;
                var (expected, seen) = (Seen(other, real), Seen(repeated, concealed));
                Assert.True(expected == seen, $"seed {Trials.Seed + story}, step {step}:\n{expected}\n{seen}");
            }
        }

        Assert.True(compared > stories * 5, $"only {compared} steps had a repeat");
    }

    private static Func<Activity, FirstRegistration?, Decision<ActivityEvent>> Command(Random random, int people, DateTimeOffset now)
    {
        var (who, party, seats) = (Id(random.Next(people) + 1), random.Next(3) == 0 ? random.Next(1, 4) : 1, random.Next(3, 12));
        var mode = random.Next(4) == 0 ? AttendanceMode.Digital : AttendanceMode.Physical;
        return random.Next(12) switch
        {
            < 2 => (it, _) => it.Register(Person(people + 1), Id(people + 1), Come(mode, party), [], now),
            < 5 => (it, first) => it.Register(Person(people + 1), Id(people + 1), Come(mode, party), [], now, first),
            < 7 => (it, _) => it.Cancel(who, true, now),
            7 => (it, _) => it.AcceptOffer(who, now),
            8 => (it, _) => it.Choose(who, mode, now),
            9 => (it, _) => it.Resize(who, party, now),
            10 => (it, _) => it.Due(now),
            _ => (it, _) => it.Reshape(To(ActivityShape.Hybrid, seats), now),
        };
    }

    private static Activity After(Activity it, Decision<ActivityEvent> decision) => decision.Refusal is null ? it.After(decision) : it;

    /// <summary>True if a real person has more than behind newcomers, which takes a pool that is full with the repeats.</summary>
    private static bool HasGivenLastSeat(Activity repeated, Activity other) =>
        Enum.GetValues<AttendanceMode>().Any(mode => repeated.Seats.Apparent(mode)!.IsOverfull)
        || repeated.Seats.All.Values.Any(it => it.HoldsSeats && HasLess(other.Seats.Find(it.Id)!, it));

    /// <summary>A smaller room can take a seat back, and offer it again once a larger party has left.</summary>
    private static bool HasLess(Registration behindNewcomers, Registration behindRepeats) =>
        !behindNewcomers.HasSeats || (behindNewcomers.Cause == SeatCause.Reshaped && behindNewcomers != behindRepeats);

    private static string Seen(Activity it, Decision<ActivityEvent> decision) => string.Join(' ', (object?[])[
        decision.Refusal?.Code, it.State, .. PoolViews.Public(it).Select(pool => (pool.Taken, pool.Offered, pool.Waiting)),
        .. it.Seats.All.Values.Select(who => (who.State, who.Mode, who.Party, who.Cause, it.Seats.PlaceOf(who), who.OfferUntil, who.ChooseUntil))]);
}
