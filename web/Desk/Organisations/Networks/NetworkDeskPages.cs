using NetworkBackend.Activities;
using NetworkBackend.Consultations;
using NetworkBackend.Networks;
using NetworkBackend.Offerings;
using NetworkBackend.Selections;
using NetworkBackend.Updates;
using NetworkBackend.Web.Desk.CrisisHelp;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Setup;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;
using NetworkBackend.Web.Networks;

namespace NetworkBackend.Web.Desk.Networks;

/// <summary>The model of a network's page at the desk.</summary>
/// <param name="Memberships">Its memberships in every state.</param>
/// <param name="MayPost">
/// True if the organisation may begin an item in it: after the last day, only news and activities.
/// </param>
/// <param name="News">A page of its updates, with those for members if the caller may read them.</param>
/// <param name="NextCursor">The cursor of the next page; null for none.</param>
public sealed record NetworkDeskModel(
    NetworkView Network,
    ImmutableArray<MembershipView> Memberships,
    bool MayPost,
    ImmutableArray<UpdateSummary> News,
    string? NextCursor
)
{
    /// <summary>Its activities that are not over, soonest first.</summary>
    public ImmutableArray<ActivityView> UpcomingActivities { get; init; } = [];

    public ImmutableArray<OfferingView> Offerings { get; init; } = [];

    /// <summary>Its public consultations and op-eds, latest deadline first.</summary>
    public ImmutableArray<ConsultationView> JointTexts { get; init; } = [];

    /// <summary>The invited organisations whose acceptance a coordinator can record.</summary>
    public ImmutableArray<OrganisationId> InviteesWithRecordableAcceptance { get; init; } = [];

    /// <summary>The membership that a coordinator has chosen to change; null for none.</summary>
    public MembershipView? SelectedMembership { get; init; }

    /// <summary>Whether its centres keep their information up; empty for all but coordinators and operators.</summary>
    public ImmutableArray<SignsOfLife> SignsOfLife { get; init; } = [];
}

/// <summary>An organisation's networks, and their memberships.</summary>
internal sealed class NetworkDeskPages(IGrainFactory grains, PageRenderer renderer) : IDeskSection
{
    private const int PageSize = 10;

    public static DeskMenuEntry MenuEntryForCentres { get; } =
        new(7, links => links.Networks, at => at.Site.Words.Networks)
        {
            HelpTopics = words => words.HelpWithNetworks,
            Icon = DeskIcon.Network,
            Subpages = [HelpWordPages.MenuEntry],
        };

    /// <summary>Networks are what a member comes for, so they come earlier.</summary>
    public static DeskMenuEntry MenuEntryForMembers { get; } =
        MenuEntryForCentres with
        {
            Order = 4,
            IsVisibleTo = at => !at.IsCentre,
        };

    public ImmutableArray<DeskPage> Pages =>
        [
            new("ownNetworksPage", "GET", DeskLinks.Routes.Networks, Role.Reader, ShowOwnNetworks),
            new(
                "ownNetworkPage",
                "GET",
                NetworkLinks.Route,
                Role.Reader,
                DeskHandlers.WithRouteItemOrRedirect<NetworkId>(ShowNetwork)
            ),
            new(
                "inviteToNetwork",
                "POST",
                NetworkLinks.Route.Invite,
                Role.Leader,
                DeskHandlers.WithRouteItemOrRedirect<NetworkId>(InviteAndRedirect)
            ),
            new(
                "changeMembership",
                "POST",
                NetworkLinks.Route.Membership,
                Role.Leader,
                DeskHandlers.WithRouteItemOrRedirect<NetworkId>(ChangeMembership)
            )
            {
                AllowedButtonValues =
                [
                    MembershipButtons.Accept,
                    MembershipButtons.End,
                    MembershipButtons.Apply,
                    MembershipButtons.RecordYes,
                    MembershipButtons.TakeBackYes,
                    .. MembershipView.Roles,
                ],
            },
        ];

    /// <summary>
    /// Invites the ticked organisations, and returns the first refusal. One refusal does not stop the others.
    /// </summary>
    public static async Task<Refusal?> InviteTicked(DeskRequest request, NetworkId network)
    {
        Refusal? refusal = null;
        foreach (var organisation in request.TickedOrganisations("hvem"))
        {
            // Not the caller's token: a browser that leaves must not stop the list halfway.
            var invited = await request
                .Context.Grains.Membership(network, organisation)
                .InviteOrganisation(
                    request.CreateCommand($":{organisation}"),
                    request.ReadLineOrNull("rolle") ?? "member",
                    CancellationToken.None
                );
            refusal ??= invited.Refusal;
        }

        return refusal;
    }

    private async Task<DeskResponse> ShowOwnNetworks(DeskRequest request, CancellationToken cancellation) =>
        await renderer.RenderDeskPage<OwnNetworksPage>(
            request.Context,
            await grains.NetworkQueries.ListMembershipsOfOrganisation(request.Organisation, cancellation)
        );

    private async Task<DeskResponse> ShowNetwork(DeskRequest request, NetworkId id, CancellationToken cancellation)
    {
        if ((await grains.Network(id).Get(cancellation)).Value is not { } network)
        {
            return request.RedirectToSectionList();
        }

        var memberships = await PaginatedLists.ReadAll<MembershipView>(
            (last, limit) =>
                grains.NetworkQueries.ListMembershipsOfNetwork(
                    id,
                    new MembershipFilter(State: null, Role: null),
                    last?.Member.Value,
                    limit,
                    cancellation
                )
        );
        var open = await grains.NetworkQueries.ListOpenForNews(request.Organisation, cancellation);

        var activities = await NetworkPages.LoadListedActivities(grains, id, request.Context.Site.Now, cancellation);
        var coming = activities.Where(it => (it.Ends ?? it.Dated) > request.Context.Site.Now).Reverse();

        // An activity that is listed needs no announcement beside it.
        var filter = UpdateFilter.Published with { Network = id, NotAnnouncing = [.. coming.Select(it => it.Id)] };
        var before = PageQuery.ParseCursor<UpdateId>(request.Query["eldre"]) is var (dated, update)
            ? new UpdateCursor(dated, update)
            : null;
        var summaries = await grains.UpdateQueries.List(request.By, filter, before, PageSize + 1, cancellation);
        ImmutableArray<UpdateSummary> news = [.. summaries.Take(PageSize)];
        var older =
            summaries.Length > PageSize ? $"{news[^1].Update.Published!.Value.UtcTicks}_{news[^1].Update.Id}" : null;

        NetworkDeskModel model = new(network, memberships, open.Contains(id), news, older)
        {
            UpcomingActivities = [.. coming],
            Offerings = await LoadPublicOfferings(id, cancellation),
            JointTexts = await JointTextsOf(id, cancellation),
            SignsOfLife = await grains.SignsOfLifeQueries.ListForNetwork(request.By, id, cancellation),
            InviteesWithRecordableAcceptance = await grains.NetworkQueries.ListRecordableInvitees(id, cancellation),
            SelectedMembership = memberships.FirstOrDefault(it => it.Member.Value == request.Query["medlem"]),
        };
        return await renderer.RenderDeskPage<OwnNetworkPage>(request.Context, model);
    }

    private Task<ImmutableArray<OfferingView>> LoadPublicOfferings(NetworkId id, CancellationToken cancellation) =>
        PaginatedLists.ReadAll<OfferingView>(
            (last, limit) =>
                grains.OfferingQueries.ListBySelection(
                    Caller.Public,
                    new Selection { Networks = [id] },
                    withFigures: false,
                    last?.Id.Value,
                    limit,
                    cancellation
                )
        );

    private Task<ImmutableArray<ConsultationView>> JointTextsOf(NetworkId id, CancellationToken cancellation)
    {
        var kinds = Enum.GetValues<JointTextKind>().Select(it => SelectionRules.NameOf(it));
        Selection selection = new() { Networks = [id], Kinds = [.. kinds] };
        return PaginatedLists.ReadAll<ConsultationView>(
            (last, limit) =>
                grains.ConsultationQueries.ListBySelection(
                    Caller.Public,
                    state: null,
                    selection,
                    last is null ? null : new(last.Deadline, last.Id),
                    limit,
                    cancellation
                )
        );
    }

    private async Task<DeskResponse> InviteAndRedirect(
        DeskRequest request,
        NetworkId id,
        CancellationToken cancellation
    )
    {
        var refusal = request.HasField("hvem")
            ? await InviteTicked(request, id)
            : DeskWords.InvalidInputRefusal(request.Context.Words.ChooseMembers);
        return refusal is null
            ? DeskResponse.Redirect(request.Context.Links.Network(id), NetworkMessages.Invited)
            : await ShowNetwork(request.WithError(refusal), id, cancellation);
    }

    private async Task<DeskResponse> ChangeMembership(DeskRequest request, NetworkId id, CancellationToken cancellation)
    {
        var member = OrganisationId.TryFrom(request.ReadText("medlem"), out var namedOrganisation)
            ? namedOrganisation
            : request.Organisation;
        var membership = grains.Membership(id, member);

        // Without the version, a late "no" would end a membership that a colleague has just accepted.
        var command = request.CreateCommand(expected: request.ReadNumber("versjon"));
        var outcome = request.PressedButton switch
        {
            MembershipButtons.Accept => await membership.Accept(command, since: null, cancellation),
            MembershipButtons.End => await membership.End(command, cancellation),
            MembershipButtons.Apply => await membership.ApplyForMembership(command, "member", cancellation),
            MembershipButtons.RecordYes => await membership.RecordConsent(command, new(TakesPart: true), cancellation),
            MembershipButtons.TakeBackYes => await membership.RecordConsent(
                command,
                new(TakesPart: false),
                cancellation
            ),
            var role when MembershipView.Roles.Contains(role) => await membership.ChangeRole(
                command,
                role,
                cancellation
            ),
            _ => request.Context.Words.UnknownButton,
        };
        var isOwn = member == request.Organisation;
        var message = request.PressedButton switch
        {
            MembershipButtons.Accept => isOwn ? NetworkMessages.Joined : NetworkMessages.MemberAdded,
            MembershipButtons.End => isOwn ? NetworkMessages.Left : NetworkMessages.MemberRemoved,
            MembershipButtons.Apply => NetworkMessages.Applied,
            MembershipButtons.RecordYes => NetworkMessages.AcceptanceRecorded,
            MembershipButtons.TakeBackYes => NetworkMessages.AcceptanceUndone,
            _ => NetworkMessages.MembersSaved,
        };
        return outcome.Succeeded
            ? DeskResponse.Redirect(request.Context.Links.Network(id), message)
            : await ShowNetwork(request.WithError(outcome.Refusal), id, cancellation);
    }
}
