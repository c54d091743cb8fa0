using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Requests;

/// <summary>The texts for people who ask what is stored about them.</summary>
internal static class RequestWords
{
    extension(DeskWords words)
    {
        public string InTheMenu => words["Innsyn og sletting", "Innsyn og sletting", "Access and erasure"];
        public string WhatDoYouHave => words["Hva har dere om meg?", "Kva har de om meg?", "What do you hold about me?"];
        public string RequestsLead => words[
            "Når noen spør om det, finner du personen her. Du ser påmeldinger og tilgang, og kan slette dem. "
                + $"Navn i tekster finner du ikke her. Søk også under «{words.News}» og «{words.JointTexts}», og på nettstedet.",
            "Når nokon spør om det, finn du personen her. Du ser påmeldingar og tilgang, og kan slette dei. "
                + $"Namn i tekstar finn du ikkje her. Søk òg under «{words.News}» og «{words.JointTexts}», og på nettstaden.",
            "When someone asks this, find them here. You see their sign-ups and access, and can erase them. "
                + $"You do not find names in texts here. Also search under ‘{words.News}’ and ‘{words.JointTexts}’, and on the site."];
        public string SearchHere => words[
            "Navn, e-postadresse eller telefonnummer",
            "Namn, e-postadresse eller telefonnummer",
            "Name, e-mail address or phone number"];
        public string SearchEverywhere => words[
            "Fornavn og etternavn, e-postadresse eller telefonnummer",
            "Førenamn og etternamn, e-postadresse eller telefonnummer",
            "First name and surname, e-mail address or phone number"];

        public string OnlyYours => words[
            "Dere finner bare folk som er påmeldt hos dere, og kolleger. Har personen vært med på et annet senter, må personen spørre der. "
                + "Den som drifter nettstedet, kan søke hos alle sentrene.",
            "De finn berre folk som er påmelde hos dykk, og kollegaer. Har personen vore med på eit anna senter, må personen spørje der. "
                + "Den som driftar nettstaden, kan søkje hos alle sentera.",
            "You find only people who signed up with you, and colleagues. If they took part at another centre, they "
            + "need to ask there. The site’s operator can search all centres."];

        public string AllCentres => words[
            "Her søker du hos alle sentrene. Flere kan hete det samme: Sammenlign e-postadressen eller telefonnummeret før du viser eller sletter noe.",
            "Her søkjer du hos alle sentera. Fleire kan heite det same: Samanlikn e-postadressa eller telefonnummeret før du viser eller slettar noko.",
            "Here you search all centres. Several people can have the same name: compare the e-mail address or phone "
            + "number before you show or erase anything."];
        public string Nobody => words["Vi fant ingen.", "Vi fann ingen.", "We found nobody."];
        public string PerhapsGone => words[
            "Prøv en del av navnet, eller en annen skrivemåte. Navn slettes av seg selv en tid etter aktiviteten, så kanskje er alt allerede borte.",
            "Prøv ein del av namnet, eller ein annan skrivemåte. Namn blir sletta av seg sjølv ei tid etter aktiviteten, så kanskje er alt allereie borte.",
            "Try part of the name, or another spelling. Names are erased automatically some time after the activity, so it may all be gone already."];
        public string MorePeople => words[
            "Det er flere. Skriv mer av navnet.",
            "Det er fleire. Skriv meir av namnet.",
            "There are more. Enter more of the name."];
        public string Colleague => words[
            "Har eller har hatt tilgang", "Har eller har hatt tilgang", "Has or has had access"];
        public string ShowEverything => words["Vis alt", "Vis alt", "Show everything"];
        public string EverythingIsHere => words[
            "Dette er alt du kan se om personen, bortsett fra tekster som nevner personen. "
                + "Skriv ut siden, eller lagre den som PDF, og gi den til den som spør. Vær sikker på at det er rett person.",
            "Dette er alt du kan sjå om personen, bortsett frå tekstar som nemner personen. "
                + "Skriv ut sida, eller lagre ho som PDF, og gi ho til den som spør. Ver sikker på at det er rett person.",
            "This is all that you can see about this person, apart from texts that mention them. "
                + "Print the page or save it as a PDF, and give it to them. Make sure that it is the right person."];
        public string Note => words["Merknad", "Merknad", "Note"];
        public string OwnNumber => words[
            "Nummer i senterets egen liste",
            "Nummer i den eigne lista til senteret",
            "Number in the centre’s own list"];
        public string HowMany => words["Antall som kommer sammen", "Kor mange som kjem saman", "Number coming together"];
        public string WhatBecameOfIt => words["Påmelding", "Påmelding", "Sign-up"];
        public string ErasedAt => words["Slettes av seg selv", "Blir sletta av seg sjølv", "Erased automatically"];
        public string Access => words["Tilgang", "Tilgang", "Access"];
        public string SignInWith => words["Innlogging gjennom", "Innlogging gjennom", "Signs in through"];
        public string Notifications => words["E-post for varsler", "E-post for varsel", "E-mail for notifications"];
        public string KeysAndSessions => words["Innlogginger og nøkler", "Innloggingar og nøklar", "Sign-ins and keys"];
        public string HasEnded => words["avsluttet", "avslutta", "ended"];
        public string AboutTheLog => words[
            "Loggen viser hva personen har gjort her, med et nummer i stedet for navnet. Når personen er slettet, vet ingen hvem nummeret var.",
            "Loggen viser kva personen har gjort her, med eit nummer i staden for namnet. Når personen er sletta, veit ingen kven nummeret var.",
            "The log shows what the person has done here, with a number instead of their name. Once they are erased, nobody knows whose number it was."];
        public string EraseAll => words["Slett alt", "Slett alt", "Erase everything"];
        public string ErasingPersonMeans => words[
            "Navn, kontaktopplysninger og merknader blir borte for godt. Personen mister plassen på det som ikke har vært ennå. "
                + "Antall deltakere blir stående, uten navn. Tekster som nevner personen, må dere rette selv.",
            "Namn, kontaktopplysningar og merknader blir borte for godt. Personen mistar plassen på det som ikkje har vore enno. "
                + "Talet på deltakarar blir ståande, utan namn. Tekstar som nemner personen, må de rette sjølve.",
            "The name, contact details and notes are erased for good. The person loses their seat at anything still to "
            + "come. Numbers of participants stay, without names. You need to correct texts that mention the person yourselves."];
        public string ErasingEndsAccess => words[
            "Personen kan ikke logge inn lenger.",
            "Personen kan ikkje logge inn lenger.",
            "The person can no longer sign in."];
        public string EraseForGood => words["Slett alt for godt", "Slett alt for godt", "Erase everything for good"];
        public string SomethingIsLeft => words[
            "Noe er ikke slettet, fordi senteret ikke kan gjøre det alene. Be den som drifter nettstedet om å slette resten.",
            "Noko er ikkje sletta, fordi senteret ikkje kan gjere det åleine. Be den som driftar nettstaden om å slette resten.",
            "Some of it is not erased, because the centre cannot do that alone. Ask the site’s operator to erase the rest."];
        public string NewSearch => words["Nytt søk", "Nytt søk", "New search"];

        public string SignUpCount(int count) => string.Create(
            CultureInfo.InvariantCulture,
            $"{count} {(count == 1 ? words["påmelding", "påmelding", "sign-up"] : words["påmeldinger", "påmeldingar", "sign-ups"])}");

        public string RegistrationStateLabel(RegistrationState state) => state switch
        {
            RegistrationState.Registered => words["Har plass", "Har plass", "Has a seat"],
            RegistrationState.Waitlisted => words["Står på venteliste", "Står på venteliste", "On the waiting list"],
            RegistrationState.Offered => words[
                "Har fått tilbud om plass", "Har fått tilbod om plass", "Has been offered a seat"],
            RegistrationState.Attended => words["Var med", "Var med", "Attended"],
            _ => words["Meldt av", "Meld av", "Cancelled"],
        };
    }
}
