using System.Collections.Frozen;
using NetworkBackend.Formats.WordForms;
using NetworkBackend.Places;

namespace NetworkBackend.SiteSearch;

/// <summary>
/// The words with which people ask, in Bokmål, Nynorsk and English. They are no stop words, because those would change
/// every <c>q</c> of the API.
/// </summary>
internal static class WordsOfAsking
{
    /// <summary>A shorter word is one letter away from too many others.</summary>
    private const int MinMisspeltLength = 8;

    private static readonly string[] lines =
    [
        // Question words and courtesies.
        "hvordan korleis hvorfor kvifor hvilke hvilken hvilket hei hallo takk gjerne lurer vet veit mulig mogleg",
        "what whats when where which who how why hi hello please thanks know possible",
        // Pronouns and other small words.
        "meg deg man noe noen noko nokon nokre andre dette denne disse desse neste hver ha litt",
        "me my im we our you your there any anything anyone anybody some something someone somebody somewhere next every about",
        // Wanting, finding and attending.
        "få får fått finne finner finn finnes fins finst trenger treng ønsker ønskjer leter leitar lyst prøve lære",
        "gå går dra komme kome kommer kjem delta melde treffe gjøre gjere gjør gjer skjer foregår tilbyr hjelp",
        "can could do does am have has get find need want would like looking go going come join meet become happening happens help",
        // Introducing a problem.
        "sliter slit strever strevar føler kjenner veldig feel feeling struggle struggling very",
        // What every page is about.
        "tilbud tilbod aktivitet aktiviteter aktivitetar sted steder senter senteret sentre sentrene sentera informasjon info",
        "activity activities place places centre centres center centers information",
        // Nearness.
        "nær nære nærheten nærleiken nærmest nærmeste nærmast nærmaste rundt bor bur near nearby nearest closest around",
        // A centre's details.
        "åpningstid åpningstider åpningstidene opningstid opningstider opningstidene åpent åpen åpne åpner ope opne opnar",
        "stenger stengjer stengt lenge adresse adressen adressa ligger ligg veibeskrivelse telefon telefonnummer telefonnummeret",
        "tlf nummer nummeret ringe kontakt kontakte kontaktinfo kontaktinformasjon epost mail",
        "open opens opening hours times close closes closed now address directions phone telephone number call contact email",
        // Opinions.
        "mener meiner sier seier synes synest think say",
    ];

    private static readonly FrozenSet<string> words = lines
        .SelectMany(it => it.Split(' '))
        .SelectMany(WithPlainSpellings)
        .ToFrozenSet(StringComparer.Ordinal);

    public static bool Contains(string word) => words.Contains(word);

    public static bool IsMisspelt(string word) =>
        word.Length >= MinMisspeltLength && words.Any(it => EditDistance.IsAtMostOne(word, it));

    /// <summary>A short word without its Norwegian letters is often another word: får is not far.</summary>
    private static IEnumerable<string> WithPlainSpellings(string word) => WordForms.PlainSpellings(word).Prepend(word);
}
