using NetworkBackend.Web.Desk.Colleagues;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.SignInByMail;

/// <summary>The texts about sign-in addresses and their links.</summary>
internal static class SignInMailWords
{
    extension(DeskWords words)
    {
        public string SignInWithMail => words["Logg inn med e-post", "Logg inn med e-post", "Sign in by e-mail"];
        public string SignInAddress => words["Innloggingsadresse", "Innloggingsadresse", "Sign-in address"];
        public string YourAddress => words["E-postadressen din", "E-postadressa di", "Your e-mail address"];
        public string AddressOnlyYouRead => words[
            "E-post som bare du leser",
            "E-post som berre du les",
            "An e-mail address that only you can access"];
        public string MailboxSignsIn => words[
            "Alle som leser denne postkassen, kan logge inn som deg og se hvem som kommer.",
            "Alle som les denne postkassa, kan logge inn som deg og sjå kven som kjem.",
            "Anyone with access to this inbox can sign in as you and see your participants."];
        public string ColleaguesSeeAddress => words[
            "Kollegene dine kan se adressen.",
            "Kollegaene dine kan sjå adressa.",
            "Your colleagues can see this address."];
        public string UseMail => words["Bruk e-post", "Bruk e-post", "Use e-mail"];
        public string SetSignInAddress => words[
            "Velg innloggingsadresse",
            "Vel innloggingsadresse",
            "Set a sign-in address"];
        public string ReplaceSignInAddress => words[
            "Bytt innloggingsadresse",
            "Byt innloggingsadresse",
            "Change sign-in address"];
        public string RemoveSignInAddress => words[
            "Fjern innloggingsadressen",
            "Fjern innloggingsadressa",
            "Remove sign-in address"];
        public string StopMailSignIn => words[
            "Slutt å logge inn med e-post",
            "Slutt å logge inn med e-post",
            "Stop signing in by e-mail"];
        public string RemovingAddressMeans => words[
            "Da blir du logget ut overalt der du kom inn med e-post, kanskje også her. Du trenger passnøkkel eller en ny lenke for å komme inn igjen.",
            "Då blir du logga ut overalt der du kom inn med e-post, kanskje òg her. Du treng passnøkkel eller ei ny lenke for å kome inn att.",
            "You will be signed out of every device where you signed in by e-mail, which may include this one. You will need a passkey or a new link to sign in again."];
        public string RemovingTheirAddressMeans => words[
            "Fjerner du adressen, blir enheter som kom inn med e-post, logget ut.",
            "Fjernar du adressa, blir einingar som kom inn med e-post, logga ut.",
            "Removing the address signs out any devices that were signed in by e-mail."];
        public string RemovingAddressLeaves => words[
            $"Passnøkler, andre lenker og andre innlogginger virker fortsatt. Kan noen andre ha vært inne, velger du «{words.SignOutEverywhere}».",
            $"Passnøklar, andre lenker og andre innloggingar verkar framleis. Kan nokon andre ha vore inne, vel du «{words.SignOutEverywhere}».",
            $"Passkeys, other links and other sign-ins will keep working. If you think someone else has used the account, choose ‘{words.SignOutEverywhere}’."];
        public string CheckSignInAddresses => words[
            "Sjekk innloggingsadressene",
            "Sjekk innloggingsadressene",
            "Check sign-in addresses"];
        public string ColleagueMayReadOthers => words[
            $"Kollegaen kan ha satt opp sin egen postkasse for en annen. Velg i så fall «{words.SignOutEverywhere}» for den andre, under Kolleger. Kollegaens egen adresse slutter å virke av seg selv.",
            $"Kollegaen kan ha sett opp si eiga postkasse for ein annan. Vel i så fall «{words.SignOutEverywhere}» for den andre, under Kollegaer. Kollegaen si eiga adresse sluttar å verke av seg sjølv.",
            $"This colleague may have set their own e-mail address as someone else’s sign-in address. If so, choose ‘{words.SignOutEverywhere}’ for that person under Colleagues. Their own sign-in address is removed automatically."];
        public string AddressBecamePublic => words[
            "Innloggingsadressen står nå på den åpne siden deres, så vi sender ingen lenker dit.",
            "Innloggingsadressa står no på den opne sida dykkar, så vi sender ingen lenker dit.",
            "Your sign-in address now appears on your public page, so we have stopped sending links to it."];
        public string MailSignInIsOff => words[
            "Du kan ikke logge inn med e-post her.",
            "Du kan ikkje logge inn med e-post her.",
            "Signing in by e-mail is not available here."];
        public string AlsoNotify => words[
            "Send meg også e-post når noe venter",
            "Send meg òg e-post når noko ventar",
            "Also e-mail me about new tasks"];
        public string MoveNotifications => words[
            "Bruk den nye adressen til varsler også",
            "Bruk den nye adressa til varsel òg",
            "Use the new address for notifications too"];
        public string AlreadyConfirmedAddress => words[
            "Har du allerede bekreftet adressen?",
            "Har du allereie stadfesta adressa?",
            "Already confirmed your address?"];
        public string CheckSpamOrRetype => words[
            "Se i søppelposten, eller skriv adressen på nytt.",
            "Sjå i søppelposten, eller skriv adressa på nytt.",
            "Check your spam folder, or enter the address again."];
        public string EnterOneAddress => words[
            "Skriv én e-postadresse.",
            "Skriv éi e-postadresse.",
            "Enter a single e-mail address."];
        public string CheckYourMail => words["Sjekk e-posten din", "Sjekk e-posten din", "Check your e-mail"];
        public string LinkComesIfKnown => words[
            "Hvis dette er innloggingsadressen din, sender vi en lenke dit.",
            "Om dette er innloggingsadressa di, sender vi ei lenke dit.",
            "If this is your sign-in address, a link is on its way."];
        public string CheckSpamOrAskAgain => words[
            "Se i søppelposten. Etter ett minutt kan du be om lenken igjen, opptil ti ganger i døgnet.",
            "Sjå i søppelposten. Etter eitt minutt kan du be om lenka att, opptil ti gonger i døgnet.",
            "Check your spam folder. You can request another link after a minute, up to ten times a day."];
        public string AskALeaderInstead => words[
            "Har du ikke valgt en innloggingsadresse? Be en leder på senteret ditt om en lenke.",
            "Har du ikkje valt ei innloggingsadresse? Be ein leiar på senteret ditt om ei lenke.",
            "If you have not set a sign-in address, ask a leader at your centre for a link."];
        public string SignInAnotherWay => words[
            "Logg inn på en annen måte",
            "Logg inn på ein annan måte",
            "Sign in another way"];
        public string MailIsFailing => words[
            "Vi får ikke sendt e-post akkurat nå, så lenken kommer kanskje ikke fram. Bruk passnøkkel, eller be en leder eller den som drifter nettstedet, om en lenke.",
            "Vi får ikkje sendt e-post akkurat no, så lenka kjem kanskje ikkje fram. Bruk passnøkkel, eller be ein leiar eller den som driftar nettstaden, om ei lenke.",
            "We are having trouble sending e-mail, so the link may not arrive. Use a passkey, or ask a leader or the site’s operator for a link."];
        public string MailedLinkEnded => words[
            "Lenken virker ikke lenger. Bruk den nyeste e-posten, eller be om en ny lenke.",
            "Lenka verkar ikkje lenger. Bruk den nyaste e-posten, eller be om ei ny lenke.",
            "This link no longer works. Use the latest e-mail or request a new link."];
        public string OtherDeviceSignInHint(string page) => words[
            $"Vil du logge inn på en annen enhet? Åpne {page} der, og skriv innloggingsadressen din.",
            $"Vil du logge inn på ei anna eining? Opne {page} der, og skriv innloggingsadressa di.",
            $"To sign in on another device, go to {page} on that device and enter your sign-in address."];
        public string LinkIsOnItsWayNotice(string address) => words[
            $"Vi sender en lenke til {address}.",
            $"Vi sender ei lenke til {address}.",
            $"A link is on its way to {address}."];
        public string OpenLinkSentTo(string address) => words[
            $"Vi sender en lenke til {address}. Åpne den innen 15 minutter, i nettleseren der du ba om den.",
            $"Vi sender ei lenke til {address}. Opne henne innan 15 minutt, i nettlesaren der du bad om henne.",
            $"A link is on its way to {address}. Open it within 15 minutes, in the browser you requested it from."];
        public string AskToSignInWith(string address) => words[
            $"Vil du logge inn med {address}?",
            $"Vil du logge inn med {address}?",
            $"Use {address} to sign in?"];
        public string WorksUntilReplaced(string address) => words[
            $"{address} virker til du har bekreftet den nye adressen.",
            $"{address} verkar til du har stadfesta den nye adressa.",
            $"{address} will keep working until you confirm the new address."];
        public string ReplacedAddressStopsWorking(string address) => words[
            $"{address} slutter å virke, og andre enheter som kom inn med den, blir logget ut.",
            $"{address} sluttar å verke, og andre einingar som kom inn med henne, blir logga ut.",
            $"{address} will stop working, and any other devices that used it will be signed out."];
        public string AddressConfirmedOn(string address, string day) => words[
            $"Innloggingsadresse: {address}, bekreftet {day}",
            $"Innloggingsadresse: {address}, stadfesta {day}",
            $"Sign-in address: {address}, confirmed {day}"];
    }
}
