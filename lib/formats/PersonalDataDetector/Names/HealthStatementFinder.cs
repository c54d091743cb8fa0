using NetworkBackend.Formats.Prose;
using NetworkBackend.PersonalData;

namespace NetworkBackend.Formats.PersonalDataDetector.Names;

/// <summary>A statement about a person's health.</summary>
/// <param name="WholeStatementFinding">
/// The passage from the name to the closest health-related word, or the other way round.
/// </param>
/// <param name="NameFindings">The names alone, for use if another finding lies between name and word.</param>
internal readonly record struct HealthStatement(
    PossibleFinding WholeStatementFinding,
    ImmutableArray<PossibleFinding> NameFindings
);

/// <summary>
/// Finds a person's name in the same sentence as a health-related word, or in the sentence before one that begins with
/// a pronoun.
/// </summary>
/// <remarks>
/// The id of a finding depends on the whole sentence. Confirmations store it, so it must stay as it is.
/// <see cref="KnownPassages"/> tells whether a changed sentence says anything new.
/// </remarks>
internal static class HealthStatementFinder
{
    private static readonly HashSet<string> pronouns = new(StringComparer.OrdinalIgnoreCase)
    {
        "hun",
        "han",
        "ho",
        "hen",
        "hennes",
        "hans",
        "hennar",
        "vedkommende",
        "vedkomande",
    };

    /// <summary>Statements that overlap are joined, for example two names with one illness.</summary>
    /// <param name="isNews">True to leave out what an announced activity is about.</param>
    public static IEnumerable<HealthStatement> FindIn(string text, bool isNews)
    {
        (PossibleFinding Statement, ImmutableArray<PossibleFinding>.Builder Names)? open = null;
        foreach (var (finding, name) in FindUnmergedStatements(text, isNews))
        {
            if (open is { } before && before.Statement.Overlaps(finding))
            {
                var known =
                    before.Statement.CanonicalForm == finding.CanonicalForm
                        ? finding.CanonicalForm
                        : HashOf($"{before.Statement.CanonicalForm}{finding.CanonicalForm}");
                before.Names.Add(name);
                open = (
                    before.Statement with
                    {
                        From = Math.Min(before.Statement.From, finding.From),
                        To = Math.Max(before.Statement.To, finding.To),
                        CanonicalForm = known,
                    },
                    before.Names
                );
                continue;
            }

            if (open is { } whole)
            {
                yield return CreateStatement(whole.Statement, whole.Names.ToImmutable());
            }

            var names = ImmutableArray.CreateBuilder<PossibleFinding>();
            names.Add(name);
            open = (finding, names);
        }

        if (open is { } last)
        {
            yield return CreateStatement(last.Statement, last.Names.ToImmutable());
        }
    }

    private static HealthStatement CreateStatement(PossibleFinding whole, ImmutableArray<PossibleFinding> names) =>
        new(whole with { Mentions = [.. names.SelectMany(it => it.Mentions)] }, names);

    private static IEnumerable<(PossibleFinding Statement, PossibleFinding Name)> FindUnmergedStatements(
        string text,
        bool isNews
    )
    {
        (Word Name, Sentence In)? named = null;
        foreach (var sentence in Sentences.Split(text))
        {
            if (
                named is { } before
                && pronouns.Contains(sentence.Words[0].Text)
                && sentence.Words.FirstOrDefault(HealthWords.IsAboutOwnHealth) is { Text: not null } ownWord
            )
            {
                var ownWords = sentence.Words.Where(HealthWords.IsAboutOwnHealth).Select(it => it.Text);
                yield return CreateFindings(
                    text,
                    before.Name,
                    ownWord,
                    ownWords.ToHashSet(StringComparer.OrdinalIgnoreCase),
                    HashOf(text[before.In.Words[0].From..sentence.Words[^1].To])
                );
            }

            Word? last = null;
            HealthInSentence? health = null;
            var personNames = PersonNames.FindAmbiguousSubject(sentence).Concat(PersonNames.FindIn(text, sentence));
            foreach (var personName in personNames)
            {
                Word name = new(
                    sentence.Words[personName.FirstWordIndex].From,
                    sentence.Words[personName.LastWordIndex].To,
                    text[sentence.Words[personName.FirstWordIndex].From..sentence.Words[personName.LastWordIndex].To]
                );
                last = name;
                health ??= new(sentence, HashOf(text[sentence.Words[0].From..sentence.Words[^1].To]), isNews);
                if (health.NearestHealthWord(personName) is { } nearest)
                {
                    yield return CreateFindings(text, name, nearest, health.Words, health.SentenceCanonicalForm);
                    last = null;
                }
            }

            named = last is { } alone ? (alone, sentence) : null;
        }
    }

    private static (PossibleFinding Statement, PossibleFinding Name) CreateFindings(
        string text,
        Word name,
        Word health,
        IReadOnlySet<string> allHealthWords,
        string known
    )
    {
        var reason =
            $"“{text[name.From..name.To].ReplaceLineEndings(" ")}” looks like a person's name and stands beside “{health.Text}”, a word of health.";
        return (
            new(
                FindingKind.HealthOfAPerson,
                Math.Min(name.From, health.From),
                Math.Max(name.To, health.To),
                reason,
                known
            ),
            new(FindingKind.HealthOfAPerson, name.From, name.To, reason, $"{HashOf(name.Text)} {known}")
            {
                Mentions = [new(name.Text, allHealthWords)],
            }
        );
    }

    /// <summary>Ignores differences in white space and line breaks.</summary>
    private static string HashOf(string text) =>
        Digest.Of(string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries)));
}
