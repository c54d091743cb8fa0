using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Deadlines;
using NetworkBackend.Formats.OsloTime;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>"2/10-3/16" is from 2 October 2026 at 10 to the next day at 16. The clocks go back on the 25th.</summary>
public class TimingDaysWithAProgramme
{
    private static readonly Activity conference = Plan("2/9-3/16", "2/9-2/11 2/11-2/15 3/10-3/12 3/12-3/14");

    [Theory]
    [InlineData("2/10-3/16", "2/18-2/20 3/10-3/13", "2/10-2/20 3/10-3/16")]
    [InlineData("2/10-4/16", "3/9-3/12 4/10-4/13", "2/10-3/12 4/10-4/16")]
    [InlineData("5/8-9/16", "5/18-5/20 7/10-7/13", "5/8-5/20 7/10-9/16")]
    [InlineData("2/10-4/16", "3/9-3/12", "2/10-4/16")]
    [InlineData("6/17-13/21", "6/18-6/20 13/18-13/20", "6/17-6/20 13/18-13/21")]
    [InlineData("1/8-20/20", "6/18-6/20 13/18-13/20", "6/18-6/20 13/18-13/20")]
    public void the_days_include_the_activitys_start_and_end_but_no_weeks_without_sessions(
        string time,
        string programme,
        string days
    ) => Assert.Equal(days, DaysOf(Plan(time, programme)));

    [Theory]
    [InlineData(2, "2/8-2/15", "2/8-2/15 3/10-3/16", "2/9-2/11 2/11-2/15 3/10-3/12 3/12-3/14")]
    [InlineData(2, "2/10-2/16", "2/10-2/16 3/10-3/16", "2/10-2/12 2/12-2/16 3/10-3/12 3/12-3/14")]
    [InlineData(2, "2/10-2/14", "2/10-2/14 3/10-3/16", "2/10-2/11 2/11-2/14 3/10-3/12 3/12-3/14")]
    [InlineData(3, "3/9-3/17", "2/9-2/15 3/9-3/17", "2/9-2/11 2/11-2/15 3/9-3/12 3/12-3/14")]
    [InlineData(3, "26/10-26/15", "2/9-2/15 26/10-26/15", "2/9-2/11 2/11-2/15 26/10-26/12 26/12-26/14")]
    [InlineData(2, "4/9-4/15", "3/10-3/16 4/9-4/15", "3/10-3/12 3/12-3/16 4/9-4/11 4/11-4/15")]
    public void a_day_gets_exactly_the_given_hours(int day, string hours, string days, string programme)
    {
        var changed = conference.Reshaped(Move(day, hours));

        Assert.Equal(days, DaysOf(changed));
        Assert.Equal(programme, Text(changed.Facts!.Programme.Select(it => (it.Starts, it.Ends))));
    }

    [Theory, InlineData("2/11-2/15", "activity.session_outside"), InlineData("2/16-2/15", "activity.ends_before")]
    public void hours_without_room_for_a_session_are_refused(string hours, string code) =>
        Assert.Equal(code, OutcomeCode(conference.Reshape(Move(2, hours))));

    [Theory]
    [InlineData("2/11-2/15 3/10-3/12", "2/9-2/15 3/10-3/16")]
    [InlineData("2/8-2/15 3/10-3/12 4/10-4/11", "2/8-2/15 3/10-3/12 4/10-4/11")]
    [InlineData("", "2/9-3/16")]
    public void a_programme_that_cancels_no_day_only_extends_a_conference(string programme, string days)
    {
        var change = ActivityChange.None with { Programme = [.. Sessions(programme)] };

        var saved = conference.EditWithScheduleChange(
            Editor(Sagatun),
            null,
            change,
            To(ActivityShape.Physical),
            "hash",
            ActivityContext.Empty,
            Noon
        );

        Assert.Equal(days, DaysOf(conference.After(saved)));
        Assert.Null(conference.After(saved).CourseHistory);
    }

    [Theory]
    [InlineData("2/9-2/12", "2/9-2/12")]
    [InlineData("2/10-2/11 2/11-2/12", "2/10-2/12")]
    [InlineData("3/10-3/12", "3/10-3/12")]
    [InlineData("3/10-3/12 3/12-3/14", "3/10-3/16")]
    [InlineData("2/9-2/11 2/20-3/1", "2/9-3/1")]
    public void a_programme_that_cancels_a_day_shortens_a_conference(string programme, string days)
    {
        var change = ActivityChange.None with { Programme = [.. Sessions(programme)] };

        var patched = conference.After(
            conference.ChangeFactsSeatsAndRules(Editor(Sagatun), null, change, ActivityContext.Empty, Noon)
        );

        Assert.Equal(days, DaysOf(patched));
        Assert.Equal(days, DaysOf(Saved(programme, To(ActivityShape.Physical))));
    }

    [Theory]
    [InlineData("2/9-2/12", "2/9-2/12", false)]
    [InlineData("2/9-2/12", "2/9-2/12", true)]
    [InlineData("2/9-2/10 2/10-2/11", "2/8-2/12", false)]
    [InlineData("2/9-2/12", "9/9-9/12", false)]
    [InlineData("2/9-2/12 3/10-3/12", "2/9-2/12", true)]
    [InlineData("", "2/9-2/10", true)]
    public void the_remaining_day_gets_the_given_hours(string programme, string hours, bool cancelsSecondDay)
    {
        var shape = Move(2, hours);
        if (cancelsSecondDay)
        {
            shape = shape with { Days = shape.Days.Add(new(new(2026, 10, 3), Starts: null)) };
        }

        Assert.Equal(hours, DaysOf(Saved(programme, shape)));
    }

    private static Activity Saved(string programme, ScheduleChange shape)
    {
        var change = ActivityChange.None with { Programme = [.. Sessions(programme)] };
        return conference.After(
            conference.EditWithScheduleChange(Editor(Sagatun), null, change, shape, "hash", ActivityContext.Empty, Noon)
        );
    }

    private static Activity Plan(string time, string programme) =>
        Propose(
            Conference with
            {
                Time = new(Session(time).Starts, Session(time).Ends, Period: null),
                Programme = [.. Sessions(programme)],
                Then = ActivityStep.Open,
            }
        );

    private static ScheduleChange Move(int day, string hours) =>
        To(ActivityShape.Physical) with
        {
            Days = [new(new(2026, 10, day), Session(hours).Starts) { Ends = Session(hours).Ends }],
        };

    private static IEnumerable<ProgrammeSession> Sessions(string programme) =>
        programme.Split(' ', StringSplitOptions.RemoveEmptyEntries).Select(Session);

    private static ProgrammeSession Session(string hours) =>
        new(At(hours.Split('-')[0]), At(hours.Split('-')[1]), "Økt", Track: null, Room: null, Speakers: []);

    private static Moment At(string time) =>
        new(null, DateTime.ParseExact($"2026/10/{time}", "yyyy/M/d/H", CultureInfo.InvariantCulture));

    private static string DaysOf(Activity activity) =>
        Text(activity.Schedule.MeetingDays.Select(it => (it.Starts, it.Ends)));

    private static string Text(IEnumerable<(DateTimeOffset Starts, DateTimeOffset Ends)> spans) =>
        string.Join(' ', spans.Select(it => $"{Oslo.ToLocalTime(it.Starts):d'/'H}-{Oslo.ToLocalTime(it.Ends):d'/'H}"));
}
