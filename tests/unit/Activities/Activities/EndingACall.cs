using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>Number 1 has no e-mail, and a seat in a course. Days are counted from its first.</summary>
public class EndingACall
{
    private static readonly ScheduleChange same = To(ActivityShape.Physical);
    private static readonly DateOnly first = new(2026, 9, 15);

    private readonly CallLogReader _reader = new();
    private Activity _activity = Activity.None;

    [Theory, InlineData(0), InlineData(7), InlineData(14)]
    public void a_call_about_a_cancelled_day_ends_with_that_day(int day)
    {
        Open(0, 7, 14);

        Reshape(Cancel(day), Noon);

        AssertCallEndsAt(Ends.AddDays(day));
    }

    [Theory, InlineData(7, 9), InlineData(7, 5)]
    public void a_call_about_a_moved_day_ends_with_the_later_of_its_dates(int from, int to)
    {
        Open(0, 7, 14);

        Reshape(same with { Days = [new(first.AddDays(from), new(Starts.AddDays(to), null))] }, Noon);

        AssertCallEndsAt(Ends.AddDays(Math.Max(from, to)));
    }

    [Theory, InlineData(-48), InlineData(-3)]
    public void a_call_about_an_earlier_start_lasts_until_the_old_time_is_over(int hours)
    {
        Open(0);

        Reshape(same.At(Starts.AddHours(hours), Ends.AddHours(hours)), Noon);

        AssertCallEndsAt(Ends);
    }

    [Fact]
    public void a_call_about_a_new_format_lasts_as_long_as_the_course()
    {
        Open(0, 7, 14);

        Reshape(Cancel(0), Noon);
        Reshape(To(ActivityShape.Digital), Noon);

        AssertCallEndsAt(Ends.AddDays(14));
    }

    [Theory, InlineData(null), InlineData(-1), InlineData(30)]
    public void a_call_about_a_postponement_stays_also_after_a_cancellation(int? cancelledOn)
    {
        Open(0);

        Reshape(To(ActivityShape.Postponed), Noon);
        if (cancelledOn is { } day)
        {
            Reshape(To(ActivityShape.Cancelled), Starts.AddDays(day));
        }

        Assert.True(IsCallOpen(Ends.AddDays(60)));
    }

    [Fact]
    public void a_change_that_was_told_does_not_prolong_the_next_call()
    {
        Open(0, 7, 14, 21);
        Reshape(Cancel(14), Noon);
        Record(_activity.CompleteFollowUp(Editor(Sagatun), new(Id(1), FollowUpKind.Change), changesSeen: 1));

        Reshape(Cancel(0), Noon);

        AssertCallEndsAt(Ends);
    }

    [Fact]
    public void a_new_call_leaves_out_one_that_has_ended()
    {
        Open(0, 7, 14, 21);
        Reshape(same with { Days = [new(first, new(Starts.AddHours(1), null))] }, Noon);

        Reshape(Cancel(7), Ends.AddDays(1));

        Assert.Equal([first.AddDays(7)], _reader.ToLog(Ends.AddDays(8)).Changes.Single().Dates.ToArray());
    }

    [Fact]
    public void a_change_of_an_earlier_release_without_dates_lasts_as_long_as_the_course()
    {
        Open(0, 7, 14);

        Record(new ParticipantsNotified([Id(1)], ScheduleAspects.Time, HasReason: false, Noon));

        AssertCallEndsAt(Ends.AddDays(14));
    }

    private static ScheduleChange Cancel(int day) => same with { Days = [new(first.AddDays(day), Starts: null)] };

    private static ProgrammeSession SessionOn(int day) =>
        new(new(Starts.AddDays(day), null), new(Ends.AddDays(day), null), "Kursdag", null, null, []);

    private void Open(params int[] days)
    {
        var course = Conference with
        {
            Time = new(new(Starts, null), new(Ends.AddDays(days[^1]), null), null),
            Programme = days.Length > 1 ? [.. days.Select(SessionOn)] : [],
            Then = ActivityStep.Open,
        };
        Record(_activity.Propose(Editor(Sagatun), course, ActivityContext.Empty, Noon));
        Record(_activity.SignUps.Register(Person(1), Id(1), SeatRequest(), [], Noon));
    }

    private void Reshape(ScheduleChange change, DateTimeOffset now)
    {
        var decision = _activity.Reshape(change, now);
        var isNotified = decision.Refusal is not null || decision.Events.Any(it => it is ParticipantsNotified);
        Record(
            isNotified ? decision : _activity.WithChangeNotifications(decision, Editor(Sagatun), VenueLookup.None, now)
        );
    }

    private void Record(Decision<ActivityEvent> decision)
    {
        Assert.Null(decision.Refusal);
        foreach (var change in decision.Events)
        {
            _activity = _activity.With(change);
            _reader.Apply(change, _activity);
        }
    }

    private bool IsCallOpen(DateTimeOffset now) =>
        !_activity.FilterOpenFollowUps([new(Id(1), FollowUpKind.Change)], _reader.ToLog(now), now).IsEmpty;

    private void AssertCallEndsAt(DateTimeOffset ends)
    {
        Assert.True(IsCallOpen(ends.AddMinutes(-1)));
        Assert.False(IsCallOpen(ends));
    }
}
