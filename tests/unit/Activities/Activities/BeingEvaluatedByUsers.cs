using NetworkBackend.Activities;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>Bikuben's users evaluate it, led by sagatun. It asked for that, and never sees who takes part.</summary>
public class BeingEvaluatedByUsers
{
    private const string Organises = "activity.commissioner_organises";

    private static readonly ActivityProfile evaluation = Profile with
    {
        Partners = [new(Bikuben, PartnerRole.Commissioner)],
    };
    private static readonly Activity opened = With(evaluation, Opened);

    [Theory]
    [
        InlineData("sagatun", Organises),
        InlineData("kbt", Organises),
        InlineData("varres", Organises),
        InlineData("bikuben", "yes")
    ]
    public void an_organiser_or_invited_centre_cannot_be_the_commissioner_of_an_evaluation(
        string service,
        string outcome
    )
    {
        var profile = Profile with { Partners = [new(new(service), PartnerRole.Commissioner)] };
        Assert.Equal(
            outcome,
            OutcomeCode(
                Activity.None.Propose(
                    Editor(Sagatun),
                    Conference with
                    {
                        Profile = profile,
                    },
                    ActivityContext.Empty,
                    Noon
                )
            )
        );
        Assert.Equal(outcome, OutcomeCode(Opened.Change(To(profile))));
    }

    [Fact]
    public void a_commissioner_cannot_also_become_an_organiser_but_can_be_a_funder()
    {
        Assert.Equal(Organises, OutcomeCode(opened.Change(To(evaluation) with { Organisers = [Bikuben] })));
        Assert.Equal(
            Organises,
            OutcomeCode(
                opened.Change(
                    To(evaluation with { Partners = [.. evaluation.Partners, new(Bikuben, PartnerRole.CoOrganiser)] })
                )
            )
        );
        Assert.Equal(
            "yes",
            OutcomeCode(
                opened.Change(
                    To(evaluation with { Partners = [.. evaluation.Partners, new(Bikuben, PartnerRole.Funder)] })
                )
            )
        );
    }

    [Fact]
    public void a_commissioners_leader_has_no_organiser_rights()
    {
        var leader = TestCaller.Leader(Bikuben);
        Assert.Equal("activity.not_organiser", opened.CheckIsOrganiser(leader)?.Code);
        Assert.False(opened.IsCoOrganiser(leader));
    }

    [Fact]
    public void a_commissioner_cannot_accept_an_earlier_invitation_to_organise()
    {
        var declined = Proposed.After(it => it.DeclineOrWithdraw(Editor(Varres), Varres));
        Assert.Equal("yes", OutcomeCode(declined.AcceptCoOrganising(Editor(Varres), Varres)));
        var asked = With(Profile with { Partners = [new(Varres, PartnerRole.Commissioner)] }, declined);
        Assert.Equal(Organises, OutcomeCode(asked.AcceptCoOrganising(Editor(Varres), Varres)));
    }

    [Fact]
    public void a_commissioner_cannot_be_removed_after_a_sign_up_or_added_after_the_start()
    {
        Assert.Equal("yes", OutcomeCode(opened.Change(To(Profile))));
        Assert.Equal("activity.commissioner_stays", OutcomeCode(opened.RegisterEach(1).Change(To(Profile))));
        Assert.Equal("yes", OutcomeCode(Opened.RegisterEach(1).Change(To(evaluation))));
        Assert.Equal(
            "activity.has_begun",
            OutcomeCode(
                Opened.ChangeFactsSeatsAndRules(Editor(Sagatun), null, To(evaluation), ActivityContext.Empty, Starts)
            )
        );
        Assert.Equal(
            "so",
            OutcomeCode(
                opened.ChangeFactsSeatsAndRules(Editor(Sagatun), null, To(evaluation), ActivityContext.Empty, Starts)
            )
        );
    }

    /// <summary>Its staff could sign up, and evaluate their own service.</summary>
    [Fact]
    public void a_commissioners_staff_do_not_get_participant_access_by_registering()
    {
        var come = opened.RegisterEach(1);
        Assert.NotNull(come.StatusForCaller(Person(1), [Id(1)], Starts).Seat);
        Assert.Null(come.StatusForCaller(Person(1, Bikuben), [Id(1)], Starts).Seat);
    }

    private static Activity With(ActivityProfile profile, Activity activity) =>
        activity.After(activity.Change(To(profile)));

    private static ActivityChange To(ActivityProfile profile) => new(profile, null, null, null, null, null);
}
