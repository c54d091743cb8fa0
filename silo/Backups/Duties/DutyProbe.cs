using NetworkBackend.Monitoring;
using NetworkBackend.Silo.Backups.Copying;
using NetworkBackend.Silo.Demo;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Backups.Duties;

/// <summary>Reads what the jobs and the operator have recorded about the operator's duties.</summary>
internal static class DutyProbe
{
    /// <summary>The compatibility level of the first release that watches the duties.</summary>
    private const int FirstWatchingLevel = 16;

    /// <param name="firstEvent">When the first event was recorded; null if there is none.</param>
    public static async Task<DutyFacts> Read(
        IDatabase database,
        DateTimeOffset? firstEvent,
        DateTimeOffset now,
        CancellationToken cancellation
    )
    {
        var watchedSince = await ReadTime(
            Statement.Of($"SELECT min(applied_at) AS at FROM schema_script WHERE form >= {FirstWatchingLevel}")
        );
        var firstCentre = await ReadTime(
            Statement.Of($"SELECT at FROM journal WHERE type = 'centre.created' ORDER BY position LIMIT 1")
        );
        var outcomes = await database.Read(DutyRows.TrialOutcomeQuery, row => row.Text("value"), cancellation);
        var storedSecrets = await database.Read(DutyRows.StoredSecretsQuery, row => row.Text("name"), cancellation);
        var watchers = await database.Read(DutyRows.WatchedQuery, row => row.Text("name"), cancellation);
        return new(
            IsExempt: await IsDemo(database, cancellation),
            firstCentre,
            Upgraded: firstEvent < watchedSince ? watchedSince : null,
            LastTrial: outcomes.Select(Enum.Parse<TrialOutcome>).FirstOrDefault(),
            await KeptDataRows.ReadOverdue(database, now, cancellation),
            AreSecretsStored: storedSecrets.Any()
        )
        {
            GoneBack = await CopyFindings.GoneBack.Read(database, now, cancellation),
            UnconfirmedSecret = await CopyFindings.UnconfirmedSecret.Read(database, now, cancellation),
            IsWatched = watchers.Any(),
        };

        async Task<DateTimeOffset?> ReadTime(Statement query)
        {
            var times = await database.Read(query, row => row.TimeOrNull("at"), cancellation);
            return times.FirstOrDefault();
        }
    }

    /// <summary>A name does not count, or one centre called "Eksempel" would silence a real server.</summary>
    private static async Task<bool> IsDemo(IDatabase database, CancellationToken cancellation)
    {
        var query = Statement.Of(
            $"""
            SELECT c.id FROM authority_row a JOIN centre_row c ON c.id = a.organisation
            WHERE a.person = {DemoLeader.LeaderId.Value} AND c.closing IS NULL LIMIT 1
            """
        );
        var exampleCentres = await database.Read(query, row => row.Text("id"), cancellation);
        return exampleCentres.Any();
    }
}
