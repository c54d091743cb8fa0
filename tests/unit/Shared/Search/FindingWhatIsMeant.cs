using System.Globalization;
using NetworkBackend.Shared.Search;
using NetworkBackend.Tests.Faults;
using Xunit.Abstractions;

namespace NetworkBackend.Tests.Search;

/// <summary>
/// Questions with what people would want to find, over texts as the network writes them: how much of it is found, and
/// how much else.
/// </summary>
public class FindingWhatIsMeant(ITestOutputHelper output)
{
    private const double MinRecall = 0.95;
    private const double MinPrecision = 0.90;

    [Fact, Trait("Size", "rest")]
    public void recall_and_precision_on_the_corpus_meet_their_thresholds()
    {
        var wanted = 0;
        var found = 0;
        var right = 0;
        foreach (var (query, ids) in Corpus.Queries)
        {
            var terms = SearchCriterion.ParseQuery(query);
            string[] answer =
            [
                .. Corpus.Documents.Where(it => InMemory.Fits(terms, it.Title, it.Text)).Select(it => it.Id),
            ];
            (wanted, found, right) = (
                wanted + ids.Length,
                found + answer.Length,
                right + answer.Intersect(ids).Count()
            );
            if (!answer.ToHashSet().SetEquals(ids))
            {
                Say(
                    $"{query}: misses {string.Join(' ', ids.Except(answer))}; finds besides {string.Join(' ', answer.Except(ids))}"
                );
            }
        }

        var recall = (double)right / wanted;
        var precision = (double)right / found;
        Say(
            string.Create(
                CultureInfo.InvariantCulture,
                $"{Corpus.Queries.Length} questions over {Corpus.Documents.Length} texts: recall {recall:P1}, precision {precision:P1}"
            )
        );
        Assert.True(recall >= MinRecall, $"recall {recall}");
        Assert.True(precision >= MinPrecision, $"precision {precision}");
    }

    private void Say(string line)
    {
        output.WriteLine(line);
        Trials.Note($"search: {line}");
    }
}
