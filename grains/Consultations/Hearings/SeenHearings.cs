using NetworkBackend.Consultations;

namespace NetworkBackend.Hearings;

/// <summary>A hearing that was found in a list.</summary>
/// <param name="PageUrl">The URL that identifies it.</param>
/// <param name="Consultation">The consultation that follows it; null if there is none.</param>
/// <param name="LastListedDates">What its issuer said last.</param>
internal sealed record SeenHearing(string PageUrl, ConsultationId? Consultation, HearingDates LastListedDates);

/// <summary>Stores which consultation follows each hearing.</summary>
internal sealed class SeenHearings(IReadModel readModel, IEventStore store, TimeProvider clock) : ISingleton
{
    private const long CheckedAtOnce = 50;
    private static readonly TimeSpan recheckInterval = TimeSpan.FromHours(23);

    /// <summary>An issuer can extend a deadline after it has passed.</summary>
    private static readonly TimeSpan maxExtension = TimeSpan.FromDays(30);

    /// <summary>Null for a new hearing. A URL that an earlier release stored loses its tracking parameters.</summary>
    public async Task<SeenHearing?> Find(FoundHearing hearing, CancellationToken cancellation)
    {
        var address = hearing.PageUrl.AbsoluteUri;
        var listed = hearing.UrlWithTrackingParameters.AbsoluteUri;
        var rows = await readModel.Query(
            $"""
            SELECT address, consultation, deadline, held_at, notes_due FROM hearing_seen
            WHERE address IN ({address}, {listed})
            """,
            ReadSeenHearing,
            cancellation
        );
        if (rows is [var onlyHearing] && onlyHearing.PageUrl != address)
        {
            var rename = Statement.Of($"UPDATE hearing_seen SET address = {address} WHERE address = {listed}");
            await store.Write([rename], clock.Now(), cancellation);
            return onlyHearing with { PageUrl = address };
        }

        return rows.FirstOrDefault(it => it.PageUrl == address);
    }

    /// <summary>The coming hearings whose pages were not read today. Stortinget has its dates in the list.</summary>
    public Task<ImmutableArray<SeenHearing>> ListDueForRecheck(CancellationToken cancellation) =>
        readModel.Query(
            $"""
            SELECT s.address AS address, s.consultation AS consultation, s.deadline AS deadline, s.held_at AS held_at,
              s.notes_due AS notes_due
            FROM hearing_seen s JOIN consultation_row c ON c.id = s.consultation
            WHERE c.deadline > {clock.Now()} AND s.looked < {clock.Now() - recheckInterval}
              AND s.address NOT LIKE {HearingReader.Stortinget + "%"}
            ORDER BY s.looked LIMIT {CheckedAtOnce}
            """,
            ReadSeenHearing,
            cancellation
        );

    /// <summary>The consultation that somebody has registered for a new hearing; null if there is none.</summary>
    public async Task<ConsultationId?> FindRegisteredConsultation(FoundHearing hearing, CancellationToken cancellation)
    {
        var now = clock.Now();
        var registered = await readModel.Query(
            $"""
            SELECT c.id AS id, c.profile AS profile, c.ready_by AS ready_by,
              (SELECT COUNT(*) FROM hearing_seen s WHERE s.consultation = c.id) AS followed
            FROM consultation_row c
            WHERE c.ready_by > {now - maxExtension} AND c.kind <> {JointTextKind.OpEd.LowerCaseName()}
              AND (c.state <> 'closed' OR c.response = 'submitted' OR c.ready_by < {now})
            ORDER BY c.registered, c.id
            """,
            row => new CandidateConsultation(
                new ConsultationId(row.Text("id")),
                JournalJson.Read<ConsultationProfile>(row.Text("profile")),
                HasTimePassed: row.Time("ready_by") < now,
                FollowsListedHearing: row.Long("followed") > 0
            ),
            cancellation
        );
        return CandidateConsultation.FindMatch(hearing, registered)?.Id;
    }

    public Task Save(SeenHearing hearing, CancellationToken cancellation)
    {
        var (deadline, heldAt, notesDue) = hearing.LastListedDates;
        var save = Statement.Of(
            $"""
            INSERT INTO hearing_seen (address, consultation, deadline, held_at, notes_due, looked)
            VALUES ({hearing.PageUrl}, {hearing.Consultation?.Value}, {deadline}, {heldAt}, {notesDue}, {clock.Now()})
            ON CONFLICT (address) DO UPDATE SET deadline = excluded.deadline, held_at = excluded.held_at,
              notes_due = excluded.notes_due, looked = excluded.looked
            """
        );
        return store.Write([save], clock.Now(), cancellation);
    }

    private static SeenHearing ReadSeenHearing(IRow row) =>
        new(
            row.Text("address"),
            row.IdOrNull<ConsultationId>("consultation"),
            new HearingDates(row.TimeOrNull("deadline"), row.TimeOrNull("held_at"), row.TimeOrNull("notes_due"))
        );
}
