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
            "Think someone else has used your account?"];
        public string SignOutQuestion(string name) => words[
            $"Logge ut {name} overalt?",
            $"Logge ut {name} overalt?",
            $"Sign {name} out everywhere?"];
        public string RevokedAccessHeading(string organisation) => words[
            $"Dette slutter å virke hos {organisation}:",
            $"Dette sluttar å verke hos {organisation}:",
            $"The following will stop working at {organisation}:"];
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
        public string RevokedDoorLinksText(string name) => words[
            $"lenker som {name} har laget til frivillige i døra",
            $"lenker som {name} har laga til frivillige i døra",
            $"door links that {name} created for volunteers"];
        public string IdentitiesEnd => words[
            "innlogging gjennom andre tjenester, unntatt dem som den driftsansvarlige har koblet til",
            "innlogging gjennom andre tenester, unnateke dei som den driftsansvarlege har kopla til",
            "sign-ins through other services, unless the operator set them up"];
        public string ThisBrowserStays => words[
            "Du er fortsatt logget inn i denne nettleseren. Etterpå velger du hvordan du vil logge inn neste gang.",
            "Du er framleis logga inn i denne nettlesaren. Etterpå vel du korleis du vil logge inn neste gong.",
            "You will stay signed in on this browser, and can then choose how to sign in next time."];
        public string NeedsNewLinkNotice(string name) => words[
            $"{name} beholder rettighetene sine, men trenger en ny lenke for å komme inn igjen.",
            $"{name} har framleis rettane sine, men treng ei ny lenke for å kome inn att.",
            $"{name} will keep their role but will need a new link to sign in."];
        public string AfterSigningOut => words[
            "Dette gjør du nå",
            "Dette gjer du no",
            "What to do next"];
        public string ChangeMailPassword => words[
            "Kan andre ha lest e-posten din? Bytt passordet til den før du bruker adressen igjen.",
            "Kan andre ha lese e-posten din? Byt passordet til han før du bruker adressa igjen.",
            "If someone else may have read your e-mail, change your e-mail password before using that address again."];
        public string HandOverSafely => words[
            "Ikke send lenken til en postkasse eller telefon som andre kan ha tilgang til.",
            "Ikkje send lenka til ei postkasse eller ein telefon som andre kan ha tilgang til.",
            "Do not send the link to an inbox or phone that someone else has access to."];
        public string CheckWhatWasAdded => words[
            "Sjekk om noen har lagt til noe",
            "Sjekk om nokon har lagt til noko",
            "Check for changes you do not recognise"];
        public string IntruderMayHaveAdded => words[
            "Den som var inne som leder, kan ha lagt til kolleger og API-nøkler, eller laget lenker til andre kolleger.",
            "Den som var inne som leiar, kan ha lagt til kollegaer og API-nøklar, eller laga lenker til andre kollegaer.",
            "Anyone signed in as a leader could have added colleagues or API keys, or created sign-in links for other colleagues."];
        public string RemoveTheUnknown => words[
            "Fjern dem du ikke kjenner. Er du i tvil, logger du også de andre kollegene ut overalt.",
            "Fjern dei du ikkje kjenner. Er du i tvil, loggar du òg dei andre kollegaene ut overalt.",
            "Remove any that you do not recognise. If in doubt, sign your other colleagues out everywhere too."];
        public string CheckNotificationAddress => words[
            "Adressen for varsler blir stående, og andre kan ha satt inn sin egen. Sjekk at den er din.",
            "Adressa for varsel blir ståande, og andre kan ha sett inn si eiga. Sjekk at ho er di.",
            "Your notification address has been kept, but someone else could have changed it. Check that it is still yours."];
        public string CheckNotificationAddressAdvice(string name) => words[
            $"Adressen for varsler blir stående, og andre kan ha satt inn sin egen. Be {name} sjekke den.",
            $"Adressa for varsel blir ståande, og andre kan ha sett inn si eiga. Be {name} sjekke henne.",
            $"The notification address has been kept, but someone else could have changed it. Ask {name} to check it."];
        public string TellALeader => words[
            "Si fra til en leder hvis noen andre kan ha vært inne.",
            "Sei frå til ein leiar om nokon andre kan ha vore inne.",
            "Tell a leader if you think someone else has used your account."];
    }
}
