using NetworkBackend.PersonalData;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.PersonalData;

/// <summary>The texts of the question about personal data.</summary>
internal static class PersonalDataWords
{
    extension(DeskWords words)
    {
        public string MayAllReadThis => words["Kan alle lese dette?", "Kan alle lese dette?"];
        public string LookAtMarked => words[
            "Ingenting nytt er publisert ennå. Se på det som er merket. Andres helse, navn og nummer skal bare stå her hvis de selv har sagt ja til det.",
            "Ingenting nytt er publisert enno. Sjå på det som er merkt. Helsa, namnet og nummeret til andre skal berre stå her om dei sjølve har sagt ja til det."];
        public string LookAtFiles => words[
            "Ingenting nytt er publisert ennå. Les dette om filene først.", "Ingenting nytt er publisert enno. Les dette om filene først."];
        public string LookAtMarkedFirst => words[
            "Svaret blir offentlig når det er sendt. Se på det som er merket, før sentrene bruker tid på teksten.",
            "Svaret blir offentleg når det er sendt. Sjå på det som er merkt, før sentera bruker tid på teksten."];
        public string MayStandPublish => words["Dette kan stå, publiser", "Dette kan stå, publiser"];
        public string MayStandGoOn => words["Dette kan stå, gå videre", "Dette kan stå, gå vidare"];
        public string CorrectText => words["Rett teksten", "Rett teksten"];

        /// <summary>The reason for opening a locked text again, which the participants read.</summary>
        public string ReasonForCorrecting => words["Teksten har personopplysninger som skal rettes.", "Teksten har personopplysningar som skal rettast."];
        public string LookBeforeSending => words[
            "Svaret kan ikke sendes før dere har sett på det som er merket over. Hvis dere retter teksten, må de som har signert, signere på nytt.",
            "Svaret kan ikkje sendast før de har sett på det som er merkt over. Om de rettar teksten, må dei som har signert, signere på nytt."];

        public string Of(FindingKind kind) => kind switch
        {
            FindingKind.IdentityNumber => words["Et fødselsnummer?", "Eit fødselsnummer?"],
            FindingKind.BankAccount => words["Et kontonummer?", "Eit kontonummer?"],
            FindingKind.EmailAddress => words["En privat e-postadresse?", "Ei privat e-postadresse?"],
            FindingKind.TelephoneNumber => words["Et privat telefonnummer?", "Eit privat telefonnummer?"],
            _ => words["En persons helse?", "Helsa til ein person?"],
        };
    }
}
