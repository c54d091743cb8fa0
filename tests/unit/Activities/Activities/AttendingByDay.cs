using NetworkBackend.Activities;
using NetworkBackend.Deadlines;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// A course on four evenings from 12 January 2027, the last one until after midnight. A certificate needs three.
/// </summary>
public class AttendingByDay
{
    private static readonly DateTime first = new(2027, 1, 12, 18, 0, 0);
    private static readonly DateOnly[] days = [.. Enumerable.Range(12, 4).Select(day => new DateOnly(2027, 1, day))];

    private static readonly Activity course = Open(
        Conference with
        {
            Time = new(At(0), new(null, new(2027, 1, 16, 1, 0, 0)), null),
            CertificateAfter = 3,
        }
    );

    [Fact]
    public void a_course_has_every_day_from_the_first_to_the_last() =>
        Assert.Equal(days, course.Timeline.DaysIfMultiDay.AsEnumerable());

    [Fact]
    public void a_course_with_sessions_on_several_days_has_only_the_programmes_days()
    {
        var weekly = Open(
            Conference with
            {
                Time = new(At(0), new(null, first.AddDays(21).AddHours(7)), null),
                Programme =
                [
                    .. new[] { 0, 7, 14, 21 }.Select(day => new ProgrammeSession(
                        At(day),
                        new(null, first.AddDays(day).AddHours(7)),
                        "Kveld",
                        null,
                        null,
                        []
                    )),
                ],
            }
        );
        Assert.Equal(
            [days[0], days[0].AddDays(7), days[0].AddDays(14), days[0].AddDays(21)],
            weekly.Timeline.DaysIfMultiDay.AsEnumerable()
        );
    }

    [Theory, InlineData(18, 26), InlineData(9, 16), InlineData(20, 32)]
    public void an_activity_running_past_midnight_counts_as_a_single_day(int from, int to) =>
        Assert.Empty(
            Open(
                Conference with
                {
                    Time = new(new(null, first.Date.AddHours(from)), new(null, first.Date.AddHours(to)), null),
                }
            ).Timeline.DaysIfMultiDay
        );

    [Fact]
    public void a_check_in_without_a_day_counts_for_the_current_course_day()
    {
        var current = course.After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Time(0, -3)));
        Assert.Equal([days[0]], DaysOf(current));
        Assert.Equal("so", OutcomeCode(current.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Time(0, 6.5)))); // half past midnight
        Assert.Equal(
            days[..2],
            DaysOf(current.After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Time(1))))
        );
        Assert.Equal(
            [days[0], days[3]],
            DaysOf(current.After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Time(9))))
        );
    }

    [Fact]
    public void a_certificate_needs_the_minimum_number_of_attended_days()
    {
        var two = course
            .After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Time(0)))
            .After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Time(3), days[1]));
        Assert.Equal(
            ("certificate.too_few_days", "The person was there on 2 of 4 days. The certificate needs 3."),
            (two.Certification.CheckCanCertify(Id(1))?.Code, two.Certification.CheckCanCertify(Id(1))?.Detail)
        );
        Assert.Null(
            two.After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Time(3)))
                .Certification.CheckCanCertify(Id(1))
        );
    }

    [Fact]
    public void undoing_a_check_in_removes_one_day_and_the_last_day_removes_the_attendance()
    {
        var two = course
            .After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Time(0)))
            .After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Time(1)));
        Assert.Equal("so", OutcomeCode(two.Attendance.RevertAttendance(Editor(Sagatun), Id(1), days[3])));
        var one = two.After(it => it.Attendance.RevertAttendance(Editor(Sagatun), Id(1)));
        Assert.Equal([days[0]], DaysOf(one));
        Assert.Equal((1, 1), (two.Seats.Physical!.Attended, one.Seats.Physical!.Attended));
        var none = one.After(it => it.Attendance.RevertAttendance(Editor(Sagatun), Id(1), days[0]));
        Assert.Equal((RegistrationState.Registered, 0), (none.Of(1).State, none.Seats.Physical!.Attended));
        Assert.Empty(DaysOf(none));
    }

    [Fact]
    public void a_check_in_for_a_future_day_or_a_day_outside_the_course_is_refused()
    {
        Assert.Equal(
            "registration.not_a_day",
            OutcomeCode(course.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Time(9), days[3].AddDays(1)))
        );
        Assert.Equal(
            "activity.not_begun",
            OutcomeCode(course.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Time(0), days[1]))
        );
    }

    [Fact]
    public void a_certificate_cannot_require_more_days_than_the_course_has()
    {
        Assert.Equal(
            "certificate.after",
            OutcomeCode(course.Change(new(null, null, null, null, null, null) { CertificateAfter = 5 }))
        );
        Assert.Null(
            course
                .After(it => it.Change(new(null, null, null, null, null, null) { CertificateAfter = 0 }))
                .Certification.DaysRequired
        );
    }

    [Fact]
    public void the_door_shows_and_undoes_only_the_ticks_of_the_current_day()
    {
        var linked = course.After(it => it.CheckIn.CreateCheckInLink(Editor(Sagatun), "one", Noon));
        var cameFirst = Tick(linked, isHere: true, day: 0);
        var cameTwice = Tick(cameFirst, isHere: true, day: 1);

        Assert.Equal(RegistrationState.Attended, cameFirst.CheckIn.StateAtCheckIn(cameFirst.Of(1), Time(0, hours: 7)));
        Assert.Equal(RegistrationState.Registered, cameFirst.CheckIn.StateAtCheckIn(cameFirst.Of(1), Time(1)));
        Assert.Equal(RegistrationState.Attended, cameTwice.CheckIn.StateAtCheckIn(cameTwice.Of(1), Time(1)));
        var undone = Tick(cameTwice, isHere: false, day: 1);
        Assert.Equal([days[0]], DaysOf(Tick(undone, isHere: false, day: 1)));

        static Activity Tick(Activity activity, bool isHere, int day) =>
            activity.After(
                activity.CheckIn.SetAttendanceByCheckInLink(activity.DoorLinkKey!, Id(1), isHere, Time(day))
            );
    }

    private static DateOnly[] DaysOf(Activity activity) => [.. activity.Timeline.DaysAttendedBy(activity.Of(1))];

    private static Activity Open(NewActivity activity) =>
        Propose(activity)
            .After(it => it.ConfirmAndPublish(Editor(Sagatun), null, Noon))
            .After(it => it.OpenRegistration(Editor(Sagatun), null, Noon))
            .RegisterEach([1, 2]);

    private static Moment At(int day) => new(null, first.AddDays(day));

    private static DateTimeOffset Time(int day, double hours = 0) =>
        new(first.AddDays(day).AddHours(hours), TimeSpan.FromHours(1));
}
