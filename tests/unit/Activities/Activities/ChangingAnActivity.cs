using NetworkBackend.Activities;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class ChangingAnActivity
{
    private static readonly ActivityChange nothing = new(null, null, null, null, null, null);
    private static readonly ActivityChange title = nothing with
    {
        Profile = Profile with { Title = "Ingenting uten oss" },
    };
    private static readonly ActivityTime later = new(new(Starts.AddDays(1), null), new(Ends.AddDays(1), null), null);

    [Fact]
    public void only_editors_of_an_organiser_can_change_an_activity()
    {
        Assert.Equal(
            "yes",
            OutcomeCode(Confirmed.ChangeFactsSeatsAndRules(Editor(Kbt), null, title, ActivityContext.Empty, Noon))
        );
        Assert.Equal(
            "role.editor_required",
            OutcomeCode(Confirmed.ChangeFactsSeatsAndRules(Reader(Kbt), null, title, ActivityContext.Empty, Noon))
        );
        Assert.Equal(
            "activity.not_organiser",
            OutcomeCode(Confirmed.ChangeFactsSeatsAndRules(Editor(Varres), null, title, ActivityContext.Empty, Noon))
        );
        Assert.Equal(
            "activity.not_organiser",
            OutcomeCode(Confirmed.ChangeFactsSeatsAndRules(Editor(Bikuben), null, title, ActivityContext.Empty, Noon))
        );
        Assert.Equal(
            "activity.not_found",
            OutcomeCode(Proposed.ChangeFactsSeatsAndRules(Editor(Bikuben), null, title, ActivityContext.Empty, Noon))
        );
    }

    [Fact]
    public void a_change_based_on_a_stale_revision_fails_the_precondition()
    {
        var stale = Confirmed.ChangeFactsSeatsAndRules(
            Editor(Kbt),
            Confirmed.Revision - 1,
            title,
            ActivityContext.Empty,
            Noon
        );
        Assert.Equal("precondition.failed", OutcomeCode(stale));
        Assert.Equal(Confirmed.Revision, stale.Refusal!.CurrentVersion);
        Assert.Equal(
            "yes",
            OutcomeCode(
                Confirmed.ChangeFactsSeatsAndRules(Editor(Kbt), Confirmed.Revision, title, ActivityContext.Empty, Noon)
            )
        );
    }

    [Fact]
    public void a_change_to_the_same_values_records_nothing()
    {
        Assert.Equal("so", OutcomeCode(Opened.After(Opened.Change(title)).Change(title)));
        Assert.Equal(
            "so",
            OutcomeCode(Opened.Change(new(Profile, Time, [], [Kbt, Varres], Conference.Pools, Conference.Rules)))
        );
    }

    [Fact]
    public void registrations_and_cancellations_do_not_raise_the_revision()
    {
        var come = Opened.RegisterEach(1).After(it => it.Bookings.CancelRegistration(Id(1), true, Noon));
        Assert.Equal(Opened.Revision, come.Revision);
        Assert.Equal(Opened.Revision + 1, come.After(come.Change(title)).Revision);
    }

    [Fact]
    public void an_edit_can_change_the_time_only_before_the_activity_is_confirmed()
    {
        var change = nothing with { Time = later };
        Assert.Equal("yes", OutcomeCode(Proposed.Change(change)));
        Assert.Equal("activity.time_is_public", OutcomeCode(Confirmed.Change(change)));
        Assert.Equal("so", OutcomeCode(Confirmed.Change(nothing with { Time = Time })));
    }

    [Fact]
    public void a_past_activity_with_only_a_period_can_be_given_exact_times()
    {
        var past = Propose(Conference with { Time = new(null, null, "2025-09") })
            .After(it => it.ConfirmAndPublish(Editor(Sagatun), null, Noon));
        var known = past.After(
            past.Change(nothing with { Time = new(new(Starts.AddYears(-1), null), new(Ends.AddYears(-1), null), null) })
        );
        Assert.Equal(Starts.AddYears(-1), known.Times.Starts);
        Assert.Equal(past.Sequence + 1, known.Sequence);
    }

    [Fact]
    public void a_programme_session_outside_the_activitys_time_is_refused()
    {
        ProgrammeSession session = new(new(Starts, null), new(Ends, null), "Åpning", null, null, []);
        var planned = Proposed.After(Proposed.Change(nothing with { Programme = [session] }));
        Assert.Equal("activity.session_outside", OutcomeCode(planned.Change(nothing with { Time = later })));
        Assert.Equal("so", OutcomeCode(planned.Change(nothing with { Programme = [session] })));
        Assert.Equal(
            "activity.session_outside",
            OutcomeCode(
                Opened.Change(nothing with { Programme = [session with { Ends = new(Ends.AddMinutes(1), null) }] })
            )
        );
    }

    [Fact]
    public void a_change_is_validated_by_the_same_rules_as_a_proposal()
    {
        Assert.Equal(
            "activity.not_one_line",
            OutcomeCode(Opened.Change(nothing with { Profile = Profile with { Title = "" } }))
        );
        Assert.Equal("activity.owner_invited", OutcomeCode(Opened.Change(nothing with { Organisers = [Sagatun] })));
        Assert.Equal(
            "activity.not_a_centre",
            OutcomeCode(Opened.ChangeFactsSeatsAndRules(Editor(Sagatun), null, title, new([Bikuben], [], true), Noon))
        );
        Assert.Equal("seats.pools", OutcomeCode(Opened.Change(nothing with { Pools = new(null, new(9, []), null) })));
    }

    [Fact]
    public void a_held_activity_cannot_be_changed() =>
        Assert.Equal("activity.is_over", OutcomeCode(Opened.Held().Change(title)));

    [Fact]
    public void a_change_invites_new_organisers_and_reinvites_centres_after_they_declined_or_left()
    {
        var left = Confirmed
            .After(it => it.DeclineOrWithdraw(Editor(Kbt), Kbt))
            .After(it => it.DeclineOrWithdraw(Editor(Varres), Varres));
        var asked = left.After(left.Change(nothing with { Organisers = [Kbt, Varres, Bikuben] }));
        Assert.Equal(
            [new(Kbt, ConsentState.Invited), new(Varres, ConsentState.Invited), new(Bikuben, ConsentState.Invited)],
            asked.CoOrganiserConsents.AsEnumerable()
        );
        Assert.Equal("so", OutcomeCode(asked.Change(nothing with { Organisers = [Kbt, Varres, Bikuben] })));
    }

    /// <summary>Changes of the format say first what happens to whom.</summary>
    [Fact]
    public void capacity_cannot_be_reduced_below_the_seats_already_taken()
    {
        var three = Opened.RegisterEach([1, 2, 3]);
        Assert.Equal("yes", OutcomeCode(three.Change(nothing with { Pools = new(new(3, []), null, null) })));
        Assert.Equal("seats.fewer", OutcomeCode(three.Change(nothing with { Pools = new(new(2, []), null, null) })));
        Assert.Equal(
            "seats.fewer",
            OutcomeCode(three.Change(nothing with { Pools = new(new(3, [new(Kbt, 1)]), null, ReleaseOfShares) }))
        );
    }

    [Fact]
    public void removing_a_centres_reserved_seats_offers_the_seats_to_the_waiting_list()
    {
        var held = OpenWith(new(new(2, [new(Kbt, 1)]), null, ReleaseOfShares)).RegisterEach([1, 2]);
        Assert.Equal(RegistrationState.Waitlisted, held.Of(2).State);
        Assert.Equal(
            RegistrationState.Offered,
            held.After(held.Change(nothing with { Pools = new(new(2, []), null, null) })).Of(2).State
        );
    }

    [Fact]
    public void reserved_seats_of_a_former_organiser_do_not_block_later_changes()
    {
        var left = OpenWith(new(new(9, [new(Kbt, 2), new(Varres, 2)]), null, ReleaseOfShares))
            .After(it => it.DeclineOrWithdraw(Editor(Kbt), Kbt));
        Assert.Equal("yes", OutcomeCode(left.Change(title)));
        Assert.Equal(
            "yes",
            OutcomeCode(
                left.Change(nothing with { Pools = new(new(12, [new(Kbt, 2), new(Varres, 2)]), null, ReleaseOfShares) })
            )
        );
        Assert.Equal("yes", OutcomeCode(left.Reshape(To(ActivityShape.Physical).At(Starts.AddDays(1)))));
    }

    [Fact]
    public void invalid_practical_details_are_refused()
    {
        Assert.Equal("activity.url", OutcomeCode(Opened.Change(nothing with { Meeting = "example.org/rom" })));
        Assert.Equal("activity.not_one_line", OutcomeCode(Opened.Change(nothing with { Welcome = "To\nlinjer" })));
    }

    [Fact]
    public void reserved_seats_cannot_be_released_in_the_hour_skipped_by_daylight_saving()
    {
        SeatPlan seats = new(new(250, []), null, new(null, new DateTime(2026, 3, 29, 2, 30, 0)));
        Assert.Equal("time.skipped_hour", OutcomeCode(Opened.Change(nothing with { Pools = seats })));
    }

    [Fact]
    public void a_new_place_raises_the_calendar_sequence_but_a_new_title_does_not()
    {
        var place = nothing with { Profile = Profile with { Place = "Oslo" } };
        Assert.Equal(Opened.Sequence + 1, Opened.After(Opened.Change(place)).Sequence);
        Assert.Equal(Opened.Sequence, Opened.After(Opened.Change(title)).Sequence);
        Assert.Equal(0, Proposed.After(Proposed.Change(place)).Sequence);
    }
}
