using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class ChoosingADate
{
    private static readonly Activity offered = Proposed.After(it =>
        it.ReplaceProposedDates(Editor(Sagatun), [In(10), In(20)])
    );

    private static ActivityTime In(int days) =>
        new(new(Starts.AddDays(days), null), new(Ends.AddDays(days), null), null);

    [Fact]
    public void each_candidate_date_lists_the_centres_available_on_the_date()
    {
        var answered = offered
            .After(it => it.RecordSuitableDates(Editor(Kbt), Kbt, [Starts.AddDays(20)]))
            .After(it => it.RecordSuitableDates(Editor(Sagatun), Sagatun, [Starts.AddDays(10), Starts.AddDays(20)]));
        Assert.Equal(
            [
                new(Starts.AddDays(10), Ends.AddDays(10), [Sagatun]),
                new(Starts.AddDays(20), Ends.AddDays(20), [Kbt, Sagatun]),
            ],
            answered.DatePoll.Dates.ToArray()
        );
        Assert.Equal("so", OutcomeCode(answered.RecordSuitableDates(Editor(Kbt), Kbt, [Starts.AddDays(20)])));
        Assert.Equal(
            [Sagatun],
            answered.After(it => it.RecordSuitableDates(Editor(Kbt), Kbt, [])).DatePoll.Dates[1].Suits.ToArray()
        );
    }

    [Fact]
    public void offering_new_dates_keeps_the_answers_for_the_remaining_dates()
    {
        var more = offered
            .After(it => it.RecordSuitableDates(Editor(Kbt), Kbt, [Starts.AddDays(20)]))
            .After(it => it.ReplaceProposedDates(Editor(Sagatun), [In(20), In(30)]));
        Assert.Equal([1, 0], more.DatePoll.Dates.Select(it => it.Suits.Length));
        Assert.Equal("so", OutcomeCode(more.ReplaceProposedDates(Editor(Sagatun), [In(30), In(20)])));
    }

    [Fact]
    public void an_added_date_joins_the_planned_date_and_the_other_candidates_in_order()
    {
        var added = Proposed
            .After(it => it.AddProposedDate(Editor(Sagatun), In(20)))
            .After(it => it.AddProposedDate(Editor(Sagatun), In(10)));
        Assert.Equal([0, 10, 20], added.DatePoll.Dates.Select(it => (it.Starts - Starts).Days));
        Assert.Equal("so", OutcomeCode(added.AddProposedDate(Editor(Sagatun), In(10))));
        Assert.Equal("activity.not_found", OutcomeCode(Activity.None.AddProposedDate(Editor(Sagatun), In(10))));
    }

    [Fact]
    public void choosing_a_date_across_a_daylight_saving_change_keeps_the_programmes_local_times()
    {
        var toWinter = TimeSpan.FromDays(60) + TimeSpan.FromHours(1);
        var planned = Propose(
                Conference with
                {
                    Programme = [new(Time.Starts!, Time.Ends!, "Hele dagen", null, null, [])],
                }
            )
            .After(it =>
                it.AddProposedDate(Editor(Sagatun), new(new(Starts + toWinter, null), new(Ends + toWinter, null), null))
            );

        var chosen = planned.After(it => it.ChooseProposedDate(Editor(Sagatun), Starts + toWinter, Noon));

        Assert.Equal(
            [(Starts + toWinter, Ends + toWinter)],
            chosen.Facts!.Programme.Select(it => (it.Starts, it.Ends))
        );
        Assert.Equal("so", OutcomeCode(chosen.ChooseProposedDate(Editor(Sagatun), Starts + toWinter, Noon)));
        Assert.Equal("activity.no_time", OutcomeCode(planned.ChooseProposedDate(Editor(Sagatun), Noon, Noon)));
        Assert.Equal("activity.not_organiser", OutcomeCode(planned.ChooseProposedDate(Editor(Kbt), Starts, Noon)));
    }

    [Fact]
    public void only_organisers_can_offer_dates_and_only_valid_ones_before_confirmation()
    {
        Assert.Equal("activity.not_organiser", OutcomeCode(Proposed.ReplaceProposedDates(Editor(Kbt), [In(1)])));
        Assert.Equal("activity.not_found", OutcomeCode(offered.RecordSuitableDates(Editor(Bikuben), Bikuben, [])));
        Assert.Equal("organiser.not_your_centre", OutcomeCode(offered.RecordSuitableDates(Editor(Sagatun), Kbt, [])));
        Assert.Equal("activity.time_is_public", OutcomeCode(Confirmed.ReplaceProposedDates(Editor(Sagatun), [In(1)])));
        Assert.Equal(
            "activity.ends_before",
            OutcomeCode(Proposed.ReplaceProposedDates(Editor(Sagatun), [In(1) with { Ends = new(Starts, null) }]))
        );
        Assert.Equal(
            "activity.no_time",
            OutcomeCode(Proposed.ReplaceProposedDates(Editor(Sagatun), [new(null, null, "2027-03")]))
        );
    }
}
