using System.Text.RegularExpressions;
using NetworkBackend.Consultations;
using NetworkBackend.Formats.Diff;
using NetworkBackend.Formats.Diff.Merging;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Html.Converting;
using NetworkBackend.Web.Desk.Pasting;

namespace NetworkBackend.Tests.Consultations;

/// <summary>
/// Centres edit old and fresh copies of a letter, while its lead accepts and corrects. Every sentence ends with a
/// word of its own, which says what became of it. Some begin like a newer sentence.
/// </summary>
/// <param name="copyAsHtml">Takes a text to another program, and returns what that copies.</param>
internal sealed partial class RoundOfCopies(int seed, Func<string, Task<string>> copyAsHtml)
{
    private const int MinSharedWords = 5;

    private static readonly string[] syllables = ["ba", "de", "fi", "go", "hå", "ke", "lø", "mu", "ny", "ræ"];

    private readonly Random _random = new(seed);
    private readonly List<string> _versions = [];
    private int _nextId;

    public int UntickedChanges { get; private set; }

    public int Questions { get; private set; }

    /// <summary>True if the lead pastes and saves all copies herself.</summary>
    public bool HasSoleWriter { get; init; }

    private string Today => _versions[^1];

    public async Task Play(int pastes)
    {
        _versions.Add(Normalise(string.Join("\n\n", CreateChapter("- "), CreateChapter("1. "))));
        for (var paste = 0; paste < pastes; paste++)
        {
            for (var corrections = _random.Next(4); corrections > 0; corrections--)
            {
                _versions.Add(Edit(Today, touched: []));
            }

            await PasteCopy(_versions[Math.Max(0, _versions.Count - 1 - _random.Next(6))]);
        }
    }

    private async Task PasteCopy(string copy)
    {
        HashSet<string> touched = [];
        var edited = Enumerable.Range(0, _random.Next(1, 4)).Aggregate(copy, (text, _) => Edit(text, touched));
        var html = await copyAsHtml(edited);
        var pasted = EditedTexts.MatchReplacedText(ClipboardText.ToMarkdown(html)!, Today);

        var review = Review(pasted, chosen: [], keepingBoth: []);
        var changes = review.Changes.ToLookup(it => it.Doubt == ChangeDoubt.None);
        var questions = changes[false].Where(it => it.Doubt == ChangeDoubt.ResemblesNewerWords).ToList();
        var result = review.MustBeShown ? Review(pasted, changes[true], keepingBoth: []).Result : Normalise(pasted);
        var withBoth = Review(pasted, changes[true], questions).Result;

        var story = $"Seed {seed}: the copy\n{copy}\nedited to\n{pasted}\nmeets\n{Today}\nand gives\n{result}";
        Assert.True(ListOthers(Today, touched).SequenceEqual(ListOthers(result, touched)), $"Changed. {story}");
        Assert.True(ListOthers(Today, touched).SequenceEqual(ListOthers(withBoth, touched)), $"Both. {story}");
        Assert.All(touched, id =>
            Assert.True(HasArrivedOrIsListed(id, edited, result, changes[false]), $"{id} {story}")
        );
        AssertNothingIsUndone(result, story);
        UntickedChanges += changes[false].Count();
        Questions += questions.Count;
        _versions.Add(HasSoleWriter ? Normalise(result) : Accept(result));
    }

    private void AssertNothingIsUndone(string result, string story)
    {
        var today = ListWords(Today);
        var versions = _versions.ConvertAll(ListWords);
        var newer = today.Where(word => versions.Exists(it => !it.Contains(word)));
        var removed = versions.SelectMany(it => it).Except(today);
        var ids = SentencePattern().Matches(result).Select(IdOf).ToList();

        Assert.True(ListWords(result).IsSupersetOf(newer), $"A newer word is lost. {story}");
        Assert.False(ListWords(result).Overlaps(removed), $"A removed word has returned. {story}");
        Assert.True(ids.Distinct().Count() == ids.Count, $"A sentence has two wordings. {story}");
    }

    private static HashSet<(string Id, string Word)> ListWords(string text) =>
        [.. SentencePattern().Matches(text).SelectMany(it => it.Value.Split(' ').Select(word => (IdOf(it), word)))];

    private EditReview Review(string text, IEnumerable<ListedChange> chosen, IEnumerable<ListedChange> keepingBoth)
    {
        var versions = _versions.Select(
            (it, index) => new VersionWithText(new(index + 1, Hash: "", At: default, Person: null, Example.Kbt), it)
        );
        EditToReview edit = new(Section: 1, _versions.Count, text)
        {
            ChosenKeys = [.. chosen.Select(it => it.Key)],
            KeysKeepingBoth = [.. keepingBoth.Select(it => it.Key)],
        };
        return new EditReviewer([.. versions]).Review(edit).Value!;
    }

    /// <summary>The lead takes most of the suggestions that the text gives.</summary>
    private string Accept(string suggested)
    {
        var basedOn = BlockText.Of(Today);
        var text = basedOn;
        var amendments = ParagraphAmendments.SplitEditIntoAmendments(Today, NormalisedText.Normalise(suggested).Text!);
        foreach (var amendment in amendments.Where(_ => _random.Next(5) > 0))
        {
            var merged = new AmendmentMerger(text).Merge(new AmendedExcerpt(basedOn, amendment));
            text = BlockText.Of(text.With(merged.Passages));
        }

        return Normalise(text.Text);
    }

    private static bool HasArrivedOrIsListed(
        string id,
        string edited,
        string result,
        IEnumerable<ListedChange> unticked
    )
    {
        var wanted = FindSentence(id, edited);
        var passages = unticked.SelectMany(it => it.Passages);
        return IsAsWanted(result) || passages.Any(it => IsAsWanted(it.After) && !IsAsWanted(it.Before));

        bool IsAsWanted(string text) =>
            wanted is null ? FindSentence(id, text) is null : text.Contains(wanted, StringComparison.Ordinal);
    }

    private static string? FindSentence(string id, string text) =>
        SentencePattern().Matches(text).FirstOrDefault(it => IdOf(it) == id)?.Value;

    private static IEnumerable<string> ListOthers(string text, HashSet<string> touched) =>
        SentencePattern().Matches(text).Where(it => !touched.Contains(IdOf(it))).Select(it => it.Value);

    private static string IdOf(Match sentence) => sentence.Groups["id"].Value;

    /// <param name="touched">Gets the ids of the sentences that the edit writes or deletes.</param>
    private string Edit(string text, HashSet<string> touched)
    {
        var edited = Normalise(ChangeSomething(text));
        var before = SentencePattern().Matches(text);
        var after = SentencePattern().Matches(edited);
        touched.UnionWith(before.ExceptBy(after.Select(it => it.Value), it => it.Value).Select(IdOf));
        touched.UnionWith(after.ExceptBy(before.Select(it => it.Value), it => it.Value).Select(IdOf));
        return edited;
    }

    private string ChangeSomething(string text)
    {
        var sentences = SentencePattern().Matches(text);
        var sentence = sentences[_random.Next(sentences.Count)];
        var end = sentence.Index + sentence.Length;
        var paragraphs = text.TrimEnd().Split("\n\n").ToList();
        var index = _random.Next(paragraphs.Count);
        var paragraph = paragraphs[index];
        var isProse = paragraph.StartsWith("Vi ", StringComparison.Ordinal);
        switch (_random.Next(12))
        {
            case 0:
                return text.Insert(end, $" {CreateSentence()}");
            case 1 when text[end] == ' ':
                return text.Remove(sentence.Index, sentence.Length + 1);
            case 2:
                paragraphs.Insert(index + 1, CreateParagraph());
                break;
            case 3 when isProse && IsBetweenProse(paragraphs, index):
                paragraphs.RemoveAt(index);
                break;
            case 4 when isProse && IsBetweenProse(paragraphs, index):
                paragraphs.RemoveAt(index);
                paragraphs.Insert(_random.Next(paragraphs.Count + 1), paragraph);
                break;
            case 5 when paragraph.StartsWith('-'):
                paragraphs[index] += $"\n- {CreateSentence()}";
                break;
            case 5 when paragraph.StartsWith('1'):
                paragraphs[index] += $"\n{paragraph.Split('\n').Length + 1}. {CreateSentence()}";
                break;
            case 6 or 7 or 8 when ListNewerSentences() is [_, ..] newer:
                return AddLookalike(text, newer[_random.Next(newer.Count)], otherPlace: end);
            default:
                var words = sentence.Value.Split(' ');
                words[_random.Next(1, words.Length - 1)] = CreateWord();
                return text[..sentence.Index] + string.Join(' ', words) + text[end..];
        }

        return string.Join("\n\n", paragraphs);
    }

    private List<Match> ListNewerSentences() =>
        [.. SentencePattern().Matches(Today).Where(it => FindSentence(IdOf(it), _versions[0]) is null)];

    /// <summary>Mostly where the newer sentence stands today, and as the same kind of item or paragraph.</summary>
    private string AddLookalike(string text, Match newer, int otherPlace)
    {
        var words = newer.Value.Split(' ')[..^1];
        var lookalike = CreateSentence(
            words[..Math.Max(MinSharedWords, words.Length - _random.Next(3))],
            newWords: _random.Next(3)
        );
        var previous = SentencePattern().Matches(Today).LastOrDefault(it => it.Index < newer.Index);
        var inCopy = SentencePattern()
            .Matches(text)
            .FirstOrDefault(it => previous is not null && IdOf(it) == IdOf(previous));
        if (inCopy is null || _random.Next(4) == 0)
        {
            return text.Insert(otherPlace, $" {lookalike}");
        }

        var gap = Today[(previous!.Index + previous.Length)..newer.Index];
        return text.Insert(inCopy.Index + inCopy.Length, gap + lookalike);
    }

    /// <summary>Two lists would join if the last paragraph between them went.</summary>
    private static bool IsBetweenProse(List<string> paragraphs, int index) =>
        paragraphs.ElementAtOrDefault(index + 1)?.StartsWith("Vi ", StringComparison.Ordinal) == true;

    private string CreateChapter(string firstMarker)
    {
        var secondMarker = firstMarker.Replace('1', '2');
        var list = $"{firstMarker}{CreateSentence()}\n{secondMarker}{CreateSentence()}";
        return string.Join(
            "\n\n",
            $"## {CreateSentence()}",
            CreateParagraph(),
            CreateParagraph(),
            CreateParagraph(),
            list
        );
    }

    private string CreateParagraph() =>
        string.Join(' ', Enumerable.Range(0, _random.Next(1, 4)).Select(_ => CreateSentence()));

    private string CreateSentence() => CreateSentence(["Vi"], newWords: _random.Next(5, 9));

    private string CreateSentence(string[] beginning, int newWords)
    {
        var id = string.Concat($"{_nextId++}".Select(it => (char)(it - '0' + 'a')));
        var words = Enumerable.Range(0, newWords).Select(_ => CreateWord());
        return $"{string.Join(' ', beginning.Concat(words))} sak{id}.";
    }

    private string CreateWord() => string.Concat(_random.GetItems(syllables, 4));

    private static string Normalise(string text) => NormalisedText.Normalise(text).Text!.Text;

    [GeneratedRegex(@"Vi [^.]*sak(?<id>[a-j]+)\.")]
    private static partial Regex SentencePattern();
}
