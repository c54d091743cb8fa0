using NetworkBackend.Activities;
using NetworkBackend.Callers;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

public class AnsweringForACentre
{
    [Fact]
    public void acknowledges_only_the_revision_that_was_shown_and_accepts_no_invitation_with_it()
    {
        var postponed = Confirmed.After(it =>
            it.ChangeFormatOrSchedule(Editor(Sagatun), null, To(ActivityShape.Postponed), "reason", Noon)
        );
        Assert.Equal("so", Word(postponed.AcknowledgeReshape(Editor(Kbt), Kbt, Confirmed.Revision)));
        Assert.Equal("yes", Word(postponed.AcknowledgeReshape(Editor(Kbt), Kbt, postponed.Revision)));
        Assert.Equal("so", Word(postponed.AcknowledgeReshape(Editor(Varres), Varres, postponed.Revision)));
        Assert.Equal("role.editor_required", Word(postponed.AcknowledgeReshape(Reader(Kbt), Kbt, postponed.Revision)));
    }

    [Fact]
    public void is_for_its_own_editors()
    {
        Assert.Equal("organiser.not_your_centre", Word(Proposed.AcceptCoOrganising(Editor(Sagatun), Kbt)));
        Assert.Equal("organiser.not_your_centre", Word(Proposed.DeclineOrWithdraw(Editor(Sagatun), Kbt)));
        Assert.Equal("role.editor_required", Word(Proposed.AcceptCoOrganising(Reader(Kbt), Kbt)));
        Assert.Equal("role.editor_required", Word(Proposed.DeclineOrWithdraw(Reader(Kbt), Kbt)));
        Assert.Equal("yes", Word(Proposed.AcceptCoOrganising(Editor(Kbt), Kbt)));
        Assert.Equal("yes", Word(Proposed.DeclineOrWithdraw(Caller.System, Kbt)));
    }

    [Fact]
    public void is_for_those_who_were_asked()
    {
        Assert.Equal("activity.not_found", Word(Proposed.AcceptCoOrganising(Editor(Bikuben), Bikuben)));
        Assert.Equal("organiser.not_invited", Word(Confirmed.AcceptCoOrganising(Editor(Bikuben), Bikuben)));
        Assert.Equal("organiser.not_invited", Word(Confirmed.DeclineOrWithdraw(Editor(Bikuben), Bikuben)));
        Assert.Equal("activity.not_found", Word(Activity.None.AcceptCoOrganising(Caller.System, Kbt)));
    }

    [Fact]
    public void with_yes_makes_it_an_organiser_and_a_second_yes_nothing()
    {
        var accepted = Proposed.After(it => it.AcceptCoOrganising(Editor(Kbt), Kbt));
        Assert.Equal([Sagatun, Kbt], accepted.OwnerAndAcceptedCentres);
        Assert.Equal("so", Word(accepted.AcceptCoOrganising(Editor(Kbt), Kbt)));
        Assert.Equal(
            "yes",
            Word(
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
    public void with_no_is_the_end_of_what_it_sees()
    {
        var declined = Proposed.After(it => it.DeclineOrWithdraw(Editor(Kbt), Kbt));
        Assert.Equal(ConsentState.Declined, declined.Others[0].Consent);
        Assert.Equal("activity.not_found", declined.CheckVisible(Editor(Kbt))?.Code);
        Assert.Equal("so", Word(declined.DeclineOrWithdraw(Editor(Kbt), Kbt)));
        Assert.Equal("so", Word(declined.DeclineOrWithdraw(Caller.System, Kbt)));
    }

    [Theory, InlineData("proposed"), InlineData("confirmed"), InlineData("open"), InlineData("postponed")]
    public void with_no_can_be_taken_back_for_as_long_as_it_is_to_come(string when)
    {
        var declined = Proposed
            .After(it => it.DeclineOrWithdraw(Editor(Varres), Varres))
            .After(it => when == "proposed" ? Decision.AlreadySo : it.Confirm(Editor(Sagatun), null, Noon));
        declined = when switch
        {
            "open" => declined.After(it => it.OpenRegistration(Editor(Sagatun), null, Noon)),
            "postponed" => declined.Halted(),
            _ => declined,
        };
        Assert.Equal([Sagatun, Varres], declined.After(it => it.AcceptCoOrganising(Editor(Varres), Varres)).OwnerAndAcceptedCentres);
        Assert.Equal("role.editor_required", Word(declined.AcceptCoOrganising(Reader(Varres), Varres)));
    }

    [Fact]
    public void after_leaving_in_public_needs_to_be_asked_again()
    {
        var left = Confirmed.After(it => it.DeclineOrWithdraw(Editor(Kbt), Kbt));
        Assert.Equal("organiser.has_left", Word(left.AcceptCoOrganising(Editor(Kbt), Kbt)));
        Assert.Equal("organiser.has_left", Word(left.AcceptCoOrganising(Caller.System, Kbt)));
        var asked = left.After(it =>
            it.ChangeFactsSeatsAndRules(Editor(Sagatun), null, new(null, null, null, [Kbt], null, null), ActivityContext.Empty, Noon)
        );
        Assert.Equal([Sagatun, Kbt], asked.After(it => it.AcceptCoOrganising(Editor(Kbt), Kbt)).OwnerAndAcceptedCentres);
    }

    [Fact]
    public void after_leaving_while_it_was_planned_is_a_change_of_mind()
    {
        var left = Proposed.After(it => it.AcceptCoOrganising(Editor(Kbt), Kbt)).After(it => it.DeclineOrWithdraw(Editor(Kbt), Kbt));
        Assert.Equal([Sagatun, Kbt], left.After(it => it.AcceptCoOrganising(Editor(Kbt), Kbt)).OwnerAndAcceptedCentres);
        Assert.Equal(
            "organiser.has_left",
            Word(left.After(it => it.Confirm(Editor(Sagatun), null, Noon)).AcceptCoOrganising(Editor(Kbt), Kbt))
        );
    }

    [Fact]
    public void takes_a_name_away_that_was_there()
    {
        var left = Confirmed.After(it => it.DeclineOrWithdraw(Editor(Kbt), Kbt));
        Assert.Equal(ConsentState.Withdrawn, left.Others[0].Consent);
        Assert.Equal([Sagatun], left.OwnerAndAcceptedCentres);
        Assert.Equal("so", Word(left.DeclineOrWithdraw(Editor(Kbt), Kbt)));
        Assert.Equal("activity.not_organiser", Word(left.OpenRegistration(Editor(Kbt), null, Noon)));
    }

    [Fact]
    public void has_no_meaning_for_the_owner()
    {
        Assert.Equal("so", Word(Proposed.AcceptCoOrganising(Editor(Sagatun), Sagatun)));
        Assert.Equal("activity.owner_invited", Word(Proposed.DeclineOrWithdraw(Editor(Sagatun), Sagatun)));
    }

    [Fact]
    public void ends_when_it_was_held_and_a_name_can_still_be_taken_away()
    {
        Assert.Equal("activity.is_over", Word(Opened.Held().AcceptCoOrganising(Editor(Varres), Varres)));
        Assert.Equal("yes", Word(Opened.Held().DeclineOrWithdraw(Editor(Kbt), Kbt)));
    }

    [Fact]
    public void raises_the_revision_and_no_sequence()
    {
        var accepted = Confirmed.After(it => it.AcceptCoOrganising(Editor(Varres), Varres));
        Assert.Equal((Confirmed.Revision + 1, Confirmed.Sequence), (accepted.Revision, accepted.Sequence));
    }
}
