using System.Collections.Immutable;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;

namespace NetworkBackend.Updates;

/// <summary>Facts from other grains that an update needs for a decision.</summary>
/// <param name="NotCentres">The owner and invited organisations that are not centres.</param>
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

    /// <summary>The refusal; null if there is none. Operators may import updates of networks that have ended, and of former members.</summary>
    public Refusal? Check(Caller by) =>
        !NotCentres.IsEmpty ? UpdateRefusals.NotCentres(string.Join(", ", NotCentres))
        : !NotNetworks.IsEmpty ? UpdateRefusals.NotNetworks(string.Join(", ", NotNetworks))
        : LacksMember ? MemberRefusals.NotInvitable
        : LacksPicture ? UpdateRefusals.NoSuchPicture
        : LacksFile ? UpdateRefusals.NoSuchFile
        : by.IsOperator ? null
        : !Closed.IsEmpty ? UpdateRefusals.NetworkClosed(string.Join(", ", Closed))
        : !Foreign.IsEmpty ? UpdateRefusals.NotAMember(string.Join(", ", Foreign))
        : IsOfMember && IsForCentresOnly ? NetworkRefusals.CentresOnly
        : null;
}
