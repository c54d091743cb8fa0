using NetworkBackend.PersonalData;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.PersonalData;

/// <summary>The texts of the question about personal data.</summary>
internal static class PersonalDataWords
{
    extension(DeskWords words)
    {
        public string NoLongerADraft => words[
            "Ingenting er lagret ennå. Dette er ikke lenger et utkast, men publisert eller planlagt. Det du lagrer, blir også publisert. Les over, og lagre på nytt.",
            "Ingenting er lagra enno. Dette er ikkje lenger eit utkast, men publisert eller planlagt. Det du lagrar, blir òg publisert. Les over, og lagre på nytt.",
            "Nothing has been saved yet. This draft has been published or scheduled, so whatever you save will be published too. Check it, and save again."];
        public string MayAllReadThis => words["Kan alle lese dette?", "Kan alle lese dette?", "Should this be public?"];
        public string LookAtMarked => words[
            "Ingenting nytt er publisert ennå. Se på det som er merket. Andres helse, navn og nummer skal bare stå her hvis de selv har sagt ja til det.",
            "Ingenting nytt er publisert enno. Sjå på det som er merkt. Helsa, namnet og nummeret til andre skal berre stå her om dei sjølve har sagt ja til det.",
            "Nothing new has been published yet. Check the highlighted text. Only include other people’s names, numbers or health details with their consent."];
        public string LookAtFiles => words[
            "Ingenting nytt er publisert ennå. Les dette om filene først.",
            "Ingenting nytt er publisert enno. Les dette om filene først.",
            "Nothing new has been published yet. Check these files first."];
        public string LookAtMarkedFirst => words[
            "Svaret blir offentlig når det er sendt. Se på det som er merket, før sentrene bruker tid på teksten.",
            "Svaret blir offentleg når det er sendt. Sjå på det som er merkt, før sentera bruker tid på teksten.",
            "The response will be made public once it is sent. Check the highlighted text before you ask the centres to review it."];
        public string MayStandPublish => words[
            "Dette kan stå, publiser", "Dette kan stå, publiser", "Publish anyway"];
        public string MayStandGoOn => words[
            "Dette kan stå, gå videre", "Dette kan stå, gå vidare", "Continue anyway"];
        public string OnlyStaffConfirm => words[
            "Bare en som er logget inn med sitt eget navn, kan si at dette kan stå. Rett teksten, eller be noen på senteret om å gå videre.",
            "Berre ein som er logga inn med sitt eige namn, kan seie at dette kan stå. Rett teksten, eller be nokon på senteret om å gå vidare.",
            "Only someone signed in with a personal account can approve this. Edit the text, or ask a member of the centre’s staff to approve it."];
        public string CorrectText => words["Rett teksten", "Rett teksten", "Edit text"];

        public string LookBeforeSending => words[
            "Svaret kan ikke sendes før dere har sett på det som er merket over. Hvis dere retter teksten, må de som har signert, signere på nytt.",
            "Svaret kan ikkje sendast før de har sett på det som er merkt over. Om de rettar teksten, må dei som har signert, signere på nytt.",
            "Check the highlighted text above before you send the response. If you edit it, any centres that have signed will need to sign again."];

        public string LabelOf(FindingKind kind) => kind switch
        {
            FindingKind.IdentityNumber => words["Et fødselsnummer?", "Eit fødselsnummer?", "Possible national identity number"],
            FindingKind.BankAccount => words["Et kontonummer?", "Eit kontonummer?", "Possible bank account number"],
            FindingKind.EmailAddress => words[
                "En privat e-postadresse?", "Ei privat e-postadresse?", "Possible private e-mail address"],
            FindingKind.TelephoneNumber => words[
                "Et privat telefonnummer?", "Eit privat telefonnummer?", "Possible private phone number"],
            FindingKind.NameOfAPerson => words[
                "Navnet på en deltaker? At noen har vært hos dere, er en helseopplysning.",
                "Namnet på ein deltakar? At nokon har vore hos dykk, er ei helseopplysning.",
                "Possible participant’s name. Attendance is classed as health information."],
            _ => words["En persons helse?", "Helsa til ein person?", "Possible health information"],
        };
    }
}
