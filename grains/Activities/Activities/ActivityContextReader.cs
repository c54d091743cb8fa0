using NetworkBackend.Agendas;
using NetworkBackend.Centres;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Pictures;

namespace NetworkBackend.Activities;

/// <summary>Asks other grains about what a proposal or an edit names.</summary>
/// <param name="stored">The activity before the command.</param>
internal sealed class ActivityContextReader(IGrainFactory grains, Activity stored, Caller by)
{
    /// <summary>Says which new picture or offering does not exist, or is not for the caller.</summary>
    public async Task<ActivityReferenceLookups> LookUpPictureAndOffering(
        PictureId? picture,
        OfferingId? offering,
        CancellationToken cancellation
    )
    {
        if (Activity.PictureOrNull(picture) is { } pictureId && pictureId != stored.Facts?.Profile.Picture)
        {
            var owner = await grains.Picture(pictureId).GetOwner(cancellation);
            if (owner is null || !by.MayEditFor(owner.Value))
            {
                return new(IsPictureMissing: true);
            }
        }

        if (offering is { } offeringId && offeringId != stored.Facts?.Profile.Offering)
        {
            var found = await grains.Offering(offeringId).Get(by, cancellation);
            return new(IsOfferingMissing: !found.Succeeded);
        }

        return new();
    }

    public async Task<ActivityContext> ReadForProposal(
        NewActivity proposal,
        VenueLookup venues,
        CancellationToken cancellation
    )
    {
        var profile = proposal.Profile;
        var owner = proposal.Owner;
        var context = await FindUnknownIds(profile, [.. proposal.Organisers, owner], proposal.Programme, cancellation);
        var members = await grains.MembersAmong([owner, .. proposal.InviteMembers], cancellation);
        var altText = await AltTextChange.Prepare(grains, by, profile.Picture, proposal.PictureAlt, cancellation);
        var isOwnerMember = members.Contains(owner);
        return context with
        {
            OrganisersThatAreNotCentres = context.OrganisersThatAreNotCentres.RemoveAll(it =>
                it == owner && isOwnerMember
            ),
            IsOwnerMemberOrganisation = isOwnerMember,
            NamedMemberOrganisations = members,
            PictureAltTextChange = altText,
            IsVenueMissing = stored.IsVenueMissing(profile.Location, venues),
        };
    }

    public async Task<ActivityContext> ReadForEdit(
        ActivityChange change,
        VenueLookup venues,
        CancellationToken cancellation
    )
    {
        var storedProfile = stored.Facts?.Profile;
        var profile = change.ProfileFrom(storedProfile);
        var picture = (profile ?? storedProfile)?.Picture;
        var context = await FindUnknownIds(profile, change.Organisers ?? [], change.Programme ?? [], cancellation);
        return context with
        {
            Venues = venues,
            IsVenueMissing = stored.IsVenueMissing(profile?.Location, venues),
            NamedMemberOrganisations = await grains.MembersAmong(change.InviteMembers, cancellation),
            PictureAltTextChange = await AltTextChange.Prepare(grains, by, picture, change.PictureAlt, cancellation),
        };
    }

    /// <summary>Takes out of a copy the partners, network and picture that its owner cannot name.</summary>
    public async Task<NewActivity> RemoveUnusableReferences(NewActivity copy, CancellationToken cancellation)
    {
        var profile = copy.Profile;
        var closed = await grains.ClosedAmong(profile.Partners.Select(it => it.Id), by, cancellation);
        profile = profile with { Partners = profile.Partners.RemoveAll(it => closed.Contains(it.Id)) };
        if (profile.Network is { } network && !await grains.MayAddNetworks(by, copy.Owner, [network], cancellation))
        {
            profile = profile with { Network = null };
        }

        // Pictures belong to a centre, which may have deleted it.
        if (Activity.PictureOrNull(profile.Picture) is { } id)
        {
            var picture = await grains.Picture(id).Get(cancellation);
            profile = picture.Value?.Owner == copy.Owner ? profile : profile with { Picture = null };
        }

        return copy with
        {
            Profile = profile,
        };
    }

    private async Task<ActivityContext> FindUnknownIds(
        ActivityProfile? profile,
        IReadOnlyCollection<OrganisationId> centres,
        IReadOnlyCollection<ProgrammeSession> programme,
        CancellationToken cancellation
    )
    {
        var partners = (profile?.Partners ?? []).Select(it => it.Id);
        var speakers = programme.SelectMany(it => it.Speakers).Select(it => it.Organisation).OfType<OrganisationId>();
        OrganisationId[] namedIds = [.. partners.Union(speakers)];
        var unknownCentres =
            centres.Count == 0 ? [] : await grains.CentreQueries.ListUnknownIds([.. centres.Distinct()], cancellation);
        var unknownPartners =
            namedIds.Length == 0 ? [] : await grains.MemberQueries.ListUnknownIds([.. namedIds], cancellation);
        var unknownNetworks = profile?.Network is { } network
            ? await grains.NetworkQueries.ListUnknownIds([network], cancellation)
            : [];
        return new(unknownCentres, unknownPartners, NamedNetworkExists: unknownNetworks.IsEmpty);
    }
}
