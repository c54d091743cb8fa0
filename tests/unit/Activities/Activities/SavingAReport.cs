using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class SavingAReport
{
    private static readonly ReportStep draft = new(new HeadCount(Physical: null, Digital: null));
    private static readonly ReportStep counted = new(new HeadCount(Physical: 9, Digital: null));

    [Fact]
    public void a_new_count_below_the_ticks_is_refused_but_a_stored_one_does_not_block_the_report()
    {
        ReportStep nobody = new(new HeadCount(Physical: 0, Digital: null));
        var registered = Opened.RegisterEach(1);
        var ticked = registered.After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Ends));
        var tickedLater = registered
            .After(it => it.SaveReport(Editor(Sagatun), nobody, Ends))
            .After(it => it.Attendance.RecordAttendance(Editor(Sagatun), Id(1), Ends));

        Assert.Equal("activity.count_below_ticks", OutcomeCode(ticked.SaveReport(Editor(Sagatun), nobody, Ends)));
        Assert.Equal(
            "yes",
            OutcomeCode(tickedLater.SaveReport(Editor(Sagatun), nobody with { Publishes = true }, Ends))
        );
    }

    [Fact]
    public void a_draft_neither_ends_nor_counts_a_running_activity()
    {
        Assert.Equal("so", OutcomeCode(Opened.SaveReport(Editor(Sagatun), draft, Starts)));
        Assert.Equal("activity.count_needs_end", OutcomeCode(Opened.SaveReport(Editor(Sagatun), counted, Starts)));
    }

    [Fact]
    public void a_draft_after_the_end_marks_the_activity_as_held_and_asks_the_participants()
    {
        var saved = Opened.After(it => it.SaveReport(Editor(Sagatun), counted, Ends));

        Assert.Equal(
            (ActivityState.Held, counted.Counted, true),
            (saved.State, saved.Reporting.HeadCount, saved.Reporting.OpensEvaluation)
        );
    }

    [Fact]
    public void a_corrected_count_opens_no_evaluation()
    {
        var corrected = Opened.Held().After(it => it.SaveReport(Editor(Sagatun), counted, Ends));

        Assert.Equal((counted.Counted, false), (corrected.Reporting.HeadCount, corrected.Reporting.OpensEvaluation));
    }

    [Fact]
    public void publishing_ends_a_running_activity_and_is_idempotent()
    {
        var report = counted with { Publishes = true };
        var published = Opened.After(it => it.SaveReport(Editor(Sagatun), report, Starts));

        Assert.Equal(ActivityState.Reported, published.State);
        Assert.Equal("so", OutcomeCode(published.SaveReport(Editor(Sagatun), report, Starts)));
    }

    [Fact]
    public void a_reader_cannot_save_a_draft() =>
        Assert.NotNull(Opened.SaveReport(Reader(Sagatun), draft, Starts).Refusal);
}
