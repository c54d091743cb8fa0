using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Demo;

/// <summary>The texts for people who try the demo.</summary>
internal static class DemoWords
{
    extension(DeskWords words)
    {
        public string TryTheDesk => words[
            "Prøv å være flere sentre", "Prøv å vere fleire senter", "Try being several centres"];
        public string DemoLead => words[
            "Her skriver, signerer og arrangerer sentrene sammen. Du blir leder for disse eksemplene. De finnes ikke, så du kan prøve alt.",
            "Her skriv, signerer og arrangerer sentera saman. Du blir leiar for desse eksempla. Dei finst ikkje, så du kan prøve alt.",
            "Here centres write, sign and organise together. You will lead these examples. They do not exist, so you can try anything."];
        public string DemoLinkEnded => words[
            "Lenken er brukt, for gammel eller ikke hel. Start serveren på nytt, så får du en ny. Det du har gjort, blir stående.",
            "Lenka er brukt, for gammal eller ikkje heil. Start tenaren på nytt, så får du ei ny. Det du har gjort, blir ståande.",
            "The link is used, too old or incomplete. Restart the server to get a new one. What you have done stays."];
        public string TryTogether => words["Noe å prøve", "Noko å prøve", "Things to try"];
        public string TryUpdate => words["Skriv en felles sak.", "Skriv ei felles sak.", "Write a joint update."];
        public string TryUpdateSteps => words[
            "Spør et annet eksempelsenter, bytt dit og si ja.",
            "Spør eit anna eksempelsenter, byt dit og sei ja.",
            "Ask another example centre, switch to it and say yes."];
        public string TryResponse => words["Signer et høringssvar.", "Signer eit høyringssvar.", "Sign a joint response."];
        public string TryResponseSteps => words[
            $"Bytt senter og signer der også. Lag det ferdige svaret under {words.JointTexts} hos Mjøsa.",
            $"Byt senter og signer der òg. Lag det ferdige svaret under {words.JointTexts} hos Mjøsa.",
            "Switch centre and sign there too. Then open the response at Mjøsa, and finish it."];
        public string TryActivity => words["Arranger noe sammen.", "Arranger noko saman.", "Organise something together."];
        public string TryActivitySteps => words[
            "Inviter et senter, bytt dit og bli med.",
            "Inviter eit senter, byt dit og bli med.",
            "Invite a centre, switch to it and join in."];
        public string TryNetwork => words["Driv et nettverk.", "Driv eit nettverk.", "Run a network."];
        public string TryNetworkSteps => words[
            "Mjøsa koordinerer, og kommunen legger ut selv.",
            "Mjøsa koordinerer, og kommunen legg ut sjølv.",
            "Mjøsa coordinates, and the municipality posts by itself."];
        public string NoRealDetails => words[
            "Dette er et eksempel, og skjer ikke på ordentlig. Ikke skriv ekte navn, nummer eller noe om helsa di. De som prøver nettstedet, kan lese det.",
            "Dette er eit eksempel, og skjer ikkje på ordentleg. Ikkje skriv ekte namn, nummer eller noko om helsa di. Dei som prøver nettstaden, kan lese det.",
            "This is an example, and is not really happening. Do not enter a real name, number or anything about your "
            + "health. People who try the site can read it."];
        public string DemoIsLoaded => words[
            "Demonettverket er lastet inn, og eksempelsentrene er funnet på. Vil du ha et eget nettverk, starter du serveren slik:",
            "Demonettverket er lasta inn, og eksempelsentera er funne på. Vil du ha eit eige nettverk, startar du tenaren slik:",
            "The demo network is loaded, and the example centres are made up. For a network of your own, start the server like this:"];
    }
}
