using NetworkBackend.Shared.Texts;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Silo.Storage;

/// <summary>Corrects the summaries from which releases before 0.12.0 dropped struck-out words.</summary>
/// <remarks>Not a part of <see cref="SearchTermsRebuild"/>, after which the whole read model is rebuilt.</remarks>
internal sealed class LegacySummaryRepair(IDatabase database)
{
    /// <summary>The row of the table <c>installation</c> with which a migration asks for it.</summary>
    private const string Due = "summaries-due";

    public async Task RunIfDue() => await database.RunInTransaction(Repair, hasNoTimeLimit: true);

    private static async ValueTask<bool> Repair(ISession session)
    {
        var requests = await session.Query($"SELECT value FROM installation WHERE name = {Due}", row =>
            row.Text("value")
        );
        if (requests.IsEmpty)
        {
            return false;
        }

        // First, so that a second server waits here.
        await session.Execute($"DELETE FROM installation WHERE name = {Due}");
        var texts = await session.Query(
            $"""
            SELECT hash, stream, body FROM content
            WHERE summary <> '' AND (body LIKE '%~~%' OR lower(body) LIKE '%<del%' OR lower(body) LIKE '%<s%')
            """,
            row =>
                (
                    Hash: row.Text("hash"),
                    Stream: row.Text("stream"),
                    Summary: StoredTextFactory.Summarise(row.Text("body"))
                )
        );
        foreach (var (hash, stream, summary) in texts)
        {
            await session.Execute(
                $"UPDATE content SET summary = {summary} WHERE hash = {hash} AND stream = {stream} AND NOT redacted"
            );
        }

        await session.Commit();
        return true;
    }
}
