using System.Collections.Immutable;
using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Shared.Texts;

namespace NetworkBackend.Shared.Exports;

/// <summary>The phrases around the texts. Names of months are included, because those of the operating system change between versions.</summary>
internal sealed partial class Wording(string language)
{
    // csharpier-ignore
    private static readonly ImmutableArray<string> norwegianMonths =
        ["januar", "februar", "mars", "april", "mai", "juni", "juli", "august", "september", "oktober", "november", "desember"];

    // csharpier-ignore
    private static readonly ImmutableArray<string> englishMonths =
        ["January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November", "December"];

    private readonly Phrases _say = new(language);

    /// <summary>The language tag with its region (BCP 47).</summary>
    public string Region => _say["nb-NO", "nn-NO", "en-GB"];

    public string Contents => _say["Innhold", "Innhald", "Contents"];
    public string To => _say["Til", "To"];
    public string Reference => _say["Deres referanse", "Dykkar referanse", "Your reference"];
    public string Sender => _say["Avsender", "Avsendar", "Sender"];
    public string Address => _say["Adresse", "Address"];
    public string Contact => _say["Kontaktperson", "Contact"];
    public string Telephone => _say["Telefon", "Telephone"];
    public string Email => _say["E-post", "E-mail"];
    public string Deadline => _say["Høringsfrist", "Høyringsfrist", "Deadline"];
    public string Signatories => _say["Hvem som står bak", "Kven som står bak", "Who stands behind this"];
    public string SignedBy => _say["Signert av", "Signed by"];
    public string NobodySigned => _say["Ingen organisasjon har signert.", "No organisation has signed."];
    public string Exceptions => _say["Unntak", "Exceptions"];
    public string Reservations => _say["Forbehold", "Atterhald", "Reservations"];
    public string SignsWithReservation =>
        _say["Signerer med forbehold", "Signerer med atterhald", "Signs with a reservation"];
    public string OfEarlierDraft =>
        _say["gjelder et tidligere utkast", "gjeld eit tidlegare utkast", "concerns an earlier draft"];
    public string Dissent => _say["Dissens", "Dissent"];
    public string Declining =>
        _say["Hvem som ikke står bak", "Kven som ikkje står bak", "Who does not stand behind this"];
    public string Declines => _say["Signerer ikke", "Signerer ikkje", "Does not sign"];
    public string Others => _say["Uten standpunkt", "Utan standpunkt", "Without a position"];
    public string Organisation => _say["Organisasjon", "Organisation"];
    public string Position => _say["Standpunkt", "Position"];
    public string Date => _say["Dato", "Date"];
    public string Signs => _say["Signerer", "Signs"];
    public string Dissents => _say["Tar dissens", "Tek dissens", "Dissents"];
    public string Abstains => _say["Avstår", "Abstains"];
    public string NoComment => _say["Ingen merknader", "No comment"];
    public string HeldAt => _say["Tid", "Time"];
    public string Speakers => _say["Har ordet", "Speaking"];
    public string OpEdFor => _say["Kronikk til", "Op-ed for"];
    public string OpEdIn => _say["Kronikk i", "Op-ed in"];
    public string By => _say["Av", "By"];
    public string Characters => _say["Tegn med mellomrom", "Teikn med mellomrom", "Characters with spaces"];
    public string Opening => _say["innledningen", "innleiinga", "the opening"];
    public string Page => _say["Side", "Page"];

    /// <summary>The word between the page number and the number of pages.</summary>
    public string PageOf => _say["av", "of"];

    public string OwnWords => _say["Med egne ord:", "Med eigne ord:", "In its own words:"];
    public string NoWords => _say["Uten nærmere begrunnelse.", "Utan nærare grunngiving.", "Without giving reasons."];
    public string TheWholeText => _say["deler av teksten", "delar av teksten", "parts of the text"];

    /// <summary>The title of a response. Titles of consultations often begin with "Høring", which it would repeat.</summary>
    public string ResponseTo(string consultation)
    {
        var subject = Consultation().Replace(consultation.Trim(), "");
        return _say[$"Høringssvar: {subject}", $"Høyringssvar: {subject}", $"Consultation response: {subject}"];
    }

    public string NotesFor(string hearing)
    {
        var subject = Consultation().Replace(hearing.Trim(), "");
        return _say[
            $"Notat til muntlig høring: {subject}",
            $"Notat til munnleg høyring: {subject}",
            $"Notes for the oral hearing: {subject}"
        ];
    }

    /// <param name="count">The number of signers.</param>
    /// <param name="limited">How many of them have a reservation or an exception.</param>
    public string ManySigners(int count, int limited)
    {
        var signers = _say[$"{count} organisasjoner", $"{count} organisasjonar", $"{count} organisations"];
        var limits =
            limited == 0
                ? ""
                : _say[
                    $", {limited} av dem med forbehold eller unntak",
                    $", {limited} av dei med atterhald eller unntak",
                    $", {limited} of them with a reservation or an exception"
                ];
        var list = Quoted(Signatories);
        var place = _say[$"Se {list} etter teksten.", $"Sjå {list} etter teksten.", $"See {list} after the text."];
        return $"{signers}{limits}. {place}";
    }

    public string Quoted(string title) => _say[$"«{title}»", $"‘{title}’"];

    public string Excepting(string name, string sections) =>
        _say[$"{name} (med unntak for {sections})", $"{name} (except {sections})"];

    [GeneratedRegex(
        @"^(?:høring|høyring|consultation)\s*[–—:-]\s*(?=\S)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex Consultation();

    /// <summary>The phrase for a signature with exceptions.</summary>
    public string SignsExcept(string sections) =>
        _say[$"Signerer med unntak for {sections}", $"Signs, except {sections}"];

    public string OneSection(string number) => _say[$"del {number}", $"section {number}"];

    public string SeveralSections(string numbers) =>
        _say[$"delene {numbers}", $"delane {numbers}", $"sections {numbers}"];

    public string ExceptionsOf(string name) =>
        _say[$"Unntak fra {name}", $"Unntak frå {name}", $"Exceptions of {name}"];

    public string ReservationOf(string name) =>
        _say[$"Forbehold fra {name}", $"Atterhald frå {name}", $"Reservation of {name}"];

    public string Reserving(string name) =>
        _say[$"{name} (med forbehold)", $"{name} (med atterhald)", $"{name} (with a reservation)"];

    public string DissentOf(string name) => _say[$"Dissens fra {name}", $"Dissens frå {name}", $"Dissent of {name}"];

    public string Day(DateOnly day) =>
        _say[
            $"{day.Day}. {norwegianMonths[day.Month - 1]} {day.Year}",
            $"{day.Day} {englishMonths[day.Month - 1]} {day.Year}"
        ];

    public string Clock(TimeOnly time) => time.ToString(_say["HH.mm", "HH:mm"], CultureInfo.InvariantCulture);

    public string Moment(DateOnly day, TimeOnly time) =>
        _say[$"{Day(day)} kl. {Clock(time)}", $"{Day(day)} at {Clock(time)} (Norwegian time)"];

    public string Enumerate(IReadOnlyList<string> names) => Enumerate(names, _say["og", "and"]);

    /// <summary>Joins names with commas, and a word before the last.</summary>
    public static string Enumerate(IReadOnlyList<string> names, string and) =>
        names switch
        {
            [] => "",
            [var one] => one,
            _ => $"{string.Join(", ", names.Take(names.Count - 1))} {and} {names[^1]}",
        };
}
