using NetworkBackend.Tests.Silo;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Updates;

/// <summary>A centre has many updates, and a few of them have the text of one that is erased.</summary>
[Trait("Size", "rest")]
public class FindingTheSameText
{
    private const string Body = "Tordis forteller.";

    private static readonly OrganisationId centre = new("kbt");
    private static readonly UpdateId erased = new("upd-erased000000");
    private static readonly CancellationToken none = CancellationToken.None;

    [Theory, OnDatabases]
    public async Task the_owners_copies_are_found_without_reading_its_other_texts(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await OpenStorage.Open(database);
        var others = Enumerable.Range(100, 1000).SelectMany(it => Rows($"upd-{it:d12}", $"h{it}", new string('a', it)));
        Statement[] rows =
        [
            .. Rows(erased.Value, "own", Body),
            .. Rows("upd-samehash0000", "own", Body),
            .. Rows("upd-samebody0000", "retitled", $"{Body} \t\r\n"),
            .. Rows("upd-samelength00", "other", "Torunn forteller."),
            .. Rows("upd-foreign00000", "own", Body, owner: "sagatun"),
            .. others,
        ];
        await storage.Database.RunInTransaction(async session =>
        {
            await session.Execute(rows);
            await session.Commit();
            return true;
        });
        AskedOfReadModel notes = new();

        var found = await Find(storage.Rows);
        var queries = await notes.RecordStatements(() => Find(notes));

        Assert.Equal(["upd-samehash0000", "upd-samebody0000"], found.Select(it => it.Value));
        foreach (var query in queries)
        {
            Assert.Empty(
                kind == DatabaseKind.Sqlite
                    ? await SqlitePlan.FindCostlySteps(storage.Database, query, isWhole: false)
                    : await PostgresPlan.FindCostlySteps(storage.Database, query)
            );
        }
    }

    private static Task<IEnumerable<UpdateId>> Find(IReadModel readModel) =>
        new SimilarUpdates(readModel, lookup: null!).FindByText(erased, centre, ["own"], none);

    private static Statement[] Rows(string update, string hash, string body, string owner = "kbt") =>
        [
            Statement.Of(
                $"""
                INSERT INTO update_row (id, version, state, owner, revision, created, dated, others, topics, tags, networks)
                VALUES ({update}, 1, 'published', {owner}, 1, {TestClock.Now}, {TestClock.Now}, '[]', '[]', '[]', '[]')
                """
            ),
            Statement.Of(
                $"""
                INSERT INTO content (hash, stream, title, summary, body, redacted)
                VALUES ({hash}, {$"update/u:{update}"}, 'Tittel', '', {body}, FALSE)
                """
            ),
        ];
}
