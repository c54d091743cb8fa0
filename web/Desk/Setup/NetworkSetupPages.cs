using System.Collections.Immutable;
using System.Globalization;
using NetworkBackend.Callers;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Outcomes;
using NetworkBackend.Web.Desk.Layout;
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
            new("newNetworkPage", "GET", SetupPaths.Networks, Role.Operator, (request, _) => ShowNew(request)),
            new("addNetwork", "POST", SetupPaths.Networks, Role.Operator, Add),
            new("networkSetupPage", "GET", NetworkSetupLinks.Route, Role.Operator, OfNetwork(Show)),
            new("renameNetwork", "POST", NetworkSetupLinks.Route, Role.Operator, OfNetwork(Rename)),
            new("setNetworkMembers", "POST", NetworkSetupLinks.Route.Members, Role.Operator, OfNetwork(SetMembers)),
            new(
                "removeNetworkMember",
                "POST",
                NetworkSetupLinks.Route.RemoveMember,
                Role.Operator,
                OfNetwork(RemoveMember)
            ),
        ];

    /// <summary>The current members of a network, in one role or in all.</summary>
    public static Task<ImmutableArray<MembershipView>> MembersOf(
        IGrainFactory grains,
        NetworkId network,
        string? role,
        CancellationToken cancellation
    ) =>
        AllPages.Read<MembershipView>(
            (last, limit) =>
                grains.NetworkQueries.Members(
                    network,
                    new(MembershipState.Active, role),
                    last?.Member.Value,
                    limit,
                    cancellation
                )
        );

    private static DeskHandler OfNetwork(
        Func<DeskRequest, NetworkView, CancellationToken, Task<DeskResponse>> answer
    ) =>
        (request, cancellation) =>
            request.At.Site.Networks.FirstOrDefault(it => it.Id == request.Id<NetworkId>()) is { } network
                ? answer(request, network, cancellation)
                : Task.FromResult(DeskResponse.To(DeskLinks.Operation));

    private async Task<DeskResponse> ShowNew(DeskRequest request) =>
        await renderer.Desk<NewNetworkPage>(request.At, OperationPages.IdFor(request, "navn"));

    /// <summary>Adds a network after the operator has seen its id.</summary>
    private async Task<DeskResponse> Add(DeskRequest request, CancellationToken cancellation)
    {
        var words = request.At.Words;
        var profile = ProfileIn(request);
        var hasId = NetworkId.TryFrom(OperationPages.IdFor(request, "navn"), out var id);
        var question = request.At.Site.NationalNetwork switch
        {
            _ when !hasId => words.NameNeedsLetters,
            _ when profile.To is null && request.Line("slutt").Length > 0 => words.WriteLastDay,
            { } named when profile.Kind == NetworkKind.National && named.Id != id => words.NetworkHasName(
                named.Profile.Name
            ),
            _ when !request.Has("adresse") => words.CheckTheAddress,
            _ => null,
        };
        if (question is not null)
        {
            return await ShowNew(request.With(question));
        }

        var added = await grains.Network(id).Put(request.Command(expected: 0), profile, cancellation);
        var next = profile.Kind == NetworkKind.National ? DeskLinks.Operation : SetupPaths.Network(id);
        return added.Succeeded
            ? DeskResponse.To(next, SharedMessages.Saved)
            : await ShowNew(request.With(added.Refusal));
    }

    private static NetworkProfile ProfileIn(DeskRequest request)
    {
        NetworkProfile profile = new(
            request.Has("nasjonalt") ? NetworkKind.National : NetworkKind.Regional,
            request.Line("navn", 200),
            Goals: [],
            From: null,
            To: null
        );
        var hasEnd = DateOnly.TryParseExact(
            request.Line("slutt"),
            "yyyy-MM-dd",
            CultureInfo.InvariantCulture,
            DateTimeStyles.None,
            out var last
        );
        return hasEnd ? profile with { Kind = NetworkKind.Learning, To = last } : profile;
    }

    private async Task<DeskResponse> Show(DeskRequest request, NetworkView network, CancellationToken cancellation) =>
        await renderer.Desk<NetworkSetupPage>(
            request.At,
            new NetworkSetup(network, await MembersOf(grains, network.Id, role: null, cancellation))
        );

    private async Task<DeskResponse> Rename(DeskRequest request, NetworkView network, CancellationToken cancellation)
    {
        var profile = network.Profile with { Name = request.Line("navn", 200) };
        var renamed = await grains
            .Network(network.Id)
            .Put(request.Command(expected: network.Version), profile, cancellation);
        return await After(request, network, renamed.Refusal, cancellation);
    }

    private async Task<DeskResponse> SetMembers(
        DeskRequest request,
        NetworkView network,
        CancellationToken cancellation
    )
    {
        var chosen = request
            .At.Site.Names.Keys.Where(it => request.Form["hvem"].Contains(it.Value))
            .OrderBy(it => it.Value, StringComparer.Ordinal);
        ImmutableArray<SyncEntry> entries =
        [
            .. chosen.Select(it => new SyncEntry(it, request.Line("rolle"), Since: null)),
        ];
        if (entries.IsEmpty)
        {
            return await Show(request.With(request.At.Words.ChooseMembers), network, cancellation);
        }

        var command = request.Command();
        var synced = await grains.MembershipSync(network.Id, command).Sync(command, entries, cancellation);
        var refused = synced.Succeeded
            ? synced.Value.Where(it => it.Result == SyncResult.Refused).Select(it => it.Member).ToArray()
            : [];
        return refused.Length == 0
            ? await After(request, network, synced.Refusal, cancellation)
            : await Show(
                request.With(request.At.Words.MembersNotChanged(request.At.Site.Together(refused))),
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
        if (!OrganisationId.TryFrom(request.Line("medlem"), out var member))
        {
            return DeskResponse.To(SetupPaths.Network(network.Id));
        }

        var left = await grains.Membership(network.Id, member).Leave(request.Command(), cancellation);
        return await After(request, network, left.Refusal, cancellation);
    }

    private async Task<DeskResponse> After(
        DeskRequest request,
        NetworkView network,
        Refusal? refusal,
        CancellationToken cancellation
    ) =>
        refusal is null
            ? DeskResponse.To(SetupPaths.Network(network.Id), SharedMessages.Saved)
            : await Show(request.With(refusal), network, cancellation);
}
