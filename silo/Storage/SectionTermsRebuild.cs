using NetworkBackend.Consultations;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>Computes the search terms of joint texts. Earlier releases stored none.</summary>
internal static class SectionTermsRebuild
{
    /// <summary>The row of the table <c>installation</c> with which a migration asks for it.</summary>
    private const string Due = "section-terms-due";

    public static async ValueTask<int> RunIfDue(ISession session)
    {
        var requests = await session.Query($"SELECT value FROM installation WHERE name = {Due}", row =>
            row.Text("value")
        );
        if (requests.IsEmpty)
        {
            return 0;
        }

        // First, so that a second server waits here.
        await session.Execute($"DELETE FROM installation WHERE name = {Due}");
        var count = await RecomputeTerms(session);
        await session.Commit();
        return count;
    }

    /// <summary>Only the newest version of a section can be submitted, so the others are left as they are.</summary>
    public static async ValueTask<int> RecomputeTerms(ISession session)
    {
        var sections = await session.Query(
            $"""
            SELECT s.consultation AS consultation, s.section AS section FROM response_section s
            WHERE NOT EXISTS (SELECT 1 FROM response_section later
              WHERE later.consultation = s.consultation AND later.number = s.number AND later.version > s.version)
            """,
            row =>
                (
                    Stream: $"consultation/h:{row.Text("consultation")}",
                    Hash: JournalJson.Read<Section>(row.Text("section")).Stored
                )
        );
        var texts = sections.AddRange(await FindStatementsAndOutcomes(session));
        foreach (var (stream, hash) in texts)
        {
            var bodies = await session.Query(
                $"SELECT body FROM content WHERE hash = {hash} AND stream = {stream}",
                row => row.Text("body")
            );
            var terms = ConsultationSearch.TermsOf(bodies.SingleOrDefault(""));
            await session.Execute(
                $"UPDATE content SET terms = {terms} WHERE hash = {hash} AND stream = {stream} AND NOT redacted"
            );
        }

        return texts.Length;
    }

    /// <summary>No table lists these. The condition on feeds lets the query use the index of types.</summary>
    private static async ValueTask<IEnumerable<(string Stream, string Hash)>> FindStatementsAndOutcomes(
        ISession session
    )
    {
        var events = await session.Query(
            $"""
            SELECT stream, type, payload FROM journal
            WHERE type IN ('consultation.verdict_given', 'consultation.outcome_recorded') AND type NOT LIKE 'feed.%'
            """,
            row =>
                (
                    Stream: row.Text("stream"),
                    Change: EventJson<ConsultationEvent>.Read(row.Text("type"), row.Text("payload"))
                )
        );
        return events.SelectMany(it => TextHashesOf(it.Change), (it, hash) => (it.Stream, hash)).Distinct();
    }

    private static IEnumerable<string> TextHashesOf(ConsultationEvent change) =>
        change switch
        {
            VerdictGiven { Verdict.TextHash: { } statement } => [statement],
            OutcomeRecorded recorded => recorded.Points.SelectMany(it => it.TextHashes()),
            _ => [],
        };
}
