using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Updates;

/// <summary>Facts from other grains that an update needs for a decision.</summary>
/// <param name="NotCentres">The owner and invited organisations that are not centres. An owner that is a member organisation is left out.</param>
/// <param name="NotNetworks">The named networks that do not exist.</param>
internal sealed record UpdateContext(ImmutableArray<OrganisationId> NotCentres, ImmutableArray<NetworkId> NotNetworks)
{
    /// <summary>True if the owner is a member organisation.</summary>
    public bool IsOfMember { get; init; }

    /// <summary>True if one of the named networks does not let members publish.</summary>
    public bool IsForCentresOnly { get; init; }

    /// <summary>True if an organisation that is invited as a member is none.</summary>
    public bool LacksMember { get; init; }

    /// <summary>The named networks that have ended.</summary>
    public ImmutableArray<NetworkId> Closed { get; init; } = [];

    /// <summary>The named networks of which the owner is not a member.</summary>
    public ImmutableArray<NetworkId> Foreign { get; init; } = [];

    /// <summary>True if the owner does not have the requested picture.</summary>
    public bool LacksPicture { get; init; }

    /// <summary>True if the owner does not have one of the requested files.</summary>
    public bool LacksFile { get; init; }

    /// <summary>Checks that everything named exists, and that the owner may post in the networks.</summary>
    public Refusal? Check(Caller by) =>
        this switch
        {
            { NotCentres.IsEmpty: false } => UpdateRefusals.NotCentres(string.Join(", ", NotCentres)),
            { NotNetworks.IsEmpty: false } => UpdateRefusals.NotNetworks(string.Join(", ", NotNetworks)),
            { LacksMember: true } => MemberRefusals.NotInvitable,
            { LacksPicture: true } => UpdateRefusals.NoSuchPicture,
            { LacksFile: true } => UpdateRefusals.NoSuchFile,

            // Operators may import updates of networks that have ended, and of former members.
            _ when by.IsOperator => null,
            { Closed.IsEmpty: false } => UpdateRefusals.NetworkClosed(string.Join(", ", Closed)),
            { Foreign.IsEmpty: false } => UpdateRefusals.NotAMember(string.Join(", ", Foreign)),
            { IsOfMember: true, IsForCentresOnly: true } => NetworkRefusals.CentresOnly,
            _ => null,
        };
}
