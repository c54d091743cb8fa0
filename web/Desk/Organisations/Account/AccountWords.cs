using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Account;

/// <summary>The texts about the caller's own account.</summary>
internal static class AccountWords
{
    extension(DeskWords words)
    {
        public string Me => words["Meg", "Meg", "My account"];
        public string YourMail => words["Varsler på e-post", "Varsel på e-post", "E-mail notifications"];
        public string NextSignInQuestion(string name) => words[
            $"Hvordan vil du logge inn neste gang, {name}?",
            $"Korleis vil du logge inn neste gong, {name}?",
            $"How will you sign in next time, {name}?"];
        public string PasskeyInShort => words[
            "Med fingeravtrykk, ansikt eller skjermlås:",
            "Med fingeravtrykk, ansikt eller skjermlås:",
            "Use your fingerprint, face or screen lock:"];
        public string PasskeyNextTime => words[
            "Neste gang kan du slippe e-posten. Når du har åpnet lenken, kan du lage en passnøkkel.",
            "Neste gong kan du sleppe e-posten. Når du har opna lenka, kan du lage ein passnøkkel.",
            "You can skip the e-mail next time. Once you have opened the link, you can create a passkey."];
        public string SkipLinkNextTime => words["Slipp lenken neste gang.", "Slepp lenka neste gong.", "Skip the link next time."];
        public string NotNow => words["Ikke nå", "Ikkje no", "Not now"];
        public string SignInSetUpDeadlineText(string time) => words[
            $"Velg innen {time} hvordan du vil logge inn neste gang",
            $"Vel innan {time} korleis du vil logge inn neste gong",
            $"Choose how to sign in next time (by {time})"];
        public string NeedToSignInAgain => words[
            "Må du logge inn på nytt?",
            "Må du logge inn på nytt?",
            "Need to sign in again?"];
        public string AskTheOperator => words[
            "Den som drifter nettstedet, kan gi deg en lenke.",
            "Den som driftar nettstaden, kan gi deg ei lenke.",
            "The site’s operator can send you a sign-in link."];
        public string MailTitle => words[
            "E-post når noe venter", "E-post når noko ventar", "E-mail me about new tasks"];
        public string IsAddressRight => words[
            "kom ikke fram. Er adressen riktig?",
            "kom ikkje fram. Er adressa rett?",
            "could not be delivered. Is the address correct?"];
        public string TheMailTo => words["E-posten til", "E-posten til", "Our e-mail to"];
        public string MailAtOnce => words["Med en gang", "Med ein gong", "Straight away"];
        public string MailDaily => words[
            "Én gang om dagen, men straks hvis dere må signere på nytt",
            "Éin gong om dagen, men straks om de må signere på nytt",
            "Once a day, or straight away if I need to sign something again"];
        public string MailNever => words["Aldri", "Aldri", "Never"];
        public string PasskeyTitle => words[
            "Logg inn uten lenke neste gang", "Logg inn utan lenke neste gong", "Sign in without a link next time"];
        public string PasskeyLead => words[
            "Lag en passnøkkel. Da logger du inn med fingeravtrykk, ansikt eller skjermlåsen på denne enheten.",
            "Lag ein passnøkkel. Då loggar du inn med fingeravtrykk, ansikt eller skjermlåsen på denne eininga.",
            "With a passkey, you sign in using your fingerprint, face or screen lock."];
        public string MakePasskey => words["Lag passnøkkel", "Lag passnøkkel", "Create a passkey"];
        public string Passkey => words["passnøkkel", "passnøkkel", "passkey"];
        public string NoPasskey => words[
            "Passnøkkelen ble ikke lagret. Prøv en gang til.",
            "Passnøkkelen vart ikkje lagra. Prøv ein gong til.",
            "We could not save the passkey. Please try again."];
        public string SignedInOn => words["Her er du logget inn", "Her er du logga inn", "Where you are signed in"];
        public string ThisOne => words["denne", "denne", "this device"];
        public string AnotherDevice => words[
            "Vil du logge inn på en annen enhet? Be en leder om en ny lenke: Kolleger, navnet ditt, Endre, Ny lenke.",
            "Vil du logge inn på ei anna eining? Be ein leiar om ei ny lenke: Kollegaer, namnet ditt, Endre, Ny lenke.",
            "To sign in on another device, ask a leader for a new link. They can create one under Colleagues, then Manage, then New link."];
        public string Since => words["Siden", "Sidan", "Signed in on"];
        public string SignOutThere => words["Logg ut der", "Logg ut der", "Sign out device"];
        public string SignOut => words["Logg ut", "Logg ut", "Sign out"];
    }
}
