using NetworkBackend.Activities;
using NetworkBackend.Shared.Removals;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Weekly;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Restores;

public class DecidingAfterAnOutage
{
    private static readonly DateOnly today = new(2026, 11, 3);

    [Theory]
    [InlineData("Kaffe te og vafler", "Kaffe, te og vafler!", false)]
    [InlineData("Bruk døra.", "Velkommen! Bruk **døra**.", false)]
    [InlineData("Te og kaffe", "Kaffe og te", false)]
    [InlineData("Ring Kari", "Ring oss", true)]
    [InlineData("Ring Ann", "Ring Anne", true)]
    [InlineData("Ring 99887766", "Ring 99887767", true)]
    [InlineData("Kari leder, Kari er syk", "Kari leder, en er syk", true)]
    [InlineData("[Oss](https://example.org/kari)", "[Oss](https://example.org/)", true)]
    public void a_field_is_logged_as_a_removal_only_if_a_word_was_removed(string before, string after, bool isLogged) =>
        Assert.Equal(isLogged, FieldText.FieldsWithRemovedWords([new("body", before)], [new("body", after)]).Any());

    [Fact]
    public void a_restore_cancels_one_time_of_a_day_again_and_leaves_the_other()
    {
        WeeklyTime morning = new([today.DayOfWeek], new(10, 0), new(12, 0));
        WeeklyTime evening = new([today.DayOfWeek], new(18, 0), new(20, 0));
        WeeklyTimes backup = new([morning, evening], Exceptions: []);
        DateTimeOffset starts = new(today, morning.Starts, TimeSpan.FromHours(1));
        var cancelled = backup.WithTimeCancelled(today, starts, isCancelled: true, "Sykdom");

        var step = Assert.Single(CancelledTimeRemovals.RemovalsBetween(backup, cancelled, today));
        var restored = CancelledTimeRemovals.WithTimeCancelledAgain(backup, Removal.Parse(step.ErasureLogKey), today);

        Assert.Equal([true, false], restored.ListedTimesOn(restored.ScheduleOn(today)).Select(it => it.IsCancelled));
        Assert.True(Assert.Single(CancelledTimeRemovals.RemovalsBetween(cancelled, backup, today)).IsReversed);
    }

    [Fact]
    public void a_restore_repeats_added_closed_days_and_keeps_the_reason_of_earlier_ones()
    {
        var backup = WeeklyTimes.None.With(new(today, today.AddDays(1), [], Reason: "Vannskade"));
        var longer = WeeklyTimes
            .None.With(new(today, today.AddDays(4), []))
            .With(new(today.AddDays(3), null, [], AsUsual: true));

        var steps = ClosedDayRemovals.RemovalsBetween(backup, longer, today).Where(it => !it.IsReversed);
        var restored = steps.Aggregate(backup, (week, step) =>
            ClosedDayRemovals.WithDaysClosedAgain(week, Removal.Parse(step.ErasureLogKey), today)
        );

        Assert.Equal(
            [(3, "Vannskade"), (5, null), (7, null)],
            restored.Exceptions.Select(it => (it.Date.Day, it.Reason))
        );
    }

    [Fact]
    public void a_truncated_line_in_the_removal_log_is_ignored()
    {
        LoggedRemoval whole = new(
            7,
            "person/p:per-1",
            new Removal("sign-in-unlinked", "vår id").ErasureLogKey,
            IsReversed: false
        );

        Assert.Equal(whole, LoggedRemoval.Parse(whole.LogLine));
        Assert.All(Enumerable.Range(0, whole.LogLine.Length), length =>
            Assert.Null(LoggedRemoval.Parse(whole.LogLine[..length]))
        );
    }

    [Fact]
    public void only_a_seat_offer_that_expired_in_the_downtime_is_renewed_and_never_beyond_the_start()
    {
        var offered = OpenWith(new(new(1, []), null, null))
            .RegisterEach([1, 2])
            .After(it => it.Bookings.CancelRegistration(Id(1), isOwn: true, Noon));
        var late = Starts.AddHours(-1);

        Assert.Equal(
            Starts,
            offered.After(it => it.AnswerDeadlines.RestartAnswerDeadlines(late, [], late)).Of(2).OfferUntil
        );
        Assert.Empty(offered.AnswerDeadlines.RestartAnswerDeadlines(resumed: Noon, [], late).Events);
        Assert.Empty(offered.AnswerDeadlines.RestartAnswerDeadlines(Starts, [], Starts).Events);
    }

    [Fact]
    public void a_deadline_to_choose_that_passed_in_the_downtime_is_renewed()
    {
        var asked = Opened.RegisterEach(1).Reshaped(To(ActivityShape.Digital) with { Unanswered = Unanswered.Release });
        var resumed = asked.Of(1).ChooseUntil!.Value.AddDays(1);

        Assert.True(
            asked
                .After(it => it.AnswerDeadlines.RestartAnswerDeadlines(resumed, [], resumed))
                .After(it => it.ApplyDueChanges(resumed))
                .Of(1)
                .IsNeitherCancelledNorAttended
        );
    }

    [Theory]
    [InlineData("ERROR", "23505", true)]
    [InlineData("FATAL", "25P03", true)]
    [InlineData("ERROR", "08P01", false)]
    [InlineData("FATAL", "XX000", false)]
    public void only_known_postgres_error_codes_prove_a_rollback(string severity, string code, bool isRolledBack) =>
        Assert.Equal(isRolledBack, PostgresSession.ProvesRollback(new("message", severity, severity, code)));
}
