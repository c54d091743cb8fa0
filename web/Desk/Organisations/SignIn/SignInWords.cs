using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.SignIn;

/// <summary>The texts about signing in.</summary>
internal static class SignInWords
{
    extension(DeskWords words)
    {
        public string AskLeadersForLinkHint(string names) => words[
            $"{names} kan gi deg en ny lenke.",
            $"{names} kan gi deg ei ny lenke.",
            $"{names} can give you a new link."];
        public string OperatorGivesLink => words[
            "Dere har ingen annen leder, så bare den som drifter nettstedet, kan gi deg en ny lenke.",
            "De har ingen annan leiar, så berre den som driftar nettstaden, kan gi deg ei ny lenke.",
            "There is no other leader, so you will need to ask the site’s operator for a new link."];
        public string NoLeaderCanHelp => words[
            "Har du ingen leder å spørre?", "Har du ingen leiar å spørje?", "Cannot reach a leader?"];
        public string CoordinatorsKnow => words[
            "Kontakt en av koordinatorene i nettverket:",
            "Kontakt ein av koordinatorane i nettverket:",
            "Contact one of the network’s coordinators:"];
        public string AskWhoSentTheLink => words[
            "Kontakt den som sendte deg den første lenken.",
            "Kontakt den som sende deg den første lenka.",
            "Contact the person who sent you your first link."];
        public string WithoutPasskey => words[
            "Uten passnøkkel trenger du en ny lenke etter 12 timer for å se hvem som kommer, legge til kolleger eller lage passnøkkelen.",
            "Utan passnøkkel treng du ei ny lenke etter 12 timar for å sjå kven som kjem, leggje til kollegaer eller lage passnøkkelen.",
            "If you do not have a passkey, you will need a new link after 12 hours to see participants, add colleagues or create a passkey."];
        public string SignIn => words["Logg inn", "Logg inn", "Sign in"];
        public string SignInAs(string name) => words[
            $"Logg inn som {name}",
            $"Logg inn som {name}",
            $"Sign in as {name}"];
        public string SignedInAs(string name) => words[
            $"Innlogget som {name}",
            $"Innlogga som {name}",
            $"Signed in as {name}"];
        public string ContinueAs(string name) => words[
            $"Fortsett som {name}",
            $"Hald fram som {name}",
            $"Continue as {name}"];
        public string LinkSignsOutWarning(string name) => words[
            $"Lenken er til en annen person, og virker bare én gang. Bruker du den her, blir {name} logget ut.",
            $"Lenka er til ein annan person, og verkar berre éin gong. Bruker du henne her, blir {name} logga ut.",
            $"This link is for someone else and can only be used once. Using it here will sign {name} out."];
        public string SignInHere => words[
            "Trykk på knappen for å logge inn på denne enheten.",
            "Trykk på knappen for å logge inn på denne eininga.",
            "Continue to sign in on this device."];
        public string SharedMachine => words[
            "Andre bruker også denne maskinen: logg meg ut når nettleseren lukkes",
            "Andre bruker òg denne maskina: logg meg ut når nettlesaren blir lukka",
            "This is a shared computer: sign me out when I close the browser"];
        public string AskForALink => words[
            "Du logger inn med en lenke. Be en leder på senteret ditt om en, også hvis du har mistet den du hadde.",
            "Du loggar inn med ei lenke. Be ein leiar på senteret ditt om ei, òg om du har mista den du hadde.",
            "You need a link to sign in. If you do not have one, or have lost it, ask a leader at your centre."];
        public string LinkOrCode => words[
            "Har du lenken et annet sted? Lim den inn her.",
            "Har du lenka ein annan stad? Lim ho inn her.",
            "Already have a link? Paste it here."];
        public string LinkEnded => words[
            "Lenken virker ikke. Sjekk at du fikk med hele lenken, og ikke noe mer. Ellers er den brukt, for gammel eller trukket tilbake. Be da en leder på senteret ditt om en ny. Driver du nettstedet, får du en ny når serveren starter på nytt.",
            "Lenka verkar ikkje. Sjekk at du fekk med heile lenka, og ikkje noko meir. Elles er ho brukt, for gammal eller trekt tilbake. Be då ein leiar på senteret ditt om ei ny. Driv du nettstaden, får du ei ny når tenaren startar på nytt.",
            "This link does not work. Check that you copied the whole link and nothing else. If so, the link has expired, has already been used or has been revoked. Ask a leader at your centre for a new one. If you run the site, restart the server to generate a new link."];
        public string ForWhom => words[
            "Hvem vil du arbeide for?", "Kven vil du arbeide for?", "Choose an organisation"];
        public string AnotherOrganisation => words[
            "Skal du arbeide for et annet senter?",
            "Skal du arbeide for eit anna senter?",
            "Need access to another centre?"];
        public string SignedOut => words["Du er logget ut", "Du er logga ut", "You have been signed out"];
        public string NothingIsLost => words[
            "Det du skrev, er ikke borte. La denne siden stå åpen:",
            "Det du skreiv, er ikkje borte. Lat denne sida stå open:",
            "Your work has not been lost. Keep this page open:"];
        public string SignInInAnotherTab => words["Logg inn i en ny fane", "Logg inn i ei ny fane", "Open a new tab and sign in"];
        public string SendAgain => words["Send det du skrev", "Send det du skreiv", "Submit your work"];
        public string NoAccess => words["Dette kan du ikke gjøre", "Dette kan du ikkje gjere", "You do not have permission"];
        public string NoAccessLead => words[
            "Dette må en annen på senteret gjøre. En leder kan gi deg flere rettigheter.",
            "Dette må ein annan på senteret gjere. Ein leiar kan gi deg fleire rettar.",
            "Ask a colleague to do this, or ask a leader to change your role."];
        public string PasskeyExists => words[
            "Du har en passnøkkel her fra før. Bruk den neste gang du logger inn.",
            "Du har ein passnøkkel her frå før. Bruk han neste gong du loggar inn.",
            "You already have a passkey on this device. Use it next time you sign in."];
        public string PasskeyFailed => words[
            "Det gikk ikke. Prøv en gang til, eller i en annen nettleser. Du kan også logge inn med en lenke.",
            "Det gjekk ikkje. Prøv ein gong til, eller i ein annan nettlesar. Du kan òg logge inn med ei lenke.",
            "Something went wrong. Try again, use another browser or sign in with a link."];
        public string PasskeyTookTooLong => words[
            "Det tok for lang tid. Prøv en gang til.",
            "Det tok for lang tid. Prøv ein gong til.",
            "The request timed out. Please try again."];
        public string PasskeyEnded => words[
            "Passnøkkelen virker ikke lenger. Be en leder på senteret ditt om en lenke. Når du er inne, kan du lage en ny passnøkkel.",
            "Passnøkkelen verkar ikkje lenger. Be ein leiar på senteret ditt om ei lenke. Når du er inne, kan du lage ein ny passnøkkel.",
            "This passkey no longer works. Ask a leader at your centre for a link, then create a new passkey once you have signed in."];
        public string InAnApp => words[
            "Åpnet lenken seg i en app, som Messenger? Kopier den, og lim den inn i nettleseren du bruker til vanlig. Ellers er du bare logget inn i appen.",
            "Opna lenka seg i ein app, som Messenger? Kopier ho, og lim ho inn i nettlesaren du brukar til vanleg. Elles er du berre logga inn i appen.",
            "If this link opened in an app such as Messenger, copy it into your usual browser. Otherwise you will only be signed in within that app."];
        public string UsePasskey => words["Logg inn med passnøkkel", "Logg inn med passnøkkel", "Sign in with a passkey"];
        public string IsItYou => words["Er det deg?", "Er det deg?", "Confirm your identity"];
        public string IsItYouLead => words[
            "Det er en stund siden du logget inn. Bekreft at det er deg, før du ser hvem som kommer, eller endrer hvem som har tilgang.",
            "Det er ei stund sidan du logga inn. Stadfest at det er deg, før du ser kven som kjem, eller endrar kven som har tilgang.",
            "It has been a while since you signed in. Please confirm your identity to see participants or change who has access."];

        /// <summary>Above the button that uses the link.</summary>
        public string LinkIsFor(string organisation) => words[
            $"Lenken er til {organisation}.", $"Lenka er til {organisation}.", $"This link is for {organisation}."];

        /// <summary>The error message for a link that no longer works.</summary>
        public string ExpiredLinkMessage(string organisation) => words[
            $"Lenken virker ikke lenger. Den er til {organisation}. Be en leder der om en ny.",
            $"Lenka verkar ikkje lenger. Ho er til {organisation}. Be ein leiar der om ei ny.",
            $"This link for {organisation} no longer works. Ask a leader there for a new one."];
    }
}
