using System.Collections.Frozen;

namespace NetworkBackend.Formats.PersonalDataDetector.Names;

/// <summary>
/// Tells what a news item is about from what it says of a person. Centres announce talks about psychosis and courses
/// against anxiety every week, with the name of the speaker.
/// </summary>
internal static class HealthTopics
{
    private const int MaxWordsInPhrase = 3;

    // csharpier-ignore
    /// <summary>Endings of words for work with an illness, such as <c>angstmestring</c> and <c>rusomsorg</c>.</summary>
    private static readonly string[] work =
    [
        "mestring", "meistring", "forebygging", "førebygging", "kurs", "kurset", "gruppe", "gruppen", "gruppa", "foredrag", "foredraget", "arbeid", "arbeidet",
        "omsorg", "omsorgen", "omsorga", "feltet", "tjeneste", "tjenesten", "tjenester", "teneste", "tenesta", "tenester", "politikk", "senter", "senteret",
        "konsulent", "mottak", "helse", "helsen", "helsa", "frie", "fritt", "uka", "uken", "dagen", "dager", "dagar",
    ];

    private static readonly FrozenSet<string> about = CreateSet("om", "mot", "for", "rundt", "kring");

    // csharpier-ignore
    /// <summary>Words that make a topic somebody's own.</summary>
    private static readonly FrozenSet<string> own = CreateSet(
        "sin", "sitt", "si", "sine", "egen", "eget", "egne", "eigen", "eige", "eigne", "hans", "hennes", "hennar", "selv", "sjølv", "egenerfaring",
        "eigenerfaring");

    // csharpier-ignore
    /// <summary>Verbs that tell what somebody has, is or went through.</summary>
    private static readonly FrozenSet<string> states = CreateSet(
        "har", "hadde", "hatt", "fikk", "fekk", "får", "fått", "ble", "blei", "vart", "blitt", "blir", "vorte", "er", "var", "vært", "vore");

    // csharpier-ignore
    private static readonly FrozenSet<string> many = CreateSet(
        "mennesker", "menneske", "personer", "personar", "folk", "alle", "andre", "mange", "ungdom", "ungdommer", "barn", "voksne", "vaksne", "kvinner", "menn",
        "de", "dem", "dei", "dere", "dykk", "deg", "pårørende", "pårørande", "brukere", "brukarar");

    /// <summary>
    /// True if a health-related word says something of a person in its sentence, and not only what an activity is
    /// about.
    /// </summary>
    public static bool IsHealthWordAboutPerson(Sentence sentence, int at)
    {
        var words = sentence.Words;
        var text = words[at].Text;
        if (work.Any(it => text.Length > it.Length && text.EndsWith(it, StringComparison.OrdinalIgnoreCase)))
        {
            return false;
        }

        if (words.Any(it => own.Contains(it.Text)))
        {
            return true;
        }

        var hasState = HasNameWithStateVerb(words);
        if (!HealthWords.IsAboutOwnHealth(words[at]) && !hasState)
        {
            return false; // a general word, such as “psykisk”, in an announcement
        }

        for (var before = at - 1; before >= Math.Max(0, at - MaxWordsInPhrase); before--)
        {
            var word = words[before].Text;
            if (about.Contains(word) || many.Contains(word))
            {
                return hasState && about.Contains(word);
            }

            if (states.Contains(word) || words[before].IsCapitalised)
            {
                return true;
            }
        }

        return true;
    }

    /// <summary>
    /// True for a name with such a verb: “Kari fikk”, “Kari Nordmann, som har”. Others have something, too: “Vi har
    /// kurs”, “Tirsdag er det”.
    /// </summary>
    private static bool HasNameWithStateVerb(IReadOnlyList<Word> words) =>
        Enumerable
            .Range(1, Math.Max(0, words.Count - 1))
            .Any(index =>
                states.Contains(words[index].Text)
                && (
                    IsLikelyPersonName(words, index - 1)
                    || (words[index - 1].Text == "som" && IsLikelyPersonName(words, index - 2))
                )
            );

    private static bool IsLikelyPersonName(IReadOnlyList<Word> words, int at) =>
        at >= 0
        && words[at].IsCapitalised
        && !words[at].IsAcronym
        && (at > 0 || NameWords.Given.Contains(words[at].Text));

    private static FrozenSet<string> CreateSet(params string[] words) =>
        words.ToFrozenSet(StringComparer.OrdinalIgnoreCase);
}
