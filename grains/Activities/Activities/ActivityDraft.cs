using System.Collections.Immutable;
using NetworkBackend.Ids;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Shared.Calendars;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>Validates an activity's input and converts its local times to instants.</summary>
internal static class ActivityDraft
{
    public static (ActivityFacts? Facts, Refusal? Refusal) FactsOf(
        ActivityProfile profile,
        ActivityTime time,
        ImmutableArray<ProgrammeSession> programme
    ) => FactsOf(profile, time, was: null, programme, had: []);

    /// <summary>Like the other overload; fields that are null keep their value.</summary>
    public static (ActivityFacts? Facts, Refusal? Refusal) FactsOf(
        ActivityProfile profile,
        ActivityTime? time,
        PlannedTime? was,
        ImmutableArray<ProgrammeSession>? programme,
        ImmutableArray<ShownSession> had
    )
    {
        var (times, mistimed) = time is null ? (was, null) : TimesOf(time);
        var (sessions, misplanned) = programme is { } given ? SessionsOf(given) : (had, null);
        var refusal = Check(profile) ?? mistimed ?? misplanned ?? Check(times!, sessions);
        return refusal is null ? (new(profile, times!, sessions), null) : (null, refusal);
    }

    public static (PlannedTime? Times, Refusal? Refusal) TimesOf(ActivityTime time)
    {
        if (time is { Starts: { } starts, Ends: { } ends, Period: null })
        {
            var (from, notFrom) = Oslo.InstantOf(starts);
            var (to, notTo) = Oslo.InstantOf(ends);
            return (notFrom ?? notTo ?? (to <= from ? ActivityRefusals.EndsBefore : null)) is { } refusal
                ? (null, refusal)
                : (new(from, to, null), null);
        }

        return time is not { Starts: null, Ends: null, Period: { } period } ? (null, ActivityRefusals.NoTime)
            : Period.TryParse(period, out _) ? (new(Starts: null, Ends: null, period), null)
            : (null, ActivityRefusals.NotAPeriod);
    }

    public static (PlannedSeats? Seats, Refusal? Refusal) SeatsOf(SeatPlan plan)
    {
        var (until, refusal) = plan.SharesUntil is { } moment ? Oslo.InstantOf(moment) : (null, null);
        return refusal is null ? (new(plan.Physical, plan.Digital, until), null) : (null, refusal);
    }

    /// <summary>The planned seats after a change. A mode that it does not name keeps its seats, and so do shares in <paramref name="kept"/>.</summary>
    public static (PlannedSeats? Seats, Refusal? Refusal) SeatsOf(
        SeatPlan plan,
        PlannedSeats now,
        ImmutableArray<AttendanceMode> kept
    )
    {
        var (seats, refusal) = SeatsOf(plan);
        var isPartial =
            (plan.Physical is null && now.Physical is not null) || (plan.Digital is null && now.Digital is not null);
        return seats is null
            ? (seats, refusal)
            : (
                new(
                    PoolOf(plan.Physical, now.Physical, AttendanceMode.Physical),
                    PoolOf(plan.Digital, now.Digital, AttendanceMode.Digital),
                    seats.SharesUntil ?? (isPartial || !kept.IsDefaultOrEmpty ? now.SharesUntil : null)
                ),
                null
            );

        PoolPlan? PoolOf(PoolPlan? given, PoolPlan? was, AttendanceMode mode) =>
            given is null ? was
            : was is not null && kept.Contains(mode) ? given with { Shares = was.Shares }
            : given;
    }

    /// <summary>The link of the online meeting: the given value, null for an empty string, or the previous value if none is given.</summary>
    public static (string? Meeting, Refusal? Refusal) MeetingOf(string? given, string? was) =>
        given is null ? (was, null)
        : given.Length == 0 ? (null, null)
        : HttpUrl.Is(given) ? (given, null)
        : (was, ActivityRefusals.NotAnAddress);

    public static Refusal? Check(ActivityProfile profile) =>
        profile switch
        {
            _ when !OneLine.Is(profile.Title) => ActivityRefusals.NotOneLine,
            { Place: { } place } when !OneLine.Is(place) => ActivityRefusals.NotOneLine,
            _ when !Activity.Languages.Contains(profile.Language) => ActivityRefusals.UnknownLanguage,
            { Series: { } series } when !IdShape.IsSlug(series) => ActivityRefusals.NotASeries,
            { Url: { } url } when !HttpUrl.Is(url) => ActivityRefusals.NotAnAddress,
            { SignUpUrl: { } url } when !HttpUrl.Is(url) => ActivityRefusals.NotASignUpAddress,
            { Price: { } price } when !OneLine.Is(price) => ActivityRefusals.NotOneLine,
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

        if (pools.Any(it => !AreShares(it, organisers)))
        {
            return ActivityRefusals.InvalidShares;
        }

        var hasShares = pools.Any(it => !it.Shares.IsEmpty);
        var sharesLastUntilStart = seats.SharesUntil is null || seats.SharesUntil >= times.Starts;
        return hasShares && sharesLastUntilStart ? ActivityRefusals.SharesWithoutDate : null;
    }

    public static Refusal? Check(SeatRules rules) =>
        rules
            is {
                LargestParty: >= 1 and <= 100,
                OfferHours: >= 0 and <= 720,
                MostPasses: >= 0 and <= 100,
                ChoiceDays: >= 1 and <= 60,
                RetentionDays: >= 0 and <= 730
            }
            ? null
            : ActivityRefusals.RulesOutOfReach;

    /// <summary>Checks that a text is a single line, if there is one.</summary>
    public static Refusal? CheckLine(string? text) =>
        text is null || OneLine.Is(text) ? null : ActivityRefusals.NotOneLine;

    /// <summary>Checks that a certificate needs no more days than there are. While the dates are not known, any number is possible.</summary>
    public static Refusal? Check(int? certificateAfter, ActivityFacts facts) =>
        certificateAfter is null
        || (
            certificateAfter >= 1
            && (
                facts.Times.Starts is null
                || certificateAfter <= Math.Max(1, PlannedDays.Of(facts.Times, facts.Programme).Length)
            )
        )
            ? null
            : ActivityRefusals.MoreDaysThanThereAre;

    /// <summary>Checks that each session lies within the activity's time.</summary>
    public static Refusal? Check(PlannedTime times, ImmutableArray<ShownSession> sessions) =>
        sessions.IsEmpty ? null
        : times is not { Starts: { } starts, Ends: { } ends } ? ActivityRefusals.NeedsTimes
        : sessions.Any(it => it.Ends < it.Starts) ? ActivityRefusals.EndsBefore
        : sessions.Any(it => it.Starts < starts || it.Ends > ends) ? ActivityRefusals.OutsideOfIt
        : null;

    private static bool AreShares(PoolPlan pool, ImmutableArray<OrganisationId> organisers) =>
        pool.Shares.IsEmpty
        || (
            pool.Capacity is { } capacity
            && pool.Shares.Sum(it => (long)it.Seats) <= capacity
            && pool.Shares.All(it => it.Seats >= 1 && organisers.Contains(it.Centre))
            && !RepeatsACentre(pool)
        );

    public static bool RepeatsACentre(PoolPlan? pool) =>
        pool is not null && pool.Shares.DistinctBy(it => it.Centre).Count() < pool.Shares.Length;

    public static (ImmutableArray<ShownSession> Sessions, Refusal? Refusal) SessionsOf(
        ImmutableArray<ProgrammeSession> programme
    )
    {
        var sessions = ImmutableArray.CreateBuilder<ShownSession>();
        foreach (var session in programme)
        {
            var (from, notFrom) = Oslo.InstantOf(session.Starts);
            var (to, notTo) = Oslo.InstantOf(session.Ends);
            string?[] lines = [session.Title, session.Track, session.Room, .. session.Speakers.Select(who => who.Role)];
            if (
                (
                    notFrom
                    ?? notTo
                    ?? (
                        to < from ? ActivityRefusals.EndsBefore
                        : lines.Any(line => line is not null && !OneLine.Is(line)) ? ActivityRefusals.NotOneLine
                        : null
                    )
                ) is
                { } refusal
            )
            {
                return ([], refusal);
            }

            sessions.Add(new(from!.Value, to!.Value, session.Title, session.Track, session.Room, session.Speakers));
        }

        return ([.. sessions.OrderBy(it => it.Starts).ThenBy(it => it.Track, StringComparer.Ordinal)], null);
    }
}
