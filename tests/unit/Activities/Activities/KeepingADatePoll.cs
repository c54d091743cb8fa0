using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class KeepingADatePoll
{
    private static readonly DatePoll poll = new([new(Starts, Ends, [Sagatun, Kbt])]);

    [Fact]
    public void the_same_dates_change_nothing() => Assert.Equal("so", OutcomeCode(poll.Replace([Time, Time])));

    [Fact]
    public void an_answer_about_a_date_that_was_not_proposed_is_ignored()
    {
        var answered = Assert.IsType<DatesAnswered>(poll.Answer(Varres, [Noon, Starts]).Events[0]);

        Assert.Equal([Starts], answered.Suiting.ToArray());
    }

    [Fact]
    public void removing_a_centres_answer_keeps_the_others() =>
        Assert.Equal([Sagatun], poll.WithoutAnswerOf(Kbt).Dates[0].Suits.ToArray());
}
