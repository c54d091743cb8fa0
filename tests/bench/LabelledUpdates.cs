using NetworkBackend.Centres;
using NetworkBackend.Search;
using NetworkBackend.Shared.Journals;
using NetworkBackend.Shared.Search;
using NetworkBackend.Silo.Storage.Databases;

namespace NetworkBackend.Bench;

/// <summary>
/// Fills the tables that selections read, with one statement for each. The updates have no events of their own.
/// </summary>
internal static class LabelledUpdates
{
    private const int Centres = 61;
    private const int Rare = 5;
    private static readonly DateTimeOffset start = new(2020, 1, 1, 0, 0, 0, TimeSpan.Zero);

    private const string Seed = """
        CREATE TABLE seed AS SELECT version AS n, version AS number, id, dated AS at, owner, id AS tag, id AS topic, id AS body, id AS terms
        FROM update_row WHERE 1 = 0
        """;

    private const string Rows = """
        INSERT INTO update_row (id, version, state, owner, revision, created, dated, published, others, topics, tags, networks)
          SELECT id, 2, 'published', owner, 1, at, at, at, '[]', '["' || topic || '"]', '["' || tag || '"]', '[]' FROM seed;
        INSERT INTO update_variant (update_id, revision, place, language, hash) SELECT id, 1, 0, 'nb', id FROM seed;
        INSERT INTO content (hash, stream, title, summary, body, redacted) SELECT id, 'update/u:' || id, 'Nytt', body, body, FALSE FROM seed;
        INSERT INTO update_label (kind, value, dated, update_id)
          SELECT 'centre', owner, at, id FROM seed UNION ALL SELECT 'tag', tag, at, id FROM seed UNION ALL SELECT 'topic', topic, at, id FROM seed;
        INSERT INTO feed_entry (feed, update_id, place, stands, seq, revision, source, gone) SELECT 'all', id, n, n * 4294967296, n, 1, 2, FALSE FROM seed;
        INSERT INTO feed_row (id, version, count) SELECT 'all', count(*), count(*) FROM seed;
        INSERT INTO journal (position, stream, version, type, payload, role, at, hash)
          SELECT 1000000000 + n, 'feed/f:all', n, 'feed.entry_joined', '{}', 'operator', at, '' FROM seed;
        INSERT INTO search_document (number, kind, id, dated, texts, labels, terms) SELECT number, 'update', id, at, '[]', '{}', terms FROM seed;
        DROP TABLE seed
        """;

    public static Task Fill(IDatabase database, int count) =>
        database.RunInTransaction(
            async session =>
            {
                await session.RunScript(Seed);
                Dictionary<string, string> terms = [];
                foreach (var some in Enumerable.Range(1, count).Select(it => Update(it, count, terms)).Chunk(1000))
                {
                    await session.Execute(some);
                }

                await session.Execute([.. Enumerable.Range(0, Centres).Select(Centre)]);
                await session.RunScript(Rows);
                await session.Commit();
                return true;
            },
            hasNoTimeLimit: true
        );

    private static Statement Centre(int number)
    {
        var (town, region) = number % 8 == 0 ? ("Hamar", "Innlandet") : ("Bergen", "Vestland");
        CentreProfile profile = new(
            CentreKind.Local,
            $"Senter {number}",
            Summary: null,
            town,
            region,
            Site: null,
            [],
            [],
            Board: null
        );
        return Statement.Of(
            $"INSERT INTO centre_row (id, version, kind, region, profile) VALUES ({$"c{number}"}, 1, 'local', {region}, {JournalJson.Write(profile)})"
        );
    }

    /// <summary>
    /// The rare ones are spread over the whole feed, so that no scan from either end finds them early.
    /// </summary>
    private static Statement Update(int number, int count, Dictionary<string, string> terms)
    {
        var (tag, topic, word) = (number % (count / Rare), number % 50, number % 4) switch
        {
            (1, _, _) => ("sjelden", "hope", "trekkspill"),
            (2, _, _) => ("rus", "meaning", "sykkel"),
            (_, 7, _) => ("unge", "identity", "gitar"),
            (_, _, 0) => ("rus", "hope", "kaffe"),
            (_, _, 1) => ("arbeid", "meaning", "sykkel"),
            _ => ($"annet{number % 200}", "empowerment", "kaffe"),
        };
        var (id, at, owner) = ($"upd-{number:d20}", start.AddMinutes(number), $"c{number % Centres}");
        var body = $"Alle er velkomne på senteret neste torsdag. Ta med {word}.";
        var ofText = terms.GetValueOrDefault(word) ?? (terms[word] = SearchTerms.TermsOfTitleAndText("Nytt", body));
        string[] all =
        [
            SearchLabelTerms.KindTerm(ThingKind.Update),
            SearchLabelTerms.Public,
            SearchLabelTerms.CentreTerm(new(owner)),
            SearchLabelTerms.TopicTerm(topic),
            SearchLabelTerms.TagTerm(tag),
            ofText,
        ];
        var key = SearchDocument.SortNumberOf(at, ThingKind.Update, id);
        return Statement.Of(
            $"INSERT INTO seed VALUES ({(long)number}, {key}, {id}, {at}, {owner}, {tag}, {topic}, {body}, {string.Join(' ', all)})"
        );
    }
}
