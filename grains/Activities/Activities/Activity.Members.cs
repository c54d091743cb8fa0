using System.Collections.Immutable;
using System.Text.Json.Serialization;
using NetworkBackend.Members;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

internal sealed record MembersInvited(ImmutableArray<OrganisationId> Members) : ActivityEvent;

/// <summary>A member that accepts becomes a partner with the role of a co-organiser, until it withdraws.</summary>
internal sealed record MemberAnswered(OrganisationId Member, ConsentState Consent, DateTimeOffset At) : ActivityEvent;

/// <summary>Member organisations as owners and co-organisers.</summary>
internal sealed partial record Activity
{
    /// <summary>True if the owner is a member organisation.</summary>
    public bool IsOfMember { get; init; }

    /// <summary>They are kept out of <see cref="Others"/>, so that no rule for organisers can show them a participant.</summary>
    public ImmutableArray<CentreConsent> InvitedMembers { get; init; } = [];

    /// <summary>The same with the owner, if that is a member.</summary>
    [JsonIgnore]
    public ImmutableArray<CentreConsent> MemberConsents => InvitedMembers.WithOwner(Owner, IsOfMember);

    /// <summary>The centres among its organisers.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> Centres => IsOfMember ? Others.Accepted : Organisers;

    /// <summary>All that readers see as its organisers, the owner first.</summary>
    [JsonIgnore]
    public IEnumerable<OrganisationId> NamedOrganisers => Organisers.Concat(InvitedMembers.Accepted);

    /// <summary>Follows a decision that has checked the caller.</summary>
    /// <param name="decision">The proposal or change.</param>
    /// <param name="invited">The organisations to invite.</param>
    /// <param name="members">Those of them that are member organisations.</param>
    public Decision<ActivityEvent> Inviting(
        Decision<ActivityEvent> decision, ImmutableArray<OrganisationId> invited, ImmutableArray<OrganisationId> members) =>
        invited.IsEmpty ? decision : decision.Then(events => With(events).Invite(invited, members));

    /// <summary>A member's answer, by the rules for centres. Any other organisation's decision stays as it is.</summary>
    public Decision<ActivityEvent> AsMember(Decision<ActivityEvent> answer, OrganisationId member, DateTimeOffset now)
    {
        if (InvitedMembers.Of(member) is null || answer.Events.IsDefaultOrEmpty || answer.Events is [ReshapingSeen])
        {
            return answer;
        }

        var consent = answer.Events[^1] switch
        {
            OrganiserAccepted => ConsentState.Accepted,
            OrganiserWithdrew => ConsentState.Withdrawn,
            _ => ConsentState.Declined,
        };

        // The organisers may have removed it, so only a new invitation brings it back.
        return InvitedMembers.Of(member) == ConsentState.Withdrawn ? ActivityRefusals.HasLeft : new MemberAnswered(member, consent, now);
    }

    private Decision<ActivityEvent> Invite(ImmutableArray<OrganisationId> invited, ImmutableArray<OrganisationId> members)
    {
        ImmutableArray<OrganisationId> added = [.. invited.Except(InvitedMembers.Parties)];
        return added.Except(members).Any() ? MemberRefusals.NotInvitable
            : added.Contains(Owner) ? ActivityRefusals.OwnerInvited
            : added.Intersect(Commissioners).Any() ? ActivityRefusals.CommissionerSeesNoNames
            : added.IsEmpty ? Decision.AlreadySo
            : Phase >= ActivityPhase.Held ? ActivityRefusals.IsOver
            : new MembersInvited(added);
    }

    private Activity After(MemberAnswered answer)
    {
        ActivityPartner coOrganiser = new(answer.Member, PartnerRole.CoOrganiser);
        var others = Facts!.Profile.Partners.RemoveAll(it => it == coOrganiser);
        var partners = answer.Consent == ConsentState.Accepted ? others.Add(coOrganiser) : others;
        return Revised(answer.At) with
        {
            InvitedMembers = InvitedMembers.Answer(answer.Member, answer.Consent),
            Facts = Facts with { Profile = Facts.Profile with { Partners = partners } },
        };
    }

    /// <summary>A member that is no longer among the partners no longer co-organises.</summary>
    private ImmutableArray<CentreConsent> MembersWith(ActivityProfile profile) =>
        InvitedMembers.Accepted.Except(With(PartnerRole.CoOrganiser, profile))
            .Aggregate(InvitedMembers, (all, removed) => all.Answer(removed, ConsentState.Withdrawn));
}
