using NetworkBackend.Networks;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Updates;
using static NetworkBackend.Tests.TestCaller;

namespace NetworkBackend.Tests.Silo;

/// <summary>
/// Whatever index a list goes along, it shows what the caller may see of what is asked for, newest first, page by page.
/// </summary>
[Trait("Size", "long")]
public sealed class FindingUpdates
{
    private const int Seed = 20240517;
    private static readonly int steps = Trials.Size(200, 300, 400);
    private const int Page = 3;

    private static readonly OrganisationId sagatun = new("sagatun");
    private static readonly NetworkId knutepunkt = new("knutepunkt");
    private static readonly UpdateFilter anything = new(null, null, null, null, null, null, null, null);

    [Theory, OnDatabases]
    public async Task filtered_update_lists_equal_a_plain_scan_of_all_updates(DatabaseKind kind)
    {
        await using var database = await DemoDatabase.Create(kind);
        await using var silo = await SiloHost.Start(database);
        await new RandomStory(silo.Grains, Seed).Go(steps);
        var all = await List(silo, Caller.System, anything);
        var middle = all[all.Length / 2] is var one ? one.Published ?? one.Created : default;
        Assert.Equal(
            all.Select(it => it.Id),
            all.OrderByDescending(it => it.Published ?? it.Created)
                .ThenByDescending(it => it.Id.Value, StringComparer.Ordinal)
                .Select(it => it.Id)
        );

        var members = (
            await silo.Grains.NetworkQueries.ListMembershipsOfNetwork(
                knutepunkt,
                new(null, null),
                null,
                100,
                CancellationToken.None
            )
        )
            .Where(it => it.State == MembershipState.Active)
            .Select(it => it.Member)
            .ToHashSet();
        var (member, stranger) = (members.First(it => it != sagatun), new OrganisationId("nobody-at-all"));
        Assert.Contains(sagatun, members);

        Caller[] callers =
        [
            Caller.Public,
            Caller.System,
            Reader(sagatun),
            Reader(member),
            Reader(stranger),
            Reader(sagatun) with
            {
                Role = Role.None,
            },
            Reader(sagatun) with
            {
                Scopes = ["sources.read"],
            },
            Reader(sagatun) with
            {
                Scopes = ["consents.write"],
            },
            Caller.System with
            {
                Scopes = ["consents.write"],
            },
        ];
        Random random = new(Seed);
        var found = 0;
        foreach (var filter in Filters(middle))
        {
            // The usual run asks with each filter as two of the callers, and long runs as all of them.
            random.Shuffle(callers);
            foreach (var by in Trials.AreLong ? callers : callers[..2])
            {
                var expected = all.Where(it => Sees(by, it, members) && Fits(filter, it)).Select(it => it.Id).ToArray();
                Assert.Equal(expected, (await List(silo, by, filter)).Select(it => it.Id));
                found += expected.Length;
            }
        }

        Assert.True(found > 10 * all.Length, "most filters find something, or this test shows nothing");
    }

    private static IEnumerable<UpdateFilter> Filters(DateTimeOffset middle) =>
        from owner in (OrganisationId?[])[null, sagatun]
        from centre in (OrganisationId?[])[null, new("kbt")]
        from network in (NetworkId?[])[null, knutepunkt]
        from topic in (string?[])[null, "hope", "nope"]
        from state in (UpdateState?[])
            [null, UpdateState.Draft, UpdateState.Inviting, UpdateState.Published, UpdateState.Withdrawn]
        from range in ((DateTimeOffset? From, DateTimeOffset? To)[])[(null, null), (middle, null), (null, middle)]
        select anything with
        {
            Owner = owner,
            Centre = centre,
            Network = network,
            Topic = topic,
            State = state,
            From = range.From,
            To = range.To,
        };

    private static bool Sees(Caller by, UpdateView update, HashSet<OrganisationId> members) =>
        (update.State == UpdateState.Published && update.Content.Audience == Audience.Public)
        || (
            by.Scopes is ["consents.write"]
            && update.Centres.Any(centre =>
                centre.Consent != ConsentState.Owner && (by.IsOperator || centre.Id == by.Organisation)
            )
        )
        || (by.Scopes.IsEmpty && SeesMore(by, update, members));

    private static bool SeesMore(Caller by, UpdateView update, HashSet<OrganisationId> members) =>
        by.IsOperator
        || (
            by is { Role: >= Role.Reader, Organisation: { } organisation }
            && (
                update.Centres.Any(centre => centre.Id == organisation)
                || (
                    update.State == UpdateState.Published
                    && members.Contains(organisation)
                    && update.Content.Networks.Contains(knutepunkt)
                )
            )
        );

    private static bool Fits(UpdateFilter filter, UpdateView update) =>
        (filter.Owner is null || update.Owner == filter.Owner)
        && (
            filter.Centre is null
            || update.Centres.Any(centre =>
                centre.Id == filter.Centre && centre.Consent is ConsentState.Owner or ConsentState.Accepted
            )
        )
        && (filter.Network is not { } network || update.Content.Networks.Contains(network))
        && (filter.Topic is null || update.Content.Topics.Contains(filter.Topic))
        && (filter.State is null || update.State == filter.State)
        && (filter.From is null || (update.Published ?? update.Created) >= filter.From)
        && (filter.To is null || (update.Published ?? update.Created) < filter.To);

    private static async Task<ImmutableArray<UpdateView>> List(SiloHost silo, Caller by, UpdateFilter filter)
    {
        var all = ImmutableArray.CreateBuilder<UpdateView>();
        while (true)
        {
            UpdateCursor? before = all is [.., var last] ? new(last.Published ?? last.Created, last.Id) : null;
            var page = await silo.Grains.UpdateQueries.List(by, filter, before, Page, CancellationToken.None);
            all.AddRange(page.Select(it => it.Update));
            if (page.Length < Page)
            {
                return all.ToImmutable();
            }
        }
    }
}
