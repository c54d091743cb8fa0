using System.Globalization;
using NetworkBackend.Networks;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Networks;
using NetworkBackend.Web.Desk.Operation;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Setup;

/// <summary>The model of the operators' page about a network.</summary>
/// <param name="Members">Its current members.</param>
public sealed record NetworkSetup(NetworkView Network, ImmutableArray<MembershipView> Members);

/// <summary>Lets operators add and rename networks, and say who is in them.</summary>
internal sealed class NetworkSetupPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    public const string Coordinator = "coordinator";

    public ImmutableArray<DeskPage> Pages =>
        [
            new("newNetworkPage", "GET", SetupPaths.Networks, Role.Operator, (request, _) =>
                ShowNewNetworkForm(request)
            ),
            new("addNetwork", "POST", SetupPaths.Networks, Role.Operator, Add),
            new("networkSetupPage", "GET", NetworkSetupLinks.Route, Role.Operator, WithNetworkFromPath(Show)),
            new("renameNetwork", "POST", NetworkSetupLinks.Route, Role.Operator, WithNetworkFromPath(Rename)),
            new(
                "setNetworkMembers",
                "POST",
                NetworkSetupLinks.Route.Members,
                Role.Operator,
                WithNetworkFromPath(SetRoleOfTickedMembers)
            ),
            new(
                "removeNetworkMember",
                "POST",
                NetworkSetupLinks.Route.RemoveMember,
                Role.Operator,
                WithNetworkFromPath(RemoveMember)
            ),
        ];

    /// <summary>The current members of a network, in one role or in all.</summary>
    public static Task<ImmutableArray<MembershipView>> LoadCurrentMembers(
        IGrainFactory grains,
        NetworkId network,
        string? role,
        CancellationToken cancellation
    ) =>
        PaginatedLists.ReadAll<MembershipView>(
            (last, limit) =>
                grains.NetworkQueries.ListMembershipsOfNetwork(
                    network,
                    new MembershipFilter(MembershipState.Active, role),
                    last?.Member.Value,
                    limit,
                    cancellation
                )
        );

    private static DeskHandler WithNetworkFromPath(
        Func<DeskRequest, NetworkView, CancellationToken, Task<DeskResponse>> answer
    ) =>
        (request, cancellation) =>
            request.Context.Site.Networks.FirstOrDefault(it => it.Id == request.RouteId<NetworkId>()) is { } network
                ? answer(request, network, cancellation)
                : Task.FromResult(DeskResponse.Redirect(DeskLinks.Operation));

    private async Task<DeskResponse> ShowNewNetworkForm(DeskRequest request) =>
        await renderer.RenderDeskPage<NewNetworkPage>(
            request.Context,
            OrganisationSetupPages.ProposeId(request, "navn")
        );

    /// <summary>Adds a network after the operator has seen its id.</summary>
    private async Task<DeskResponse> Add(DeskRequest request, CancellationToken cancellation)
    {
        var words = request.Context.Words;
        var profile = ReadProfile(request);
        var hasId = NetworkId.TryFrom(OrganisationSetupPages.ProposeId(request, "navn"), out var id);
        var question = request.Context.Site.NationalNetwork switch
        {
            _ when !hasId => words.NameNeedsLetters,
            _ when profile.To is null && request.ReadLine("slutt").Length > 0 => words.WriteLastDay,
            { } namedNetwork when profile.Kind == NetworkKind.National && namedNetwork.Id != id =>
                words.NetworkAlreadyNamed(namedNetwork.Profile.Name),
            _ when !request.HasField("adresse") => words.CheckTheAddress,
            _ => null,
        };
        if (question is not null)
        {
            return await ShowNewNetworkForm(request.WithError(question));
        }

        var added = await grains.Network(id).SaveProfile(request.CreateCommand(expected: 0), profile, cancellation);
        var next = profile.Kind == NetworkKind.National ? DeskLinks.Operation : SetupPaths.Network(id);
        return added.Succeeded
            ? DeskResponse.Redirect(next, NetworkMessages.Started)
            : await ShowNewNetworkForm(request.WithError(added.Refusal));
    }

    private static NetworkProfile ReadProfile(DeskRequest request)
    {
        NetworkProfile profile = new(
            request.HasField("nasjonalt") ? NetworkKind.National : NetworkKind.Regional,
            request.ReadLine("navn", 200),
            Goals: [],
            From: null,
            To: null
        );
        var hasEnd = DateOnly.TryParseExact(
            request.ReadLine("slutt"),
            "yyyy-MM-dd",
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var last
        );
        return hasEnd ? profile with { Kind = NetworkKind.Learning, To = last } : profile;
    }

    private async Task<DeskResponse> Show(DeskRequest request, NetworkView network, CancellationToken cancellation) =>
        await renderer.RenderDeskPage<NetworkSetupPage>(
            request.Context,
            new NetworkSetup(network, await LoadCurrentMembers(grains, network.Id, role: null, cancellation))
        );

    private async Task<DeskResponse> Rename(DeskRequest request, NetworkView network, CancellationToken cancellation)
    {
        var profile = network.Profile with { Name = request.ReadLine("navn", 200) };
        var renamed = await grains
            .Network(network.Id)
            .SaveProfile(request.CreateCommand(expected: network.Version), profile, cancellation);
        return await RedirectOrShowRefusal(request, network, renamed.Refusal, NetworkMessages.Renamed, cancellation);
    }

    private async Task<DeskResponse> SetRoleOfTickedMembers(
        DeskRequest request,
        NetworkView network,
        CancellationToken cancellation
    )
    {
        var chosen = request
            .Context.Site.OrganisationNames.Keys.Where(it => request.SubmittedFields["hvem"].Contains(it.Value))
            .OrderBy(it => it.Value, StringComparer.Ordinal);
        ImmutableArray<SyncEntry> entries =
        [
            .. chosen.Select(it => new SyncEntry(it, request.ReadLine("rolle"), Since: null)),
        ];
        if (entries.IsEmpty)
        {
            return await Show(request.WithError(request.Context.Words.ChooseMembers), network, cancellation);
        }

        var command = request.CreateCommand();
        var synced = await grains.MembershipSync(network.Id, command).SyncMembers(command, entries, cancellation);
        var refused = synced.Succeeded
            ? synced.Value.Where(it => it.Result == SyncResult.Refused).Select(it => it.Member).ToArray()
            : [];
        return refused.Length == 0
            ? await RedirectOrShowRefusal(request, network, synced.Refusal, NetworkMessages.MembersSaved, cancellation)
            : await Show(
                request.WithError(request.Context.Words.MembersNotChanged(request.Context.Site.JoinNames(refused))),
                network,
                cancellation
            );
    }

    private async Task<DeskResponse> RemoveMember(
        DeskRequest request,
        NetworkView network,
        CancellationToken cancellation
    )
    {
        if (!OrganisationId.TryFrom(request.ReadLine("medlem"), out var member))
        {
            return DeskResponse.Redirect(SetupPaths.Network(network.Id));
        }

        var left = await grains.Membership(network.Id, member).End(request.CreateCommand(), cancellation);
        return await RedirectOrShowRefusal(request, network, left.Refusal, NetworkMessages.MemberRemoved, cancellation);
    }

    private async Task<DeskResponse> RedirectOrShowRefusal(
        DeskRequest request,
        NetworkView network,
        Refusal? refusal,
        DeskMessage message,
        CancellationToken cancellation
    ) =>
        refusal is null
            ? DeskResponse.Redirect(SetupPaths.Network(network.Id), message)
            : await Show(request.WithError(refusal), network, cancellation);
}
