using NetworkBackend.Activities;
using NetworkBackend.Minutes;
using static NetworkBackend.Tests.Minutes.Example;
using Held = NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Minutes;

public class AgreeingToMinutes
{
    private static readonly string hash = WithMinutes.Minutes!.Hash;
    private static readonly ActivityAccess afterReport = Participant with { State = ActivityState.Reported };

    [Fact]
    public void a_participant_cannot_agree_before_the_report() =>
        Assert.Equal("proceedings.not_found", OutcomeCode(WithMinutes.AgreeToMinutes(Kari, Participant, hash)));

    [Fact]
    public void only_participants_can_agree_to_the_minutes()
    {
        Assert.Equal("yes", OutcomeCode(WithMinutes.AgreeToMinutes(Kari, afterReport, hash)));
        Assert.Equal("proceedings.not_found", OutcomeCode(WithMinutes.AgreeToMinutes(Kari, Outsider, hash)));
        Assert.Equal(
            "minutes.not_participant",
            OutcomeCode(WithMinutes.AgreeToMinutes(Kari, Outsider with { State = ActivityState.Reported }, hash))
        );
        Assert.Equal("minutes.not_participant", OutcomeCode(WithMinutes.AgreeToMinutes(Kari, Organiser, hash)));
        Assert.Equal(
            "registration.person_required",
            OutcomeCode(WithMinutes.AgreeToMinutes(Held.Editor(Held.Sagatun), Organiser, hash))
        );
    }

    [Fact]
    public void agreeing_before_the_activity_is_held_is_refused() =>
        Assert.Equal(
            "minutes.not_held",
            OutcomeCode(
                WithMinutes.AgreeToMinutes(Kari, Organiser with { State = ActivityState.Full, Seat = Held.Id(1) }, hash)
            )
        );

    [Fact]
    public void agreeing_when_there_are_no_minutes_is_not_found() =>
        Assert.Equal(
            "proceedings.not_found",
            OutcomeCode(ActivityMinutes.None.AgreeToMinutes(Kari, afterReport, hash))
        );

    [Fact]
    public void agreeing_needs_the_hash_of_the_current_minutes()
    {
        var revised = WithMinutes.After(it =>
            it.WritePart(Organiser, 1, Text(PartId.Minutes, "Referat", "Nesten alle var der."))
        );
        Assert.Equal("minutes.changed", OutcomeCode(revised.AgreeToMinutes(Kari, afterReport, hash)));
        Assert.Equal(
            "yes",
            OutcomeCode(revised.AgreeToMinutes(Kari, afterReport, revised.Minutes!.Hash.ToUpperInvariant()))
        );
    }

    [Fact]
    public void agreeing_twice_changes_nothing() =>
        Assert.Equal("so", OutcomeCode(Agreed(WithMinutes, 1).AgreeToMinutes(Kari, afterReport, hash)));

    [Fact]
    public void agreements_lapse_when_the_minutes_change_and_can_be_given_again()
    {
        var three = Agreed(WithMinutes, 1, 2, 3);
        Assert.Equal(3, three.Agreed);
        var revised = three.After(it =>
            it.WritePart(Organiser, 1, Text(PartId.Minutes, "Referat", "Nesten alle var der."))
        );
        Assert.Equal((0, 3), (revised.Agreed, revised.Agreements.Count));
        Assert.Equal(1, Agreed(revised, 2).Agreed);
    }

    /// <summary>
    /// Many agree and the minutes change, at random; who agrees to what is now there, is counted by hand.
    /// </summary>
    [Fact]
    public void the_agreement_count_stays_right_through_random_edits_and_a_snapshot()
    {
        Random random = new(20261123);
        var proceedings = WithMinutes;
        Dictionary<int, string> last = [];
        for (var i = 0; i < 2000; i++)
        {
            var who = random.Next(1, 30);
            if (random.Next(12) == 0)
            {
                proceedings = proceedings.After(state =>
                    state.WritePart(
                        Organiser,
                        state.Minutes!.Version,
                        Text(PartId.Minutes, "Referat", $"{random.Next(4)}")
                    )
                );
            }
            else
            {
                proceedings = Agreed(proceedings, who);
                last[who] = $"{proceedings.Minutes!.Version}";
            }

            Assert.Equal(last.Count(one => one.Value == $"{proceedings.Minutes!.Version}"), proceedings.Agreed);
            Assert.Equal(last.Count, proceedings.Agreements.Count);
        }

        var woken = JournalJson.Read<ActivityMinutes>(JournalJson.Write(proceedings));
        Assert.Equal(JournalJson.Write(proceedings), JournalJson.Write(woken));
        Assert.Equal(proceedings.Agreed, woken.Agreed);
    }

    private static ActivityMinutes Agreed(ActivityMinutes proceedings, params int[] numbers) =>
        numbers.Aggregate(proceedings, (state, number) =>
            state.After(one =>
                one.AgreeToMinutes(Held.Person(number), afterReport with { Seat = Held.Id(number) }, one.Minutes!.Hash)
            )
        );
}
