using System.Globalization;
using NetworkBackend.Shared.Search;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Silo.Storage.Appending;
using NetworkBackend.Silo.Storage.Chain;
using NetworkBackend.Silo.Storage.Databases;
using NetworkBackend.Updates;

namespace NetworkBackend.Silo.Storage;

/// <summary>
/// Computes the search terms and summaries of all texts again, if an older version of the analyser made them, or none.
/// </summary>
internal sealed class SearchTermsRebuild(IDatabase database)
{
    /// <summary>The row of the table <c>installation</c> with the version of the stored terms.</summary>
    private const string Form = "search-form";

    private const int Page = 200;
    private const int TextsPerReport = 50 * Page;

    /// <summary>
    /// Runs if the stored terms have an older version. Requests a rebuild of the read model if there were any texts.
    /// </summary>
    /// <returns>The number of analysed texts.</returns>
    public async Task<int> RunIfDue(CancellationToken cancellation, PreparationProgress? progress = null)
    {
        await database.RunInTransaction(SectionTermsRebuild.RunIfDue, hasNoTimeLimit: true);
        if (!await database.RunInTransaction(IsDue, hasNoTimeLimit: true))
        {
            return 0;
        }

        return await database.RunInTransaction(
            session => RecomputeTerms(session, progress, cancellation),
            hasNoTimeLimit: true
        );
    }

    private static async ValueTask<bool> IsDue(ISession session)
    {
        var forms = await session.Query($"SELECT value FROM installation WHERE name = {Form}", row =>
            int.Parse(row.Text("value"), CultureInfo.InvariantCulture)
        );
        return forms.IsEmpty || forms[0] < SearchTerms.Form;
    }

    private static async ValueTask<int> RecomputeTerms(
        ISession session,
        PreparationProgress? progress,
        CancellationToken cancellation
    )
    {
        await session.Query([JournalSql.LockAndReadEnd(KnownEvent.None)], row => row.Long("position")); // prevents other writes until the end
        if (!await IsDue(session))
        {
            return 0;
        }

        var count = 0;
        for ((string Hash, string Stream) last = ("", ""); ; )
        {
            cancellation.ThrowIfCancellationRequested();
            var texts = await session.Query(
                $"""
                SELECT hash, stream, title, body FROM content
                WHERE (hash, stream) > ({last.Hash}, {last.Stream}) AND (stream LIKE 'update/%' OR stream LIKE 'page/%') AND NOT redacted
                  AND ((body NOT LIKE {Attachments.Pattern} AND body NOT LIKE {GalleryTexts.Pattern}) OR (summary = '' AND terms <> ''))
                  AND body NOT LIKE {Update.StoredTagsPattern}
                ORDER BY hash, stream LIMIT {(long)Page}
                """,
                row =>
                    (
                        Hash: row.Text("hash"),
                        Stream: row.Text("stream"),
                        Title: row.Text("title"),
                        Body: row.Text("body")
                    )
            );
            if (texts.IsEmpty)
            {
                break;
            }

            if (count % TextsPerReport == 0)
            {
                progress?.OnStep(FormattableString.Invariant($"Analysing texts for the search: {count} are done."));
            }

            await session.Execute([
                .. texts
                    .Select(it => (it.Hash, it.Stream, Text: ComputeTermsAndSummary(it.Title, it.Body)))
                    .Select(row =>
                        Statement.Of(
                            $"UPDATE content SET terms = {row.Text.Terms}, summary = {row.Text.Summary} WHERE hash = {row.Hash} AND stream = {row.Stream}"
                        )
                    ),
            ]);
            count += texts.Length;
            last = (texts[^1].Hash, texts[^1].Stream);
        }

        count += await RecomputeFileTerms(session, cancellation);
        count += await SectionTermsRebuild.RecomputeTerms(session);
        var form = SearchTerms.Form.ToString(CultureInfo.InvariantCulture);
        await session.Execute(
            $"INSERT INTO installation (name, value) VALUES ({Form}, {form}) ON CONFLICT (name) DO UPDATE SET value = excluded.value"
        );
        if (count > 0)
        {
            await session.Execute(
                $"INSERT INTO installation (name, value) VALUES ({ReadModelRebuild.Due}, {"1"}) ON CONFLICT (name) DO NOTHING"
            );
        }

        await session.Commit();
        return count;
    }

    /// <summary>Captions and bylines are stored as JSON, and have terms but no summary.</summary>
    private static (string Terms, string Summary) ComputeTermsAndSummary(string title, string body)
    {
        if (CaptionTerms.FromStoredCaptionOrByline(body) is { } terms)
        {
            return (terms, "");
        }

        var text = StoredTextFactory.ToSearchable(title, body);
        return (text.SearchIndexTerms, text.Summary);
    }

    private static async ValueTask<int> RecomputeFileTerms(ISession session, CancellationToken cancellation)
    {
        var count = 0;
        for (var last = ""; ; count++)
        {
            cancellation.ThrowIfCancellationRequested();
            var next = await session.Query($"SELECT id, body FROM file WHERE id > {last} ORDER BY id LIMIT 1", row =>
                (Id: row.Text("id"), Text: row.Text("body"))
            );
            if (next.IsEmpty)
            {
                return count;
            }

            await session.Execute(
                $"UPDATE file SET terms = {SearchTerms.TermsOfFileText(next[0].Text)} WHERE id = {next[0].Id}"
            );
            last = next[0].Id;
        }
    }
}
