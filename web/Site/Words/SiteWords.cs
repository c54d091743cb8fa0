namespace NetworkBackend.Web.Words;

/// <summary>
/// The site's texts that several concepts use. Each concept adds its own in its folder. What users write is never
/// translated.
/// </summary>
public sealed class SiteWords(string language) : InterfaceWords(language)
{
    public static SiteWords Bokmal { get; } = new("nb");

    public static SiteWords Nynorsk { get; } = new("nn");

    public static SiteWords English { get; } = new("en");

    /// <summary>The languages of the interface.</summary>
    public static ImmutableArray<SiteWords> All { get; } = [Bokmal, Nynorsk, English];

    /// <summary>Returns the texts in a language; the default is Bokmål.</summary>
    public static SiteWords ForLanguage(string language) => language switch { "nn" => Nynorsk, "en" => English, _ => Bokmal };

    /// <summary>Returns the texts that the prefix of a path selects; null for a path without one.</summary>
    public static SiteWords? FromPathPrefix(string path) =>
        All.FirstOrDefault(it => it.Prefix.Length > 0 && $"{path}/".StartsWith($"{it.Prefix}/", StringComparison.Ordinal));

    /// <summary>Returns the name of a language, in that language.</summary>
    public static string NativeLanguageName(string language) => language switch
    {
        "nb" => "bokmål",
        "nn" => "nynorsk",
        "se" => "davvisámegiella",
        "en" => "English",
        "nb-x-lettlest" => "lettlest",
        _ => language,
    };

    public string DemoIsLoading => this["Demoen lastes inn", "Demoen blir lasta inn", "The demo is loading"];
    public string PageOpensWhenReady => this[
        "Siden kommer opp av seg selv når alt er klart.",
        "Sida kjem opp av seg sjølv når alt er klart.",
        "This page will open automatically when everything is ready."];
    public string Examples => this[
        "Eksempelsentrene finnes ikke, og alt de tilbyr, er funnet på.",
        "Eksempelsentera finst ikkje, og alt dei tilbyr, er funne på.",
        "Centres with names starting ‘Eksempel’ are made up, and so is everything they offer."];
    public string Sandbox => this[
        "Dette er et prøvested, ikke det ekte nettstedet. Det som står her, gjelder ikke, og ingenting sendes ut.",
        "Dette er ein prøvestad, ikkje den ekte nettstaden. Det som står her, gjeld ikkje, og ingenting blir sendt ut.",
        "This is a practice site. Nothing here is real, and no messages are sent."];
    public string HelpNow => this["Hjelp nå?", "Hjelp no?", "Need help now?"];

    /// <summary>The path prefix of pages in this language: empty, <c>/nn</c> or <c>/en</c>.</summary>
    public string Prefix => this["", "/nn", "/en"];
    public string SiteName => this["Knutepunkt for Recovery", "Knutepunkt for Recovery", "Knutepunkt for Recovery"];
    public string NeedHelpNow => this["Trenger du hjelp nå?", "Treng du hjelp no?", "Do you need help now?"];
    public string SkipToContent => this["Til innholdet", "Til innhaldet", "Skip to content"];
    public string Menu => this["Meny", "Meny", "Menu"];
    public string OwnName => this["Bokmål", "Nynorsk", "English"];
    public string Search => this["Søk", "Søk", "Search"];
    public string ForDevelopers => this["For utviklere", "For utviklarar", "For developers"];
    public string ForStaff => this["Logg inn for ansatte", "Logg inn for tilsette", "Staff sign-in"];
    public string JointNews => this[
        "Dette sier sentrene sammen", "Dette seier sentera saman", "Joint updates"];
    public string Telephone => this["Telefon", "Telefon", "Phone"];
    public string Email => this["E-post", "E-post", "E-mail"];

    /// <summary>Returns, for example, "og 4 andre sentre".</summary>
    public string AndOthersLabel(int number) => $"{And} {number} {this["andre", "andre", "others"]}";

    public string NameOfWeekday(DayOfWeek day) => day switch
    {
        DayOfWeek.Monday => this["mandag", "måndag", "Monday"],
        DayOfWeek.Tuesday => this["tirsdag", "tysdag", "Tuesday"],
        DayOfWeek.Wednesday => this["onsdag", "onsdag", "Wednesday"],
        DayOfWeek.Thursday => this["torsdag", "torsdag", "Thursday"],
        DayOfWeek.Friday => this["fredag", "fredag", "Friday"],
        DayOfWeek.Saturday => this["lørdag", "laurdag", "Saturday"],
        _ => this["søndag", "søndag", "Sunday"],
    };
}
