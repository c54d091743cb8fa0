using NetworkBackend.Agendas;
using NetworkBackend.Pictures;

namespace NetworkBackend.Activities;

/// <summary>Facts from other grains that an activity needs for a decision.</summary>
/// <param name="OrganisersThatAreNotCentres">The named organisers that are not centres.</param>
/// <param name="UnknownPartnersAndSpeakers">
/// The named partners and speakers that are neither centres nor members.
/// </param>
/// <param name="NamedNetworkExists">False if the named network does not exist.</param>
internal sealed record ActivityContext(
    ImmutableArray<OrganisationId> OrganisersThatAreNotCentres,
    ImmutableArray<OrganisationId> UnknownPartnersAndSpeakers,
    bool NamedNetworkExists
)
{
    public static ActivityContext Empty { get; } =
        new(OrganisersThatAreNotCentres: [], UnknownPartnersAndSpeakers: [], NamedNetworkExists: true);

    /// <summary>True if the owner of a new activity is a member organisation.</summary>
    public bool IsOwnerMemberOrganisation { get; init; }

    /// <summary>The member organisations among those that the command names.</summary>
    public ImmutableArray<OrganisationId> NamedMemberOrganisations { get; init; } = [];

    /// <summary>True if a newly named venue does not exist.</summary>
    public bool IsVenueMissing { get; init; }

    /// <summary>The picture's new alternative text, if the command has one.</summary>
    public AltTextChange PictureAltTextChange { get; init; } = new();

    public VenueLookup Venues { get; init; } = VenueLookup.None;

    public Refusal? CheckNamedEntitiesExist()
    {
        if (!OrganisersThatAreNotCentres.IsEmpty)
        {
            return ActivityRefusals.OrganisersAreNotCentres(string.Join(", ", OrganisersThatAreNotCentres));
        }

        if (!UnknownPartnersAndSpeakers.IsEmpty)
        {
            return ActivityRefusals.UnknownOrganisations(string.Join(", ", UnknownPartnersAndSpeakers));
        }

        return NamedNetworkExists ? null : ActivityRefusals.NoSuchNetwork;
    }
}

/// <summary>
/// The picture and the offering that a command newly names. One that the caller may not use counts as missing.
/// </summary>
internal sealed record ActivityReferenceLookups(bool IsPictureMissing = false, bool IsOfferingMissing = false);
