using NetworkBackend.Api.Http.Bodies;
using NetworkBackend.Api.Http.Paging;
using NetworkBackend.Api.Members;
using NetworkBackend.Networks;

namespace NetworkBackend.Api.Networks;

/// <summary>A period of membership.</summary>
/// <param name="Since">The first day.</param>
/// <param name="Until">
/// The last day; null for a current membership, and for one that lasted until the network closed.
/// </param>
internal sealed record PeriodResponse(DateOnly Since, DateOnly? Until);

/// <summary>An organisation that took part in a network.</summary>
/// <param name="Organisation">The organisation's id.</param>
/// <param name="Name">The current name.</param>
/// <param name="Kind">The current kind.</param>
/// <param name="Role">The current role, or the last one.</param>
/// <param name="Periods">The periods of membership, oldest first.</param>
internal sealed record ParticipantResponse(
    OrganisationId Organisation,
    string Name,
    MemberKind Kind,
    MembershipRole Role,
    ImmutableArray<PeriodResponse> Periods
)
{
    public static ParticipantResponse From(Participant participant) =>
        new(
            participant.Organisation,
            participant.Name,
            EnumNames.Parse<MemberKind>(participant.Kind),
            EnumNames.Parse<MembershipRole>(participant.Role),
            [.. participant.Periods.Select(period => new PeriodResponse(period.Since, period.Until))]
        );
}

/// <summary>An invited organisation whose yes a coordinator has recorded.</summary>
/// <param name="Organisation">The organisation's id.</param>
/// <param name="Name">The current name.</param>
/// <param name="Kind">The current kind.</param>
internal sealed record RecordedParticipantResponse(OrganisationId Organisation, string Name, MemberKind Kind)
{
    public static RecordedParticipantResponse From(Participant participant) =>
        new(participant.Organisation, participant.Name, EnumNames.Parse<MemberKind>(participant.Kind));
}

/// <summary>The number of participants of one kind.</summary>
internal sealed record KindCount(MemberKind Kind, long Count);

/// <summary>The number of participants in one role.</summary>
internal sealed record RoleCount(MembershipRole Role, long Count);

/// <summary>The number of participants in total, by kind and by role. Each organisation counts once.</summary>
internal sealed record ParticipantCounts(long Count, ImmutableArray<KindCount> Kinds, ImmutableArray<RoleCount> Roles);

/// <summary>The public updates of a network.</summary>
/// <param name="Count">The number of updates.</param>
/// <param name="First">When the first was published; null if there are none.</param>
/// <param name="Last">When the latest was published; null if there are none.</param>
internal sealed record UpdateCounts(long Count, DateTimeOffset? First, DateTimeOffset? Last);

/// <summary>The report on a network, with a page of its participants.</summary>
/// <param name="Id">Identifies the network in <c>GET /v1/networks/{id}</c>.</param>
/// <param name="Kind">
/// <c>national</c> joins the regional centres, and <c>regional</c> the services and organisations of a region. A
/// <c>learning</c> network has a time limit and stated goals.
/// </param>
/// <param name="Name">The name in the network's profile.</param>
/// <param name="Goals">What the network set out to achieve, as its profile states it.</param>
/// <param name="From">The first day.</param>
/// <param name="To">The last day.</param>
/// <param name="State">Whether it is still active.</param>
/// <param name="ClosedAt">The end of the last day in Europe/Oslo; null while the network is active.</param>
/// <param name="Participants">How many organisations took part: in total, by kind and by role.</param>
/// <param name="Updates">The network's public updates, without announcements of activities.</param>
/// <param name="AccordingToCoordinator">
/// All organisations whose yes a coordinator has recorded. That does not make them participants.
/// </param>
/// <param name="Items">The participants, sorted by id.</param>
/// <param name="Next">The path of the next page; null on the last.</param>
internal sealed record NetworkReportResponse(
    NetworkId Id,
    NetworkKind Kind,
    string Name,
    ImmutableArray<string> Goals,
    DateOnly? From,
    DateOnly? To,
    NetworkState State,
    DateTimeOffset? ClosedAt,
    ParticipantCounts Participants,
    UpdateCounts Updates,
    ImmutableArray<RecordedParticipantResponse> AccordingToCoordinator,
    ImmutableArray<ParticipantResponse> Items,
    string? Next
) : IPaged
{
    public static NetworkReportResponse Of(
        NetworkView network,
        NetworkFigures figures,
        ImmutableArray<Participant> recorded,
        ListResponse<ParticipantResponse> page
    )
    {
        var response = NetworkResponse.Of(network);
        return new(
            Id: response.Id,
            Kind: response.Kind,
            Name: response.Name,
            Goals: response.Goals,
            From: response.From,
            To: response.To,
            State: response.State,
            ClosedAt: network.ClosedAt,
            Participants: new(
                figures.Roles.Values.Sum(),
                [.. figures.Kinds.Select(kind => new KindCount(EnumNames.Parse<MemberKind>(kind.Key), kind.Value))],
                [.. figures.Roles.Select(role => new RoleCount(EnumNames.Parse<MembershipRole>(role.Key), role.Value))]
            ),
            Updates: new(figures.Updates, figures.FirstPublished, figures.LastPublished),
            AccordingToCoordinator: [.. recorded.Select(RecordedParticipantResponse.From)],
            Items: page.Items,
            Next: page.Next
        );
    }
}
