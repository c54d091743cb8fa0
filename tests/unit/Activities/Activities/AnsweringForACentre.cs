using NetworkBackend.Activities;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class AnsweringForACentre
{
    [Fact]
    public void acknowledging_a_change_needs_the_current_revision_and_does_not_accept_an_invitation()
    {
        var postponed = Confirmed.After(it =>
            it.DecideScheduleChange(Editor(Sagatun), null, To(ActivityShape.Postponed), "reason", Noon)
        );
        Assert.Equal(
            "so",
            OutcomeCode(postponed.AcknowledgeFormatOrScheduleChange(Editor(Kbt), Kbt, Confirmed.Revision))
        );
        Assert.Equal(
            "yes",
            OutcomeCode(postponed.AcknowledgeFormatOrScheduleChange(Editor(Kbt), Kbt, postponed.Revision))
        );
        Assert.Equal(
            "so",
            OutcomeCode(postponed.AcknowledgeFormatOrScheduleChange(Editor(Varres), Varres, postponed.Revision))
        );
        Assert.Equal(
            "role.editor_required",
            OutcomeCode(postponed.AcknowledgeFormatOrScheduleChange(Reader(Kbt), Kbt, postponed.Revision))
        );
    }

    [Fact]
    public void only_a_centres_own_editors_can_accept_or_decline_its_invitation()
    {
        Assert.Equal("organiser.not_your_centre", OutcomeCode(Proposed.AcceptCoOrganising(Editor(Sagatun), Kbt)));
        Assert.Equal("organiser.not_your_centre", OutcomeCode(Proposed.DeclineOrWithdraw(Editor(Sagatun), Kbt)));
        Assert.Equal("role.editor_required", OutcomeCode(Proposed.AcceptCoOrganising(Reader(Kbt), Kbt)));
        Assert.Equal("role.editor_required", OutcomeCode(Proposed.DeclineOrWithdraw(Reader(Kbt), Kbt)));
        Assert.Equal("yes", OutcomeCode(Proposed.AcceptCoOrganising(Editor(Kbt), Kbt)));
        Assert.Equal("yes", OutcomeCode(Proposed.DeclineOrWithdraw(Caller.System, Kbt)));
    }

    [Fact]
    public void an_uninvited_centre_cannot_accept_or_decline()
    {
        Assert.Equal("activity.not_found", OutcomeCode(Proposed.AcceptCoOrganising(Editor(Bikuben), Bikuben)));
        Assert.Equal("organiser.not_invited", OutcomeCode(Confirmed.AcceptCoOrganising(Editor(Bikuben), Bikuben)));
        Assert.Equal("organiser.not_invited", OutcomeCode(Confirmed.DeclineOrWithdraw(Editor(Bikuben), Bikuben)));
        Assert.Equal("activity.not_found", OutcomeCode(Activity.None.AcceptCoOrganising(Caller.System, Kbt)));
    }

    [Fact]
    public void accepting_makes_the_centre_an_organiser_and_is_idempotent()
    {
        var accepted = Proposed.After(it => it.AcceptCoOrganising(Editor(Kbt), Kbt));
        Assert.Equal([Sagatun, Kbt], accepted.OwnerAndAcceptedCentres);
        Assert.Equal("so", OutcomeCode(accepted.AcceptCoOrganising(Editor(Kbt), Kbt)));
        Assert.Equal(
            "yes",
            OutcomeCode(
                accepted.ChangeFactsSeatsAndRules(
                    Editor(Kbt),
                    null,
                    new(Profile with { Title = "Ny" }, null, null, null, null, null),
                    ActivityContext.Empty,
                    Noon
                )
            )
        );
    }

    [Fact]
    public void declining_hides_a_proposed_activity_from_the_centre_and_is_idempotent()
    {
        var declined = Proposed.After(it => it.DeclineOrWithdraw(Editor(Kbt), Kbt));
        Assert.Equal(ConsentState.Declined, declined.CoOrganiserConsents[0].Consent);
        Assert.Equal("activity.not_found", declined.CheckVisible(Editor(Kbt))?.Code);
        Assert.Equal("so", OutcomeCode(declined.DeclineOrWithdraw(Editor(Kbt), Kbt)));
        Assert.Equal("so", OutcomeCode(declined.DeclineOrWithdraw(Caller.System, Kbt)));
    }

    [Theory, InlineData("proposed"), InlineData("confirmed"), InlineData("open"), InlineData("postponed")]
    public void a_centre_can_accept_after_declining_while_the_activity_is_upcoming(string when)
    {
        var declined = Proposed
            .After(it => it.DeclineOrWithdraw(Editor(Varres), Varres))
            .After(it => when == "proposed" ? Decision.AlreadySo : it.ConfirmAndPublish(Editor(Sagatun), null, Noon));
        declined = when switch
        {
            "open" => declined.After(it => it.OpenRegistration(Editor(Sagatun), null, Noon)),
            "postponed" => declined.Halted(),
            _ => declined,
        };
        Assert.Equal(
            [Sagatun, Varres],
            declined.After(it => it.AcceptCoOrganising(Editor(Varres), Varres)).OwnerAndAcceptedCentres
        );
        Assert.Equal("role.editor_required", OutcomeCode(declined.AcceptCoOrganising(Reader(Varres), Varres)));
    }

    [Fact]
    public void a_centre_leaving_a_confirmed_activity_needs_a_new_invitation_to_rejoin()
    {
        var left = Confirmed.After(it => it.DeclineOrWithdraw(Editor(Kbt), Kbt));
        Assert.Equal("organiser.has_left", OutcomeCode(left.AcceptCoOrganising(Editor(Kbt), Kbt)));
        Assert.Equal("organiser.has_left", OutcomeCode(left.AcceptCoOrganising(Caller.System, Kbt)));
        var asked = left.After(it =>
            it.ChangeFactsSeatsAndRules(
                Editor(Sagatun),
                null,
                new(null, null, null, [Kbt], null, null),
                ActivityContext.Empty,
                Noon
            )
        );
        Assert.Equal(
            [Sagatun, Kbt],
            asked.After(it => it.AcceptCoOrganising(Editor(Kbt), Kbt)).OwnerAndAcceptedCentres
        );
    }

    [Fact]
    public void a_centre_leaving_a_proposal_can_rejoin_until_the_activity_is_confirmed()
    {
        var left = Proposed
            .After(it => it.AcceptCoOrganising(Editor(Kbt), Kbt))
            .After(it => it.DeclineOrWithdraw(Editor(Kbt), Kbt));
        Assert.Equal([Sagatun, Kbt], left.After(it => it.AcceptCoOrganising(Editor(Kbt), Kbt)).OwnerAndAcceptedCentres);
        Assert.Equal(
            "organiser.has_left",
            OutcomeCode(
                left.After(it => it.ConfirmAndPublish(Editor(Sagatun), null, Noon)).AcceptCoOrganising(Editor(Kbt), Kbt)
            )
        );
    }

    [Fact]
    public void leaving_removes_a_centre_from_the_organisers_and_ends_its_rights()
    {
        var left = Confirmed.After(it => it.DeclineOrWithdraw(Editor(Kbt), Kbt));
        Assert.Equal(ConsentState.Withdrawn, left.CoOrganiserConsents[0].Consent);
        Assert.Equal([Sagatun], left.OwnerAndAcceptedCentres);
        Assert.Equal("so", OutcomeCode(left.DeclineOrWithdraw(Editor(Kbt), Kbt)));
        Assert.Equal("activity.not_organiser", OutcomeCode(left.OpenRegistration(Editor(Kbt), null, Noon)));
    }

    [Fact]
    public void the_owners_acceptance_changes_nothing_and_the_owner_cannot_leave()
    {
        Assert.Equal("so", OutcomeCode(Proposed.AcceptCoOrganising(Editor(Sagatun), Sagatun)));
        Assert.Equal("activity.owner_invited", OutcomeCode(Proposed.DeclineOrWithdraw(Editor(Sagatun), Sagatun)));
    }

    [Fact]
    public void after_an_activity_is_held_a_centre_can_leave_but_not_accept()
    {
        Assert.Equal("activity.is_over", OutcomeCode(Opened.Held().AcceptCoOrganising(Editor(Varres), Varres)));
        Assert.Equal("yes", OutcomeCode(Opened.Held().DeclineOrWithdraw(Editor(Kbt), Kbt)));
    }

    [Fact]
    public void accepting_raises_the_revision_but_not_the_calendar_sequence()
    {
        var accepted = Confirmed.After(it => it.AcceptCoOrganising(Editor(Varres), Varres));
        Assert.Equal((Confirmed.Revision + 1, Confirmed.Sequence), (accepted.Revision, accepted.Sequence));
    }
}
