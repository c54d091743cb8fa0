using System.Text.Json.Serialization;
using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Conditionals;
using NetworkBackend.Api.Http.Writes;
using NetworkBackend.Networks;

namespace NetworkBackend.Api.Networks;

/// <summary>An organisation's role in a network.</summary>
internal enum MembershipRole
{
    Member,
    Coordinator,
    Observer,
    Supporter,
}

/// <summary>An invitation to a network, or an application for membership.</summary>
internal sealed record MembershipRequest
{
    public required OrganisationId Member { get; init; }

    public MembershipRole Role { get; init; }
}

/// <summary>Options for accepting a membership.</summary>
internal sealed record AcceptRequest : IOptionalBody
{
    /// <summary>The first day of an existing membership, for imports by operators. Omit it otherwise.</summary>
    public DateOnly? Since { get; init; }
}

/// <summary>What a coordinator says for an organisation that cannot answer its invitation.</summary>
internal sealed record RecordYesRequest
{
    /// <summary>True to record its yes, false to take that back.</summary>
    public required bool TakesPart { get; init; }
}

/// <summary>An organisation's membership in a network.</summary>
internal sealed record MembershipResponse(
    NetworkId Network,
    OrganisationId Member,
    MembershipRole Role,
    DateOnly? Since,
    DateOnly? Until,
    MembershipState State
) : IHasEntityTag
{
    [JsonIgnore]
    public EntityTag Tag { get; private init; }

    /// <summary>True if it is invited, and takes part according to a coordinator. Omitted otherwise.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public bool? RecordedYes { get; init; }

    public static MembershipResponse From(MembershipView view) =>
        new(view.Network, view.Member, EnumNames.Parse<MembershipRole>(view.Role), view.Since, view.Until, view.State)
        {
            RecordedYes = view.HasRecordedYes ? true : null,
            Tag = EntityTag.Of(view.Version),
        };
}
