using NetworkBackend.Activities;
using NetworkBackend.Notifications;
using NetworkBackend.Web.SignUps;

namespace NetworkBackend.Tests.Desk;

public class OpeningAPrivateLinkAfterwards
{
    private static readonly DateTimeOffset ends = new(2027, 1, 12, 19, 0, 0, TimeSpan.Zero);

    private static OwnRegistrationModel Page(ActivityState activity, RegistrationState registration) =>
        new(
            new(
                new("act-1"),
                1,
                activity,
                new("sagatun"),
                new(
                    ActivityKind.Gathering,
                    "Kaffe",
                    "nb",
                    null,
                    null,
                    null,
                    null,
                    null,
                    FundingStatus.NotNeeded,
                    [],
                    []
                ),
                ActivityFormat.Physical,
                ends.AddHours(-2),
                ends,
                null,
                [],
                [],
                [],
                SeatRules.Usual,
                null,
                default,
                default,
                0,
                default,
                false
            ),
            new(
                new("reg-1"),
                1,
                registration,
                AttendanceMode.Physical,
                1,
                null,
                null,
                null,
                null,
                SeatCause.Free,
                null,
                null
            ),
            "code",
            HasOpenEvaluation: true,
            HasMinutes: false,
            MailTrouble.None
        );

    [Theory]
    [InlineData(RegistrationState.Attended, true)]
    [InlineData(RegistrationState.Registered, true)]
    [InlineData(RegistrationState.Waitlisted, false)]
    [InlineData(RegistrationState.Cancelled, false)]
    public void only_participants_with_a_seat_are_asked_for_feedback(RegistrationState registration, bool isAsked) =>
        Assert.Equal(isAsked, Page(ActivityState.Held, registration).CanEvaluate);

    [Theory]
    [InlineData(ActivityState.Full, RegistrationState.Waitlisted, -1, false)]
    [InlineData(ActivityState.Full, RegistrationState.Waitlisted, 0, true)]
    [InlineData(ActivityState.Held, RegistrationState.Registered, -1, true)]
    [InlineData(ActivityState.Held, RegistrationState.Attended, 1, false)]
    [InlineData(ActivityState.Postponed, RegistrationState.Registered, 1, false)]
    public void a_person_who_did_not_attend_is_shown_that_the_activity_is_over(
        ActivityState activity,
        RegistrationState registration,
        int hoursAfter,
        bool isOver
    ) => Assert.Equal(isOver, Page(activity, registration).IsOverWithoutAttendance(ends.AddHours(hoursAfter)));
}
