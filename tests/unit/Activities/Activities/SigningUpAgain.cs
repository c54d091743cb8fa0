using NetworkBackend.Activities;
using NetworkBackend.Activities.Seating;
using NetworkBackend.Shared.Journals;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>Two seats; number 1 signs up again as number 2.</summary>
public class SigningUpAgain
{
    private static readonly Activity open = OpenWith(new(new(2, []), null, null)).Come(1);

    private static readonly Activity again = open.Again(2);

    [Fact]
    public void counts_in_public_and_keeps_nobody_out()
    {
        Assert.Equal((ActivityState.Full, 2), (again.State, PoolViews.Public(again)[0].Taken));
        Assert.Equal((1, 1), (PoolViews.Exact(again)[0].Taken, PoolViews.Exact(again)[0].Repeated));
        Assert.Equal(RegistrationState.Registered, again.Come(3).Of(3).State);
    }

    [Fact]
    public void gives_the_same_public_numbers_after_somebody_got_the_last_seat()
    {
        var (repeated, other) = (again.Come([3, 4]), open.Come([2, 3, 4]));
        Assert.Equal(PoolViews.Public(other).ToArray(), PoolViews.Public(repeated).ToArray());
        Assert.Equal(other.Seats.PlaceOf(other.Of(4)), repeated.Seats.PlaceOf(repeated.Of(4)));
    }

    [Fact]
    public void is_offered_a_seat_in_its_turn_and_does_not_delay_the_next()
    {
        var freed = open.Come(2).Again(3).Come(4).After(it => it.Cancel(Id(2), true, Noon));
        Assert.Equal((RegistrationState.Offered, RegistrationState.Offered), (freed.Of(3).State, freed.Of(4).State));
        Assert.Equal((1, 1, 1), PoolViews.Public(freed).Select(it => (it.Taken, it.Offered, it.Waiting)).Single());
    }

    [Fact]
    public void goes_on_without_a_seat_after_the_first_registration()
    {
        var left = again.After(it => it.Cancel(Id(1), true, Noon));
        Assert.Equal(again.Of(2), left.Of(2));
        Assert.Equal(2, left.Come([3, 4]).Seats.Physical!.Taken);
        Assert.Equal(RegistrationState.Cancelled, left.After(it => it.CancelWithRepeats(Id(1), Noon)).Of(2).State);
    }

    [Fact]
    public void counts_nowhere_and_ends_with_the_first_if_organisers_made_it()
    {
        var known = open.Again(2, isKnown: true);
        Assert.Equal(1, PoolViews.Public(known)[0].Taken);
        Assert.Equal(RegistrationState.Cancelled, known.After(it => it.Cancel(Id(1), true, Noon)).Of(2).State);
    }

    /// <summary>Whoever knows a name and an address must not be able to take somebody's seat.</summary>
    [Fact]
    public void cannot_end_the_first_registration() => Assert.Equal(RegistrationState.Registered, again.After(it => it.Cancel(Id(2), true, Noon)).Of(1).State);

    [Fact]
    public void is_remembered_in_snapshots() =>
        Assert.Equal(again.Of(2), Assert.Single(JournalJson.Read<Seats>(JournalJson.Write(again.Seats)).RepeatsOf(Id(1))));
}

internal static class Repeating
{
    /// <summary>Number 1 signs up again, as another number.</summary>
    public static Activity Again(this Activity it, int number, bool isKnown = false) =>
        it.After(activity => activity.Register(Person(number), Id(number), Come(), [], Noon, new(Id(1), isKnown)));
}
