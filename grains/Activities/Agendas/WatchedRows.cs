using System.Text.Json;
using NetworkBackend.Activities;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Offerings;

namespace NetworkBackend.Agendas;

/// <summary>A centre or an offering as activities were last notified of it.</summary>
/// <param name="ResourceType"><c>centre</c> or <c>offering</c>, as in the change log.</param>
/// <param name="PropagatedChangeCount">The number of changes that were passed on.</param>
/// <param name="FactsJson">The <see cref="WatchedFacts"/> as JSON; empty for none.</param>
/// <param name="PendingFactsJson">The same after a change that is being passed on; null if there is none.</param>
internal sealed record PropagatedSnapshot(
    string ResourceType,
    string ResourceId,
    long PropagatedChangeCount = 0,
    string FactsJson = "",
    string? PendingFactsJson = null
);

/// <summary>What <see cref="VenueChangeRelayGrain"/> reads and writes. Null instead of ids means all.</summary>
internal sealed class WatchedRows(IReadModel readModel, IEventStore store, AgendaRows agenda, TimeProvider clock)
    : ISingleton
{
    public const string Centre = "centre",
        Offering = "offering",
        Member = "member";

    /// <summary>
    /// The resource of a row with an organisation's version, and a digest of its name, which staff may erase.
    /// </summary>
    public const string Name = "name";

    /// <summary>
    /// The resource of a row with a digest instead of facts: the last change of a centre's address that was only a new
    /// spelling.
    /// </summary>
    public const string Correction = "correction";

    /// <summary>Far longer than the minute between two polls. A new activation compares all offerings anyway.</summary>
    private static readonly TimeSpan endedOfferingWatchTime = TimeSpan.FromHours(1);

    public async Task<long> LastChangeLogPosition(CancellationToken cancellation)
    {
        var positions = await readModel.Query(
            $"SELECT seq FROM change ORDER BY seq DESC LIMIT 1",
            row => row.Long("seq"),
            cancellation
        );
        return positions.SingleOrDefault();
    }

    /// <summary>
    /// Includes what only the members of a network see. The changes of private and ended offerings are in no log, so it
    /// also includes all private ones, and the ended ones that have changed lately.
    /// </summary>
    public Task<ImmutableArray<string>> LoadChangedIds(string resource, long after, CancellationToken cancellation) =>
        readModel.Query(
            $"""
            SELECT id FROM change WHERE seq > {after} AND resource || '' = {resource}
            UNION SELECT id FROM member_change
            WHERE network IN (SELECT id FROM network_row) AND seq > {after} AND resource || '' = {resource}
            UNION SELECT id FROM offering_row WHERE {resource} = 'offering' AND state_before_private IS NOT NULL
            UNION SELECT id FROM offering_row
            WHERE {resource} = 'offering' AND state = 'Ended' AND changed > {clock.Now() - endedOfferingWatchTime}
            """,
            row => row.Text("id"),
            cancellation
        );

    public Task<ImmutableArray<PropagatedSnapshot>> LoadLastPropagated(
        string resource,
        string[]? ids,
        CancellationToken cancellation
    )
    {
        const string Query = "SELECT id, version, facts, pending FROM watched WHERE resource = @p0";
        return readModel.Query(
            ids is null ? new(Query, [resource]) : Statements.WithInList($"{Query} AND id IN", ids, resource),
            row => new PropagatedSnapshot(
                resource,
                row.Text("id"),
                row.Long("version"),
                row.Text("facts"),
                row.TextOrNull("pending")
            ),
            cancellation
        );
    }

    /// <summary>The facts of now as JSON, by id.</summary>
    public async Task<Dictionary<string, string>> LoadCurrentFacts(
        string resource,
        string[]? ids,
        CancellationToken cancellation
    )
    {
        var all =
            resource == Centre
                ? (await agenda.LoadCentres(ids, cancellation)).Select(it =>
                    (it.Id.Value, Facts: WatchedFactsConversion.FactsOf(it))
                )
                : (await agenda.LoadOfferingsOfAnyAudience(ids, cancellation)).Select(it =>
                    (it.Id.Value, Facts: WatchedFactsConversion.FactsOf(it))
                );
        return all.ToDictionary(it => it.Value, it => JournalJson.Write(it.Facts));
    }

    /// <summary>The places of the paused and ended offerings, by id.</summary>
    public async Task<Dictionary<string, OfferingPlace>> LoadPlacesOfPausedOrEnded(
        string resource,
        string[]? ids,
        CancellationToken cancellation
    )
    {
        var offerings = resource == Offering ? await agenda.LoadPausedOrEndedOfferings(ids, cancellation) : [];
        return offerings.ToDictionary(it => it.Id.Value, it => it.Facts.Place);
    }

    /// <summary>The names of the centres or members that have changed since their name was last passed on.</summary>
    public Task<ImmutableArray<(PropagatedSnapshot Row, bool IsNew)>> LoadChangedNames(
        string resource,
        string[]? ids,
        CancellationToken cancellation
    )
    {
        var query = $"""
            SELECT o.id AS id, o.version AS version, o.profile AS profile, w.facts AS facts
            FROM {resource}_row o LEFT JOIN watched w ON w.resource = @p0 AND w.id = o.id
            WHERE o.version > COALESCE(w.version, 1)
            """;
        Statement statement = ids is null
            ? new(query, [Name])
            : Statements.WithInList($"{query} AND o.id IN", ids, Name);
        return readModel.Query(statement, ReadNameRow, cancellation);
    }

    public Task Save(IEnumerable<PropagatedSnapshot> rows, CancellationToken cancellation) =>
        store.Write([.. rows.Select(UpsertStatement)], clock.Now(), cancellation);

    /// <summary>
    /// The activities that a change may touch: the unfinished ones, or all if it withholds an address. Each decides for
    /// itself whether it does.
    /// </summary>
    public async Task<ImmutableArray<ActivityId>> FindAffectedActivities(
        WatchedChange change,
        CancellationToken cancellation
    )
    {
        var (kind, value) = change.Offering is { } offering
            ? ("any.offering", offering.Value)
            : ("any.party", change.Centre.Value);
        var endsAfter = WithheldAddress.BeginsWith(change) ? DateTimeOffset.UnixEpoch : clock.Now();
        var coming = await readModel.Query(
            $"""
            SELECT DISTINCT a.id AS id FROM activity_label l JOIN activity_row a ON a.id = l.activity
            WHERE l.kind IN ({kind}, {ActivityRows.HouseLabel}) AND l.value = {value}
              AND (COALESCE(a.ends, a.dated) > {endsAfter} OR a.state = {ActivityState.Postponed.LowerCaseName()})
            """,
            row => new ActivityId(row.Text("id")),
            cancellation
        );
        return change.Offering is { } id ? [.. coming.Union(await FindWithDaysToReturn(id, cancellation))] : coming;
    }

    /// <summary>The same for offerings, which follow only a centre that moves.</summary>
    public async Task<ImmutableArray<OfferingId>> FindAffectedOfferings(
        WatchedChange change,
        CancellationToken cancellation
    )
    {
        if (
            change is not { Before: { } before, After: { } after }
            || (before.Town, before.Address) == (after.Town, after.Address)
        )
        {
            return [];
        }

        var inHouse = $"%{JournalJson.Write(Location.At(change.Centre))}%";
        return await readModel.Query(
            $"SELECT id FROM offering_row WHERE state <> 'Ended' AND (owner = {change.Centre.Value} OR facts LIKE {inHouse})",
            row => new OfferingId(row.Text("id")),
            cancellation
        );
    }

    /// <summary>A course whose remaining days were cancelled with its offering has its end in the past.</summary>
    private async Task<IEnumerable<ActivityId>> FindWithDaysToReturn(
        OfferingId offering,
        CancellationToken cancellation
    )
    {
        var rows = await readModel.Query(
            $"""
            SELECT a.id AS id, a.doubts AS doubts FROM activity_label l JOIN activity_row a ON a.id = l.activity
            WHERE l.kind = 'any.offering' AND l.value = {offering.Value} AND a.doubts IS NOT NULL
            """,
            row => (Id: new ActivityId(row.Text("id")), Doubts: JournalJson.Read<ActivityDoubts>(row.Text("doubts"))),
            cancellation
        );
        var now = clock.Now();
        return from row in rows
            let cancelledDays = row.Doubts.CancelledWithOffering ?? []
            where cancelledDays.Any(it => it.Ends > now)
            select row.Id;
    }

    private static (PropagatedSnapshot Row, bool IsNew) ReadNameRow(IRow row)
    {
        using var profile = JsonDocument.Parse(row.Text("profile"));
        var digest = Digest.Of(profile.RootElement.GetProperty("name").ToString());
        return (new(Name, row.Text("id"), row.Long("version"), digest), digest != row.TextOrNull("facts"));
    }

    private static Statement UpsertStatement(PropagatedSnapshot snapshot) =>
        Statement.Of(
            $"""
            INSERT INTO watched (resource, id, version, facts, pending) VALUES ({snapshot.ResourceType}, {snapshot.ResourceId}, {snapshot.PropagatedChangeCount}, {snapshot.FactsJson}, {snapshot.PendingFactsJson})
            ON CONFLICT (resource, id) DO UPDATE SET version = excluded.version, facts = excluded.facts, pending = excluded.pending
            """
        );
}
