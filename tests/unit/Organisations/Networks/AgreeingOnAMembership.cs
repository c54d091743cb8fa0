using NetworkBackend.Networks;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Tests.Networks;

public class AgreeingOnAMembership
{
    private static readonly DateOnly today = new(2026, 3, 1);
    private static readonly MembershipContext nobody = new(
        NetworkExists: true,
        IsNetworkClosed: false,
        OrganisationExists: true,
        MayActForNetwork: false,
        MayActForMember: false,
        IsOperator: false
    );
    private static readonly MembershipContext coordinator = nobody with { MayActForNetwork = true };
    private static readonly MembershipContext member = nobody with { MayActForMember = true };
    private static readonly MembershipContext oper = nobody with
    {
        MayActForNetwork = true,
        MayActForMember = true,
        IsOperator = true,
    };
    private static readonly Membership none = Membership.None;
    private static readonly Membership invited = none.With(new MemberInvited("member"));
    private static readonly Membership applied = none.With(new MemberApplied("member"));
    private static readonly Membership active = invited.With(new MembershipAgreed(today));
    private static readonly Membership left = active.With(new MemberLeft(today));

    private static string Word(Decision<MembershipEvent> decision) =>
        decision switch
        {
            { Refusal: { } refusal } => refusal.Code,
            { Events.IsEmpty: true } => "so",
            _ => "yes",
        };

    private static MembershipContext As(string who) =>
        who switch
        {
            "network" => coordinator,
            "member" => member,
            "operator" => oper,
            _ => nobody,
        };

    private static IEnumerable<string> Each(Func<Membership, Decision<MembershipEvent>> decide) =>
        new[] { none, invited, applied, active, left }.Select(it => Word(decide(it)));

    //                      none  invited  applied  active  left
    [Theory]
    [InlineData("network", "yes", "so", "membership.has_applied", "membership.is_member", "yes")]
    [InlineData("operator", "yes", "so", "membership.has_applied", "membership.is_member", "yes")]
    [InlineData(
        "member",
        "membership.not_coordinator",
        "membership.not_coordinator",
        "membership.not_coordinator",
        "membership.not_coordinator",
        "membership.not_coordinator"
    )]
    [InlineData(
        "nobody",
        "membership.not_coordinator",
        "membership.not_coordinator",
        "membership.not_coordinator",
        "membership.not_coordinator",
        "membership.not_coordinator"
    )]
    public void inviting_follows_the_table_of_callers_and_membership_states(string who, params string[] expected) =>
        Assert.Equal(expected, Each(it => it.Invite(As(who), "member")));

    [Theory]
    [InlineData("member", "yes", "membership.is_invited", "so", "membership.is_member", "yes")]
    [InlineData("operator", "yes", "membership.is_invited", "so", "membership.is_member", "yes")]
    [InlineData(
        "network",
        "membership.not_leader",
        "membership.not_leader",
        "membership.not_leader",
        "membership.not_leader",
        "membership.not_leader"
    )]
    public void applying_follows_the_table_of_callers_and_membership_states(string who, params string[] expected) =>
        Assert.Equal(expected, Each(it => it.Apply(As(who), "member")));

    [Theory]
    [InlineData(
        "member",
        "membership.nothing_to_accept",
        "yes",
        "membership.not_coordinator",
        "so",
        "membership.nothing_to_accept"
    )]
    [InlineData(
        "network",
        "membership.nothing_to_accept",
        "membership.not_leader",
        "yes",
        "so",
        "membership.nothing_to_accept"
    )]
    [InlineData("operator", "membership.nothing_to_accept", "yes", "yes", "so", "membership.nothing_to_accept")]
    [InlineData(
        "nobody",
        "membership.nothing_to_accept",
        "membership.not_leader",
        "membership.not_coordinator",
        "membership.nothing_to_accept",
        "membership.nothing_to_accept"
    )]
    public void accepting_follows_the_table_of_callers_and_membership_states(string who, params string[] expected) =>
        Assert.Equal(expected, Each(it => it.Accept(As(who), null, today)));

    [Theory]
    [InlineData("member", "membership.not_found", "yes", "yes", "yes", "so")]
    [InlineData("network", "membership.not_found", "yes", "yes", "yes", "so")]
    [InlineData("operator", "membership.not_found", "yes", "yes", "yes", "so")]
    [InlineData(
        "nobody",
        "membership.not_leader",
        "membership.not_leader",
        "membership.not_leader",
        "membership.not_leader",
        "membership.not_leader"
    )]
    public void leaving_follows_the_table_of_callers_and_membership_states(string who, params string[] expected) =>
        Assert.Equal(expected, Each(it => it.Leave(As(who), today)));

    [Fact]
    public void a_membership_begins_on_the_day_of_acceptance() =>
        Assert.Equal((MembershipState.Active, today), (active.State, active.Since));

    [Fact]
    public void only_the_operator_can_backdate_a_membership()
    {
        Assert.Equal(
            [new MembershipAgreed(new(2018, 1, 1))],
            invited.Accept(oper, new(2018, 1, 1), today).Events.ToArray()
        );
        Assert.Equal(MembershipRefusals.SinceNotAllowed, invited.Accept(member, new(2018, 1, 1), today).Refusal);
    }

    [Fact]
    public void a_start_date_in_the_future_is_refused() =>
        Assert.Equal(MembershipRefusals.SinceInTheFuture, invited.Accept(oper, today.AddDays(1), today).Refusal);

    [Fact]
    public void a_new_invitation_after_leaving_clears_the_start_and_end_dates() =>
        Assert.Equal(
            (null, null),
            left.With(new MemberInvited("observer")) is var membership ? (membership.Since, membership.Until) : default
        );

    [Fact]
    public void every_period_of_membership_is_kept()
    {
        var back = active
            .With(new MemberLeft(today.AddDays(10)))
            .With(new MemberApplied("observer"))
            .With(new MembershipAgreed(today.AddDays(20)));
        Assert.Equal([new(today, today.AddDays(10)), new(today.AddDays(20), null)], back.Periods.ToArray());
        Assert.Equal(
            [new(today, today), new(today.AddDays(20), today.AddDays(30))],
            left.With(new MembershipAgreed(today.AddDays(20))).With(new MemberLeft(today.AddDays(30))).Periods.ToArray()
        );
        Assert.Equal("observer", back.TookPartAs);
    }

    [Fact]
    public void an_invitation_that_was_never_accepted_adds_no_period()
    {
        Assert.Empty(invited.With(new MemberLeft(today)).Periods);
        Assert.Equal(
            [new(today, today)],
            left.With(new MemberInvited("observer")).With(new MemberLeft(today.AddDays(9))).Periods.ToArray()
        );
        Assert.Equal("member", left.With(new MemberInvited("observer")).TookPartAs);
    }

    [Fact]
    public void a_new_period_cannot_begin_before_the_previous_period_ended()
    {
        var again = left.With(new MemberInvited("member"));
        Assert.Equal(MembershipRefusals.SinceOverlaps, again.Accept(oper, today.AddDays(-1), today).Refusal);
        Assert.Equal([new MembershipAgreed(today)], again.Accept(oper, today, today).Events.ToArray());
    }

    [Fact]
    public void an_invitation_is_accepted_for_every_known_role() =>
        Assert.All(Membership.AllowedRoles, it => Assert.Null(none.Invite(coordinator, it).Refusal));

    [Fact]
    public void inviting_or_applying_with_an_unknown_role_is_refused()
    {
        Assert.Equal(MembershipRefusals.UnknownRole, none.Invite(coordinator, "boss").Refusal);
        Assert.Equal(MembershipRefusals.UnknownRole, none.Apply(member, "boss").Refusal);
    }

    [Fact]
    public void inviting_again_with_another_role_is_a_new_invitation() =>
        Assert.Equal("yes", Word(invited.Invite(coordinator, "observer")));

    [Fact]
    public void a_closed_network_refuses_inviting_applying_accepting_and_leaving()
    {
        Assert.Equal(
            MembershipRefusals.Closed,
            none.Invite(coordinator with { IsNetworkClosed = true }, "member").Refusal
        );
        Assert.Equal(MembershipRefusals.Closed, none.Apply(member with { IsNetworkClosed = true }, "member").Refusal);
        Assert.Equal(
            MembershipRefusals.Closed,
            invited.Accept(member with { IsNetworkClosed = true }, null, today).Refusal
        );
        Assert.Equal(MembershipRefusals.Closed, active.Leave(member with { IsNetworkClosed = true }, today).Refusal);
        Assert.Equal(
            MembershipRefusals.Closed,
            active.Leave(coordinator with { IsNetworkClosed = true }, today).Refusal
        );
    }

    [Fact]
    public void the_operator_can_record_a_membership_in_a_closed_network() =>
        Assert.Null(invited.Accept(oper with { IsNetworkClosed = true }, null, today).Refusal);

    [Fact]
    public void an_invitation_to_an_unknown_network_is_not_found() =>
        Assert.Equal(NetworkRefusals.NotFound, none.Invite(oper with { NetworkExists = false }, "member").Refusal);

    [Fact]
    public void inviting_an_unknown_organisation_is_refused() =>
        Assert.Equal(
            MembershipRefusals.NoSuchOrganisation,
            none.Invite(oper with { OrganisationExists = false }, "member").Refusal
        );

    [Fact]
    public void only_a_coordinator_can_record_the_acceptance_of_an_invited_organisation_without_staff()
    {
        RecordedYes yes = new(TakesPart: true);
        var unattended = coordinator with { HasNoEditorOrLeader = true };
        var invitedAgain = invited.With(invited.Leave(member, today).Events[0]).With(new MemberInvited("member"));

        Assert.Equal("yes", Word(invited.RecordYes(unattended, yes)));
        Assert.Equal("so", Word(invited.With(new YesRecorded(TakesPart: true)).RecordYes(unattended, yes)));
        Assert.Equal("membership.has_staff", Word(invited.RecordYes(coordinator, yes)));
        Assert.Equal("membership.not_coordinator", Word(invited.RecordYes(member, yes)));
        Assert.Equal("membership.nothing_to_accept", Word(left.RecordYes(unattended, yes)));
        Assert.Equal("membership.has_declined", Word(invitedAgain.RecordYes(unattended, yes)));
        Assert.Equal("network.closed", Word(invited.RecordYes(unattended with { IsNetworkClosed = true }, yes)));
    }

    [Theory, InlineData(true), InlineData(false)]
    public void a_restore_repeats_the_withdrawal_of_a_recorded_acceptance(bool isDeclined)
    {
        var backup = invited.With(new YesRecorded(TakesPart: true));
        var ended = isDeclined ? backup.Leave(oper, today) : backup.RecordYes(coordinator, new(TakesPart: false));
        MembershipRemovals removals = new();
        RemovalContext context = new("membership/m:a/b", TestClock.Now);

        var restored = backup;
        foreach (
            var step in removals.RemovalsIn(
                new(backup, ended.Events, backup.With(ended.Events[0]), Caller.System, today)
            )
        )
        {
            restored = removals
                .DecideRepeatedRemoval(restored, step, context)
                .Events.Aggregate(restored, (it, change) => it.With(change));
        }

        Assert.False(restored.HasRecordedYes);
        Assert.Equal(isDeclined, restored.HasDeclined);
    }
}
