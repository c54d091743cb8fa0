using System.Text.RegularExpressions;
using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff;
using NetworkBackend.Formats.Diff.Merging;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Html.Footnotes;
using NetworkBackend.Tests.Faults;

namespace NetworkBackend.Tests.Texts;

/// <summary>Five centres edit a letter, while its lead moves paragraphs and decides in random order.</summary>
[Trait("Size", "rest")]
public class SettlingRandomSuggestions
{
    [Fact]
    public void every_card_and_every_merge_agrees_with_a_model_of_paragraphs_with_ids()
    {
        var seeds = Enumerable.Range(Trials.Seed % 1_000_000, Trials.Size(12, 100, 1800));
        var rounds = seeds.Select(it => new Round(it)).ToList();

        rounds.ForEach(it => it.Play());

        Assert.InRange(rounds.Sum(it => it.Conflicts), 1, rounds.Sum(it => it.Accepted));
    }

    private sealed class Round(int seed)
    {
        private const int Centres = 5;

        private readonly Random _random = new(seed);
        private readonly List<(ModelChange Change, Replacement Amendment)> _open = [];
        private readonly HashSet<int> _lastingItems = [];
        private ModelLetter _letter = new([]);
        private int _nextId;

        public int Conflicts { get; private set; }

        public int Accepted { get; private set; }

        public void Play()
        {
            _letter = new([.. CreateChapter(ModelKind.Numbered), .. CreateChapter(ModelKind.Bullet)]);
            for (var visit = 0; visit < 2 * Centres; visit++)
            {
                SuggestEdit();
                DecideSome(visit < Centres ? 0 : _random.Next(6));
            }

            DecideSome(_open.Count);
        }

        /// <summary>Each note ends with its own page number, and must be shown once, after its sentence.</summary>
        private static void AssertFootnotes(ModelLetter expected, string merged)
        {
            var sentences = expected.Blocks.SelectMany(it => it.Sentences);
            var notes = sentences.SelectMany(it => Regex.Matches(it, @"(\w+\.?)\^\[(.+)\]")).ToList();
            var page = FootnoteList.RenderWithNotesBelow(merged, allowsFootnotes: true, "Fotnoter");

            Assert.Equal(notes.Select(it => it.Groups[1].Value), Find(@"(\w+\.?)<sup>"));
            Assert.Equal(notes.Select(it => it.Groups[2].Value).Distinct(), Find("doc-backlink.*?</a> (.*?)</p>"));

            IEnumerable<string> Find(string pattern) => Regex.Matches(page, pattern).Select(it => it.Groups[1].Value);
        }

        private void SuggestEdit()
        {
            // Every third paragraph at most, so that each change is a suggestion of its own.
            var units = _letter.Blocks.GroupBy(it => it.Unit).Skip(_random.Next(3)).Chunk(3).Select(it => it[0]);
            var changes = units.Select(it => CreateChange([.. it])).ToList();
            var edited = changes.Aggregate(_letter, (letter, change) => change.ApplyTo(letter).Letters.Single());
            var typed = NormalisedText.Normalise(edited.ToMarkdown()).Text!;

            var amendments = ParagraphAmendments.SplitEditIntoAmendments(_letter.ToMarkdown(), typed);

            Assert.Equal((seed, changes.Count), (seed, amendments.Length));
            _open.AddRange(changes.Zip(amendments));
        }

        private void DecideSome(int count)
        {
            for (var left = Math.Min(count, _open.Count); left > 0; left--)
            {
                if (_random.Next(6) == 0)
                {
                    MoveParagraph();
                }

                var index = _random.Next(_open.Count);
                Decide(_open[index].Change, _open[index].Amendment);
                _open.RemoveAt(index);
            }
        }

        private void Decide(ModelChange change, Replacement amendment)
        {
            var basedOn = change.BasedOn.ToMarkdown();
            var current = _letter.ToMarkdown();
            var expected = change.ApplyTo(_letter);
            var card = ReadCard(basedOn, amendment, current);
            var merged = MergedLetter.Of(basedOn, Replacements.Apply(basedOn, amendment), current);
            var story = $"Seed {seed}: {card.Suggested}\nmeets\n{current}\nand gives {merged}";

            Assert.True(card.Conflict?.Cause == merged.Conflict?.Cause, story);
            if (card.Result is not { } shown)
            {
                Assert.True(expected.MayConflict, story);
                Conflicts++;
                return;
            }

            var result = expected.Letters.Find(it => it.ToMarkdown() == merged.Text);
            var predicted = BlockText
                .Of(current)
                .With([new(shown.From, shown.From + shown.Before.Length, shown.After)]);
            Assert.True(result is not null && predicted == merged.Text, story);
            AssertFootnotes(result, merged.Text);

            if (_random.Next(8) > 0)
            {
                _letter = result;
                Accepted++;
            }
        }

        private static ReviewedAmendment ReadCard(string basedOn, Replacement amendment, string current)
        {
            ProposedAmendment proposed = new(BasedOn: 1, amendment.From, amendment.To, amendment.Text);
            AmendmentView view = new(
                Id: 1,
                Section: 1,
                proposed,
                AmendmentState.Open,
                At: default,
                Person: null,
                Organisation: null,
                Reason: null
            );
            return new SectionReview(current, new() { [1] = basedOn }).Review(view, isErased: false, Amendments.None);
        }

        private void MoveParagraph()
        {
            var units = _letter.Blocks.GroupBy(it => it.Unit).ToList();
            var moved = units[_random.Next(1, units.Count)];
            units.Remove(moved);
            units.Insert(_random.Next(1, units.Count + 1), moved);
            _letter = new([.. units.SelectMany(it => it)]);
        }

        private ModelChange CreateChange(ModelBlock[] unit)
        {
            var block = unit[_random.Next(unit.Length)];
            var isProse = block.Kind is not (ModelKind.Heading or ModelKind.Introduction);
            var sentence = block.Sentences[_random.Next(block.Sentences.Count)];
            return _random.Next(7) switch
            {
                0 when isProse && !_lastingItems.Contains(block.Id) => new BlockDeletion(_letter, block),
                1 when isProse => new SentenceChange(_letter, block, Old: null, CreateSentence()),
                2 or 3 when block.IsItem => new BlockAddition(_letter, block, CreateBlock(block.Kind, block.Unit)),
                3 or 4 => new BlockAddition(_letter, unit[^1], CreateBlock(ModelKind.Paragraph)),
                _ => new SentenceChange(_letter, block, sentence, $"{CreateUniqueWord()} {sentence.Split(' ', 2)[1]}"),
            };
        }

        private List<ModelBlock> CreateChapter(ModelKind itemKind)
        {
            var paragraphs = Enumerable.Range(0, 3).Select(_ => CreateBlock(ModelKind.Paragraph));
            var introduction = CreateBlock(ModelKind.Introduction);
            var items = Enumerable.Range(0, 3).Select(_ => CreateBlock(itemKind, introduction.Id)).ToList();
            _lastingItems.Add(items[_random.Next(items.Count)].Id);
            return [CreateBlock(ModelKind.Heading), .. paragraphs, introduction, .. items];
        }

        private ModelBlock CreateBlock(ModelKind kind, int? unit = null)
        {
            var id = _nextId++;
            ImmutableList<string> sentences = kind switch
            {
                ModelKind.Heading => [$"Om {CreateWords(4)}"],
                ModelKind.Introduction => [$"Vi {CreateWords(5)}:"],
                ModelKind.Paragraph => [.. Enumerable.Range(0, _random.Next(1, 4)).Select(_ => CreateSentence())],
                _ => [CreateSentence()],
            };
            return new(id, unit ?? id, kind, sentences);
        }

        private string CreateSentence()
        {
            var end = _random.Next(6) switch
            {
                0 => $" [{CreateWords(2)}](https://example.org/{CreateWords(1)}).",
                1 => $".[{_random.Next(1, 20)}]",
                2 => $".^[Se {CreateWords(1)}. Side {_nextId++}.]",
                3 => $"^[Om {CreateWords(1)}! Side {_nextId++}].",
                _ => ".",
            };
            return $"Vi {CreateWords(3)} og {CreateWords(_random.Next(3, 7))}{end}";
        }

        private string CreateUniqueWord() => $"Sak{string.Concat($"{_nextId++}".Select(it => (char)(it - '0' + 'a')))}";

        private string CreateWords(int count)
        {
            string[] syllables = ["ba", "de", "fi", "go", "hå", "ke", "lø", "mu", "ny", "ræ"];
            return string.Join(
                ' ',
                Enumerable.Range(0, count).Select(_ => string.Concat(_random.GetItems(syllables, 4)))
            );
        }
    }
}
