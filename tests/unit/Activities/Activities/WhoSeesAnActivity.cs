using NetworkBackend.Activities;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class WhoSeesAnActivity
{
    [Fact]
    public void a_draft_is_visible_only_to_organisers_invited_centres_and_operators()
    {
        Assert.All([Reader(Sagatun), Reader(Kbt), Editor(Varres), Caller.System], it =>
            Assert.Null(Proposed.CheckVisible(it))
        );
        Assert.All([Caller.Public, Reader(Bikuben), Editor(Bikuben), Person(1)], it =>
            Assert.Equal("activity.not_found", Proposed.CheckVisible(it)!.Code)
        );
    }

    [Fact]
    public void a_confirmed_activity_stays_public_in_every_later_state() =>
        Assert.All([Confirmed, Opened, Opened.Held(), Opened.Halted(), Opened.Halted(ActivityShape.Cancelled)], it =>
            Assert.Null(it.CheckVisible(Caller.Public))
        );

    [Fact]
    public void a_cancelled_draft_stays_hidden_from_the_public()
    {
        var cancelled = Proposed.Halted(ActivityShape.Cancelled);
        Assert.Equal(ActivityState.Cancelled, cancelled.State);
        Assert.Equal("activity.not_found", cancelled.CheckVisible(Caller.Public)!.Code);
        Assert.Null(cancelled.CheckVisible(Reader(Kbt)));
    }

    /// <summary>Whatever outsiders try with what they may not see, they hear that there is nothing.</summary>
    [Fact]
    public void every_command_by_an_outsider_on_a_draft_gets_not_found() =>
        Assert.All(
            [
                Proposed.Propose(Editor(Bikuben), Conference with { Owner = Bikuben }, ActivityContext.Empty, Noon),
                Proposed.AcceptCoOrganising(Editor(Bikuben), Kbt),
                Proposed.ChangeFactsSeatsAndRules(
                    Editor(Bikuben),
                    7,
                    new(Profile with { Title = "" }, null, null, null, null, null),
                    ActivityContext.Empty,
                    Noon
                ),
                Proposed.DeclineOrWithdraw(Editor(Bikuben), Bikuben),
                Proposed.ConfirmAndPublish(Editor(Bikuben), 7, Noon),
                Proposed.OpenRegistration(Editor(Bikuben), 7, Noon),
                Proposed.RecordAsHeld(Editor(Bikuben), 7, Noon),
                Proposed.MarkAsReported(Editor(Bikuben), 7, Noon),
                Proposed.DecideScheduleChange(
                    Editor(Bikuben),
                    7,
                    To(ActivityShape.Digital) with
                    {
                        Reason = "",
                    },
                    "",
                    Noon
                ),
                Proposed.SignUps.Register(Person(1), Id(1), SeatRequest(party: 99), [], Noon),
                Proposed.Attendance.RecordAttendance(Editor(Bikuben), Id(1), Noon),
            ],
            it => Assert.Equal("activity.not_found", OutcomeCode(it))
        );

    [Fact]
    public void the_public_does_not_see_invited_centres_that_have_not_accepted()
    {
        var shown = ActivityViews.Of(new("act-aaaaaaaaaaaa"), Confirmed, null, Caller.Public);
        Assert.Equal(
            [new(Sagatun, ConsentState.Owner), new(Kbt, ConsentState.Accepted)],
            shown.Organisers.AsEnumerable()
        );
        Assert.Equal(3, ActivityViews.Of(new("act-aaaaaaaaaaaa"), Confirmed, null, Reader(Varres)).Organisers.Length);
    }
}
