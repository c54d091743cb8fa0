using System.Collections.Immutable;
using NetworkBackend.Agendas;
using NetworkBackend.Members;
using NetworkBackend.Outcomes;
using NetworkBackend.Pictures;

namespace NetworkBackend.Activities;

/// <summary>Facts from other grains that an activity needs for a decision.</summary>
/// <param name="NotCentres">The named organisers that are not centres.</param>
/// <param name="NotOrganisations">The named partners and speakers that are neither centres nor members.</param>
/// <param name="HasNetwork">False if the named network does not exist.</param>
internal sealed record ActivityContext(
    ImmutableArray<OrganisationId> NotCentres,
    ImmutableArray<OrganisationId> NotOrganisations,
    bool HasNetwork
)
{
    public static ActivityContext Nothing { get; } = new(NotCentres: [], NotOrganisations: [], HasNetwork: true);

    /// <summary>True if the owner of a new activity is a member organisation.</summary>
    public bool IsOfMember { get; init; }

    /// <summary>The member organisations among those that the command names.</summary>
    public ImmutableArray<OrganisationId> Members { get; init; } = [];

    /// <summary>True if a newly named house does not exist.</summary>
    public bool IsHouseMissing { get; init; }

    /// <summary>The picture's new alternative text, if the command has one.</summary>
    public AltTextChange PictureAlt { get; init; } = new();

    public VenueLookup Surroundings { get; init; } = VenueLookup.None;

    public Refusal? Check()
    {
        if (!NotCentres.IsEmpty)
        {
            return ActivityRefusals.NotCentres(string.Join(", ", NotCentres));
        }

        if (!NotOrganisations.IsEmpty)
        {
            return ActivityRefusals.NotOrganisations(string.Join(", ", NotOrganisations));
        }

        return HasNetwork ? null : ActivityRefusals.NoSuchNetwork;
    }
}

/// <summary>The picture and the offering that a command newly names. One that the caller may not use counts as missing.</summary>
internal sealed record ActivityReferences(bool IsPictureMissing = false, bool IsOfferingMissing = false);
