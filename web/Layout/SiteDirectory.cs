using System.Collections.Immutable;
using NetworkBackend.Centres;
using NetworkBackend.Changes;
using NetworkBackend.Members;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;

namespace NetworkBackend.Web.Layout;

/// <summary>Knows the names and logos of all centres, members and networks. It reads them again only when one of them has changed. Thread-safe.</summary>
internal sealed class SiteDirectory(IGrainFactory grains, SiteMode mode) : ISingleton
{
    private static readonly ImmutableArray<string> changes =
    [
        "centre.created",
        "centre.changed",
        "hours.changed",
        "member.created",
        "member.changed",
        "network.created",
        "network.changed",
        "picture.removed",
    ];

    private Names? known;

    /// <summary>The last change of any centre, its hours, a member or a network. It takes one statement.</summary>
    public Task<long> LastChange(CancellationToken cancellation) => grains.ChangeQueries.LastOf(changes, cancellation);

    /// <summary>Returns the context with the current centres, networks and names. Called once per page.</summary>
    public async Task<SiteContext> WithNames(SiteContext at, CancellationToken cancellation)
    {
        var names = await Current(at, cancellation);
        at = at with { FormerRegions = names.FormerRegions, Logos = names.Logos, NetworkLogos = names.NetworkLogos };
        at = at with { Partners = names.Partners, MemberTelephones = names.MemberTelephones };
        return at with
        {
            IsSandbox = mode.IsSandbox,
            Centres = names.Centres,
            ClosedCentres = names.Closed,
            Networks = names.Networks,
            Names = names.All,
        };
    }

    private async Task<Names> Current(SiteContext at, CancellationToken cancellation)
    {
        // Networks and the terms of boards end with a day, without a change.
        var today = at.Today;
        var check = VersionCheck.Begin(at.Now);
        var names = Volatile.Read(ref known);
        if (names is not null && names.Version.Day == today && check?.IsCoveredBy(names.Check) == true)
        {
            return names;
        }

        var version = (await LastChange(cancellation), today);
        names = Volatile.Read(ref known);
        if (names is null || names.Version != version)
        {
            names = await Read(version, cancellation);
        }

        Volatile.Write(ref known, names with { Check = check ?? names.Check });
        return names;
    }

    private async Task<Names> Read((long, DateOnly) version, CancellationToken cancellation)
    {
        var asked = AllPages.Read<CentreView>(
            (last, limit) => grains.CentreQueries.ListShown(last?.Id.Value, limit, cancellation)
        );
        var members = AllPages.Read<MemberView>(
            (last, limit) => grains.MemberQueries.List(null, last?.Id.Value, limit, cancellation)
        );
        var networks = AllPages.Read<NetworkView>(
            (last, limit) => grains.NetworkQueries.List(last?.Id.Value, limit, cancellation)
        );
        var centres = await asked;
        var all = centres
            .Select(it => KeyValuePair.Create(it.Id, it.Profile.Name))
            .Concat((await members).Select(it => KeyValuePair.Create(it.Id, it.Profile.Name)));
        var logos = centres
            .Select(it => (it.Id, it.Profile.Logo))
            .Concat((await members).Select(it => (it.Id, it.Profile.Logo)));
        var networkLogos = (await networks).Select(it => (it.Id, it.Profile.Logo));
        var telephones = (await members).ToImmutableDictionary(it => it.Id, it => it.Profile.Telephone);
        var partners = (await members)
            .Select(it => (it.Id, it.Profile.Name))
            .OrderBy(it => it.Name, NorwegianOrder.Names);
        return new(
            version,
            centres.RemoveAll(it => it.Closing is not null),
            centres.RemoveAll(it => it.Closing is null),
            await networks,
            all.ToImmutableDictionary(),
            await grains.CentreQueries.ListFormerRegions(cancellation),
            await Find(logos, cancellation),
            await Find(networkLogos, cancellation),
            telephones,
            [.. partners]
        );
    }

    /// <summary>The logos that are not deleted.</summary>
    private async Task<ImmutableDictionary<TId, ShownPicture>> Find<TId>(
        IEnumerable<(TId Id, PictureId? Logo)> owners,
        CancellationToken cancellation
    )
        where TId : notnull
    {
        var pictures = await grains.PictureQueries.Find(
            [.. owners.Select(it => it.Logo).OfType<PictureId>()],
            cancellation
        );
        return owners
            .Join(pictures, it => it.Logo, it => it.Id, (owner, logo) => KeyValuePair.Create(owner.Id, logo))
            .ToImmutableDictionary();
    }

    private sealed record Names(
        (long Change, DateOnly Day) Version,
        ImmutableArray<CentreView> Centres,
        ImmutableArray<CentreView> Closed,
        ImmutableArray<NetworkView> Networks,
        ImmutableDictionary<OrganisationId, string> All,
        ImmutableArray<string> FormerRegions,
        ImmutableDictionary<OrganisationId, ShownPicture> Logos,
        ImmutableDictionary<NetworkId, ShownPicture> NetworkLogos,
        ImmutableDictionary<OrganisationId, string?> MemberTelephones,
        ImmutableArray<(OrganisationId Id, string Name)> Partners
    )
    {
        public VersionCheck? Check { get; init; }
    }
}
