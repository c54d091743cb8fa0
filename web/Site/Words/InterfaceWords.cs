namespace NetworkBackend.Web.Words;

/// <summary>
/// The texts of the interface in one language. Each text has all three languages beside each other, so a missing one
/// does not compile. A concept adds its own in its folder, as extension members:
/// <c>public string ReadNow => words["Les nå", "Les no", "Read now"];</c>
/// </summary>
/// <remarks>
/// <para>People who need a centre do not all read Norwegian, and neither do all contributors. The interface has about
/// 2,000 texts, and changes with every release.</para>
/// <para>A staff member's choice of language is stored with their e-mail preferences, and a participant's language is
/// stored with their name. Neither is in the event log, so erasing the preferences or the name erases the language
/// too.</para>
/// <para>English pages use the 24-hour clock, like signs and timetables in Norway, and write the month as a
/// word.</para>
/// <para>The server never translates what people wrote.</para>
/// <para>Adding a fourth language would mean adding an argument to every interface text. Looking up a person's language
/// costs one query for each request at the desk. English pages are partly Norwegian until centres write in
/// English.</para>
/// <para>Rejected alternative: Resource files for the interface texts. A missing translation would silently fall back
/// to another language, and the texts would be far from the code that uses them.</para>
/// <para>Rejected alternative: Machine translation of what people wrote. A mistranslated address or description of a
/// group could do harm, and a translation service would learn what people read.</para>
/// </remarks>
/// <param name="language"><c>nb</c>, <c>nn</c> or <c>en</c>.</param>
public abstract class InterfaceWords(string language)
{
    /// <summary>The language tag: <c>nb</c>, <c>nn</c> or <c>en</c>.</summary>
    public string Language => language;

    public bool IsEnglish => language == "en";

    /// <summary>
    /// The attribute <c>lang</c> of a text that is stored without its language, and is taken for Norwegian.
    /// Null on Norwegian pages.
    /// </summary>
    public string? AssumedLanguage => IsEnglish ? "no" : null;

    public string this[string bokmal, string nynorsk, string english] =>
        language switch { "nn" => nynorsk, "en" => english, _ => bokmal };

    public string And => this["og", "og", "and"];

    /// <summary>The word before a time of day.</summary>
    public string AtClock => this["kl.", "kl.", "at"];

    /// <summary>
    /// The attribute <c>lang</c> of a text that is stored without its language: English if it looks so, and otherwise
    /// Norwegian. Null if that is the page's language.
    /// </summary>
    public string? GuessLanguageOf(string? text)
    {
        if (LanguageGuess.IsEnglish(text))
        {
            return IsEnglish ? null : "en";
        }

        return AssumedLanguage;
    }

    /// <summary>The same for the lines of a list, which have one language.</summary>
    public string? GuessLanguageOfList(IEnumerable<string> lines) => GuessLanguageOf(string.Join('\n', lines));

    public string InQuotationMarks(string? text) => IsEnglish ? $"‘{text}’" : $"«{text}»";

    /// <summary>Joins words, with "and" before the last.</summary>
    public string JoinWithAnd(string[] all) => all switch
    {
        [] => "",
        [var one] => one,
        [.. var first, var last] => $"{string.Join(", ", first)} {And} {last}",
    };

    /// <summary>The name of a language that texts can be written in, for readers of this interface.</summary>
    public string NameOfLanguage(string tag) => (IsEnglish, tag) switch
    {
        (true, "nb") => "Norwegian Bokmål",
        (true, "nn") => "Norwegian Nynorsk",
        (true, "se") => "Northern Sámi",
        (true, "nb-x-lettlest") => "easy-read Norwegian",
        _ => SiteWords.NativeLanguageName(tag),
    };
}
