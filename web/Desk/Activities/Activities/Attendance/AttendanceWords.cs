using NetworkBackend.Activities;
using NetworkBackend.Notifications;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.SignUps;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>The texts of the list of participants.</summary>
internal static class AttendanceWords
{
    extension(DeskWords words)
    {
        public string AllCertificates => words[
            "Skriv ut kursbevis til alle", "Skriv ut kursbevis til alle", "Print all certificates"];
        public string SizeOfGroup => words[
            "Hvor mange kommer sammen?", "Kor mange kjem saman?", "Number of people"];
        public string HaveSeats => words["Har plass", "Har plass", "Confirmed"];
        public string Waits => words["På venteliste", "På venteliste", "Waiting list"];
        public string IsHere => words["Har møtt", "Har møtt", "Arrived"];
        public string TickOff => words["Kryss av", "Kryss av", "Check in"];
        public string Days => words["Dager", "Dagar", "Days"];
        public string AttendedDaysText(int there, int all) => words[
            $"Har vært med {there} av {all} dager.",
            $"Har vore med {there} av {all} dagar.",
            $"Attended {there} of {all} days."];
        public string TickIsNotSaved => words[
            "Ikke lagret ennå. Bli på siden.", "Ikkje lagra enno. Bli på sida.", "Not saved yet. Stay on this page."];
        public string TakeOffList => words["Meld av", "Meld av", "Cancel sign-up"];
        public string TakingOffMeans => words[
            "Plassen går til den neste på ventelista som det er plass til.",
            "Plassen går til den neste på ventelista som det er plass til.",
            "Their place goes to the next person or group on the waiting list that fits."];
        public string AddSomebody => words[
            "Kom noen uten å være påmeldt?", "Kom nokon utan å vere påmeld?", "Did anyone come without signing up?"];
        public string MessageToAll => words[
            "Beskjed til alle som har plass", "Beskjed til alle som har plass", "Message all participants"];
        public string MessageMeans => words[
            "De får den på e-post.",
            "Dei får han på e-post.",
            "Your message will be e-mailed to everyone with a place."];
        public string WhoMayReadMessage => words[
            "Hvem kan lese beskjeden?", "Kven kan lese beskjeden?", "Who can read this message?"];
        public string OnlyCurrentParticipants => words[
            "Bare de som er påmeldt eller står på venteliste nå",
            "Berre dei som er påmelde eller står på venteliste no",
            "Only people who are signed up or on the waiting list now"];
        public string LaterParticipantsToo => words[
            "Også alle som melder seg på senere",
            "Også alle som melder seg på seinare",
            "Also anyone who signs up later"];
        public string MessageIsOnOwnPages => words[
            "De ser beskjeden på sin egen side når de har plass eller tilbud om plass.",
            "Dei ser beskjeden på si eiga side når dei har plass eller tilbod om plass.",
            "They will see it on their own page once they have a place or are offered one."];
        public string ChooseWhoMayReadMessage => words[
            "Beskjeden er ikke sendt. Velg hvem som kan lese den.",
            "Beskjeden er ikkje send. Vel kven som kan lese han.",
            "Your message has not been sent. Choose who can read it."];
        public string IsForLaterParticipants => words[
            "De som melder seg på senere, kan også lese den.",
            "Dei som melder seg på seinare, kan òg lese han.",
            "People who sign up later can read it too."];
        public string NoMailServer => words[
            "Dette nettstedet sender ikke e-post.",
            "Denne nettstaden sender ikkje e-post.",
            "This site does not send e-mail."];
        public string WriteYourselves => words[
            "Dette nettstedet sender ikke e-post, så skriv fra din egen. Alle står i blindkopi. Da ser ingen hvem de andre er.",
            "Denne nettstaden sender ikkje e-post, så skriv frå din eigen. Alle står i blindkopi. Då ser ingen kven dei andre er.",
            "This site does not send e-mail, so you will need to use your own e-mail app. The addresses go in Bcc, so no one can see who else is coming."];
        public string OpenOwnMail => words["Skriv e-post til alle", "Skriv e-post til alle", "E-mail everyone"];
        public string BlindCopy => words[
            "Eller lim inn adressene i feltet «Blindkopi», aldri i «Til»",
            "Eller lim inn adressene i feltet «Blindkopi», aldri i «Til»",
            "Or paste the addresses into the ‘Bcc’ field (never ‘To’)"];
        public string HasNotConfirmed => words[
            "Har ikke svart på endringen. Svar innen",
            "Har ikkje svara på endringa. Svar innan",
            "Has not responded to the change. Reply due by"];
        public string SaysYes => words["Svar ja for personen", "Svar ja for personen", "Accept on their behalf"];
        public string ShowPrivateLink => words[
            "Vis personens egen lenke", "Vis personen si eiga lenke", "Show their private link"];
        public string GivePrivateLink => words[
            "Med lenken kan personen svare, melde seg av og hente bevis med navn. Den viser ikke resten av det som står her. Send den bare til personen selv.",
            "Med lenka kan personen svare, melde seg av og hente bevis med namn. Ho viser ikkje resten av det som står her. Send ho berre til personen sjølv.",
            "This link lets them reply, cancel and download their certificate. It does not show their other details. Do not send it to anyone else."];
        public string OthersHaveTheirLink => words[
            "Har andre fått lenken?", "Har andre fått lenka?", "Does someone else have their link?"];
        public string ReplacingMeans => words[
            "Lag en ny. Da virker ingen av de gamle lenkene. Personen får den nye på e-post, eller av dere.",
            "Lag ei ny. Då verkar ingen av dei gamle lenkene. Personen får den nye på e-post, eller av dykk.",
            "A new link replaces all their old ones. We will e-mail it to them, or you can pass it on."];
        public string TheyReadIt => words[
            "Den som får e-post til denne adressen, kan lese det som står her. Retter du e-post eller telefon, får personen ny lenke.",
            "Den som får e-post til denne adressa, kan lese det som står her. Rettar du e-post eller telefon, får personen ny lenke.",
            "Anyone with access to this e-mail address can see these details. If you change the e-mail address or phone number, they will get a new link."];
        public string SignUpIsLeftOver => words[
            "Har en påmelding til, som ikke holder av noen plass. Spør om personen kommer likevel:",
            "Har ei påmelding til, som ikkje held av nokon plass. Spør om personen kjem likevel:",
            "They also have another sign-up, which does not have a confirmed place. Ask whether they are still coming:"];
        public string AboutTheAppointment => words[
            "Beskjed om avtalen", "Beskjed om avtala", "A message about your appointment"];
        public string TheirCertificate => words["Last ned beviset", "Last ned beviset", "Download certificate"];
        public string UnansweredChangeText(int people) => people == 1
            ? words[
                "1 har ikke svart på endringen ennå.",
                "1 har ikkje svara på endringa enno.",
                "1 person has not responded to the change yet."]
            : $"{people} {words["har ikke svart på endringen ennå.", "har ikkje svara på endringa enno.", "people have not responded to the change yet."]}";
        public string Message => words["Hva vil dere si?", "Kva vil de seie?", "Your message"];
        public string SendToAll => words["Send til alle", "Send til alle", "Send message"];
        public string ListThoseWithoutEmail => words[
            "Sett dem uten e-post på ringelista",
            "Set dei utan e-post på ringjelista",
            "Add people with no e-mail to the call list"];
        public string ListEverybody => words[
            "Sett alle på ringelista",
            "Set alle på ringjelista",
            "Add everyone to the call list"];
        public string MessageIsFinal => words[
            "En sendt beskjed kan ikke angres.",
            "Ein send beskjed kan ikkje angrast.",
            "You cannot take a message back once it is sent."];
        public string MessageSentAt(string time) => words[
            $"Beskjed til alle, {time}:",
            $"Beskjed til alle, {time}:",
            $"Message to all participants, {time}:"];
        public string MessageIsErased => words[
            "Teksten er slettet. Spør den som sendte den.",
            "Teksten er sletta. Spør den som sende han.",
            "Its text has been erased. Ask the person who sent it."];
        public string MessageSinceTheCall(string name) => words[
            $"Det har kommet en ny beskjed siden du åpnet lista. Gi den også til {name}.",
            $"Det har kome ein ny beskjed sidan du opna lista. Gi han òg til {name}.",
            $"Another message has been sent since you opened the list. Pass it on to {name} too."];
        public string AddingMeans => words[
            "Den du legger til, har møtt.", "Den du legg til, har møtt.", "Anyone you add now will be checked in."];
        public string AddedPersonStaysInCourse => words[
            "Påmeldingen gjelder også de neste gangene, til du melder personen av.",
            "Påmeldinga gjeld også dei neste gongene, til du melder personen av.",
            "The sign-up also holds for the remaining sessions, until you cancel it."];
        public string SignSomebodyUp => words["Meld på noen", "Meld på nokon", "Sign someone up"];
        public string SignUpOrAddArrived => words[
            "Meld på noen, eller legg til noen som har kommet",
            "Meld på nokon, eller legg til nokon som har kome",
            "Sign someone up, or add someone who has arrived"];
        public string AddAndCheckIn => words["Legg til og kryss av", "Legg til og kryss av", "Add and check in"];
        public string CheckInOnlyArrived => words[
            "«Legg til» melder bare på. Er det fullt, havner personen på ventelista. Den som har kommet, teller med uansett.",
            "«Legg til» melder berre på. Er det fullt, hamnar personen på ventelista. Den som har kome, tel med uansett.",
            "‘Add’ only signs somebody up, on the waiting list if it is full. Somebody who has arrived counts in any case."];
        public string PrintOrDownload => words[
            "Skriv ut eller last ned",
            "Skriv ut eller last ned",
            "Print or download"];
        public string PrivateLinkLabel => words["Egen lenke", "Eiga lenke", "Private link"];
        public string WaitingFilter => words["Venter", "Ventar", "Waiting"];
        public string NoEmailFilter => words["Uten e-post", "Utan e-post", "No e-mail"];
        public string NobodyMatchesFilter => words[
            "Det gjelder ingen på lista.",
            "Det gjeld ingen på lista.",
            "No one matches this filter."];
        public string ShowWithoutEmail => words[
            "Vis dem som ikke har e-post",
            "Vis dei som ikkje har e-post",
            "Show people with no e-mail"];
        public string CallThoseWithoutEmail(int people) => words[
            $"{people} får ikke e-post, og må få beskjed på annen måte.",
            $"{people} får ikkje e-post, og må få beskjed på annan måte.",
            $"{people} cannot be reached by e-mail and must be told another way."];
        public string CallParticipant(string phone) => words[$"Ring {phone}", $"Ring {phone}", $"Call {phone}"];
        public string CorrectAddress => words["Rett adressen", "Rett adressa", "Correct the address"];
        public string OwnerHasContactDetails(string owner) => words[
            $"Be {owner} ringe. De har kontaktopplysningene.",
            $"Be {owner} ringje. Dei har kontaktopplysningane.",
            $"Ask {owner} to call. They have the contact details."];
        public string NameOf(RegistrationView person) => person.Details?.Name ?? words.Unnamed;
        public string NameWithGuests(RegistrationView person) =>
            person.Party > 1 ? $"{words.NameOf(person)} + {person.Party - 1}" : words.NameOf(person);
        public string? UnconfirmedLabel(RegistrationState state) => state switch
        {
            RegistrationState.Offered => words.OfferedAPlace,
            RegistrationState.Waitlisted => words.Waits,
            _ => null,
        };
        public string UndoAdding => words["Fjern fra lista", "Fjern frå lista", "Remove"];
        public string ListIsEmpty => words["Ingen står på lista.", "Ingen står på lista.", "No one is on the list yet."];
        public string FindByName => words["Søk etter navn", "Søk etter namn", "Search by name"];
        public string PrintTheList => words[
            "Skriv ut denne siden, så får du en liste til å krysse av på.",
            "Skriv ut denne sida, så får du ei liste til å krysse av på.",
            "Print this page to use as a paper register."];
        public string OpenInExcel => words[
            "Last ned lista til Excel", "Last ned lista til Excel", "Download for Excel"];
        public string ChangeTheSeats => words[
            "Slipp dem til dem som venter", "Slepp dei til dei som ventar", "Release them to the waiting list"];
        public string ReservedSeatsLeadIn(int number) => number == 1 ? words[
            "1 ledig plass er holdt av til folk fra",
            "1 ledig plass er halden av til folk frå",
            "1 remaining place is reserved for people from"]
            : $"{number} {words["ledige plasser er holdt av til folk fra", "ledige plassar er haldne av til folk frå", "remaining places are reserved for people from"]}";

        /// <summary>What organisers read about somebody who signed up again.</summary>
        public string RepeatedSignUpNotice(RepeatedSignUp repeat, int party) => repeat switch
        {
            { IsCancelled: true } => words[
                "Meldte seg på en gang til, og av igjen. Spør om plassen skal bli ledig.",
                "Melde seg på ein gong til, og av igjen. Spør om plassen skal bli ledig.",
                "Signed up twice, then cancelled the second sign-up. Ask whether they still want their place."],
            _ when repeat.Party != party => words["Meldte seg på en gang til, da for", "Melde seg på ein gong til, då for", "Signed up again, this time for"]
                + $" {words.PeopleCountLabel(repeat.Party)}.",
            _ => words[
                "Meldte seg på en gang til, og har én plass.",
                "Melde seg på ein gong til, og har éin plass.",
                "Signed up twice but only has one place."],
        };

        public string IsNotHere => words["Angre", "Angre", "Undo"];
        public string HaveSignedOff => words["Kommer ikke likevel", "Kjem ikkje likevel", "Cancelled"];
        public string CorrectPerson => words["Rett", "Rett", "Edit details"];
        public string ErasePerson => words["Slett", "Slett", "Erase"];
        public string ErasingParticipantMeans => words[
            "Alt dere har om personen her, blir borte for godt. Er det dager igjen, går plassen til den neste på ventelista.",
            "Alt de har om personen her, blir borte for godt. Er det dagar att, går plassen til den neste på ventelista.",
            "This permanently erases their details from this activity. If there are any sessions still to come, their place goes to the next person on the waiting list."];
        public string FromBefore => words[
            "Meldte seg på før dere ble med og arrangerte. Dere ser navnet den dagen aktiviteten er.",
            "Melde seg på før de vart med og arrangerte. De ser namnet den dagen aktiviteten er.",
            "Signed up before you became an organiser. You will see their name on the day."];

        public string MailReachedNot => words[
            "Disse har ikke fått e-post", "Desse har ikkje fått e-post", "We could not reach these people by e-mail"];

        /// <summary>What the organisers do about an e-mail that a participant may not have.</summary>
        public string UndeliveredMailAdvice(string address, MailTrouble trouble, bool hasPhone) => (trouble, hasPhone) switch
        {
            (MailTrouble.Delayed, true) => words[
                $"E-posten til {address} har ikke kommet fram ennå. Vi prøver igjen. Ring hvis det haster.",
                $"E-posten til {address} har ikkje kome fram enno. Vi prøver igjen. Ring om det hastar.",
                $"The e-mail to {address} has not been delivered yet. We will keep trying. Call them if it is urgent."],
            (MailTrouble.Delayed, false) => words[
                $"E-posten til {address} har ikke kommet fram ennå. Vi prøver igjen.",
                $"E-posten til {address} har ikkje kome fram enno. Vi prøver igjen.",
                $"The e-mail to {address} has not been delivered yet. We will keep trying."],
            (_, true) => words[
                $"E-posten til {address} kom ikke fram. Ring. Er adressen feil, så rett den her. Da sender vi e-posten på nytt.",
                $"E-posten til {address} kom ikkje fram. Ring. Er adressa feil, så rett ho her. Då sender vi e-posten på nytt.",
                $"The e-mail to {address} could not be delivered. Please call them. If the address is wrong, correct it here and we will resend it."],
            _ => words[
                $"E-posten til {address} kom ikke fram, og dere har ikke noe telefonnummer. Er adressen feil, så rett den her. Da sender vi e-posten på nytt.",
                $"E-posten til {address} kom ikkje fram, og de har ikkje noko telefonnummer. Er adressa feil, så rett ho her. Då sender vi e-posten på nytt.",
                $"The e-mail to {address} could not be delivered, and there is no phone number. If the address is wrong, correct it here and we will resend it."],
        };

        public string ChangedSinceTheCall => words[
            "Aktiviteten er endret igjen siden du åpnet lista. Se etter at personen har fått vite det som gjelder nå.",
            "Aktiviteten er endra igjen sidan du opna lista. Sjå etter at personen har fått vite det som gjeld no.",
            "The activity has changed again since you opened the list. Make sure this person has the current details."];
        public string MailFailedSinceTheCall(string name) => words[
            $"{name} har gått glipp av en e-post til, som ble sendt etter at du åpnet lista. Står det en ny beskjed under, så gi den videre.",
            $"{name} har gått glipp av ein e-post til, som vart send etter at du opna lista. Står det ein ny beskjed under, så gi han vidare.",
            $"{name} has missed another e-mail, sent after you opened the list. Pass on any new message shown below."];
        public string OwnerContactsEarlierSignUps(string owner) => words[
            $"Noen meldte seg på før dere ble med. {owner} har opplysningene deres, og må ta seg av allergier og telefoner.",
            $"Nokre melde seg på før de vart med. {owner} har opplysningane deira, og må ta seg av allergiar og telefonar.",
            $"Some people signed up before you joined. {owner} has their details, and needs to take care of any allergies and calls."];
        public string OthersSeeDetailsNotice(string others) => words[
            $"{others} ser også navnet og kontaktopplysningene. Si det til den du melder på.",
            $"{others} ser òg namnet og kontaktopplysningane. Sei det til den du melder på.",
            $"{others} will also see this person’s name and contact details, so let them know."];
    }
}
