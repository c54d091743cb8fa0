using NetworkBackend.Networks;
using NetworkBackend.Web.Desk.Forms;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Setup;

namespace NetworkBackend.Web.Desk.Networks;

/// <summary>The networks that the form of an item offers.</summary>
/// <param name="Options">Those in which the organisation may post, and those that the item has.</param>
/// <param name="SuggestedNetwork">The one that a new item begins with; null for none.</param>
/// <param name="NationalNetwork">The national network, if a new joint item can go there.</param>
public sealed record NetworkChoice(
    ImmutableArray<(string Value, string Label)> Options,
    NetworkId? SuggestedNetwork,
    NetworkId? NationalNetwork,
    ImmutableArray<OrganisationId> NationalMembers
)
{
    /// <summary>The name of the input, and of the parameter with which a network's page fills it in.</summary>
    public const string Name = "nettverk";

    /// <summary>The box that stands in for the script which ticks the national network.</summary>
    public const string IfJoint = "nasjonalt-hvis-felles";

    public static NetworkChoice None { get; } =
        new(Options: [], SuggestedNetwork: null, NationalNetwork: null, NationalMembers: []);

    /// <param name="storedNetworks">The item's networks; null for a new item.</param>
    /// <param name="cancellation">Stops waiting.</param>
    internal static async Task<NetworkChoice> Load(
        DeskRequest request,
        OrganisationId owner,
        IEnumerable<NetworkId>? storedNetworks,
        CancellationToken cancellation
    ) =>
        await LoadFromAllowedNetworks(
            request,
            await request.Context.Grains.NetworkQueries.ListOpenForNewItems(owner, cancellation),
            storedNetworks,
            cancellation
        );

    /// <summary>The same, given the networks in which the owner may post.</summary>
    internal static async Task<NetworkChoice> LoadFromAllowedNetworks(
        DeskRequest request,
        ImmutableArray<NetworkId> open,
        IEnumerable<NetworkId>? storedNetworks,
        CancellationToken cancellation
    )
    {
        var at = request.Context;
        var choice = None with
        {
            Options = [.. open.Union(storedNetworks ?? []).Select(it => (it.Value, at.Site.NameOf(it)))],
        };
        if (storedNetworks is not null)
        {
            return choice;
        }

        if (NetworkId.TryFrom(request.Query[Name], out var namedNetwork) && open.Contains(namedNetwork))
        {
            return choice with { SuggestedNetwork = namedNetwork };
        }

        if (!at.IsCentre && open is [var onlyNetwork])
        {
            return choice with { SuggestedNetwork = onlyNetwork };
        }

        if (at.Site.NationalNetwork is not { } national || !open.Contains(national.Id))
        {
            return choice;
        }

        var members = await NetworkSetupPages.LoadCurrentMembers(at.Grains, national.Id, role: null, cancellation);
        return choice with { NationalNetwork = national.Id, NationalMembers = [.. members.Select(it => it.Member)] };
    }

    /// <summary>The query that hands the network of a request on to the next page; empty for none.</summary>
    internal static string NetworkQueryString(DeskRequest request) =>
        NetworkId.TryFrom(request.Query[Name], out var id) ? $"?{Name}={id}" : "";

    /// <summary>
    /// The national network, if a form without a script asks for it and all invited centres belong to it.
    /// </summary>
    internal NetworkId? NationalNetworkIfRequested(DeskRequest request, ImmutableArray<OrganisationId> invited)
    {
        var centres = invited.Intersect(request.Context.Site.Centres.Select(it => it.Id)).ToList();
        return request.HasField(IfJoint) && centres.Count > 0 && centres.TrueForAll(NationalMembers.Contains)
            ? NationalNetwork
            : null;
    }

    /// <summary>The input for an item that has at most one network. <see cref="NetworkInputs"/> shows it.</summary>
    internal Field SingleChoiceField(DeskContext at, NetworkId? storedNetwork) =>
        Field.Radios(
            at.Words.WhichNetwork,
            Name,
            Options.Append(("", at.Words.NoneOfTheNetworks)),
            storedNetwork?.Value ?? ""
        ) with
        {
            FoldTitle = Form.Unplaced,
        };

    internal static NetworkId? ReadChosen(DeskRequest request) =>
        NetworkId.TryFrom(request.ReadText(Name), out var id) ? id : null;

    internal ImmutableArray<NetworkId> ReadTicked(DeskRequest request) =>
        [
            .. Options
                .Where(it => request.SubmittedFields[Name].Contains(it.Value))
                .Select(it => new NetworkId(it.Value)),
        ];
}
