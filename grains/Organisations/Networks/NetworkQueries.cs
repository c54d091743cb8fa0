using NetworkBackend.Centres;
using NetworkBackend.Formats.OsloTime;
using Orleans.Concurrency;

namespace NetworkBackend.Networks;

/// <summary>Lists networks, their memberships and their figures from the read model.</summary>
[GrainType("network-queries"), StatelessWorker, Reentrant]
internal sealed class NetworkQueries(IReadModel readModel, TimeProvider clock) : Grain, INetworkQueries
{
    public static NetworkView ToView(NetworkId id, long version, NetworkProfile profile, TimeProvider clock) =>
        new(
            id,
            version,
            profile,
            profile.To is { } last && Oslo.DayOf(clock.GetUtcNow()) > last ? Oslo.StartOfNextDay(last) : null
        );

    public Task<ImmutableArray<NetworkView>> List(string? after, int limit, CancellationToken cancellation) =>
        readModel.Query(
            $"SELECT id, version, profile FROM network_row WHERE id > {after ?? ""} ORDER BY id LIMIT {(long)limit}",
            ReadNetwork,
            cancellation
        );

    public Task<ImmutableArray<NetworkView>> ListNational(CancellationToken cancellation) =>
        readModel.Query(
            $"SELECT id, version, profile FROM network_row WHERE kind = {NetworkKind.National.LowerCaseName()} ORDER BY id",
            ReadNetwork,
            cancellation
        );

    public Task<ImmutableArray<MembershipView>> ListMembershipsOfNetwork(
        NetworkId network,
        MembershipFilter filter,
        string? after,
        int limit,
        CancellationToken cancellation
    )
    {
        Conditions where = new(("member >", after));
        return ListMemberships(network, filter, where, limit, cancellation);
    }

    public async Task<Outcome<MembershipView>> GetMembership(
        Caller by,
        NetworkId network,
        OrganisationId member,
        CancellationToken cancellation
    )
    {
        MembershipFilter any = new(State: null, Role: null) { SeenBy = by };
        var memberships = await ListMemberships(
            network,
            any,
            new Conditions(("member =", member.Value)),
            limit: 1,
            cancellation
        );
        return memberships is [var membership] ? membership : MembershipRefusals.NotFound;
    }

    public Task<ImmutableArray<Participant>> ListParticipants(
        NetworkId network,
        string? after,
        int limit,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"""
            SELECT m.member AS member, m.membership AS membership, o.profile AS organisation, c.profile AS centre
            FROM (SELECT member, membership FROM membership_row
              WHERE network = {network.Value} AND took_part AND member > {after ?? ""}
              ORDER BY member LIMIT {(long)limit}) m
            LEFT JOIN member_row o ON o.id = m.member LEFT JOIN centre_row c ON c.id = m.member
            ORDER BY m.member
            """,
            ReadParticipant,
            cancellation
        );

    public async Task<NetworkFigures> GetStatistics(NetworkId network, CancellationToken cancellation)
    {
        var counts = await readModel.Query(
            $"SELECT what, word, number FROM network_count WHERE network = {network.Value} AND number > 0",
            row => (What: row.Text("what"), Word: row.Text("word"), Number: row.Long("number")),
            cancellation
        );
        ImmutableSortedDictionary<string, long> CountsBy(string dimension) =>
            counts
                .Where(it => it.What == dimension)
                .ToImmutableSortedDictionary(it => it.Word, it => it.Number, StringComparer.Ordinal);
        var updates = await readModel.Query(
            PublicUpdateStatisticsQuery(network),
            row => (Number: row.Long("number"), First: row.TimeOrNull("first"), Last: row.TimeOrNull("last")),
            cancellation
        );
        var (number, first, last) = updates.FirstOrDefault();
        return new(CountsBy("kind"), CountsBy("role"), number, first, last);
    }

    public async Task<ImmutableArray<NetworkId>> ListUnknownIds(
        ImmutableArray<NetworkId> ids,
        CancellationToken cancellation
    )
    {
        var known = await readModel.Query(
            Statements.WithInList("SELECT id FROM network_row WHERE id IN", ids.Select(it => it.Value)),
            row => row.Text("id"),
            cancellation
        );
        return [.. ids.Where(it => !known.Contains(it.Value))];
    }

    public async Task<ImmutableArray<NetworkStanding>> ListStandings(
        ImmutableArray<NetworkId> ids,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        var views = await readModel.Query(
            Statements.WithInList(
                "SELECT id, version, profile FROM network_row WHERE id IN",
                ids.Select(it => it.Value)
            ),
            ReadNetwork,
            cancellation
        );
        var joined = await ActiveRolesAmong(ids, organisation, cancellation);
        var known = views.ToDictionary(it => it.Id);
        return
        [
            .. from id in ids
            let network = known.GetValueOrDefault(id)
            let role = joined.FirstOrDefault(it => it.Network == id.Value).Role
            select MembershipFactsOf(id, network, role),
        ];
    }

    public async Task<bool> IsMember(
        ImmutableArray<NetworkId> ids,
        OrganisationId organisation,
        CancellationToken cancellation
    ) => !(await ActiveRolesAmong(ids, organisation, cancellation)).IsEmpty;

    public async Task<bool> IsCoordinator(
        NetworkId network,
        OrganisationId organisation,
        CancellationToken cancellation
    )
    {
        var coordinators = await readModel.Query(
            $"""
            SELECT member FROM membership_row
            WHERE network = {network.Value} AND member = {organisation.Value} AND role = {"coordinator"} AND state = {"active"}
            """,
            row => row.Text("member"),
            cancellation
        );
        return !coordinators.IsEmpty;
    }

    public Task<ImmutableArray<MembershipView>> ListMembershipsOfOrganisation(
        OrganisationId organisation,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            $"SELECT network, version, membership FROM membership_row WHERE member = {organisation.Value} ORDER BY network",
            row =>
                JournalJson
                    .Read<Membership>(row.Text("membership"))
                    .ToView(new NetworkId(row.Text("network")), organisation, row.Long("version")),
            cancellation
        );

    public Task<ImmutableArray<NetworkId>> ListOpenForNewItems(
        OrganisationId organisation,
        CancellationToken cancellation
    ) => NetworksAllowingPosts(organisation, isNews: false, cancellation);

    public Task<ImmutableArray<NetworkId>> ListOpenForNews(
        OrganisationId organisation,
        CancellationToken cancellation
    ) => NetworksAllowingPosts(organisation, isNews: true, cancellation);

    public async Task<ImmutableArray<Participant>> ListRecordedParticipants(
        NetworkId network,
        CancellationToken cancellation
    )
    {
        var invited = await ListInvited(network, cancellation);
        return [.. invited.Where(it => it.Membership.HasRecordedYes).Select(it => it.Participant)];
    }

    public async Task<ImmutableArray<OrganisationId>> ListRecordableInvitees(
        NetworkId network,
        CancellationToken cancellation
    )
    {
        var invited = await ListInvited(network, cancellation);
        var unanswered = invited
            .Where(it =>
                !it.Membership.HasRecordedYes && it.Membership.CheckCanRecordAcceptance(isUnattended: true) is null
            )
            .Select(it => it.Participant.Organisation)
            .ToImmutableArray();
        return unanswered.IsEmpty
            ? []
            : await GrainFactory.UpdateQueries.ListCentresWithoutStaff(unanswered, cancellation);
    }

    private Task<ImmutableArray<(Membership Membership, Participant Participant)>> ListInvited(
        NetworkId network,
        CancellationToken cancellation
    )
    {
        return readModel.Query(
            $"""
            SELECT m.member AS member, m.membership AS membership, o.profile AS organisation, c.profile AS centre
            FROM membership_row m LEFT JOIN member_row o ON o.id = m.member LEFT JOIN centre_row c ON c.id = m.member
            WHERE m.network = {network.Value} AND m.state = 'invited' ORDER BY m.member
            """,
            Read,
            cancellation
        );

        // The role of an invitation counts only once the organisation has accepted it.
        static (Membership, Participant) Read(IRow row)
        {
            var (name, kind) = ReadNameAndKind(row);
            Participant participant = new(
                new OrganisationId(row.Text("member")),
                name,
                kind,
                Role: "member",
                Periods: []
            );
            return (JournalJson.Read<Membership>(row.Text("membership")), participant);
        }
    }

    private static NetworkStanding MembershipFactsOf(NetworkId id, NetworkView? network, string? role) =>
        new(
            id,
            Exists: network is not null,
            IsClosed: network?.IsClosed is true,
            IsMember: role is not null,
            MembersPublish: network?.Profile.MembersPublish is true
        )
        {
            Coordinates = role == MembershipView.Coordinator,
        };

    private async Task<ImmutableArray<NetworkId>> NetworksAllowingPosts(
        OrganisationId organisation,
        bool isNews,
        CancellationToken cancellation
    )
    {
        var joined = await readModel.Query(
            $"""
            SELECT n.id AS id, n.version AS version, n.profile AS profile, m.role AS role
            FROM membership_row m JOIN network_row n ON n.id = m.network
            WHERE m.member = {organisation.Value} AND m.state = 'active' ORDER BY n.id
            """,
            Standing,
            cancellation
        );
        var isCentre = (await GrainFactory.CentreQueries.ListUnknownIds([organisation], cancellation)).IsEmpty;
        return
        [
            .. joined
                .Where(it => PostingRule.PermissionFor(it, isCentre, isNews) == PostingPermission.Allowed)
                .Select(it => it.Id),
        ];

        NetworkStanding Standing(IRow row)
        {
            NetworkId id = new(row.Text("id"));
            var profile = JournalJson.Read<NetworkProfile>(row.Text("profile"));
            return MembershipFactsOf(id, ToView(id, row.Long("version"), profile, clock), row.Text("role"));
        }
    }

    /// <summary>
    /// The networks, out of those given, in which the organisation is an active member. Looked up by key, so that its
    /// other memberships cost nothing.
    /// </summary>
    private Task<ImmutableArray<(string Network, string Role)>> ActiveRolesAmong(
        ImmutableArray<NetworkId> ids,
        OrganisationId organisation,
        CancellationToken cancellation
    ) =>
        readModel.Query(
            Statements.WithInList(
                "SELECT network, role FROM membership_row WHERE member = @p0 AND state = 'active' AND network IN",
                ids.Select(it => it.Value),
                organisation.Value
            ),
            row => (row.Text("network"), row.Text("role")),
            cancellation
        );

    private async Task<ImmutableArray<MembershipView>> ListMemberships(
        NetworkId network,
        MembershipFilter filter,
        Conditions where,
        int limit,
        CancellationToken cancellation
    )
    {
        var by = filter.SeenBy ?? Caller.System;
        var ownOrganisation = by.Role >= Role.Reader ? by.Organisation : null;
        var seesAll =
            by.IsOperator
            || (ownOrganisation is not null && await IsCoordinator(network, ownOrganisation.Value, cancellation));
        where.AddIfGiven("network =", network.Value);
        if (seesAll || filter.State == MembershipState.Active)
        {
            where.AddIfGiven("state =", filter.State?.LowerCaseName());
            where.AddIfGiven("role =", filter.Role);
        }
        else
        {
            FilterForOutsider(where, filter, ownOrganisation);
        }

        var query = where.ToStatement(
            $"""
            SELECT member, version, membership FROM membership_row
            WHERE {where} ORDER BY member LIMIT {where.AddParameter((long)limit)}
            """
        );
        return await readModel.Query(query, Shown, cancellation);

        MembershipView Shown(IRow row)
        {
            OrganisationId member = new(row.Text("member"));
            var membership = JournalJson.Read<Membership>(row.Text("membership"));
            var shownMembership = seesAll || member == ownOrganisation ? membership : membership.AsSeenByOutsiders();
            return shownMembership.ToView(network, member, row.Long("version"));
        }
    }

    /// <summary>Filters by the state and role that are shown. The stored ones would give an application away.</summary>
    private static void FilterForOutsider(Conditions where, MembershipFilter filter, OrganisationId? ownOrganisation)
    {
        var isShownAsStored = $"state = 'active' OR member = {where.AddParameter(ownOrganisation?.Value ?? "")}";
        where.Add($"({isShownAsStored} OR took_part)");
        where.AddIfGiven($"CASE WHEN {isShownAsStored} THEN state ELSE 'left' END =", filter.State?.LowerCaseName());
        if (filter.Role is { } role)
        {
            var formerRole = where.AddParameter($"%\"tookPartAs\":\"{role}\"%");
            where.Add(
                $"CASE WHEN {isShownAsStored} THEN role = {where.AddParameter(role)} ELSE membership LIKE {formerRole} END"
            );
        }
    }

    /// <summary>
    /// The public updates of a network, without announcements of activities, as in its list of news. The nested query
    /// looks them up by key and keeps the planner from scanning all updates.
    /// </summary>
    private static Statement PublicUpdateStatisticsQuery(NetworkId network) =>
        Statement.Of(
            $"""
            SELECT COUNT(p.published) AS number, MIN(p.published) AS first, MAX(p.published) AS last
            FROM (SELECT (SELECT u.published FROM update_row u WHERE u.id = l.update_id AND u.state = 'published' AND u.audience = 'public'
                AND u.announced_activity IS NULL) AS published
              FROM update_label l WHERE l.kind = 'network' AND l.value = {network.Value}) p
            """
        );

    private static Participant ReadParticipant(IRow row)
    {
        var membership = JournalJson.Read<Membership>(row.Text("membership"));
        var (name, kind) = ReadNameAndKind(row);
        return new(new OrganisationId(row.Text("member")), name, kind, membership.TookPartAs!, membership.Periods);
    }

    private NetworkView ReadNetwork(IRow row) =>
        ToView(
            new NetworkId(row.Text("id")),
            row.Long("version"),
            JournalJson.Read<NetworkProfile>(row.Text("profile")),
            clock
        );

    private static (string Name, string Kind) ReadNameAndKind(IRow row)
    {
        if (row.TextOrNull("organisation") is { } profile)
        {
            var member = JournalJson.Read<MemberProfile>(profile);
            return (member.Name, member.Kind);
        }

        var centre = row.TextOrNull("centre") ?? throw new InvalidOperationException("a membership of no organisation");
        return (JournalJson.Read<CentreProfile>(centre).Name, "centre");
    }
}
