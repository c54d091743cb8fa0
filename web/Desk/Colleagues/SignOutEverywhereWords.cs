using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Colleagues;

/// <summary>The texts about ending every way into a person's account.</summary>
internal static class SignOutEverywhereWords
{
    extension(DeskWords words)
    {
        public string SignOutEverywhere => words[
            "Logg ut overalt",
            "Logg ut overalt",
            "Sign out everywhere"];
        public string SomebodyElseInside => words[
            "Kan andre ha logget inn som deg?",
            "Kan andre ha logga inn som deg?",
            "Could somebody else have signed in as you?"];
        public string SignOutQuestion(string name) => words[
            $"Logge ut {name} overalt?",
            $"Logge ut {name} overalt?",
            $"Sign {name} out everywhere?"];
        public string RevokedAccessHeading(string organisation) => words[
            $"Dette slutter å virke hos {organisation}:",
            $"Dette sluttar å verke hos {organisation}:",
            $"These stop working at {organisation}:"];
        public string SessionsEnd => words[
            "innlogginger på telefoner og datamaskiner",
            "innloggingar på telefonar og datamaskinar",
            "sign-ins on phones and computers"];
        public string WaysInEnd => words[
            "innloggingsadressen, passnøkler og ubrukte innloggingslenker",
            "innloggingsadressa, passnøklar og ubrukte innloggingslenker",
            "the sign-in address, passkeys and unused sign-in links"];
        public string PersonalKeysEnd => words[
            "personlige API-nøkler",
            "personlege API-nøklar",
            "personal API keys"];
        public string RevokedDoorLinks(string name) => words[
            $"lenker som {name} har laget til frivillige i døra",
            $"lenker som {name} har laga til frivillige i døra",
            $"links that {name} has made for volunteers at the door"];
        public string IdentitiesEnd => words[
            "innlogging gjennom andre tjenester, unntatt dem som den driftsansvarlige har koblet til",
            "innlogging gjennom andre tenester, unnateke dei som den driftsansvarlege har kopla til",
            "signing in through other services, except those that the operator has linked"];
        public string ThisBrowserStays => words[
            "Du er fortsatt logget inn i denne nettleseren. Etterpå velger du hvordan du vil logge inn neste gang.",
            "Du er framleis logga inn i denne nettlesaren. Etterpå vel du korleis du vil logge inn neste gong.",
            "You stay signed in in this browser. Afterwards you choose how to sign in next time."];
        public string NeedsNewLink(string name) => words[
            $"{name} beholder rettighetene sine, men trenger en ny lenke for å komme inn igjen.",
            $"{name} har framleis rettane sine, men treng ei ny lenke for å kome inn att.",
            $"{name} keeps their role, but needs a new link to get back in."];
        public string AfterSigningOut => words[
            "Dette gjør du nå",
            "Dette gjer du no",
            "What to do now"];
        public string ChangeMailPassword => words[
            "Kan andre ha lest e-posten din? Bytt passordet til den før du bruker adressen igjen.",
            "Kan andre ha lese e-posten din? Byt passordet til han før du bruker adressa igjen.",
            "If others may have read your e-mail, change its password before you use the address again."];
        public string HandOverSafely => words[
            "Ikke send lenken til en postkasse eller telefon som andre kan ha tilgang til.",
            "Ikkje send lenka til ei postkasse eller ein telefon som andre kan ha tilgang til.",
            "Do not send the link to a mailbox or phone that others may have access to."];
        public string CheckWhatWasAdded => words[
            "Sjekk om noen har lagt til noe",
            "Sjekk om nokon har lagt til noko",
            "Check whether anything was added"];
        public string IntruderMayHaveAdded => words[
            "Den som var inne som leder, kan ha lagt til kolleger og API-nøkler, eller laget lenker til andre kolleger.",
            "Den som var inne som leiar, kan ha lagt til kollegaer og API-nøklar, eller laga lenker til andre kollegaer.",
            "Somebody who was signed in as a leader may have added colleagues and API keys, or made links for other colleagues."];
        public string RemoveTheUnknown => words[
            "Fjern dem du ikke kjenner. Er du i tvil, logger du også de andre kollegene ut overalt.",
            "Fjern dei du ikkje kjenner. Er du i tvil, loggar du òg dei andre kollegaene ut overalt.",
            "Remove any that you do not know. If in doubt, sign your other colleagues out everywhere too."];
        public string CheckNotificationAddress => words[
            "Adressen for varsler blir stående, og andre kan ha satt inn sin egen. Sjekk at den er din.",
            "Adressa for varsel blir ståande, og andre kan ha sett inn si eiga. Sjekk at ho er di.",
            "The address for notifications stays, and somebody else may have entered their own. Check that it is yours."];
        public string AskToCheckNotificationAddress(string name) => words[
            $"Adressen for varsler blir stående, og andre kan ha satt inn sin egen. Be {name} sjekke den.",
            $"Adressa for varsel blir ståande, og andre kan ha sett inn si eiga. Be {name} sjekke henne.",
            $"The address for notifications stays, and somebody else may have entered their own. Ask {name} to check it."];
        public string TellALeader => words[
            "Si fra til en leder hvis noen andre kan ha vært inne.",
            "Sei frå til ein leiar om nokon andre kan ha vore inne.",
            "Tell a leader if somebody else may have been signed in."];
    }
}
