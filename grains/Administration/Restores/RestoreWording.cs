using NetworkBackend.Formats.Prose;
using NetworkBackend.Notifications;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Restores;

/// <summary>The titles of the tasks after a restore. They are also in e-mails and in the API.</summary>
internal static class RestoreWording
{
    /// <summary>A task has one title for both Bokmål and Nynorsk.</summary>
    public static string LostPeriodTitle(LostPeriod period, PhraseSelector say)
    {
        var from = MailDates.FormatTime(period.From, say);
        var until = MailDates.FormatTime(period.Until, say);
        return say[$"Tapt: {from} – {until}", $"Changes lost between {from} and {until}"];
    }

    /// <summary>Null for an item that its name describes, such as the centre or its opening hours.</summary>
    public static string? DatedItemLabel(string grainType, PhraseSelector say) =>
        grainType switch
        {
            "update" => say["Sak datert", "Update dated"],
            "activity" => say["Aktivitet datert", "Activity dated"],
            "offering" => say["Tilbud datert", "Tilbod datert", "Offering added on"],
            "page" => say["Side datert", "Page added on"],
            _ => null,
        };

    /// <summary>The name of a <see cref="FieldText.FieldKey"/>.</summary>
    public static string FieldName(string field, PhraseSelector say) =>
        field.Split(',') switch
        {
            [FieldText.Title, var language] => say["tittel", "title"] + LanguageSuffix("nb", language),
            [FieldText.Body, var language] => say["tekst", "text"] + LanguageSuffix("nb", language),
            [FieldText.Reason, var date] => $"{say["grunn", "reason"]} ({date})",
            [FieldText.Note, var date] => $"{say["beskjed", "note"]} ({date})",
            [FieldText.Erased] => say["det dere rettet", "det de retta", "corrected text"],
            [FieldText.Title] => say["tittel", "title"],
            [FieldText.Reason] => say["grunn", "reason"],
            [PartKeys.Picture, ..] => say["bilde", "bilete", "photo"],
            [PartKeys.File, _] => say["fil", "file"],
            [PartKeys.Logo] => "logo",
            [PartKeys.Description] => say[
                "beskrivelse av et bilde",
                "skildring av eit bilete",
                "description of a photo"
            ],
            [PartKeys.Credit, _] => say["fotograf", "photographer"],
            [PartKeys.Caption, _] => say["bildetekst", "bilettekst", "caption"],
            [PartKeys.Byline] => say["skrevet av", "skrive av", "byline"],
            [PartKeys.OriginalUrl or "url"] => say["lenke", "link"],
            [PartKeys.Media] => say["film og lyd", "video and audio"],
            [PartKeys.Welcome] => say["hvem som tar imot", "kven som tek imot", "who meets people at the door"],
            [PartKeys.SessionTitles] => say["program", "programme"],
            [PartKeys.Speakers] => say["innledere", "innleiarar", "speakers"],
            [PartKeys.Report, _] => say["tekst i rapporten", "text in the report"],
            [PartKeys.Recommendation, var number] => $"{say["anbefaling", "tilråding", "recommendation"]} {number}",
            [PartKeys.Answer, var number] =>
                $"{say["svar på anbefaling", "svar på tilråding", "answer to recommendation"]} {number}",
            [PartKeys.Outcome] => say["utfall", "outcome"],
            ["departments"] => say["avdelinger", "avdelingar", "departments"],
            ["values"] => say["verdier", "verdiar", "values"],
            ["board.mandate"] => say["styrets mandat", "mandatet til styret", "board's mandate"],
            ["contact.email"] => say["e-post", "e-mail"],
            ["tags"] => say["emneord", "tags"],
            ["price"] => say["pris", "price"],
            ["place.venue"] => say["hus eller rom", "building or room"],
            ["place.address"] => say["adresse", "address"],
            ["firstTime" or "firstVisit"] => say["første besøk", "first visit"],
            ["purpose"] => say["formål", "purpose"],
            ["contact" or "recoveryContacts"] => say["kontakt", "contact"],
            ["summary"] => say["omtale", "summary"],
            ["site"] => say["nettside", "website"],
            ["entries"] => say["alle ord", "all words"],
            _ => field,
        };

    private static string LanguageSuffix(string usual, string language) => language == usual ? "" : $" ({language})";
}
