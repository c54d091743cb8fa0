using NetworkBackend.Search;
using NetworkBackend.Selections;
using NetworkBackend.Selections.News;
using NetworkBackend.Shared.Search;
using NetworkBackend.Silo.Storage;
using NetworkBackend.Tests.Faults;
using NetworkBackend.Tests.Silo;
using NetworkBackend.Updates;

namespace NetworkBackend.Tests.Selections;

/// <summary>
/// Enough updates for several blocks of the index, and for words that are not among the first candidates.
/// </summary>
public sealed class SelectingAmongManyUpdates
{
    private const int Updates = 1500;
    private static readonly DateTimeOffset start = new(2026, 1, 1, 0, 0, 0, TimeSpan.Zero);
    private readonly Random _random = new(Trials.Seed);

    [Theory, OnDatabases]
    public async Task paged_results_of_the_news_index_equal_a_plain_filter(DatabaseKind kind)
    {
        await using var database = await Databases.CreateWithSchema(kind);
        await using var storage = await OpenStorage.Open(database);
        var items = Enumerable.Range(0, Updates).Select(Item).ToArray();
        var index = items.Chunk(400).Aggregate(NewsIndex.Empty, (before, some) => before.With([.. some], version: 1));
        for (var i = 0; i < Updates; i += 97)
        {
            index = index.With([items[i] = Item(i)], version: 2);
        }

        await ListRows.Fill(storage.Database, items.Where(HasWord).SelectMany(DocumentOf));
        foreach (
            var (tags, words) in new (string[], string?)[]
            {
                (["a"], null),
                (["a", "b"], null),
                (["a"], "vafler"),
                (["a", "b"], "vaffel"),
            }
        )
        {
            Selection period = new()
            {
                From = start.AddMinutes(_random.Next(50)),
                To = start.AddMinutes(_random.Next(600, 800)),
            };
            WordFilter? filter = words is null ? null : new(new SearchIndex(storage.Database), ThingKind.Update, words);
            var expected =
                from item in items
                let entered = item.Labels.Where(it => tags.Contains(it.Label.Value)).Min(it => (long?)it.SinceTicks)
                where
                    entered is not null
                    && !item.HasLeftFeed
                    && item.FirstPublishedAt >= period.From
                    && item.FirstPublishedAt < period.To
                where words is null || HasWord(item)
                orderby entered descending, item.FeedVersionAtJoining descending
                select item.Id;
            Assert.Equal(expected, await All(new(index, [new(LabelCriterion.Tag, [.. tags])], period, filter)));
        }
    }

    private static async Task<List<UpdateId>> All(NewsQuery query)
    {
        List<UpdateId> found = [];
        UpdateCursor? cursor = null;
        do
        {
            (var page, cursor) = await query.ReadPage(cursor, limit: 3, CancellationToken.None);
            found.AddRange(page.Select(it => it.Item.Id));
        } while (cursor is not null);
        return found;
    }

    /// <summary>Two are published each minute, and half of the tags are added hours later.</summary>
    private IndexedUpdate Item(int number)
    {
        var published = start.AddMinutes(number / 2);
        return new(new($"upd-{number:d8}"), number, published, published.UtcTicks)
        {
            HasLeftFeed = _random.Next(20) == 0,
            Labels =
            [
                .. from tag in "abc"
                where _random.Next(2) == 0
                select new LabelWithStartTime(
                    new(LabelCriterion.Tag, $"{tag}"),
                    published.AddMinutes(_random.Next(2) * _random.Next(600)).UtcTicks
                ),
            ],
        };
    }

    private static bool HasWord(IndexedUpdate item) => item.FeedVersionAtJoining % 23 == 0;

    private static IEnumerable<Statement> DocumentOf(IndexedUpdate item) =>
        SearchDocument.IndexStatementsForChange(
            "update",
            item.Id.Value,
            before: null,
            new()
            {
                Kind = ThingKind.Update,
                Dated = item.FirstPublishedAt,
                Tags = [.. item.Labels.Select(it => it.Label.Value)],
                Texts = [new("nb", Hash: null, "Vafler", "En vaffel til alle")],
            }
        );
}
