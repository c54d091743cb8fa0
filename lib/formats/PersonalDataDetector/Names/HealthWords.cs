using System.Buffers;
using System.Text.RegularExpressions;

namespace NetworkBackend.Formats.PersonalDataDetector.Names;

/// <summary>Health-related words in Bokmål and Nynorsk, with their compounds.</summary>
/// <remarks>
/// The lists have stems that no unrelated word contains, so they count anywhere in a word. A stem that can occur by
/// chance belongs in a pattern, which says where it is a word of its own.
/// </remarks>
internal static partial class HealthWords
{
    // Words about somebody's own health: an illness, an admission, a medication.
    // csharpier-ignore
    private static readonly SearchValues<string> own = SearchValues.Create(
    [
        "innlagt", "innlagd", "innleggels", "innlegging", "utskreve", "utskrive", "tvangsinn", "tvangsmedis", "tvangsbehandl", "tvangstank", "medisinert",
        "beltelagt", "beltelagd", "diagnos", "schizofren", "psykose", "psykotisk", "bipolar", "deprimert", "depresjon", "anoreksi", "bulimi", "spiseforstyrr",
        "eteforstyrr", "adhd", "asperger", "epilepsi", "hepatitt", "selvmord", "sjølvmord", "selvskad", "sjølvskad", "overdose", "tilbakefall", "rusavheng",
        "misbruk", "sykdom", "sjukdom", "sykmeld", "sykemeld", "sjukmeld", "sjukemeld", "lidels", "angstanfall", "panikk", "personlighetsforstyrr",
        "personlegdomsforstyrr", "metadon", "subutex", "buprenorfin", "heroin", "amfetamin", "alkoholik", "alkoholis", "antipsykot", "nevrolept", "litium",
        "hallusin", "pasient", "symptom", "sengeliggende", "utbrent", "utbrend",
    ], StringComparison.OrdinalIgnoreCase);

    // Words that are also used in general statements.
    private static readonly SearchValues<string> topics = SearchValues.Create(
        ["behandl", "medisin", "psykisk", "psykiatri", "helsehjelp", "isolasjon", "terapi"],
        StringComparison.OrdinalIgnoreCase
    );

    // csharpier-ignore
    private static readonly HashSet<string> whole = new(StringComparer.OrdinalIgnoreCase)
    {
        "rus", "rusen", "rusa", "rusar", "ruser", "ruset", "beruset", "PTSD", "OCD", "KOLS", "frisk", "belte", "belter", "reimar", "journalen", "sliter",
        "slet", "slit", "lider", "sprekk", "sprakk", "sprukket", "sprukke", "sprokke", "legevakt", "legevakta", "legevakten",
    };

    /// <summary>True if the word describes somebody's own health.</summary>
    public static bool IsAboutOwnHealth(Word word) =>
        whole.Contains(word.Text) || word.Text.AsSpan().ContainsAny(own) || OwnPattern().IsMatch(word.Text);

    /// <summary>True if the word is related to health.</summary>
    public static bool IsHealthRelated(Word word) =>
        IsAboutOwnHealth(word) || word.Text.AsSpan().ContainsAny(topics) || TopicPattern().IsMatch(word.Text);

    [GeneratedRegex(
        """
              (?<!be|av)kreft(?![ea]rs?\b|[ea]ne)                    # not bekreftet, krefter
            | \bangst | (?<=\p{L}{3})(?<!f)angst(?:en)?\b            # not sangstund, fangst
            | (?:\b|\p{L}{3})(?<!p)(?:syk|sjuk)[et]?\b               # not sykkel, psyke
            | (?:\b|alders|senil)demen(?:s|te?\b)                    # not sidemenn, dementi
            | (?:(?<!s)|doms|krigs|ings|greps|sjons|v[ao]lds)traume  # not straumen
            | (?:\b|arbeids)ufør(?!lig|t\b)                          # not buføring
            | \b(?:hypo)?mani(?:\b|sk|ker)                           # not germanisk
            | \bedru | \bavrus(?!t)                                  # not nedrustning, avruste
            | (?<!n)autis | (?<!g)liding | (?<!u)avhengig            # not nautisk, paragliding, uavhengig
            | \bhiv(?:\b|positiv|smitt)
            | (?-i:\b(?:LAR|ME|MS)\b)                                # not lar, me
            | (?-i:\b(?:syke|sjuke)hus(?:et)?\b)                     # not Sykehuset Innlandet
            """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex OwnPattern();

    [GeneratedRegex(
        """
              \brus(?![hklst])                                       # not rusletur, ruskevær, Rustad
            | \brus(?:histori|helse|karriere|klinikk|kon[st]|koordin|kultur|lege|liv)
            | \brus(?:situasjon|skad|sprekk|stoff|sug|team|terap|tj?enest|test|til[st]|trang)
            | \btvang | \bisoler | (?<!ho)vedtak                     # not Østvang, etterisolere, hovedtaket
            | \bskjerm(?:e[st]\b|a\b|ing)                            # not storskjerm, skjermbilde
            """,
        RegexOptions.IgnoreCase | RegexOptions.IgnorePatternWhitespace
    )]
    private static partial Regex TopicPattern();
}
