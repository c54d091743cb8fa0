using System.Collections.Immutable;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Networks;

namespace NetworkBackend.Web.Layout;

/// <summary>Loads the names of all centres, members and networks.</summary>
internal sealed class SiteDirectory(IGrainFactory grains, SiteMode mode) : ISingleton
{
    /// <summary>Returns the context with the current centres, networks and names. Called once per page.</summary>
    public async Task<SiteContext> WithNames(SiteContext at, CancellationToken cancellation)
    {
        var centres = Centres(cancellation);
        var members = Members(cancellation);
        var networks = Networks(cancellation);
        return at with
        {
            IsSandbox = mode.IsSandbox,
            Centres = [.. (await centres).Where(it => it.Closing is null)],
            ClosedCentres = [.. (await centres).Where(it => it.Closing is not null)],
            Networks = await networks,
            Names = (await centres).Select(it => KeyValuePair.Create(it.Id, it.Profile.Name)).Concat(
                (await members).Select(it => KeyValuePair.Create(it.Id, it.Profile.Name))).ToImmutableDictionary(),
        };
    }

    private Task<ImmutableArray<CentreView>> Centres(CancellationToken cancellation) =>
        AllPages.Read<CentreView>((last, limit) => grains.CentreQueries.ListShown(last?.Id.Value, limit, cancellation));

    private Task<ImmutableArray<NetworkView>> Networks(CancellationToken cancellation) =>
        AllPages.Read<NetworkView>((last, limit) => grains.NetworkQueries.List(last?.Id.Value, limit, cancellation));

    /// <summary>Returns all member organisations, by id.</summary>
    private Task<ImmutableArray<MemberView>> Members(CancellationToken cancellation) =>
        AllPages.Read<MemberView>((last, limit) => grains.MemberQueries.List(null, last?.Id.Value, limit, cancellation));
}
