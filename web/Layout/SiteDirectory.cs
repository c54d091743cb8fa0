using System.Collections.Immutable;
using NetworkBackend.Centres;
using NetworkBackend.Members;
using NetworkBackend.Networks;

namespace NetworkBackend.Web.Layout;

/// <summary>Knows the names of all centres, members and networks. It reads them again only when one of them has changed. Thread-safe.</summary>
internal sealed class SiteDirectory(IGrainFactory grains, SiteMode mode) : ISingleton
{
    private static readonly ImmutableArray<string> changes =
        ["centre.created", "centre.changed", "hours.changed", "member.created", "member.changed", "network.created", "network.changed"];

    private Names? known;

    /// <summary>The last change of any centre, its hours, a member or a network. It takes one statement.</summary>
    public Task<long> LastChange(CancellationToken cancellation) => grains.ChangeQueries.LastOf(changes, cancellation);

    /// <summary>Returns the context with the current centres, networks and names. Called once per page.</summary>
    public async Task<SiteContext> WithNames(SiteContext at, CancellationToken cancellation)
    {
        // Networks and the terms of boards end with a day, without a change.
        var version = (await LastChange(cancellation), at.Today);
        if (Volatile.Read(ref known) is not { } names || names.Version != version)
        {
            Volatile.Write(ref known, names = await Read(version, cancellation));
        }

        at = at with { FormerRegions = names.FormerRegions };
        return at with { IsSandbox = mode.IsSandbox, Centres = names.Centres, ClosedCentres = names.Closed, Networks = names.Networks, Names = names.All };
    }

    private async Task<Names> Read((long, DateOnly) version, CancellationToken cancellation)
    {
        var asked = AllPages.Read<CentreView>((last, limit) => grains.CentreQueries.ListShown(last?.Id.Value, limit, cancellation));
        var members = AllPages.Read<MemberView>((last, limit) => grains.MemberQueries.List(null, last?.Id.Value, limit, cancellation));
        var networks = AllPages.Read<NetworkView>((last, limit) => grains.NetworkQueries.List(last?.Id.Value, limit, cancellation));
        var centres = await asked;
        var all = centres.Select(it => KeyValuePair.Create(it.Id, it.Profile.Name))
            .Concat((await members).Select(it => KeyValuePair.Create(it.Id, it.Profile.Name)));
        return new(version, centres.RemoveAll(it => it.Closing is not null), centres.RemoveAll(it => it.Closing is null),
            await networks, all.ToImmutableDictionary(), await grains.CentreQueries.ListFormerRegions(cancellation));
    }

    private sealed record Names(
        (long Change, DateOnly Day) Version, ImmutableArray<CentreView> Centres, ImmutableArray<CentreView> Closed, ImmutableArray<NetworkView> Networks,
        ImmutableDictionary<OrganisationId, string> All, ImmutableArray<string> FormerRegions);
}
