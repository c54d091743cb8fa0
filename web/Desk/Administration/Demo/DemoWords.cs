using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Demo;

/// <summary>The texts for people who try the demo.</summary>
internal static class DemoWords
{
    extension(DeskWords words)
    {
        public string TryTheDesk => words[
            "Prøv å være flere sentre", "Prøv å vere fleire senter", "Try the desk"];
        public string DemoLead => words[
            "Her skriver, signerer og arrangerer sentrene sammen. Du blir leder for disse eksemplene. De finnes ikke, så du kan prøve alt.",
            "Her skriv, signerer og arrangerer sentera saman. Du blir leiar for desse eksempla. Dei finst ikkje, så du kan prøve alt.",
            "This is where centres write, sign and organise things together. You will be signed in as the leader of these example organisations. They are made up, so feel free to try anything."];
        public string DemoLinkEnded => words[
            "Lenken er brukt, for gammel eller ikke hel. Start serveren på nytt, så får du en ny. Det du har gjort, blir stående.",
            "Lenka er brukt, for gammal eller ikkje heil. Start tenaren på nytt, så får du ei ny. Det du har gjort, blir ståande.",
            "This link is incomplete, has expired or has already been used. Restart the server to generate a new one. Your work will be kept."];
        public string DemoLinkIsInTerminal => words[
            "Dette er en demo. Hver start skriver ut en lenke i terminalen, og den virker én gang. "
                + "Start serveren på nytt på samme måte, så får du en ny. Det du har gjort, blir stående.",
            "Dette er ein demo. Kvar start skriv ut ei lenke i terminalen, og ho verkar éin gong. "
                + "Start tenaren på nytt på same måte, så får du ei ny. Det du har gjort, blir ståande.",
            "This is a demo. Each start prints a sign-in link in the terminal, which works once. "
                + "For a new link, restart the server in the same way. Your work will be kept."];
        public string StepsNeedAllCentres => words[
            "Her er du bare logget inn for ett senter. For å bytte senter må du starte serveren på nytt og åpne lenken i terminalen.",
            "Her er du berre logga inn for eitt senter. For å byte senter må du starte tenaren på nytt og opne lenka i terminalen.",
            "You are signed in to only one centre here. To switch centres, restart the server and open the link that it prints."];
        public string TryTogether => words["Noe å prøve", "Noko å prøve", "Things to try"];
        public string TryUpdate => words["Skriv en felles sak", "Skriv ei felles sak", "Publish together"];
        public string TryUpdateSteps => words[
            "Skriv en sak, kryss av for et annet senter og publiser. Bytt til det senteret og si ja.",
            "Skriv ei sak, kryss av for eit anna senter og publiser. Byt til det senteret og sei ja.",
            "Write an update, tick another centre and publish. Switch to that centre and co-publish."];
        public string TryResponse => words["Signer et høringssvar", "Signer eit høyringssvar", "Sign a joint response"];
        public string TryResponseSteps => words[
            "Godta de to forslagene som Mjøsa, og signer. Bytt til Lågen og signer. "
                + "Bytt tilbake, gjør svaret ferdig og merk det som sendt.",
            "Godta dei to forslaga som Mjøsa, og signer. Byt til Lågen og signer. "
                + "Byt tilbake, gjer svaret ferdig og merk det som sendt.",
            "As Mjøsa, accept the two suggestions, then sign. Switch to Lågen and sign. "
                + "Switch back, finalise the response and mark it as sent."];
        public string TryActivity => words["Arranger noe sammen", "Arranger noko saman", "Share an activity"];
        public string TryActivitySteps => words[
            "Planlegg noe, inviter et annet senter og publiser. Bytt til det senteret og bli med.",
            "Planlegg noko, inviter eit anna senter og publiser. Byt til det senteret og bli med.",
            "Plan it, invite another centre and publish. Switch to that centre and co-organise."];
        public string TryVisits => words["Tell årets besøk", "Tel besøka i år", "Count the year’s visits"];
        public string TryVisitsSteps => words[
            "Åpne den nederste måneden, skriv hvor mange som var innom i dag, og lagre. Tallet kommer med i årets sum.",
            "Opne den nedste månaden, skriv kor mange som var innom i dag, og lagre. Talet kjem med i summen for året.",
            "Open the latest month, enter how many visited today and save. The figure is added to the year’s total."];
        public string TryWeek => words["Del uka", "Del veka", "Share the week"];
        public string TryWeekSteps => words[
            "Se uka slik gjestene ser den. Trykk «Del» for å få den som tekst, eller «Skriv ut» for å henge den opp.",
            "Sjå veka slik gjestene ser ho. Trykk «Del» for å få ho som tekst, eller «Skriv ut» for å hengje ho opp.",
            "See the week as visitors do. Press ‘Share’ to get it as text, or ‘Print’ for a sheet to put up."];
        public string NoRealDetails => words[
            "Dette er et eksempel, og skjer ikke på ordentlig. Ikke skriv ekte navn, nummer eller noe om helsa di. De som prøver nettstedet, kan lese det.",
            "Dette er eit eksempel, og skjer ikkje på ordentleg. Ikkje skriv ekte namn, nummer eller noko om helsa di. Dei som prøver nettstaden, kan lese det.",
            "This is only an example and will not take place. Do not enter a real name, phone number or health "
            + "details, because anyone using the demo can read them."];
        public string DemoIsLoaded => words[
            "Demonettverket er lastet inn, og eksempelsentrene er funnet på. Vil du ha et eget nettverk, starter du serveren slik:",
            "Demonettverket er lasta inn, og eksempelsentera er funne på. Vil du ha eit eige nettverk, startar du tenaren slik:",
            "This is the demo network, and its example centres are made up. To set up your own network, start the server with:"];
    }
}
