using NetworkBackend.Networks;

namespace NetworkBackend.Tests.Silo;

/// <summary>
/// Everybody asks at once, for themselves and for others, at random but from a seed. What then stands in the journal
/// has both sides' consent.
/// </summary>
[Trait("Size", "rest")]
public sealed class MembersAtOnce
{
    private const int Seed = 20180601;
    private const int Callers = 8;
    private const int Steps = 60;

    private static readonly CancellationToken none = CancellationToken.None;
    private static readonly NetworkId network = new("knutepunkt");
    private static readonly OrganisationId[] organisations =
    [
        new("sagatun"),
        new("varres"),
        new("kbt"),
        new("napha"),
        new("trondheim"),
        new("usn"),
    ];

    [Theory, OnDatabases]
    public async Task concurrent_membership_commands_never_activate_a_member_without_both_sides_consent(
        DatabaseKind kind
    )
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        await Task.WhenAll(Enumerable.Range(0, Callers).Select(it => Walk(silo.Grains, Seed + it)));

        var happened = 0;
        List<string> wrong = [];
        Dictionary<OrganisationId, Membership> states = [];
        foreach (var member in organisations)
        {
            var events = await silo.Get<IEventStore>().Read($"membership/m:{network}/{member}", 0, 10_000, none);
            wrong.AddRange(
                WithoutConsent(member, events)
                    .Select(it =>
                        $"seed {Seed}: {member} version {it.Version}, {it.Type} by {it.Role} of {it.Organisation}"
                    )
            );
            states[member] = events.Aggregate(Membership.None, (it, recorded) =>
                it.With(EventJson<MembershipEvent>.Read(recorded.Type, recorded.Payload))
            );
            happened += events.Length;
        }

        Assert.Empty(wrong);
        Assert.True(happened > Steps, $"seed {Seed}: too little happened to show anything");
        var rows = (
            await silo.Grains.NetworkQueries.ListMembershipsOfNetwork(network, new(null, null), null, 100, none)
        ).ToDictionary(it => it.Member);
        Assert.All(states, it =>
            Assert.Equal((it.Value.State, it.Value.Role), (rows[it.Key].State, rows[it.Key].Role))
        );
        await AssertCounts(silo);
    }

    /// <summary>The look-out itself: it sees an event that the other side had not said yes to.</summary>
    [Fact]
    public void the_consent_checker_detects_a_membership_without_both_sides_consent()
    {
        static RecordedEvent By(string type, string? organisation, string role, long version) =>
            new(version, version, type, "{}", null, organisation, role, new(2026, 3, 1, 12, 0, 0, TimeSpan.Zero));
        OrganisationId usn = new("usn");
        Assert.Empty(
            WithoutConsent(
                usn,
                [By("membership.invited", "kbt", "leader", 1), By("membership.agreed", "usn", "leader", 2)]
            )
        );
        Assert.Single(
            WithoutConsent(
                usn,
                [By("membership.invited", "kbt", "leader", 1), By("membership.agreed", "kbt", "leader", 2)]
            )
        );
        Assert.Single(
            WithoutConsent(
                usn,
                [By("membership.applied", "usn", "leader", 1), By("membership.agreed", "usn", "leader", 2)]
            )
        );
        Assert.Single(WithoutConsent(usn, [By("membership.invited", "usn", "leader", 1)]));
        Assert.Single(
            WithoutConsent(
                usn,
                [
                    By("membership.invited", "kbt", "leader", 1),
                    By("membership.left", "usn", "leader", 2),
                    By("membership.agreed", "usn", "leader", 3),
                ]
            )
        );
    }

    /// <summary>Events that whoever recorded them had no right to, from what the two sides had said by then.</summary>
    private static IEnumerable<RecordedEvent> WithoutConsent(
        OrganisationId member,
        ImmutableArray<RecordedEvent> events
    )
    {
        var (network, organisation) = (false, false);
        foreach (var change in events)
        {
            var (isOperator, isMember) = (
                change.Role == "operator",
                change.Organisation == member.Value && change.Role == "leader"
            );
            var isOther = change.Organisation != member.Value && change.Role == "leader";
            var isRight = change.Type switch
            {
                "membership.invited" => isOperator || isOther,
                "membership.applied" => isOperator || isMember,
                "membership.agreed" => isOperator || (isMember && network) || (isOther && organisation),
                "membership.role_changed" => isOperator || isOther || (isMember && network && organisation),
                _ => isOperator || isMember || isOther,
            };
            (network, organisation) = change.Type switch
            {
                "membership.invited" => (true, false),
                "membership.applied" => (false, true),
                "membership.agreed" => (true, true),
                "membership.left" => (false, false),
                _ => (network, organisation),
            };
            if (!isRight)
            {
                yield return change;
            }
        }
    }

    /// <summary>The figures that are kept are those that counting gives.</summary>
    private static async Task AssertCounts(SiloHost silo)
    {
        var participants = await silo.Grains.NetworkQueries.ListParticipants(network, null, 100, none);
        var figures = await silo.Grains.NetworkQueries.GetStatistics(network, none);
        Assert.Equal(
            participants.CountBy(it => it.Role).Select(it => (it.Key, (long)it.Value)).Order(),
            figures.Roles.Select(it => (it.Key, it.Value)).Order()
        );
        Assert.Equal(
            participants.CountBy(it => it.Kind).Select(it => (it.Key, (long)it.Value)).Order(),
            figures.Kinds.Select(it => (it.Key, it.Value)).Order()
        );
    }

    private static async Task Walk(IGrainFactory grains, int seed)
    {
        var random = new Random(seed);
        T Any<T>(IReadOnlyList<T> of) => of[random.Next(of.Count)];
        for (var step = 0; step < Steps; step++)
        {
            var by = random.Next(8) switch
            {
                0 => Caller.System,
                1 => TestCaller.Editor(Any(organisations)),
                2 => TestCaller.Leader(new OrganisationId("bikuben")), // coordinates all along
                _ => TestCaller.Leader(Any(organisations)),
            };
            var (member, role) = (Any(organisations), Any(Membership.AllowedRoles));
            var membership = grains.Membership(network, member);
            Command command = new(by, $"{seed}-{step}", "");
            await (
                random.Next(7) switch
                {
                    0 => membership.InviteOrganisation(command, role, none),
                    1 => membership.ApplyForMembership(command, role, none),
                    2 or 3 => membership.Accept(command, null, none),
                    4 or 5 => membership.End(command, none),
                    _ => (Task)
                        grains
                            .MembershipSync(network, command)
                            .SyncMembers(
                                command,
                                [
                                    .. organisations
                                        .Where(_ => random.Next(2) == 0)
                                        .Select(it => new SyncEntry(it, Any(Membership.AllowedRoles), null)),
                                ],
                                none
                            ),
                }
            );
        }
    }
}
