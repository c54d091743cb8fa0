using NetworkBackend.Formats.WordForms;
using NetworkBackend.Places;

namespace NetworkBackend.CrisisHelp;

/// <summary>
/// Makes the crisis phrases, which are in standard language and mostly in the first person, work about somebody else, in
/// dialect, and for what has just been done. Pure.
/// </summary>
internal static class CrisisWordings
{
    private static readonly (string Standard, string Others)[] variants =
    [
        ("meg", "seg sæ mæ deg henne ham oss dem barna borna ungene ungane mamma"),
        ("mitt", "ditt hans hennes hennar"),
        ("me", "him her them us"),
        ("my", "his her their"),
        ("myself", "himself herself themselves themself yourself"),
        ("ikke", "itte itj ittj ikkj"),
        ("leve", "leva læv"),
        ("dø", "daue daua"),
        ("mer", "meir mere"),
    ];

    /// <summary>
    /// These must stand in this order, unlike the crisis phrases: "våkner og får ikke sove" is no emergency.
    /// </summary>
    private static readonly string[] orderedPhrases =
    [
        .. "våkner ikke,vaknar ikkje,ikke liv i,ikkje liv i,bevisstløs,medvitslaus,hengt seg".Split(','),
        .. "wont wake,doesnt wake,not waking,isnt breathing,stopped breathing,unconscious".Split(','),
        .. "cuts himself,cuts herself,hanged himself,hanged herself".Split(','),
        .. "tatt for mye,tatt for mykje,teke for mykje,took too much,taken too much".Split(','),
        .. Pairs("alle", "pillene pillane pillan tablettene tablettane tablettan medisinene medisinane"),
        .. Pairs(
            "spist svelget svelgt svelga ete",
            "piller pillar pillene pillane tabletter tablettar tablettene tablettane"
        ),
        .. "all my pills,all his pills,all her pills,all the pills,swallowed pills,swallowed tablets".Split(','),
        .. Pairs("hoppe hopper hoppar", "fra frå foran framfor utfor"),
        .. "hele pilleglasset,heile pilleglaset,står på brua,står på broen,fråder".Split(','),
        .. Pairs("jump jumping", "off from"),
        .. "avskjedsbrev,avskjedsbrevet,avskilsbrev,goodbye letter,delirium,krampeanfall,seizure".Split(','),
        // Violence is told by who does it, because the victim can be named in any way, or not at all.
        .. Pairs("han hun ho min mi pappa", "slår truer trugar"),
        .. Pairs("han hun mann kone pappa", "slå"),
        .. Pairs("he she husband wife boyfriend girlfriend partner father dad", "hits beats threatens hurts"),
    ];

    private static readonly string[] spellings =
    [
        .. orderedPhrases.SelectMany(it => AsciiFolding.PlainSpellings(it).Prepend(it)).Select(it => $" {it} "),
    ];

    /// <summary>The words of the crisis phrases that another word stands for.</summary>
    public static ILookup<string, string> StandardWords { get; } =
        variants
            .SelectMany(it => it.Others.Split(' ').Select(other => (Other: other, it.Standard)))
            .ToLookup(it => it.Other, it => it.Standard, StringComparer.Ordinal);

    public static bool HasPhrase(string typed)
    {
        var words = $" {string.Join(' ', SearchWords.Split(typed).Select(it => it.Word))} ";
        return spellings.Any(it => words.Contains(it, StringComparison.Ordinal));
    }

    private static IEnumerable<string> Pairs(string subjects, string verbs) =>
        subjects.Split(' ').SelectMany(subject => verbs.Split(' ').Select(verb => $"{subject} {verb}"));
}
