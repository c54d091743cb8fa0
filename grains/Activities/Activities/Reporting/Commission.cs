using NetworkBackend.Updates;

namespace NetworkBackend.Activities;

/// <summary>
/// The services that asked for an evaluation that users lead. They never see who takes part, so they can have no other
/// role that shows names, neither before nor afterwards. Pure.
/// </summary>
/// <param name="Partners">All partners in the activity's description.</param>
internal sealed record Commission(ImmutableArray<ActivityPartner> Partners)
{
    public IEnumerable<OrganisationId> Services => PartnersWith(PartnerRole.Commissioner);

    public static Commission Of(ActivityProfile? profile) => new(profile?.Partners ?? []);

    /// <summary>True for a service's staff. Texts for participants only are not for them, even with a seat.</summary>
    public bool Includes(Caller by) => Services.Any(it => it == by.Organisation);

    /// <summary>Why the activity may not have these partners and organisers together; null if it may.</summary>
    /// <param name="earlier">The organisers before the command.</param>
    /// <param name="organisers">The owner and the centres that are invited now.</param>
    public Refusal? CheckSeesNoNames(OrganiserList earlier, IEnumerable<OrganisationId> organisers)
    {
        var invited = earlier.InvitedCentres.Where(it => it.Consent != ConsentState.Declined).Select(it => it.Id);
        OrganisationId[] readersOfNames = [.. organisers, .. PartnersWith(PartnerRole.CoOrganiser), .. invited];
        return Services.Intersect(readersOfNames).Any() ? ActivityRefusals.CommissionerSeesNoNames : null;
    }

    /// <summary>
    /// Why the services may not change like this; null if they may. People sign up because a service does not see them,
    /// and speak because they know whom they speak to.
    /// </summary>
    public Refusal? CheckChangeTo(Commission next, bool hasSignUps, bool hasBegun)
    {
        var removesService = Services.Except(next.Services).Any();
        if (removesService && hasSignUps)
        {
            return ActivityRefusals.CommissionerStays;
        }

        var addsService = next.Services.Except(Services).Any();
        return addsService && hasBegun ? ActivityRefusals.AlreadyBegun : null;
    }

    private IEnumerable<OrganisationId> PartnersWith(PartnerRole role) =>
        Partners.Where(it => it.Role == role).Select(it => it.Id);
}
