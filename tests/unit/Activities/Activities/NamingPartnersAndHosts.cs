using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>
/// KBT organises the conference, Varres is invited, and Bikuben is neither. Each has a street of its name.
/// </summary>
public class NamingPartnersAndHosts
{
    private static readonly VenueLookup venues = VenueLookup.None with
    {
        FindCentre = it =>
            new WatchedFacts(it, Times: null, "Hamar", "Innlandet", $"{it}gata 1, 2317 Hamar").AsCentreWithHours(),
    };

    private static readonly OrganiserCommandChecks checks = new(
        Editor(Sagatun),
        ClosedCentreIds: [],
        NetworksCallerMayName: [],
        venues
    );

    [Fact]
    public void a_named_host_is_notified_at_publication_and_cannot_see_the_draft()
    {
        var draft = Edit(Proposed, In(Bikuben));

        var published = Checked(draft, draft.ConfirmAndPublish(Editor(Sagatun), null, Noon));

        Assert.Empty(draft.Mentions.Unanswered);
        Assert.Equal("activity.not_found", OutcomeCode(Say(draft, Bikuben, agrees: false)));
        Assert.Equal(Bikuben, Assert.Single(published.Mentions.Unanswered));
    }

    [Fact]
    public void a_host_named_in_an_earlier_release_is_not_notified_but_can_decline()
    {
        var earlier = Opened.After(Opened.Change(ActivityChange.None with { Profile = In(Bikuben) }));

        Assert.Empty(Edit(earlier, In(Bikuben) with { Title = "Ny" }).Mentions.Unanswered);
        Assert.Equal("yes", OutcomeCode(Say(earlier, Bikuben, agrees: false)));
    }

    [Theory]
    [InlineData("bikuben", false), InlineData("varres", false), InlineData("kbt", false)]
    [InlineData("varres", true), InlineData("kbt", true)]
    public void a_declining_host_marks_the_activity_ring_first_until_the_place_changes_or_the_host_agrees(
        string name,
        bool hasOnlyAddress
    )
    {
        OrganisationId host = new(name);
        var open = Edit(Opened, hasOnlyAddress ? Profile with { Place = $"{name}gata 1, Hamar" } : In(host))
            .RegisterEach(1);

        var declined = Checked(open, Say(open, host, agrees: false));
        var lent = declined.After(declined.AnswerAsPartnerOrHost(Editor(host), host, agrees: true, Noon));

        Assert.Equal(OccurrenceCause.HostDeclined, Cause(declined));
        Assert.Equal(ScheduleAspects.State, declined.Of(1).Changed!.Aspects);
        Assert.Equal("so", OutcomeCode(Say(declined, host, agrees: false)));
        Assert.Null(Cause(Edit(declined, In(Sagatun))));
        Assert.Null(Cause(declined.Reshaped(To(ActivityShape.Digital))));
        Assert.Equal(OccurrenceCause.HostDeclined, Cause(Edit(Edit(declined, In(Sagatun)), In(host))));
        Assert.Null(Cause(lent));
        Assert.DoesNotContain(host, lent.OrganisersAndInvitees);
    }

    [Fact]
    public void a_partner_that_declined_cannot_be_named_again_until_the_partner_agrees()
    {
        var naming = ActivityChange.None with
        {
            Profile = Profile with { Partners = [new(Bikuben, PartnerRole.Funder)] },
        };
        var named = Edit(Opened, naming.Profile);

        var left = named.After(Say(named, Bikuben, agrees: false));

        Assert.Empty(left.Facts!.Profile.Partners);
        Assert.Equal("activity.partner_declined", OutcomeCode(left.Change(naming)));
        Assert.Equal("yes", OutcomeCode(left.After(Say(left, Bikuben, agrees: true)).Change(naming)));
        Assert.Equal(
            "organiser.not_your_centre",
            OutcomeCode(left.AnswerInAllRoles(Editor(Sagatun), Bikuben, agrees: true, venues, Noon))
        );
    }

    [Fact]
    public void a_commissioner_that_declines_is_hidden_and_keeps_its_restrictions()
    {
        var named = Edit(Opened, Profile with { Partners = [new(Bikuben, PartnerRole.Commissioner)] }).RegisterEach(1);

        var left = named.After(Say(named, Bikuben, agrees: false));

        Assert.Empty(View(left).ShownPartners());
        Assert.Equal(
            "activity.commissioner_organises",
            OutcomeCode(left.Change(ActivityChange.None with { Organisers = [Bikuben] }))
        );
        Assert.Equal(
            "activity.commissioner_stays",
            OutcomeCode(left.Change(ActivityChange.None with { Profile = Profile }))
        );
    }

    [Fact]
    public void a_restore_repeats_the_refusal_of_a_host()
    {
        ActivityRemovals removals = new();
        var backup = Edit(Opened, In(Bikuben));
        var no = Say(backup, Bikuben, agrees: false);

        var step = Assert.Single(
            removals.RemovalsIn(new(backup, no.Events, backup.After(no), Editor(Bikuben), default))
        );

        Assert.False(step.IsReversed);
        Assert.Equal(
            OccurrenceCause.HostDeclined,
            Cause(backup.After(removals.DecideRepeatedRemoval(backup, step, new("", Noon))))
        );
    }

    [Theory]
    [InlineData("later day", true, true), InlineData("later end", true, true), InlineData("cancelled", true, false)]
    [InlineData("postponed", true, false), InlineData("online", true, false), InlineData("other house", true, false)]
    [InlineData("hybrid", false, false), InlineData("title", false, false), InlineData("other room", false, false)]
    public void a_host_is_notified_of_changed_dates_and_its_earlier_answer_is_kept(
        string change,
        bool afterYes,
        bool afterNo
    )
    {
        foreach (var agrees in new[] { true, false })
        {
            var named = Edit(Opened, In(Bikuben));
            var answered = named.After(Say(named, Bikuben, agrees));
            var decision = change switch
            {
                "later day" => answered.Reshape(To(ActivityShape.Physical).At(Starts.AddDays(4))),
                "later end" => answered.Reshape(To(ActivityShape.Physical).At(Starts, Ends.AddHours(5))),
                "cancelled" => answered.Reshape(To(ActivityShape.Cancelled)),
                "postponed" => answered.Reshape(To(ActivityShape.Postponed)),
                "online" => answered.Reshape(To(ActivityShape.Digital)),
                "hybrid" => answered.Reshape(To(ActivityShape.Hybrid)),
                "other house" => answered.Change(ActivityChange.None with { Profile = In(Sagatun) }),
                "title" => answered.Change(ActivityChange.None with { Profile = In(Bikuben) with { Title = "Ny" } }),
                _ => answered.Change(ActivityChange.None with { Profile = In(Bikuben) with { Place = "Stua" } }),
            };

            var changed = Checked(answered, decision);

            Assert.Equal(agrees ? afterYes : afterNo, changed.Mentions.Unanswered.Contains(Bikuben));
            Assert.Equal(Cause(answered.After(decision)), Cause(changed));
            Assert.Empty(changed.After(Say(changed, Bikuben, agrees)).Mentions.Unanswered);
        }
    }

    [Theory]
    [InlineData(ActivityShape.Cancelled, true), InlineData(ActivityShape.Cancelled, false)]
    [InlineData(ActivityShape.Digital, true), InlineData(ActivityShape.Digital, false)]
    public void only_a_host_that_agreed_is_notified_when_a_postponed_activity_will_not_use_its_premises(
        ActivityShape shape,
        bool agrees
    )
    {
        var named = Edit(Opened, In(Bikuben));
        var postponed = Checked(named, named.Reshape(To(ActivityShape.Postponed)));
        var answered = postponed.After(Say(postponed, Bikuben, agrees));

        var changed = Checked(answered, answered.Reshape(To(shape)));

        Assert.Equal(agrees, changed.Mentions.Unanswered.Contains(Bikuben));
    }

    [Fact]
    public void a_new_title_notifies_the_other_organisers_and_a_new_price_does_not()
    {
        var retitling = Opened.Change(ActivityChange.None with { Profile = Profile with { Title = "Ny" } });
        var byKbt = checks with { By = Editor(Kbt) };

        Assert.Equal(Kbt, Assert.Single(Checked(Opened, retitling).ChangeUnreadBy));
        Assert.Equal(
            Sagatun,
            Assert.Single(Opened.After(byKbt.EnforceAndAddNotifications(Opened, retitling, Noon)).ChangeUnreadBy)
        );
        Assert.Empty(Edit(Opened, Profile with { Price = "50 kroner" }).ChangeUnreadBy);
    }

    [Fact]
    public void the_owner_is_notified_when_a_partner_declines_but_not_when_a_partner_agrees()
    {
        var named = Edit(Opened, Profile with { Partners = [new(Bikuben, PartnerRole.Funder)] });

        Assert.Equal(Sagatun, Assert.Single(Checked(named, Say(named, Bikuben, agrees: false)).ChangeUnreadBy));
        Assert.Empty(Checked(named, Say(named, Bikuben, agrees: true)).ChangeUnreadBy);
    }

    [Fact]
    public void lending_the_premises_does_not_take_back_an_unread_withdrawal()
    {
        var withdrawn = Checked(Opened, Say(Opened, Kbt, agrees: false));
        var named = Edit(withdrawn, In(Kbt));

        var lent = Checked(named, Say(named, Kbt, agrees: true));

        Assert.Equal(Kbt, Assert.Single(lent.Notices.UnseenBy(Sagatun)).From);
        Assert.Contains(Sagatun, lent.ChangeUnreadBy);
    }

    [Theory, InlineData(false), InlineData(true)]
    public void a_partners_later_yes_takes_back_its_unread_no(bool isCoOrganiser)
    {
        var named = Edit(Opened, Profile with { Partners = [new(Bikuben, PartnerRole.Funder)] });
        var declined = Checked(named, Say(named, Bikuben, agrees: false));
        var asked = isCoOrganiser ? declined.With(new OrganisersInvited([Bikuben])) : declined;

        var agreed = Checked(asked, Say(asked, Bikuben, agrees: true));

        Assert.Contains(Sagatun, asked.ChangeUnreadBy);
        Assert.Empty(agreed.Notices.UnseenBy(Sagatun));
        Assert.Empty(agreed.ChangeUnreadBy);
    }

    private static ActivityProfile In(OrganisationId house) =>
        Profile with
        {
            Place = "Salen",
            Location = Location.At(house),
        };

    private static Decision<ActivityEvent> Say(Activity activity, OrganisationId who, bool agrees) =>
        activity.AnswerInAllRoles(Editor(who), who, agrees, venues, Noon);

    private static Activity Edit(Activity activity, ActivityProfile? profile) =>
        Checked(activity, activity.Change(ActivityChange.None with { Profile = profile }));

    private static Activity Checked(Activity activity, Decision<ActivityEvent> decision) =>
        activity.After(checks.EnforceAndAddNotifications(activity, decision, Noon));

    private static ActivityView View(Activity activity) =>
        ActivityViews.Of(new("act-aaaaaaaa"), activity, null, Caller.Public);

    private static OccurrenceCause? Cause(Activity activity) =>
        ActivityOccurrences.Of(venues.ResolvePlace(View(activity)), Noon).Single().Cause;
}
