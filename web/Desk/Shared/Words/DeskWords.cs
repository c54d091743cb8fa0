using System.Collections.Frozen;
using NetworkBackend.StaffTasks;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Words;

namespace NetworkBackend.Web.Desk.Words;

/// <summary>
/// The desk's texts that several concepts use. Each concept adds its own in its folder. What users write is never
/// translated.
/// </summary>
public sealed class DeskWords(string language) : InterfaceWords(language)
{
    private static readonly DeskWords bokmal = new("nb");

    private static readonly DeskWords nynorsk = new("nn");

    private static readonly DeskWords english = new("en");

    /// <summary>Returns the texts in a language; the default is Bokmål.</summary>
    public static DeskWords ForLanguage(string language) => language switch { "nn" => nynorsk, "en" => english, _ => bokmal };

    /// <summary>Input that cannot be read, with a message that is already in the language of the interface.</summary>
    internal static Refusal InvalidInputRefusal(string message) => new(RefusalKind.Invalid, Code: "", message);

    internal Refusal UnknownButton => InvalidInputRefusal(this[
        "Ingenting er endret. Åpne siden på nytt, og trykk på en av knappene der.",
        "Ingenting er endra. Opne sida på nytt, og trykk på ein av knappane der.",
        "Nothing was changed. Reload the page and try again."]);

    public string From => this["fra", "frå", "from"];
    public string More => this["Mer", "Meir", "More"];
    public string WriteWholeAddress => this[
        "E-postadressen er ikke hel. Den ser ut som navn@sted.no.",
        "E-postadressa er ikkje heil. Ho ser ut som namn@stad.no.",
        "Enter a full e-mail address, like name@example.com."];
    public string ToTheSite => this["Til nettstedet", "Til nettstaden", "Go to the site"];
    public string ChangeOrganisation => this["Bytt senter", "Byt senter", "Switch centre"];
    public string Back => this["Tilbake", "Tilbake", "Back"];
    public string Cancel => this["Avbryt", "Avbryt", "Cancel"];
    public string No => this["Nei", "Nei", "No"];
    public string DeclineInvitation => this["Nei", "Nei", "Decline"];
    public string Copy => this["Kopier", "Kopier", "Copy"];
    public string Before => this["Innen", "Innan", "By"];
    public string SeeItOnTheSite => this["Vis på nettstedet", "Vis på nettstaden", "View on the site"];
    public string NotSaved => this[
        "Ikke lagret ennå. Fortsett der du slapp:",
        "Ikkje lagra enno. Hald fram der du slapp:",
        "You have unsaved work. Pick up where you left off:"];
    public string Title => this["Tittel", "Tittel", "Title"];
    public string Text => this["Tekst", "Tekst", "Text"];
    public string Toolbar => string.Join(
        '|',
        this["Fet|Kursiv|Overskrift|Liste|Lenke", "Feit|Kursiv|Overskrift|Liste|Lenke", "Bold|Italic|Heading|List|Link"],
        ShowMarks,
        this["Vis slik det blir", "Vis slik det blir", "Show formatted text"],
        WhereToLink,
        this["Tekstverktøy|på|av", "Tekstverktøy|på|av", "Formatting|on|off"],
        NoAnswer,
        NoPictures,
        NoFiles,
        PastedAsPlainText,
        this[
            "Venter på det du limte inn. Bli på siden, så går det videre av seg selv.",
            "Ventar på det du limte inn. Bli på sida, så går det vidare av seg sjølv.",
            "Waiting for the text you pasted. Stay on this page, and it will continue by itself."],
        this[
            "Ingenting er lagret. Se over teksten, og trykk på knappen igjen.",
            "Ingenting er lagra. Sjå over teksten, og trykk på knappen igjen.",
            "Nothing has been saved. Check the text, then press the button again."]);
    public string Footnote => this["Fotnote", "Fotnote", "Footnote"];
    public string Footnotes => this["Fotnoter", "Fotnotar", "Footnotes"];
    public string FootnoteTool => string.Join(
        '|', Footnote, this["Hva skal stå i fotnoten?", "Kva skal stå i fotnoten?", "What should the footnote say?"]);
    private string PastedAsPlainText => this[
        "Teksten kom inn uten formatering. Se etter at kommentarer og slettet tekst ikke ble med.",
        "Teksten kom inn utan formatering. Sjå etter at kommentarar og sletta tekst ikkje vart med.",
        "The text was pasted without its formatting. Check that no comments or deleted text were pasted with it."];
    private string NoFiles => this[
        "Åpne filen, kopier teksten og lim den inn her.",
        "Opne fila, kopier teksten og lim han inn her.",
        "Open the file, copy the text and paste it here."];
    private string ShowMarks => this["Vis som ren tekst", "Vis som rein tekst", "Show as plain text"];
    private string WhereToLink => this[
        "Lim inn adressen til siden, for eksempel www.helsenorge.no",
        "Lim inn adressa til sida, til dømes www.helsenorge.no",
        "Paste a web address, such as www.helsenorge.no"];
    private string NoPictures => this[
        "Bilder kan ikke stå inne i teksten.",
        "Bilete kan ikkje stå inne i teksten.",
        "Photos cannot be placed inside the text."];
    private string NoAnswer => this[
        "Fikk ikke svar. Prøv igjen om litt.",
        "Fekk ikkje svar. Prøv igjen om litt.",
        "The server did not respond. Try again in a moment."];
    public string ScriptFailed => this[
        "Noe på siden virker ikke i denne nettleseren. Du kan fortsatt sende skjemaet. Se etter at alt kom med.",
        "Noko på sida verkar ikkje i denne nettlesaren. Du kan framleis sende skjemaet. Sjå etter at alt kom med.",
        "Some features on this page do not work in your browser. You can still submit the form, but check that nothing is missing."];
    public string MoreChoices => this["Flere valg", "Fleire val", "More options"];
    public string WhichTopics => this[
        "Hvilke sider ved recovery handler det om?",
        "Kva sider ved recovery handlar det om?",
        "Which aspects of recovery does it cover?"];
    public string JointTexts => this["Felles tekster", "Felles tekstar", "Joint texts"];
    public string Tags => this["Emneord, så folk finner det", "Emneord, så folk finn det", "Tags"];
    public string OtherTags => this[
        "Andre emneord, med komma mellom", "Andre emneord, med komma mellom", "Other tags, separated by commas"];
    public string Publish => this["Publiser", "Publiser", "Publish"];
    public string GoBackAndRetry => this[
        "Gå tilbake i nettleseren, og prøv igjen.", "Gå tilbake i nettlesaren, og prøv igjen.", "Go back in your browser and try again."];
    public string GoBack => this[
        "Gå tilbake i nettleseren. Det du skrev, står der.",
        "Gå tilbake i nettlesaren. Det du skreiv, står der.",
        "Go back in your browser. Your text is still there."];
    public string ServerIsFull => this["Serveren er full", "Serveren er full", "The server is out of space"];
    public string TellTheOperator => this[
        "Si fra til den som drifter.", "Sei frå til den som driftar.", "Please let the operator know."];
    public string KeepThisPageOpen => this[
        "Det du skrev, er ikke lagret ennå. La denne siden stå åpen, og send på nytt når det er plass.",
        "Det du skreiv, er ikkje lagra enno. Lat denne sida stå open, og send på nytt når det er plass.",
        "Your work has not been saved yet. Keep this page open and try again once space has been freed up."];
    public string SaveChange => this["Lagre endringen", "Lagre endringa", "Save changes"];
    public string ChangedMeanwhile => this[
        "Noen andre har endret teksten mens du skrev.",
        "Nokon andre har endra teksten medan du skreiv.",
        "Someone else changed the text while you were editing."];
    public string NumberChangedMeanwhile => this[
        "Tallet er endret siden du åpnet siden.",
        "Talet er endra sidan du opna sida.",
        "The figure has changed since you opened this page."];
    public string TheirText => this["Dette står der nå:", "Dette står der no:", "It now says:"];
    public string Save => this["Lagre", "Lagre", "Save"];
    public string Add => this["Legg til", "Legg til", "Add"];
    public string Remove => this["Fjern", "Fjern", "Remove"];
    public string Place => this["Sted", "Stad", "Location"];
    public string NameNeedsLetters => this[
        "Navnet må ha bokstaver eller tall.",
        "Namnet må ha bokstavar eller tal.",
        "The name must contain letters or numbers."];
    public string LastUsed => this["sist brukt", "sist brukt", "last used"];
    public string Unnamed => this["Uten navn", "Utan namn", "No name"];
    public string TheirName => this["Navn", "Namn", "Name"];
    public string Link => this["Lenke", "Lenke", "Link"];

    /// <summary>The texts about tasks, which e-mails use too.</summary>
    internal TaskPhrases ForTasks => new(Language);

    /// <summary>
    /// Returns the success message for a key in <see cref="DeskResponse.DoneParameter"/>; null for others.
    /// </summary>
    public string? SuccessMessageFor(string key) => FindMessage(DeskMessages.Done, key);

    /// <summary>Returns the message for a public error code; null if there is none.</summary>
    public string? RefusalMessageFor(string code) => FindMessage(DeskMessages.Refusals, code);

    /// <summary>
    /// Returns the message for a refusal: by its code, else by its kind, else the API's English text, without its marks
    /// for code.
    /// </summary>
    public string RefusalMessageFor(Refusal refusal) => RefusalMessageFor(refusal.Code) ?? refusal.Kind switch
    {
        _ when refusal.Code.Length == 0 => refusal.Detail,
        RefusalKind.NotFound => this["Dette finnes ikke lenger.", "Dette finst ikkje lenger.", "This no longer exists."],
        RefusalKind.Forbidden => this[
            "Du har ikke rett til dette. Be en leder på senteret.",
            "Du har ikkje rett til dette. Be ein leiar på senteret.",
            "You do not have permission to do this. Ask a leader at your centre."],
        RefusalKind.Stale => this[
            "Noen andre har endret dette i mellomtiden. Åpne siden på nytt.",
            "Nokon andre har endra dette i mellomtida. Opne sida på nytt.",
            "Someone else has just changed this. Reload the page."],
        RefusalKind.Conflict => this[
            "Det går ikke slik det står nå. Åpne siden på nytt, og se hva som er endret.",
            "Det går ikkje slik det står no. Opne sida på nytt, og sjå kva som er endra.",
            "You cannot do this right now. Reload the page to see what has changed."],
        RefusalKind.InProgress => this[
            "Vent litt, og prøv igjen.", "Vent litt, og prøv att.", "Wait a moment and try again."],
        _ => $"{this["Det gikk ikke.", "Det gjekk ikkje.", "Something went wrong."]} {refusal.Detail.Replace("`", "", StringComparison.Ordinal)}",
    };

    /// <summary>Returns the message for a field that is too long.</summary>
    internal string FieldTooLongMessage(FieldTooLongException exception) =>
        $"{this["Noe av det du skrev, er for langt. Det er plass til", "Noko av det du skreiv, er for langt. Det er plass til", "Some of your text is too long. The limit is"]} {exception.Limit} "
        + (exception.HasTooManyLines ? this["linjer", "linjer", "lines"] : this["tegn på hvert sted", "teikn på kvar stad", "characters per field"]) + ".";

    private string? FindMessage(FrozenDictionary<string, DeskMessage> messages, string key) =>
        messages.TryGetValue(key, out var message) ? this[message.Bokmal, message.Nynorsk, message.English] : null;
}
