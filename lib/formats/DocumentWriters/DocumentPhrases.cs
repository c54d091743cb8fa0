using System.Globalization;
using System.Text.RegularExpressions;
using NetworkBackend.Consultations;
using NetworkBackend.Formats.Prose;

namespace NetworkBackend.Formats.DocumentWriters;

/// <summary>
/// The phrases around the texts. Names of months are included, because those of the operating system change between
/// versions.
/// </summary>
internal sealed partial class DocumentPhrases(string language)
{
    // csharpier-ignore
    private static readonly ImmutableArray<string> norwegianMonths =
        ["januar", "februar", "mars", "april", "mai", "juni", "juli", "august", "september", "oktober", "november", "desember"];

    // csharpier-ignore
    private static readonly ImmutableArray<string> englishMonths =
        ["January", "February", "March", "April", "May", "June", "July", "August", "September", "October", "November", "December"];

    private readonly PhraseSelector _say = new(language);

    /// <summary>The language tag with its region (BCP 47).</summary>
    public string LanguageTag => _say["nb-NO", "nn-NO", "en-GB"];

    public string ContentsHeading => _say["Innhold", "Innhald", "Contents"];
    public string FootnotesLabel => _say["Fotnoter", "Fotnotar", "Footnotes"];
    public string RecipientLabel => _say["Til", "To"];
    public string ReferenceLabel => _say["Deres referanse", "Dykkar referanse", "Your reference"];
    public string SenderLabel => _say["Avsender", "Avsendar", "Sender"];
    public string AddressLabel => _say["Adresse", "Address"];
    public string ContactPersonLabel => _say["Kontaktperson", "Contact"];
    public string TelephoneLabel => _say["Telefon", "Telephone"];
    public string EmailLabel => _say["E-post", "E-mail"];
    public string DeadlineLabel => _say["Høringsfrist", "Høyringsfrist", "Deadline"];
    public string SignatoriesHeading => _say["Hvem som står bak", "Kven som står bak", "Signatories"];
    public string SignedByLabel => _say["Signert av", "Signed by"];
    public string NobodySigned => _say["Ingen organisasjon har signert.", "No organisation has signed."];
    public string ExceptionsHeading => _say["Unntak", "Exceptions"];
    public string ReservationsHeading => _say["Forbehold", "Atterhald", "Reservations"];
    public string SignsWithReservation =>
        _say["Signerer med forbehold", "Signerer med atterhald", "Signed with reservations"];
    public string EarlierDraftNote =>
        _say["gjelder et tidligere utkast", "gjeld eit tidlegare utkast", "applies to an earlier draft"];
    public string DissentHeading => _say["Dissens", "Dissent"];
    public string DeclinesHeading => _say["Hvem som ikke står bak", "Kven som ikkje står bak", "Declined to sign"];
    public string DeclinesPosition => _say["Signerer ikke", "Signerer ikkje", "Did not sign"];
    public string WithoutPositionHeading => _say["Uten standpunkt", "Utan standpunkt", "No position taken"];
    public string OrganisationColumnHeading => _say["Organisasjon", "Organisation"];
    public string PositionColumnHeading => _say["Standpunkt", "Position"];
    public string DateLabel => _say["Dato", "Date"];
    public string SignsPosition => _say["Signerer", "Signed"];
    public string DissentsPosition => _say["Tar dissens", "Tek dissens", "Dissented"];
    public string AbstainsPosition => _say["Avstår", "Abstained"];
    public string NoCommentPosition => _say["Ingen merknader", "No comment"];
    public string HearingTimeLabel => _say["Tid", "Time"];
    public string SpeakersLabel => _say["Har ordet", "Speakers"];
    public string UnpublishedOpEdLabel => _say["Kronikk til", "Op-ed for"];
    public string PublishedOpEdLabel => _say["Kronikk i", "Op-ed in"];
    public string BylineLabel => _say["Av", "By"];
    public string CharacterCountLabel =>
        _say["Tegn med mellomrom", "Teikn med mellomrom", "Characters including spaces"];
    public string OpeningSectionName => _say["innledningen", "innleiinga", "the introduction"];
    public string PageLabel => _say["Side", "Page"];

    /// <summary>The word between the page number and the number of pages.</summary>
    public string PageCountSeparator => _say["av", "of"];

    public string StatementIntroduction => _say["Med egne ord:", "Med eigne ord:", "In its own words:"];
    public string NoReasonsGiven => _say["Uten nærmere begrunnelse.", "Utan nærare grunngiving.", "No reason given."];
    public string PartsOfTheText => _say["deler av teksten", "delar av teksten", "parts of the text"];

    /// <summary>
    /// The title of a response. Titles of consultations often begin with "Høring", which it would repeat.
    /// </summary>
    public string ResponseTitle(string consultation)
    {
        var subject = ConsultationPrefixPattern().Replace(consultation.Trim(), "");
        return _say[$"Høringssvar: {subject}", $"Høyringssvar: {subject}", $"Consultation response: {subject}"];
    }

    public string TitleOf(ConsultationProfile profile) =>
        profile.Kind switch
        {
            JointTextKind.OpEd => profile.Title,
            JointTextKind.OralHearing => HearingNotesTitle(profile.Title),
            _ => ResponseTitle(profile.Title),
        };

    public string HearingNotesTitle(string hearing)
    {
        var subject = ConsultationPrefixPattern().Replace(hearing.Trim(), "");
        return _say[
            $"Notat til muntlig høring: {subject}",
            $"Notat til munnleg høyring: {subject}",
            $"Notes for the oral hearing: {subject}"
        ];
    }

    /// <param name="count">The number of signers.</param>
    /// <param name="limited">How many of them have a reservation or an exception.</param>
    public string DescribeSignerCount(int count, int limited)
    {
        var signers = _say[$"{count} organisasjoner", $"{count} organisasjonar", $"{count} organisations"];
        var limits =
            limited == 0
                ? ""
                : _say[
                    $", {limited} av dem med forbehold eller unntak",
                    $", {limited} av dei med atterhald eller unntak",
                    $", {limited} of them with reservations or exceptions"
                ];
        var list = InQuotationMarks(SignatoriesHeading);
        var place = _say[$"Se {list} etter teksten.", $"Sjå {list} etter teksten.", $"See {list} after the text."];
        return $"{signers}{limits}. {place}";
    }

    public string InQuotationMarks(string title) => _say[$"«{title}»", $"‘{title}’"];

    public string WithExceptions(string sections) => _say[$"med unntak for {sections}", $"except {sections}"];

    [GeneratedRegex(
        @"^(?:høring|høyring|consultation)\s*[–—:-]\s*(?=\S)",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant
    )]
    private static partial Regex ConsultationPrefixPattern();

    /// <summary>The phrase for a signature with exceptions.</summary>
    public string SignsExceptPosition(string sections) =>
        _say[$"Signerer med unntak for {sections}", $"Signed, except for {sections}"];

    public string ReferenceToSection(string number) => _say[$"del {number}", $"section {number}"];

    public string ReferenceToSections(string numbers) =>
        _say[$"delene {numbers}", $"delane {numbers}", $"sections {numbers}"];

    public string ExceptionsHeadingFor(string name) =>
        _say[$"Unntak fra {name}", $"Unntak frå {name}", $"Exceptions made by {name}"];

    public string ReservationHeadingFor(string name) =>
        _say[$"Forbehold fra {name}", $"Atterhald frå {name}", $"Reservations from {name}"];

    public string WithReservation => _say["med forbehold", "med atterhald", "with reservations"];

    public string DissentHeadingFor(string name) =>
        _say[$"Dissens fra {name}", $"Dissens frå {name}", $"Dissent by {name}"];

    public string FormatDate(DateOnly day) =>
        _say[
            $"{day.Day}. {norwegianMonths[day.Month - 1]} {day.Year}",
            $"{day.Day} {englishMonths[day.Month - 1]} {day.Year}"
        ];

    public string FormatTime(TimeOnly time) => time.ToString(_say["HH.mm", "HH:mm"], CultureInfo.InvariantCulture);

    public string FormatDateAndTime(DateOnly day, TimeOnly time) =>
        _say[$"{FormatDate(day)} kl. {FormatTime(time)}", $"{FormatDate(day)} at {FormatTime(time)} (Norwegian time)"];

    public string JoinNames(IReadOnlyList<string> names) => JoinNames(names, _say["og", "and"]);

    /// <summary>Joins names, each with the limit to its signature, which is null if there is none.</summary>
    public string JoinSigners(IEnumerable<(string Name, string? Limit)> signers)
    {
        var all = signers.ToList();

        // A single remark at the end of a list can be read as being about all of it.
        var isOnlyLastLimited = all.Count > 1 && all.FindIndex(it => it.Limit is not null) == all.Count - 1;
        var subject = isOnlyLastLimited ? _say["sistnevnte ", "sistnemnde ", "the latter "] : "";
        return JoinNames(all.ConvertAll(it => it.Limit is null ? it.Name : $"{it.Name} ({subject}{it.Limit})"));
    }

    /// <summary>Joins names with commas, and a word before the last.</summary>
    public static string JoinNames(IReadOnlyList<string> names, string and) =>
        names switch
        {
            [] => "",
            [var one] => one,
            _ => $"{string.Join(", ", names.Take(names.Count - 1))} {and} {names[^1]}",
        };
}
