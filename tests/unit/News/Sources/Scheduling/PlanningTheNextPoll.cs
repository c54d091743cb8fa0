using NetworkBackend.Formats.FeedParsing.Reading;
using NetworkBackend.Sources.Scheduling;

namespace NetworkBackend.Tests.Sources.Scheduling;

public class PlanningTheNextPoll
{
    private static readonly DateTimeOffset now = new(2026, 11, 2, 12, 0, 0, TimeSpan.Zero);
    private static readonly PollContext ordinary = new("src-a", 0, null, null, FeedPollingLimits.None, null);

    [Theory]
    [
        InlineData(null, 54, 60),
        InlineData(1.0, 5, 5),
        InlineData(8.0 * 60, 108, 120),
        InlineData(30.0 * 24 * 60, 1296, 1440)
    ]
    public void a_source_is_polled_four_times_per_usual_publishing_interval(
        double? usualMinutes,
        double from,
        double to
    ) =>
        AssertMinutes(
            ordinary with
            {
                UsualItemInterval = usualMinutes is { } minutes ? TimeSpan.FromMinutes(minutes) : null,
            },
            from,
            to
        );

    [Fact]
    public void polling_respects_the_feeds_ttl_cache_lifetime_and_retry_after()
    {
        AssertMinutes(
            ordinary with
            {
                AllowedPollRhythm = FeedPollingLimits.None with { AtMostEvery = TimeSpan.FromHours(4) },
            },
            216,
            240
        );
        AssertMinutes(ordinary with { FreshFor = TimeSpan.FromHours(2) }, 108, 120);
        AssertMinutes(ordinary with { ConsecutiveFailures = 1, RetryAfter = TimeSpan.FromHours(3) }, 180, 180);
    }

    [Fact]
    public void polling_avoids_the_feeds_skip_hours_unless_all_hours_are_skipped()
    {
        var next = PollSchedule.NextPollTime(
            ordinary with
            {
                AllowedPollRhythm = FeedPollingLimits.None with { SkipHours = [12, 13, 14] },
            },
            now
        );
        Assert.Equal(15, next.Hour);
        AssertMinutes(
            ordinary with
            {
                AllowedPollRhythm = FeedPollingLimits.None with { SkipHours = [.. Enumerable.Range(0, 24)] },
            },
            54,
            60
        );
    }

    [Fact]
    public void the_backoff_after_failures_grows_from_five_minutes_to_a_day()
    {
        TimeSpan[] waits =
        [
            .. Enumerable
                .Range(1, 20)
                .Select(it => PollSchedule.NextPollTime(ordinary with { ConsecutiveFailures = it }, now) - now),
        ];
        Assert.InRange(waits[0], TimeSpan.FromMinutes(5), TimeSpan.FromMinutes(5));
        Assert.All(waits.Zip(waits.Skip(1)), it => Assert.True(it.First <= it.Second));
        Assert.InRange(waits[^1], TimeSpan.FromHours(21), TimeSpan.FromHours(24));
    }

    [Fact]
    public void the_next_poll_stays_within_its_bounds_for_random_input()
    {
        Random random = new(7);
        TimeSpan? Any() =>
            random.Next(4) switch
            {
                0 => null,
                1 => TimeSpan.FromTicks(random.NextInt64(TimeSpan.MinValue.Ticks, TimeSpan.MaxValue.Ticks)),
                2 => TimeSpan.MaxValue,
                _ => TimeSpan.FromMinutes(random.Next(0, 5000)),
            };
        for (var i = 0; i < 20_000; i++)
        {
            FeedPollingLimits limits = new(
                Any(),
                [.. Enumerable.Range(0, 24).Where(_ => random.Next(3) == 0)],
                [.. Enum.GetValues<DayOfWeek>().Where(_ => random.Next(4) == 0)]
            );
            var next = PollSchedule.NextPollTime(
                new($"src-{i}", random.Next(3) == 0 ? random.Next(0, int.MaxValue) : 0, Any(), Any(), limits, Any()),
                now
            );
            Assert.InRange(next, now + PollSchedule.MinInterval, now + PollSchedule.MaxInterval);
        }
    }

    [Fact]
    public void polls_of_sources_registered_together_are_spread_out()
    {
        var first = Enumerable
            .Range(0, 10_000)
            .GroupBy(it => (int)(PollSchedule.FirstPollTime($"src-{it}", now) - now).TotalSeconds)
            .Select(it => it.Count())
            .ToList();
        var next = Enumerable
            .Range(0, 10_000)
            .GroupBy(it =>
                (int)(PollSchedule.NextPollTime(ordinary with { JitterSeed = $"src-{it}" }, now) - now).TotalMinutes
            )
            .Select(it => it.Count())
            .ToList();
        Assert.True(
            first.Count is 60 or 61 && first.Max() < 250,
            $"{first.Count} seconds, at most {first.Max()} in one"
        );
        Assert.True(next.Max() < 2_200, $"at most {next.Max()} in one minute");
    }

    private static void AssertMinutes(PollContext context, double from, double to) =>
        Assert.InRange((PollSchedule.NextPollTime(context, now) - now).TotalMinutes, from, to);
}

public class NoticingSilence
{
    private static readonly DateTimeOffset now = new(2026, 11, 2, 12, 0, 0, TimeSpan.Zero);

    [Fact]
    public void the_usual_interval_is_the_median_and_ignores_bursts()
    {
        DateTimeOffset[] times =
        [
            now,
            now.AddSeconds(1),
            now.AddDays(-2),
            now.AddDays(-4),
            now.AddDays(-6),
            now.AddDays(-6),
            now.AddDays(-200),
        ];
        Assert.Equal(TimeSpan.FromDays(2), PublishingInterval.MedianIntervalBetween(times));
        Assert.Null(PublishingInterval.MedianIntervalBetween(times.Take(2)));
        Assert.Null(PublishingInterval.MedianIntervalBetween([now, now, now]));
    }

    [Theory]
    [
        InlineData(6, 1, false),
        InlineData(8, 1, true),
        InlineData(20, 7, false),
        InlineData(22, 7, true),
        InlineData(400, 366, false)
    ]
    public void a_source_is_silent_after_three_usual_intervals_and_at_least_a_week(int days, int usual, bool silent) =>
        Assert.Equal(silent, PublishingInterval.IsUnusuallySilent(now.AddDays(-days), TimeSpan.FromDays(usual), now));

    [Fact]
    public void july_and_christmas_do_not_count_towards_silence()
    {
        var usual = TimeSpan.FromDays(2);
        Assert.False(
            PublishingInterval.IsUnusuallySilent(
                new(2026, 6, 28, 12, 0, 0, TimeSpan.Zero),
                usual,
                new(2026, 8, 2, 12, 0, 0, TimeSpan.Zero)
            )
        );
        Assert.False(
            PublishingInterval.IsUnusuallySilent(
                new(2026, 12, 20, 12, 0, 0, TimeSpan.Zero),
                usual,
                new(2027, 1, 4, 12, 0, 0, TimeSpan.Zero)
            )
        );
        Assert.True(
            PublishingInterval.IsUnusuallySilent(
                new(2026, 6, 28, 12, 0, 0, TimeSpan.Zero),
                usual,
                new(2026, 8, 15, 12, 0, 0, TimeSpan.Zero)
            )
        );
    }

    [Fact]
    public void a_source_without_a_usual_interval_is_never_silent() =>
        Assert.False(PublishingInterval.IsUnusuallySilent(now.AddYears(-3), null, now));
}
