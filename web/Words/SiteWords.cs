namespace NetworkBackend.Web.Words;

/// <summary>The site's texts that several concepts use. Each concept adds its own in its folder. What users write is never translated.</summary>
public sealed class SiteWords(string language) : BothLanguages(language)
{
    public static SiteWords Bokmal { get; } = new("nb");

    public static SiteWords Nynorsk { get; } = new("nn");

    /// <summary>Returns the texts in a language; the default is Bokmål.</summary>
    public static SiteWords In(string language) => language == "nn" ? Nynorsk : Bokmal;

    /// <summary>Returns the name of a language, in that language.</summary>
    public static string NameOf(string language) => language switch
    {
        "nb" => "bokmål",
        "nn" => "nynorsk",
        "se" => "davvisámegiella",
        "en" => "English",
        "nb-x-lettlest" => "lettlest",
        _ => language,
    };

    public string Sandbox => this[
        "Dette er et prøvested, ikke det ekte nettstedet. Det som står her, gjelder ikke, og ingenting sendes ut.",
        "Dette er ein prøvestad, ikkje den ekte nettstaden. Det som står her, gjeld ikkje, og ingenting blir sendt ut."];
    public string HelpNow => this["Hjelp nå?", "Hjelp no?"];

    /// <summary>The path prefix of pages in this language: empty, or <c>/nn</c>.</summary>
    public string Prefix => this["", "/nn"];
    public string SiteName => this["Knutepunkt for Recovery", "Knutepunkt for Recovery"];
    public string NeedHelpNow => this["Trenger du hjelp nå?", "Treng du hjelp no?"];
    public string SkipToContent => this["Til innholdet", "Til innhaldet"];
    public string Menu => this["Meny", "Meny"];
    public string OtherLanguage => this["Nynorsk", "Bokmål"];
    public string Search => this["Søk", "Søk"];
    public string ForDevelopers => this["For utviklere", "For utviklarar"];
    public string ForStaff => this["Logg inn for ansatte", "Logg inn for tilsette"];
    public string JointNews => this["Dette sier sentrene sammen", "Dette seier sentera saman"];
    public string Telephone => this["Telefon", "Telefon"];
    public string Email => this["E-post", "E-post"];

    /// <summary>Returns, for example, "og 4 andre sentre".</summary>
    public string AndOthers(int number) => $"og {number} {this["andre", "andre"]}";

    public string Of(DayOfWeek day) => day switch
    {
        DayOfWeek.Monday => this["mandag", "måndag"],
        DayOfWeek.Tuesday => this["tirsdag", "tysdag"],
        DayOfWeek.Wednesday => this["onsdag", "onsdag"],
        DayOfWeek.Thursday => this["torsdag", "torsdag"],
        DayOfWeek.Friday => this["fredag", "fredag"],
        DayOfWeek.Saturday => this["lørdag", "laurdag"],
        _ => this["søndag", "søndag"],
    };
}
