using NetworkBackend.Formats.OsloTime;
using NetworkBackend.OpeningHours;
using Orleans.Concurrency;

namespace NetworkBackend.Networks;

/// <summary>Answers which centres are silent.</summary>
[GrainType("signs-of-life-queries"), StatelessWorker, Reentrant]
internal sealed class SignsOfLifeQueries(
    IReadModel readModel,
    ICentreDirectorySource directorySource,
    TimeProvider clock
) : Grain, ISignsOfLifeQueries
{
    private const string PostsAndSessions = """
        SELECT c.id AS id,
          (SELECT u.dated FROM update_row u WHERE u.owner = c.id AND u.state = 'published' AND u.audience = 'public'
           ORDER BY u.dated DESC LIMIT 1) AS posted,
          (SELECT k.id FROM key_row k WHERE k.organisation = c.id AND k.request LIKE '%"purpose":"session"%'
           LIMIT 1) AS any_session
        FROM centre_row c WHERE c.closing IS NULL ORDER BY c.id
        """;

    public async Task<ImmutableArray<SignsOfLife>> ListForAllCentres(Caller by, CancellationToken cancellation) =>
        by.IsOperator ? await ReadAll(cancellation) : [];

    public async Task<ImmutableArray<SignsOfLife>> ListForNetwork(
        Caller by,
        NetworkId network,
        CancellationToken cancellation
    )
    {
        if (!by.IsOperator && !await IsStaffOfCoordinator(by, network, cancellation))
        {
            return [];
        }

        MembershipFilter active = new(MembershipState.Active, Role: null);
        var members = await GrainFactory.NetworkQueries.ListMembershipsOfNetwork(
            network,
            active,
            after: null,
            int.MaxValue,
            cancellation
        );
        var centres = await ReadAll(cancellation);
        return [.. centres.IntersectBy(members.Select(it => it.Member), it => it.Centre)];
    }

    private async Task<bool> IsStaffOfCoordinator(Caller by, NetworkId network, CancellationToken cancellation) =>
        by.Organisation is { } organisation
        && by.MayReadFor(organisation)
        && await GrainFactory.NetworkQueries.IsCoordinator(network, organisation, cancellation);

    private async Task<ImmutableArray<SignsOfLife>> ReadAll(CancellationToken cancellation)
    {
        var directory = await directorySource.CurrentDirectory(cancellation);
        var today = Oslo.DayOf(clock.GetUtcNow());
        var centres = await readModel.Query(
            new Statement(PostsAndSessions, []),
            row =>
            {
                OrganisationId centre = new(row.Text("id"));
                var hours = directory.CentresById.GetValueOrDefault(centre)?.Hours;
                return new SignsOfLife(
                    centre,
                    LastPost: row.TimeOrNull("posted"),
                    HoursChecked: hours?.Checked,
                    HaveHoursLapsed: hours is not null && OpeningDays.HaveHoursLapsed(hours, today),
                    HasSignedIn: row.TextOrNull("any_session") is not null
                );
            },
            cancellation
        );
        return [.. centres];
    }
}
