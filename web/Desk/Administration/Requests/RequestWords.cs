using System.Globalization;
using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Requests;

/// <summary>The texts for people who ask what is stored about them.</summary>
internal static class RequestWords
{
    extension(DeskWords words)
    {
        public string InTheMenu => words["Innsyn og sletting", "Innsyn og sletting", "Access and erasure"];
        public string WhatDoYouHave => words["Hva har dere om meg?", "Kva har de om meg?", "Personal data requests"];
        public string RequestsLead => words[
            "Ett søk finner påmeldinger, kolleger og tekster som nevner personen.",
            "Eitt søk finn påmeldingar, kollegaer og tekstar som nemner personen.",
            "Search for a person to find their sign-ups, their account and any content that mentions them."];
        public string RequestsLeadForOperator => words[
            "Her finner du påmeldinger og tilgang hos alle sentrene.",
            "Her finn du påmeldingar og tilgang hos alle sentera.",
            "Find someone’s sign-ups and accounts across all centres."];
        public string SearchHere => words[
            "Navn, e-postadresse eller telefonnummer",
            "Namn, e-postadresse eller telefonnummer",
            "Name, e-mail address or phone number"];
        public string SearchEverywhere => words[
            "Fornavn og etternavn, e-postadresse eller telefonnummer",
            "Førenamn og etternamn, e-postadresse eller telefonnummer",
            "Full name, e-mail address or phone number"];

        public string TryEachName => words[
            "Prøv også fornavnet og etternavnet hver for seg.",
            "Prøv òg førenamnet og etternamnet kvar for seg.",
            "Also try the first name and surname separately."];
        public string CompareContactDetails => words[
            "Flere kan hete det samme. Sammenlign e-postadressen eller telefonnummeret før du viser eller sletter noe.",
            "Fleire kan heite det same. Samanlikn e-postadressa eller telefonnummeret før du viser eller slettar noko.",
            "More than one person may have the same name. Check the e-mail address or phone number before you show or erase anything."];

        public string NotSearched => words[
            "Dette finner du ikke her",
            "Dette finn du ikkje her",
            "What the search cannot find"];
        public string[] LimitsOfSearch =>
        [
            words[
                "Folk på bilder, i filmer og i skannede dokumenter. Se gjennom dem selv.",
                "Folk på bilete, i filmar og i skanna dokument. Sjå gjennom dei sjølv.",
                "People in photos, videos and scanned documents. You will need to check these yourself."],
            words[
                "Andre organisasjoners påmeldinger, og tekster som dere ikke er med på. Da må personen spørre der. Søket på nettstedet finner sakene deres, men ikke rapportene.",
                "Påmeldingar hos andre organisasjonar, og tekstar som de ikkje er med på. Då må personen spørje der. Søket på nettstaden finn sakene deira, men ikkje rapportane.",
                "Other organisations’ sign-ups, and content you have no part in. The person will need to ask them directly. The public site’s search finds their updates, but not their reports."],
            words[
                "Det dere ikke får lese, som tekst som kolleger ikke har lagret.",
                "Det de ikkje får lese, som tekst som kollegaer ikkje har lagra.",
                "Anything you do not have access to, such as colleagues’ unsaved text."],
        ];
        public string NoTextsForOperator => words[
            "Navn i tekster. Dem finner du med det samme søket hos hvert senter.",
            "Namn i tekstar. Dei finn du med det same søket hos kvart senter.",
            "Names mentioned in free text. To find these, run this search on each centre’s desk."];

        public string SignUpsAndColleagues => words[
            "Påmeldinger og kolleger",
            "Påmeldingar og kollegaer",
            "Sign-ups and colleagues"];
        public string Nobody => words["Vi fant ingen.", "Vi fann ingen.", "No one found."];
        public string PerhapsGone => words[
            "Påmeldinger slettes av seg selv en tid etter aktiviteten, så kanskje er de allerede borte.",
            "Påmeldingar blir sletta av seg sjølv ei tid etter aktiviteten, så kanskje er dei allereie borte.",
            "Sign-ups are erased automatically some time after each activity, so they may no longer be on record."];
        public string MorePeople => words[
            "Det er flere. Skriv mer av navnet.",
            "Det er fleire. Skriv meir av namnet.",
            "There are more matches. Try a more specific search."];
        public string HiddenAnswersHeading => words[
            "Skjulte svar i evalueringer",
            "Skjulte svar i evalueringar",
            "Hidden evaluation answers"];
        public string AboutHiddenAnswers => words[
            "Søket viser aldri svar som dere ikke får lese. Du kan fjerne et navn fra dem, men får ikke vite om det sto der.",
            "Søket viser aldri svar som de ikkje får lese. Du kan fjerne eit namn frå dei, men får ikkje vite om det stod der.",
            "The search never shows answers that you may not read. You can remove a name from them, but you will not be told whether it was there."];
        public string NameToRemove => words["Fornavn og etternavn", "Førenamn og etternamn", "Full name"];
        public string RemoveFromHiddenAnswers => words[
            "Fjern navnet fra skjulte svar",
            "Fjern namnet frå skjulte svar",
            "Remove name from hidden answers"];
        public string Colleague => words[
            "Har eller har hatt tilgang", "Har eller har hatt tilgang", "Current or former colleague"];
        public string ShowEverything => words["Vis alt", "Vis alt", "View details"];
        public string EverythingIsHere => words[
            "Dette er alt i dette treffet. Personen kan også stå i andre treff, og i tekster. "
                + "Skriv ut siden, eller lagre den som PDF, og gi den til den som spør. Vær sikker på at det er rett person.",
            "Dette er alt i dette treffet. Personen kan òg stå i andre treff, og i tekstar. "
                + "Skriv ut sida, eller lagre ho som PDF, og gi ho til den som spør. Ver sikker på at det er rett person.",
            "This is everything in this result. The person may also appear in other results, and in your content. Confirm their identity, then print this page or save it as a PDF for them."];
        public string Note => words["Merknad", "Merknad", "Note"];
        public string OwnNumber => words[
            "Nummer i senterets egen liste",
            "Nummer i den eigne lista til senteret",
            "Centre’s reference number"];
        public string HowMany => words["Antall som kommer sammen", "Kor mange som kjem saman", "Group size"];
        public string WhatBecameOfIt => words["Påmelding", "Påmelding", "Sign-up"];
        public string ErasedAt => words["Slettes av seg selv", "Blir sletta av seg sjølv", "Automatic erasure"];
        public string Access => words["Tilgang", "Tilgang", "Access"];
        public string SignInWith => words["Innlogging gjennom", "Innlogging gjennom", "Signs in with"];
        public string Notifications => words["E-post for varsler", "E-post for varsel", "Notification address"];
        public string KeysAndSessions => words["Innlogginger og nøkler", "Innloggingar og nøklar", "Sign-ins and keys"];
        public string HasEnded => words["avsluttet", "avslutta", "ended"];
        public string AboutTheLog => words[
            "Loggen viser hva personen har gjort her, med et nummer i stedet for navnet. Når personen er slettet, vet ingen hvem nummeret var.",
            "Loggen viser kva personen har gjort her, med eit nummer i staden for namnet. Når personen er sletta, veit ingen kven nummeret var.",
            "The audit log records their actions under an ID, not their name. After erasure, the ID cannot be traced to them."];
        public string EraseAll => words["Slett alt", "Slett alt", "Erase everything"];
        public string ErasingPersonMeans => words[
            "Navn, kontaktopplysninger og merknader blir borte for godt. Personen mister plassen på det som ikke har vært ennå. "
                + "Antall deltakere blir stående, uten navn. Hele navnet blir også fjernet fra skjulte svar i evalueringer. Andre tekster som nevner personen, må dere rette selv.",
            "Namn, kontaktopplysningar og merknader blir borte for godt. Personen mistar plassen på det som ikkje har vore enno. "
                + "Talet på deltakarar blir ståande, utan namn. Heile namnet blir òg fjerna frå skjulte svar i evalueringar. Andre tekstar som nemner personen, må de rette sjølve.",
            "This permanently erases their name, contact details and notes, and cancels their upcoming sign-ups. Attendance figures are kept, without names. Their full name is also removed from hidden evaluation answers. Any other content that mentions them must be edited separately."];
        public string ErasingEndsAccess => words[
            "Personen kan ikke logge inn lenger.",
            "Personen kan ikkje logge inn lenger.",
            "They will no longer be able to sign in."];
        public string EraseForGood => words["Slett alt for godt", "Slett alt for godt", "Erase permanently"];
        public string SomethingIsLeft => words[
            "Noe er ikke slettet, fordi senteret ikke kan gjøre det alene. Be den som drifter nettstedet om å slette resten.",
            "Noko er ikkje sletta, fordi senteret ikkje kan gjere det åleine. Be den som driftar nettstaden om å slette resten.",
            "Your centre cannot erase all of this data. Ask the operator to erase the rest."];
        public string NewSearch => words["Nytt søk", "Nytt søk", "New search"];

        public string SignUpCountLabel(int count) => string.Create(
            CultureInfo.InvariantCulture,
            $"{count} {(count == 1 ? words["påmelding", "påmelding", "sign-up"] : words["påmeldinger", "påmeldingar", "sign-ups"])}");

        public string RegistrationStateLabel(RegistrationState state) => state switch
        {
            RegistrationState.Registered => words["Har plass", "Har plass", "Has a place"],
            RegistrationState.Waitlisted => words["Står på venteliste", "Står på venteliste", "On the waiting list"],
            RegistrationState.Offered => words[
                "Har fått tilbud om plass", "Har fått tilbod om plass", "Offered a place"],
            RegistrationState.Attended => words["Var med", "Var med", "Attended"],
            _ => words["Meldt av", "Meld av", "Cancelled"],
        };
    }
}
