using NetworkBackend.Centres;
using NetworkBackend.Changes;
using NetworkBackend.Networks;
using NetworkBackend.Pictures;

namespace NetworkBackend.Web.Layout;

/// <summary>
/// Knows the names and logos of all centres, members and networks. It reads them again only when one of them has
/// changed. Thread-safe.
/// </summary>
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

    private SiteDirectorySnapshot? _knownSnapshot;

    /// <summary>The last change of any centre, its hours, a member or a network. It takes one statement.</summary>
    public Task<long> ReadLastChangeNumber(CancellationToken cancellation) =>
        grains.ChangeQueries.GetLastPositionOfTypes(changes, cancellation);

    /// <summary>Returns the context with the current centres, networks and names. Called once per page.</summary>
    public async Task<SiteContext> WithCentresAndNetworks(SiteContext at, CancellationToken cancellation)
    {
        var directory = await GetCurrentSnapshot(at, cancellation);
        at = at with
        {
            FormerRegions = directory.FormerRegions,
            OrganisationLogos = directory.OrganisationLogos,
            NetworkLogos = directory.NetworkLogos,
        };
        at = at with
        {
            MemberOrganisations = directory.MemberOrganisations,
            MemberTelephones = directory.MemberTelephones,
        };
        return at with
        {
            IsSandbox = mode.IsSandbox,
            Centres = directory.Centres,
            ClosedCentres = directory.ClosedCentres,
            Networks = directory.Networks,
            OrganisationNames = directory.OrganisationNames,
        };
    }

    private async Task<SiteDirectorySnapshot> GetCurrentSnapshot(SiteContext at, CancellationToken cancellation)
    {
        // Networks and the terms of boards end with a day, without a change.
        var today = at.Today;
        var check = VersionCheck.Begin(at.Now);
        var directory = Volatile.Read(ref _knownSnapshot);
        if (
            directory is not null
            && directory.ChangeNumberAndDay.Day == today
            && check?.IsCoveredBy(directory.LastVersionCheck) == true
        )
        {
            return directory;
        }

        var version = (await ReadLastChangeNumber(cancellation), today);
        directory = Volatile.Read(ref _knownSnapshot);
        if (directory is null || directory.ChangeNumberAndDay != version)
        {
            directory = await ReadSnapshot(version, cancellation);
        }

        Volatile.Write(ref _knownSnapshot, directory with { LastVersionCheck = check ?? directory.LastVersionCheck });
        return directory;
    }

    private async Task<SiteDirectorySnapshot> ReadSnapshot((long, DateOnly) version, CancellationToken cancellation)
    {
        var asked = PaginatedLists.ReadAll<CentreView>(
            (last, limit) => grains.CentreQueries.ListForDisplay(last?.Id.Value, limit, cancellation)
        );
        var members = PaginatedLists.ReadAll<MemberView>(
            (last, limit) => grains.MemberQueries.List(null, last?.Id.Value, limit, cancellation)
        );
        var networks = PaginatedLists.ReadAll<NetworkView>(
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
            .OrderBy(it => it.Name, NorwegianOrder.NameComparer);
        return new(
            version,
            centres.RemoveAll(it => it.Closing is not null),
            centres.RemoveAll(it => it.Closing is null),
            await networks,
            all.ToImmutableDictionary(),
            await grains.CentreQueries.ListFormerRegions(cancellation),
            await LoadLogos(logos, cancellation),
            await LoadLogos(networkLogos, cancellation),
            telephones,
            [.. partners]
        );
    }

    /// <summary>The logos that are not deleted.</summary>
    private async Task<ImmutableDictionary<TId, ShownPicture>> LoadLogos<TId>(
        IEnumerable<(TId Id, PictureId? Logo)> owners,
        CancellationToken cancellation
    )
        where TId : notnull
    {
        var pictures = await grains.PictureQueries.ListByIds(
            [.. owners.Select(it => it.Logo).OfType<PictureId>()],
            cancellation
        );
        return owners
            .Join(pictures, it => it.Logo, it => it.Id, (owner, logo) => KeyValuePair.Create(owner.Id, logo))
            .ToImmutableDictionary();
    }

    private sealed record SiteDirectorySnapshot(
        (long Change, DateOnly Day) ChangeNumberAndDay,
        ImmutableArray<CentreView> Centres,
        ImmutableArray<CentreView> ClosedCentres,
        ImmutableArray<NetworkView> Networks,
        ImmutableDictionary<OrganisationId, string> OrganisationNames,
        ImmutableArray<string> FormerRegions,
        ImmutableDictionary<OrganisationId, ShownPicture> OrganisationLogos,
        ImmutableDictionary<NetworkId, ShownPicture> NetworkLogos,
        ImmutableDictionary<OrganisationId, string?> MemberTelephones,
        ImmutableArray<(OrganisationId Id, string Name)> MemberOrganisations
    )
    {
        public VersionCheck? LastVersionCheck { get; init; }
    }
}
