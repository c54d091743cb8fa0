using NetworkBackend.Networks;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Setup;

namespace NetworkBackend.Web.Desk.Responses.Starting;

/// <summary>A network whose centres a lead can ask with one tick.</summary>
/// <param name="OtherActiveCentres">Its other centres that have not closed down.</param>
internal sealed record InvitableNetwork(NetworkId Id, ImmutableArray<OrganisationId> OtherActiveCentres)
{
    public const string FieldName = "alle-i";

    /// <summary>The running networks to which the organisation belongs.</summary>
    public static async Task<ImmutableArray<InvitableNetwork>> LoadAvailable(
        DeskContext at,
        CancellationToken cancellation
    )
    {
        var memberships = await at.Grains.NetworkQueries.ListMembershipsOfOrganisation(
            at.Organisation!.Value,
            cancellation
        );
        var ownNetworks = memberships.Where(it => it.State == MembershipState.Active).Select(it => it.Network);
        var running = at.Site.Networks.Where(it => !it.IsClosed).Select(it => it.Id);
        var networks = await LoadWithOtherCentres(at, ownNetworks.Intersect(running), cancellation);
        return networks.RemoveAll(it => it.OtherActiveCentres.IsEmpty);
    }

    /// <summary>
    /// The centres of the ticked networks. A lead may ask any centre, so its own membership is not checked again.
    /// </summary>
    public static async Task<IEnumerable<OrganisationId>> LoadCentresOfTicked(
        DeskRequest request,
        CancellationToken cancellation
    )
    {
        var ticked = request
            .Context.Site.Networks.Select(it => it.Id)
            .Where(it => request.SubmittedFields[FieldName].Contains(it.Value));
        return (await LoadWithOtherCentres(request.Context, ticked, cancellation)).SelectMany(it =>
            it.OtherActiveCentres
        );
    }

    private static async Task<ImmutableArray<InvitableNetwork>> LoadWithOtherCentres(
        DeskContext at,
        IEnumerable<NetworkId> ids,
        CancellationToken cancellation
    )
    {
        var others = at.Site.Centres.Select(it => it.Id).Where(it => it != at.Organisation).ToArray();
        List<InvitableNetwork> networks = [];
        foreach (var id in ids)
        {
            var members = await NetworkSetupPages.LoadCurrentMembers(at.Grains, id, role: null, cancellation);
            networks.Add(new(id, [.. others.Intersect(members.Select(it => it.Member))]));
        }

        return [.. networks];
    }
}
