using NetworkBackend.Formats.PersonalDataDetector.Names;

namespace NetworkBackend.Formats.PersonalDataDetector;

/// <summary>The passages of an earlier text. Tells whether a passage of a changed text adds anything to them.</summary>
/// <remarks>
/// A passage about people is judged by its names and its health-related words, so a person can be removed, a name
/// shortened, or the sentence reworded.
/// </remarks>
internal sealed class KnownPassages
{
    private readonly HashSet<string> _canonicalForms = new(StringComparer.Ordinal);

    private readonly Dictionary<string, List<KnownPerson>> _peopleByNameWord = new(StringComparer.OrdinalIgnoreCase);

    public void Add(string canonicalForm, ImmutableArray<PersonMention> mentions)
    {
        _canonicalForms.Add(canonicalForm);
        foreach (var mention in mentions)
        {
            KnownPerson person = new(WordsOf(mention.Name), mention.HealthWords);
            foreach (var word in person.Name)
            {
                _peopleByNameWord.TryAdd(word.Text, []);
                _peopleByNameWord[word.Text].Add(person);
            }
        }
    }

    public bool Contains(string canonicalForm, ImmutableArray<PersonMention> mentions) =>
        _canonicalForms.Contains(canonicalForm) || (!mentions.IsEmpty && mentions.All(IsKnown));

    private bool IsKnown(PersonMention mention)
    {
        var nameWords = WordsOf(mention.Name);
        var longest = nameWords.Select(it => it.Text).MaxBy(it => it.Length) ?? "";
        var candidates = _peopleByNameWord.GetValueOrDefault(longest) ?? [];
        var people = candidates.Where(person => nameWords.All(person.HasNameWord)).ToList();
        return people.Count > 0 && mention.HealthWords.All(word => people.Any(it => it.HealthWords.Contains(word)));
    }

    private static Word[] WordsOf(string name) => [.. Sentences.Split(name).SelectMany(it => it.Words)];

    private sealed record KnownPerson(Word[] Name, IReadOnlySet<string> HealthWords)
    {
        /// <summary>An initial stands for any word that begins with it.</summary>
        public bool HasNameWord(Word word) =>
            Name.Any(it =>
                word.IsInitial
                    ? it.Text.StartsWith(word.Text, StringComparison.OrdinalIgnoreCase)
                    : it.Text.Equals(word.Text, StringComparison.OrdinalIgnoreCase)
            );
    }
}
