using System.Collections.Immutable;

namespace NetworkBackend.Activities.Seating;

/// <summary>The numbers of an activity's seats: exact ones for organisers, and public ones that do not tell whether a sign-up was a repeat.</summary>
internal static class PoolViews
{
    private static readonly AttendanceMode[] modes = [AttendanceMode.Physical, AttendanceMode.Digital];

    public static ImmutableArray<PoolView> Public(Activity of) => [.. ModesOf(of).Select(mode => Public(of, mode))];

    public static ImmutableArray<PoolView> Exact(Activity of) => [.. ModesOf(of).Select(mode => Exact(of, mode))];

    private static IEnumerable<AttendanceMode> ModesOf(Activity of) => modes.Where(mode => of.Seats.Of(mode) is not null);

    /// <summary>Whoever got a seat that a repeat seems to have is counted as waiting, as they would be behind a newcomer.</summary>
    private static PoolView Public(Activity of, AttendanceMode mode)
    {
        var (exact, apparent) = (of.Seats.Of(mode)!, of.Seats.Apparent(mode)!);
        var givenTwice = apparent.GivenTwice(exact);
        var offeredTwice = Math.Min(givenTwice, exact.Offered);
        var takenTwice = Math.Min(givenTwice - offeredTwice, apparent.Taken);
        return View(of, mode, apparent) with
        {
            Taken = apparent.Taken - takenTwice, Offered = apparent.Offered - offeredTwice, Waiting = apparent.Waiting + offeredTwice + takenTwice,
        };
    }

    private static PoolView Exact(Activity of, AttendanceMode mode)
    {
        var exact = of.Seats.Of(mode)!;
        return View(of, mode, exact) with { Repeated = People(of.Seats.Apparent(mode)!) - People(exact) };
    }

    private static int People(Pool pool) => pool.Taken + pool.Offered + pool.Waiting;

    /// <summary>Attendance is the head count, or the recorded attendance if that is higher.</summary>
    private static PoolView View(Activity of, AttendanceMode mode, Pool pool)
    {
        var counted = mode == AttendanceMode.Physical ? of.Counted?.Physical : of.Counted?.Digital;
        return new(
            Mode: mode, Capacity: pool.Plan.Capacity, Taken: pool.Taken, Offered: pool.Offered, Waiting: pool.Waiting, Shares: pool.Plan.Shares,
            Attended: Math.Max(pool.Attended, counted ?? 0), Held: pool.Reserved);
    }
}
