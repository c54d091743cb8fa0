using NetworkBackend.Formats.OsloTime;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Ids;
using NetworkBackend.Shared.Deadlines;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>Validates an activity's input and converts its local times to instants.</summary>
internal static class ActivityInputValidation
{
    public static (ActivityFacts? Facts, Refusal? Refusal) ParseFacts(
        ActivityProfile profile,
        ActivityTime time,
        ImmutableArray<ProgrammeSession> programme
    ) => ParseFacts(profile, time, previousTime: null, programme, had: []);

    /// <summary>Like the other overload; fields that are null keep their value.</summary>
    public static (ActivityFacts? Facts, Refusal? Refusal) ParseFacts(
        ActivityProfile profile,
        ActivityTime? time,
        PlannedTime? previousTime,
        ImmutableArray<ProgrammeSession>? programme,
        ImmutableArray<ShownSession> had
    )
    {
        var (times, mistimed) = time is null ? (previousTime, null) : ParseTimes(time);
        var (sessions, misplanned) = programme is { } givenSessions ? ParseSessions(givenSessions) : (had, null);
        var refusal = Check(profile) ?? mistimed ?? misplanned ?? Check(times!, sessions);
        return refusal is null ? (new(profile, times!, sessions), null) : (null, refusal);
    }

    public static (PlannedTime? Times, Refusal? Refusal) ParseTimes(ActivityTime time)
    {
        if (time is { Starts: { } starts, Ends: { } ends, Period: null })
        {
            var (from, startRefusal) = Oslo.InstantOrRefusalOf(starts);
            var (to, endRefusal) = Oslo.InstantOrRefusalOf(ends);
            var refusal = startRefusal ?? endRefusal;
            if (refusal is not null)
            {
                return (null, refusal);
            }

            return to <= from ? (null, ActivityRefusals.EndsBefore) : (new(from, to, Period: null), null);
        }

        if (time is not { Starts: null, Ends: null, Period: { } period })
        {
            return (null, ActivityRefusals.NoTime);
        }

        return Period.TryParse(period, out _)
            ? (new(Starts: null, Ends: null, period), null)
            : (null, ActivityRefusals.NotAPeriod);
    }

    public static (PlannedSeats? Seats, Refusal? Refusal) ParseSeats(SeatPlan plan)
    {
        var (until, refusal) = plan.SharesUntil is { } moment ? Oslo.InstantOrRefusalOf(moment) : (null, null);
        return refusal is null ? (new(plan.Physical, plan.Digital, until), null) : (null, refusal);
    }

    /// <summary>
    /// The planned seats after a change. A mode that it does not name keeps its seats, and so do shares in
    /// <paramref name="keptModes"/>.
    /// </summary>
    public static (PlannedSeats? Seats, Refusal? Refusal) ParseSeats(
        SeatPlan plan,
        PlannedSeats current,
        ImmutableArray<AttendanceMode> keptModes
    )
    {
        var (seats, refusal) = ParseSeats(plan);
        if (seats is null)
        {
            return (null, refusal);
        }

        var isPartial =
            (plan.Physical is null && current.Physical is not null)
            || (plan.Digital is null && current.Digital is not null);
        var physical = PoolOf(plan.Physical, current.Physical, AttendanceMode.Physical);
        var digital = PoolOf(plan.Digital, current.Digital, AttendanceMode.Digital);
        var hasShares = physical is { Shares.IsEmpty: false } || digital is { Shares.IsEmpty: false };
        var keepsReleaseTime = isPartial || hasShares || !keptModes.IsDefaultOrEmpty;
        var sharesUntil = seats.SharesUntil ?? (keepsReleaseTime ? current.SharesUntil : null);
        return (new(physical, digital, sharesUntil), null);

        PoolPlan? PoolOf(PoolPlan? sentPlan, PoolPlan? storedPlan, AttendanceMode mode)
        {
            if (sentPlan is null)
            {
                return storedPlan;
            }

            return storedPlan is not null && keptModes.Contains(mode)
                ? sentPlan with
                {
                    Shares = storedPlan.Shares,
                }
                : sentPlan;
        }
    }

    /// <summary>
    /// The link of the online meeting: the given value, null for an empty string, or the previous value if none is
    /// given.
    /// </summary>
    public static (string? Meeting, Refusal? Refusal) ParseMeetingLink(string? given, string? was) =>
        given switch
        {
            null => (was, null),
            "" => (null, null),
            _ when HttpUrl.IsValid(given) => (given, null),
            _ => (was, ActivityRefusals.NotAnAddress),
        };

    public static Refusal? Check(ActivityProfile profile) =>
        profile switch
        {
            _ when !OneLine.IsValid(profile.Title) => ActivityRefusals.NotOneLine,
            { Place: { } place } when !OneLine.IsValid(place) => ActivityRefusals.NotOneLine,
            _ when !Activity.SupportedLanguages.Contains(profile.Language) => ActivityRefusals.UnknownLanguage,
            { Series: { } series } when !IdShape.IsSlug(series) => ActivityRefusals.NotASeries,
            { Url: { } url } when !HttpUrl.IsValid(url) => ActivityRefusals.NotAnAddress,
            { SignUpUrl: { } url } when !HttpUrl.IsValid(url) => ActivityRefusals.NotASignUpAddress,
            { Price: { } price } when !OneLine.IsValid(price) => ActivityRefusals.NotOneLine,
            _ when profile.Topics.Any(it => !RecoveryTopic.Keys.Contains(it)) => ActivityRefusals.UnknownTopic,
            _ => null,
        };

    /// <summary>Checks that exactly the modes of the format have seats, and that the shares are possible.</summary>
    public static Refusal? Check(
        PlannedSeats seats,
        ActivityFormat format,
        ImmutableArray<OrganisationId> organisers,
        PlannedTime times
    )
    {
        var plannedModes = (Physical: seats.Physical is not null, Digital: seats.Digital is not null);
        var modesOfFormat = (Physical: format != ActivityFormat.Digital, Digital: format != ActivityFormat.Physical);
        if (plannedModes != modesOfFormat)
        {
            return ActivityRefusals.PoolsDoNotFit;
        }

        PoolPlan[] pools = [.. new[] { seats.Physical, seats.Digital }.OfType<PoolPlan>()];
        if (pools.Any(it => it.Capacity < 1))
        {
            return ActivityRefusals.NoSeats;
        }

        if (pools.Any(it => !HasValidShares(it, organisers)))
        {
            return ActivityRefusals.InvalidShares;
        }

        var hasShares = pools.Any(it => !it.Shares.IsEmpty);
        var sharesLastUntilStart = seats.SharesUntil is null || seats.SharesUntil >= times.Starts;
        return hasShares && sharesLastUntilStart ? ActivityRefusals.SharesWithoutDate : null;
    }

    public static Refusal? Check(SeatRules rules)
    {
        var isInRange =
            rules?.LargestParty is >= 1 and <= 100
            && rules.OfferHours is >= 0 and <= 720
            && rules.MostPasses is >= 0 and <= 100
            && rules.ChoiceDays is >= 1 and <= 60
            && rules.RetentionDays is >= 0 and <= 730;
        return isInRange ? null : ActivityRefusals.RulesOutOfReach;
    }

    /// <summary>Checks that a text is a single line, if there is one.</summary>
    public static Refusal? CheckSingleLine(string? text) =>
        text is null || OneLine.IsValid(text) ? null : ActivityRefusals.NotOneLine;

    /// <summary>
    /// Checks that a certificate needs no more days than there are. While the dates are not known, any number is
    /// possible.
    /// </summary>
    public static Refusal? Check(int? certificateAfter, ActivityFacts facts) =>
        certificateAfter switch
        {
            null => null,
            < 1 => ActivityRefusals.MoreDaysThanThereAre,
            _ when facts.Times.Starts is null => null,
            _ when certificateAfter <= Math.Max(1, PlannedDays.Of(facts.Times, facts.Programme).Length) => null,
            _ => ActivityRefusals.MoreDaysThanThereAre,
        };

    /// <summary>Checks that each session lies within the activity's time.</summary>
    public static Refusal? Check(PlannedTime times, ImmutableArray<ShownSession> sessions)
    {
        if (sessions.IsEmpty)
        {
            return null;
        }

        if (times is not { Starts: { } starts, Ends: { } ends })
        {
            return ActivityRefusals.NeedsTimes;
        }

        if (sessions.Any(it => it.Ends < it.Starts))
        {
            return ActivityRefusals.EndsBefore;
        }

        return sessions.Any(it => it.Starts < starts || it.Ends > ends) ? ActivityRefusals.OutsideOfIt : null;
    }

    private static bool HasValidShares(PoolPlan pool, ImmutableArray<OrganisationId> organisers) =>
        pool.Shares.IsEmpty
        || (
            pool.Capacity is { } capacity
            && pool.Shares.Sum(it => (long)it.Seats) <= capacity
            && pool.Shares.All(it => it.Seats >= 1 && organisers.Contains(it.Centre))
            && !HasDuplicateShare(pool)
        );

    public static bool HasDuplicateShare(PoolPlan? pool) =>
        pool is not null && pool.Shares.DistinctBy(it => it.Centre).Count() < pool.Shares.Length;

    public static (ImmutableArray<ShownSession> Sessions, Refusal? Refusal) ParseSessions(
        ImmutableArray<ProgrammeSession> programme
    )
    {
        var sessions = ImmutableArray.CreateBuilder<ShownSession>();
        foreach (var session in programme)
        {
            var (from, startRefusal) = Oslo.InstantOrRefusalOf(session.Starts);
            var (to, endRefusal) = Oslo.InstantOrRefusalOf(session.Ends);
            string?[] lines =
            [
                session.Title,
                session.Track,
                session.Room,
                .. session.Speakers.Select(speaker => speaker.Role),
            ];
            var refusal = startRefusal ?? endRefusal;
            if (refusal is not null)
            {
                return ([], refusal);
            }

            if (to < from)
            {
                return ([], ActivityRefusals.EndsBefore);
            }

            if (lines.Any(line => line is not null && !OneLine.IsValid(line)))
            {
                return ([], ActivityRefusals.NotOneLine);
            }

            sessions.Add(new(from!.Value, to!.Value, session.Title, session.Track, session.Room, session.Speakers));
        }

        return ([.. sessions.OrderBy(it => it.Starts).ThenBy(it => it.Track, StringComparer.Ordinal)], null);
    }
}
