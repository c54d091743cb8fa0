using NetworkBackend.Offerings;

namespace NetworkBackend.Selections;

/// <summary>
/// A subject that people look for. The desk suggests these as tags, so that all centres use the same words.
/// </summary>
/// <param name="Tag">The tag as it is stored, which is also its name in Bokmål.</param>
/// <param name="Nynorsk">Its name in Nynorsk. Selections take it for the same tag.</param>
/// <param name="English">Its name on English pages.</param>
public sealed record SuggestedTag(string Tag, string Nynorsk, string English)
{
    /// <summary>All suggestions, in display order.</summary>
    public static ImmutableArray<SuggestedTag> All { get; } =
    [
        new("rus", "rus", "drugs and alcohol"),
        new("psykisk helse", "psykisk helse", "mental health"),
        new("pårørende", "pårørande", "family and friends") { ForWhom = Offerings.ForWhom.Relatives },
        new("unge", "unge", "young people") { ForWhom = Offerings.ForWhom.YoungPeople },
        new("eldre", "eldre", "older people"),
        new("arbeid", "arbeid", "work"),
        new("bolig", "bustad", "housing"),
        new("økonomi", "økonomi", "money"),
        new("fysisk aktivitet", "fysisk aktivitet", "physical activity"),
        new("brukermedvirkning", "brukarmedverknad", "user involvement"),
    ];

    /// <summary>The people that it names. Selecting them also finds items with this tag.</summary>
    public ForWhom? ForWhom { get; init; }

    /// <summary>Returns the people that some tags name. The read model stores them.</summary>
    public static IEnumerable<ForWhom> PeopleIn(IEnumerable<string> tags) =>
        All.IntersectBy(tags.Select(KeyOf), it => it.Tag).Select(it => it.ForWhom).OfType<ForWhom>();

    /// <summary>
    /// Returns the form in which tags are compared: in lower case, with single spaces, without a leading <c>#</c>, and
    /// a suggested one in Bokmål. The read model stores it, so a change here needs a rebuild.
    /// </summary>
    public static string KeyOf(string tag)
    {
        var words = tag.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries);
        var typed = string.Join(' ', words).ToLowerInvariant();
        var withoutHash = typed.TrimStart('#', ' ');
        var key = withoutHash.Length > 0 ? withoutHash : typed;
        return All.FirstOrDefault(it => it.Nynorsk == key)?.Tag ?? key;
    }

    /// <summary>Returns true for the key of a tag that is not among the suggestions.</summary>
    public static bool IsFree(string key) => !All.Any(it => it.Tag == key);

    /// <summary>Returns the English name of a suggested tag; any other tag as it is.</summary>
    public static string InEnglish(string tag) => All.FirstOrDefault(it => it.Tag == KeyOf(tag))?.English ?? tag;
}
