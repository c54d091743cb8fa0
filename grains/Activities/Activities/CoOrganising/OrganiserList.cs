using NetworkBackend.Agendas;
using NetworkBackend.Shared.Consents;
using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>Who organises an activity or is named by it, and how they join and leave. Pure.</summary>
/// <param name="Owner">The organisation that proposed it.</param>
/// <param name="InvitedCentres">The other centres, with their answers.</param>
/// <param name="InvitedMembers">The same for member organisations.</param>
/// <param name="Partners">The partners in its description.</param>
internal sealed record OrganiserList(
    OrganisationId Owner,
    ImmutableArray<CentreConsent> InvitedCentres,
    ImmutableArray<CentreConsent> InvitedMembers,
    ImmutableArray<ActivityPartner> Partners,
    ActivityPhase Phase
)
{
    /// <summary>The organisers, and those with a pending invitation.</summary>
    public IEnumerable<OrganisationId> OrganisersAndInvitees =>
        InvitedCentres.AcceptedOrInvitedIds.Prepend(Owner).Concat(InvitedMembers.AcceptedOrInvitedIds);

    public IEnumerable<OrganisationId> Commissioners => new Commission(Partners).Services;

    /// <summary>All that were invited, whatever they have answered, unless the invitation was taken back.</summary>
    public IEnumerable<OrganisationId> AskedIds => InvitedCentres.Concat(InvitedMembers).Select(it => it.Id);

    public IEnumerable<OrganisationId> RemovedIds =>
        InvitedCentres.Concat(InvitedMembers).Where(it => it.IsRemoved).Select(it => it.Id);

    private bool IsPublic => Phase >= ActivityPhase.Confirmed;

    /// <summary>Null if the organisation was never invited.</summary>
    public ConsentState? ConsentOf(OrganisationId organisation) =>
        organisation == Owner
            ? ConsentState.Owner
            : InvitedCentres.ConsentOf(organisation) ?? InvitedMembers.ConsentOf(organisation);

    /// <summary>Agreeing to be a host or a partner does not take that back.</summary>
    public bool HasDeclined(OrganisationId organisation) =>
        ConsentOf(organisation) is ConsentState.Declined or ConsentState.Withdrawn;

    /// <summary>
    /// The host and the partners that answer without an invitation. One that has declined stays, so that it can agree
    /// later.
    /// </summary>
    public IEnumerable<NamedOrganisation> MentionedOrganisations(OrganisationId? house, PartnerConsents mentions)
    {
        NamedOrganisation[] hosts = house is { } host ? [new(host, IsHost: true)] : [];
        var partners = Partners.Select(it => it.Id).Union(mentions.Declined);
        var namedOrganisations = hosts.Concat(partners.Select(it => new NamedOrganisation(it, IsHost: false)));
        return namedOrganisations.Where(it => IsPublic && !OrganisersAndInvitees.Contains(it.Id));
    }

    /// <summary>
    /// The partners after an answer. A commissioner that declines stays, because its role is what keeps names from it.
    /// </summary>
    public ImmutableArray<ActivityPartner> PartnersAfterAnswer(MentionAnswered answer) =>
        Partners.RemoveAll(it => !answer.Agrees && it.Id == answer.Organisation && it.Role != PartnerRole.Commissioner);

    public Decision<ActivityEvent> AcceptInvitation(OrganisationId invited) =>
        ConsentOf(invited) switch
        {
            ConsentState.Owner or ConsentState.Accepted => Decision.AlreadySo,
            _ when Phase >= ActivityPhase.Held => ActivityRefusals.IsOver,
            _ when RemovedIds.Contains(invited) => ActivityRefusals.WasRemoved,
            ConsentState.Withdrawn when IsPublic => ActivityRefusals.HasLeft,
            _ when Commissioners.Contains(invited) => ActivityRefusals.CommissionerSeesNoNames,
            _ => new OrganiserAccepted(invited),
        };

    /// <summary>Leaving ends the door link, because every organiser may have seen it.</summary>
    public Decision<ActivityEvent> DeclineOrWithdraw(OrganisationId invited, bool hasCheckInLink) =>
        ConsentOf(invited) switch
        {
            ConsentState.Owner => ActivityRefusals.OwnerInvited,
            ConsentState.Declined or ConsentState.Withdrawn => Decision.AlreadySo,
            ConsentState.Accepted when hasCheckInLink => ImmutableArray.Create<ActivityEvent>(
                new CheckInLinkRevoked(),
                new OrganiserWithdrew(invited)
            ),
            ConsentState.Accepted => new OrganiserWithdrew(invited),
            _ => new OrganiserDeclined(invited),
        };

    /// <summary>
    /// A member's answer, by the rules for centres. Any other organisation's decision stays as it is.
    /// </summary>
    public Decision<ActivityEvent> ConvertToMemberAnswerEvent(
        Decision<ActivityEvent> answer,
        OrganisationId member,
        DateTimeOffset now
    )
    {
        if (
            InvitedMembers.ConsentOf(member) is null
            || answer.Events.IsDefaultOrEmpty
            || answer.Events is [ReshapingSeen]
        )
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
        return InvitedMembers.ConsentOf(member) == ConsentState.Withdrawn
            ? ActivityRefusals.HasLeft
            : new MemberAnswered(member, consent, now);
    }

    public Decision<ActivityEvent> InviteMembers(
        ImmutableArray<OrganisationId> invited,
        ImmutableArray<OrganisationId> members
    )
    {
        ImmutableArray<OrganisationId> added = [.. invited.Except(InvitedMembers.AcceptedOrInvitedIds)];
        return added switch
        {
            [] => Decision.AlreadySo,
            _ when added.Except(members).Any() => MemberRefusals.NotInvitable,
            _ when added.Contains(Owner) => ActivityRefusals.OwnerInvited,
            _ when added.Intersect(Commissioners).Any() => ActivityRefusals.CommissionerSeesNoNames,
            _ when Phase >= ActivityPhase.Held => ActivityRefusals.IsOver,
            _ => new MembersInvited(added),
        };
    }

    /// <summary>A member that is no longer among the partners no longer co-organises.</summary>
    public ImmutableArray<CentreConsent> MemberConsentsAfterEdit(ActivityProfile profile) =>
        InvitedMembers
            .AcceptedIds.Where(it => !profile.Partners.Contains(new(it, PartnerRole.CoOrganiser)))
            .Aggregate(InvitedMembers, (allConsents, removed) =>
                allConsents.WithAnswer(removed, ConsentState.Withdrawn)
            );
}
