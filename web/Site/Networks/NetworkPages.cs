using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Feeds;
using NetworkBackend.Networks;
using NetworkBackend.Selections;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Networks;

/// <summary>The model of a network's page.</summary>
/// <param name="Members">Its members, coordinators first. After its last day, all that ever took part.</param>
/// <param name="Responses">Its joint responses, newest first.</param>
/// <param name="CoordinatorReportedParticipants">The others that take part, according to a coordinator.</param>
/// <param name="PastActivities">Its newest activities that are over. After its last day, all of them.</param>
/// <param name="FiguresAfterClosing">Its figures; null while it is open.</param>
public sealed record ShownNetwork(
    NetworkView Network,
    ImmutableArray<Participant> Members,
    NewestPublicItems NewestItems,
    ImmutableArray<SubmittedResponse> Responses,
    ImmutableArray<Participant> CoordinatorReportedParticipants,
    ImmutableArray<ActivityView> PastActivities,
    NetworkFigures? FiguresAfterClosing
);

/// <summary>The model of a member organisation's page, with its active memberships.</summary>
public sealed record ShownMember(
    MemberView Member,
    ImmutableArray<MembershipView> Memberships,
    NewestPublicItems NewestItems
);

/// <summary>Renders the pages of networks.</summary>
internal sealed class NetworkPages(IGrainFactory grains, PageRenderer renderer) : ISiteSection
{
    private const int PastShown = 6;

    /// <summary>More than are shown, because courses that have begun are not over.</summary>
    private const int BegunRead = 50;

    public static SiteMenuEntry MenuEntry { get; } = new(5, it => it.Networks, it => it.Networks);

    public ImmutableArray<string> RootSegments => ["nettverk", "organisasjoner"];

    public Task<Outcome<SitePage>>? RenderPage(
        string[] path,
        SiteContext at,
        PageQuery query,
        CancellationToken cancellation
    ) =>
        path switch
        {
            ["nettverk"] => RenderNetworkList(at),
            ["nettverk", var network] when NetworkId.TryFrom(network, out var id) => RenderNetwork(
                at,
                id,
                cancellation
            ),
            ["organisasjoner", var member] when OrganisationId.TryFrom(member, out var id) => RenderMember(
                at,
                id,
                cancellation
            ),
            _ => null,
        };

    public IAsyncEnumerable<SitemapEntry> SitemapEntries(SiteContext at, CancellationToken cancellation) =>
        at
            .Networks.Select(it => at.Links.PathOf(it.Id))
            .Concat(at.MemberOrganisations.Where(it => !at.IsExampleCentre(it.Id)).Select(it => at.PagePathOf(it.Id)))
            .Prepend(at.Links.Networks)
            .Select(it => new SitemapEntry(it))
            .ToAsyncEnumerable();

    private async Task<Outcome<SitePage>> RenderNetworkList(SiteContext at) =>
        await renderer.RenderSitePage<NetworksPage>(at, at.Networks);

    private async Task<Outcome<SitePage>> RenderNetwork(SiteContext at, NetworkId id, CancellationToken cancellation)
    {
        var network = await grains.Network(id).Get(cancellation);
        if (!network.Succeeded)
        {
            return network.Refusal;
        }

        var isClosed = network.Value.IsClosed;
        var participants = await PaginatedLists.ReadAll<Participant>(
            (last, limit) => grains.NetworkQueries.ListParticipants(id, last?.Organisation.Value, limit, cancellation)
        );
        var members = participants
            .Where(it => isClosed || TakesPart(it))
            .OrderBy(it => it.Role != MembershipView.Coordinator)
            .ThenBy(it => it.Name, NorwegianOrder.NameComparer);
        var items = await NewestPublicItems.Load(FeedId.OfNetwork(id), grains, at, cancellation);
        var responses = await PaginatedLists.ReadAll<SubmittedResponse>(
            (last, limit) =>
                grains.ConsultationQueries.ListSubmittedResponses(
                    new Selection { Networks = [id] },
                    last is null ? null : new(last.Submitted, last.Consultation),
                    limit,
                    cancellation
                )
        );
        var recorded = await grains.NetworkQueries.ListRecordedParticipants(id, cancellation);
        var others = recorded
            .Where(it => isClosed || IsOpen(it))
            .ExceptBy(members.Select(it => it.Organisation), it => it.Organisation)
            .OrderBy(it => it.Name, NorwegianOrder.NameComparer);
        var past = await LoadPastActivities(network.Value, at.Now, cancellation);
        var report = isClosed ? await grains.NetworkQueries.GetStatistics(id, cancellation) : null;
        return await renderer.RenderSitePage<NetworkPage>(
            at,
            new ShownNetwork(network.Value, [.. members], items, responses, [.. others], past, report)
        );

        bool TakesPart(Participant member) => member.Periods[^1].Until is null && IsOpen(member);

        bool IsOpen(Participant member) => at.ClosedCentres.All(it => it.Id != member.Organisation);
    }

    /// <summary>All listed activities of a network, latest first.</summary>
    public static Task<ImmutableArray<ActivityView>> LoadListedActivities(
        IGrainFactory grains,
        NetworkId id,
        DateTimeOffset? endsAfter,
        CancellationToken cancellation
    )
    {
        ActivityFilter filter = new(Centre: null, id, Kind: null, State: null, From: null, To: null)
        {
            EndsAfter = endsAfter,
        };
        return PaginatedLists.ReadAll<ActivityView>(
            (last, limit) =>
                grains.ActivityQueries.List(
                    Caller.Public,
                    filter,
                    last is null ? null : new(last.Dated, last.Id),
                    limit,
                    cancellation
                )
        );
    }

    private async Task<ImmutableArray<ActivityView>> LoadPastActivities(
        NetworkView network,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        if (network.IsClosed)
        {
            var allActivities = await LoadListedActivities(grains, network.Id, endsAfter: null, cancellation);
            return [.. allActivities.Where(it => it.IsOver(now))];
        }

        ActivityFilter filter = new(Centre: null, network.Id, Kind: null, State: null, From: null, To: now);
        var begun = await grains.ActivityQueries.List(Caller.Public, filter, before: null, BegunRead, cancellation);
        return [.. begun.Where(it => it.IsOver(now)).Take(PastShown)];
    }

    private async Task<Outcome<SitePage>> RenderMember(
        SiteContext at,
        OrganisationId id,
        CancellationToken cancellation
    )
    {
        var member = await grains.Member(id).Get(cancellation);
        if (!member.Succeeded)
        {
            return member.Refusal;
        }

        var memberships = await grains.NetworkQueries.ListMembershipsOfOrganisation(id, cancellation);
        var active = memberships.RemoveAll(it => it.State != MembershipState.Active);
        var items = await NewestPublicItems.Load(FeedId.OfMember(id), grains, at, cancellation);
        return await renderer.RenderSitePage<MemberPage>(at, new ShownMember(member.Value, active, items));
    }
}
