using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Shared.Journals;
using static NetworkBackend.Tests.Activities.Example;

namespace NetworkBackend.Tests.Activities;

/// <summary>KBT organises the conference, Varres is invited, and Bikuben is neither. Each has a street of its name.</summary>
public class NamingPartnersAndHosts
{
    private static readonly VenueLookup houses = VenueLookup.None with
    {
        FindCentre = it => new WatchedFacts(it, Times: null, "Hamar", "Innlandet", $"{it}gata 1, 2317 Hamar").AsCentreWithHours(),
    };

    private static readonly OrganiserCommandChecks checks = new(Editor(Sagatun), ClosedCentreIds: [], NetworksCallerMayName: [], houses);

    [Fact]
    public void tells_them_at_publication_and_nothing_of_a_draft()
    {
        var draft = Edit(Proposed, In(Bikuben));

        var published = Checked(draft, draft.Confirm(Editor(Sagatun), null, Noon));

        Assert.Empty(draft.Mentions.Unanswered);
        Assert.Equal("activity.not_found", Word(Say(draft, Bikuben, agrees: false)));
        Assert.Equal(Bikuben, Assert.Single(published.Mentions.Unanswered));
    }

    [Fact]
    public void tells_nobody_whom_an_earlier_release_has_named()
    {
        var earlier = Opened.After(Opened.Change(ActivityChange.None with { Profile = In(Bikuben) }));

        Assert.Empty(Edit(earlier, In(Bikuben) with { Title = "Ny" }).Mentions.Unanswered);
        Assert.Equal("yes", Word(Say(earlier, Bikuben, agrees: false)));
    }

    [Theory]
    [InlineData("bikuben", false), InlineData("varres", false), InlineData("kbt", false)]
    [InlineData("varres", true), InlineData("kbt", true)]
    public void says_ring_first_until_the_place_changes_or_the_host_agrees(string name, bool hasOnlyAddress)
    {
        OrganisationId host = new(name);
        var open = Edit(Opened, hasOnlyAddress ? Profile with { Place = $"{name}gata 1, Hamar" } : In(host)).Come(1);

        var declined = Checked(open, Say(open, host, agrees: false));
        var lent = declined.After(declined.AnswerAsPartnerOrHost(Editor(host), host, agrees: true, Noon));

        Assert.Equal(OccurrenceCause.HostDeclined, Cause(declined));
        Assert.Equal(ScheduleAspects.State, declined.Of(1).Changed!.Aspects);
        Assert.Equal("so", Word(Say(declined, host, agrees: false)));
        Assert.Null(Cause(Edit(declined, In(Sagatun))));
        Assert.Null(Cause(declined.Reshaped(To(ActivityShape.Digital))));
        Assert.Equal(OccurrenceCause.HostDeclined, Cause(Edit(Edit(declined, In(Sagatun)), In(host))));
        Assert.Null(Cause(lent));
        Assert.DoesNotContain(host, lent.OrganisersAndInvitees);
    }

    [Fact]
    public void keeps_a_partner_off_until_it_agrees()
    {
        var naming = ActivityChange.None with
        {
            Profile = Profile with { Partners = [new(Bikuben, PartnerRole.Funder)] },
        };
        var named = Edit(Opened, naming.Profile);

        var left = named.After(Say(named, Bikuben, agrees: false));

        Assert.Empty(left.Facts!.Profile.Partners);
        Assert.Equal("activity.partner_declined", Word(left.Change(naming)));
        Assert.Equal("yes", Word(left.After(Say(left, Bikuben, agrees: true)).Change(naming)));
        Assert.Equal(
            "organiser.not_your_centre",
            Word(left.AnswerInAllRoles(Editor(Sagatun), Bikuben, agrees: true, houses, Noon))
        );
    }

    [Fact]
    public void hides_a_commissioner_that_says_no_and_keeps_its_restrictions()
    {
        var named = Edit(Opened, Profile with { Partners = [new(Bikuben, PartnerRole.Commissioner)] }).Come(1);

        var left = named.After(Say(named, Bikuben, agrees: false));

        Assert.Empty(View(left).ShownPartners());
        Assert.Equal(
            "activity.commissioner_organises",
            Word(left.Change(ActivityChange.None with { Organisers = [Bikuben] }))
        );
        Assert.Equal("activity.commissioner_stays", Word(left.Change(ActivityChange.None with { Profile = Profile })));
    }

    [Fact]
    public void repeats_a_no_after_a_restore()
    {
        ActivityRemovals removals = new();
        var backup = Edit(Opened, In(Bikuben));
        var no = Say(backup, Bikuben, agrees: false);

        var step = Assert.Single(removals.RemovalsIn(new(backup, no.Events, backup.After(no), Editor(Bikuben), default)));

        Assert.False(step.IsReversed);
        Assert.Equal(OccurrenceCause.HostDeclined, Cause(backup.After(removals.RepeatRemoval(backup, step, new("", Noon)))));
    }

    [Theory]
    [InlineData("later day", true, true), InlineData("later end", true, true), InlineData("cancelled", true, false)]
    [InlineData("postponed", true, false), InlineData("online", true, false), InlineData("other house", true, false)]
    [InlineData("hybrid", false, false), InlineData("title", false, false), InlineData("other room", false, false)]
    public void a_host_is_told_of_its_days_and_its_answer_stays(string change, bool afterYes, bool afterNo)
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
    public void a_host_that_agreed_hears_that_a_postponed_activity_will_not_come(ActivityShape shape, bool agrees)
    {
        var named = Edit(Opened, In(Bikuben));
        var postponed = Checked(named, named.Reshape(To(ActivityShape.Postponed)));
        var answered = postponed.After(Say(postponed, Bikuben, agrees));

        var changed = Checked(answered, answered.Reshape(To(shape)));

        Assert.Equal(agrees, changed.Mentions.Unanswered.Contains(Bikuben));
    }

    [Fact]
    public void a_new_title_tells_the_other_organisers_and_a_new_price_nobody()
    {
        var retitling = Opened.Change(ActivityChange.None with { Profile = Profile with { Title = "Ny" } });
        var byKbt = checks with { By = Editor(Kbt) };

        Assert.Equal(Kbt, Assert.Single(Checked(Opened, retitling).Unaware));
        Assert.Equal(Sagatun, Assert.Single(Opened.After(byKbt.EnforceAndAddNotifications(Opened, retitling, Noon)).Unaware));
        Assert.Empty(Edit(Opened, Profile with { Price = "50 kroner" }).Unaware);
    }

    [Fact]
    public void a_partners_no_tells_the_owner_and_its_yes_nobody()
    {
        var named = Edit(Opened, Profile with { Partners = [new(Bikuben, PartnerRole.Funder)] });

        Assert.Equal(Sagatun, Assert.Single(Checked(named, Say(named, Bikuben, agrees: false)).Unaware));
        Assert.Empty(Checked(named, Say(named, Bikuben, agrees: true)).Unaware);
    }

    private static ActivityProfile In(OrganisationId house) =>
        Profile with
        {
            Place = "Salen",
            Location = Location.At(house),
        };

    private static Decision<ActivityEvent> Say(Activity activity, OrganisationId who, bool agrees) =>
        activity.AnswerInAllRoles(Editor(who), who, agrees, houses, Noon);

    private static Activity Edit(Activity activity, ActivityProfile? profile) =>
        Checked(activity, activity.Change(ActivityChange.None with { Profile = profile }));

    private static Activity Checked(Activity activity, Decision<ActivityEvent> decision) =>
        activity.After(checks.EnforceAndAddNotifications(activity, decision, Noon));

    private static ActivityView View(Activity activity) =>
        ActivityViews.Of(new("act-aaaaaaaa"), activity, null, Caller.Public);

    private static OccurrenceCause? Cause(Activity activity) =>
        ActivityOccurrences.Of(houses.Locate(View(activity)), Noon).Single().Cause;
}
