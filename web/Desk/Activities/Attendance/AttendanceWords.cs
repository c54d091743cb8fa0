using NetworkBackend.Activities;
using NetworkBackend.Attention;
using NetworkBackend.Web.Desk.SignUps;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>The texts of the list of participants.</summary>
internal static class AttendanceWords
{
    extension(DeskWords words)
    {
        public string AllCertificates => words[
            "Skriv ut kursbevis til alle", "Skriv ut kursbevis til alle", "Print certificates for everyone"];
        public string SizeOfGroup => words[
            "Hvor mange kommer sammen?", "Kor mange kjem saman?", "How many are coming together?"];
        public string SaidYes => words["Har takket ja", "Har takka ja", "Has accepted"];
        public string HaveSeats => words["Har plass", "Har plass", "With a seat"];
        public string Waits => words["På venteliste", "På venteliste", "On the waiting list"];
        public string IsHere => words["Har møtt", "Har møtt", "Arrived"];
        public string TickOff => words["Kryss av", "Kryss av", "Tick off"];
        public string Days => words["Dager", "Dagar", "Days"];
        public string AttendedDays(int there, int all) => words[
            $"Har vært med {there} av {all} dager.",
            $"Har vore med {there} av {all} dagar.",
            $"Has attended {there} of {all} days."];
        public string TakeOffList => words["Meld av", "Meld av", "Cancel sign-up"];
        public string TakingOffMeans => words[
            "Plassen går til den neste på ventelista.",
            "Plassen går til den neste på ventelista.",
            "The seat goes to the next person on the waiting list."];
        public string IsOffered => words[
            "Tilbudt plass. Ring, eller vent på svar til",
            "Tilboden plass. Ring, eller vent på svar til",
            "Offered a seat. Ring them, or wait for an answer until"];
        public string AddSomebody => words[
            "Kom noen uten å være påmeldt?", "Kom nokon utan å vere påmeld?", "Did anyone come without signing up?"];
        public string MessageToAll => words[
            "Beskjed til alle som har plass", "Beskjed til alle som har plass", "Message to everyone with a seat"];
        public string MessageMeans => words["De får den på e-post.", "Dei får ho på e-post.", "They get it by e-mail."];
        public string NoMailServer => words[
            "Dette nettstedet sender ikke e-post.",
            "Denne nettstaden sender ikkje e-post.",
            "This site does not send e-mail."];
        public string WriteYourselves => words[
            "Dette nettstedet sender ikke e-post, så skriv fra din egen. Alle står i blindkopi. Da ser ingen hvem de andre er.",
            "Denne nettstaden sender ikkje e-post, så skriv frå din eigen. Alle står i blindkopi. Då ser ingen kven dei andre er.",
            "This site does not send e-mail, so write from your own. Everyone is in Bcc, so nobody sees who the others are."];
        public string OpenOwnMail => words["Skriv e-post til alle", "Skriv e-post til alle", "Write an e-mail to everyone"];
        public string BlindCopy => words[
            "Eller lim inn adressene i feltet «Blindkopi», aldri i «Til»",
            "Eller lim inn adressene i feltet «Blindkopi», aldri i «Til»",
            "Or paste the addresses into ‘Bcc’, never into ‘To’"];
        public string HasNotConfirmed => words[
            "Har ikke svart på endringen. Svar innen",
            "Har ikkje svara på endringa. Svar innan",
            "Has not replied to the change. Reply due by"];
        public string SaysYes => words["Svar ja for personen", "Svar ja for personen", "Accept for this person"];
        public string ShowPrivateLink => words[
            "Vis personens egen lenke", "Vis personen si eiga lenke", "Show this person’s link"];
        public string GivePrivateLink => words[
            "Med lenken kan personen svare, melde seg av og hente bevis med navn. Den viser ikke resten av det som står her. Send den bare til personen selv.",
            "Med lenka kan personen svare, melde seg av og hente bevis med namn. Ho viser ikkje resten av det som står her. Send ho berre til personen sjølv.",
            "With the link they can reply, cancel and get a certificate with their name. It does not show the rest of what is written here. Send it only to them."];
        public string OthersHaveTheirLink => words[
            "Har andre fått lenken?", "Har andre fått lenka?", "Do others have the link?"];
        public string ReplacingMeans => words[
            "Lag en ny. Da virker ingen av de gamle lenkene. Personen får den nye på e-post, eller av dere.",
            "Lag ei ny. Då verkar ingen av dei gamle lenkene. Personen får den nye på e-post, eller av dykk.",
            "Make a new one, and none of the old links will work. The person gets the new one by e-mail, or from you."];
        public string TheyReadIt => words[
            "Den som får e-post til denne adressen, kan lese det som står her. Retter du e-post eller telefon, får personen ny lenke.",
            "Den som får e-post til denne adressa, kan lese det som står her. Rettar du e-post eller telefon, får personen ny lenke.",
            "Anyone who gets e-mail at this address can read what is written here. If you correct the e-mail or phone, the person gets a new link."];
        public string SignUpIsLeftOver => words[
            "Har en påmelding til, som ikke holder av noen plass. Spør om personen kommer likevel:",
            "Har ei påmelding til, som ikkje held av nokon plass. Spør om personen kjem likevel:",
            "Has another sign-up, which holds no seat. Ask whether they are coming after all:"];
        public string AboutTheAppointment => words[
            "Beskjed om avtalen", "Beskjed om avtala", "A message about your appointment"];
        public string TheirCertificate => words["Last ned beviset", "Last ned beviset", "Download the certificate"];
        public string HaveNotConfirmed(int people) => people == 1
            ? words[
                "1 har ikke svart på endringen ennå.",
                "1 har ikkje svara på endringa enno.",
                "1 has not replied to the change yet."]
            : $"{people} {words["har ikke svart på endringen ennå.", "har ikkje svara på endringa enno.", "have not replied to the change yet."]}";
        public string Message => words["Hva vil dere si?", "Kva vil de seie?", "What would you like to say?"];
        public string SendToAll => words["Send til alle", "Send til alle", "Send to everyone"];
        public string AddingMeans => words[
            "Den du legger til, har møtt.", "Den du legg til, har møtt.", "The person you add is marked as arrived."];
        public string SignSomebodyUp => words["Meld på noen", "Meld på nokon", "Sign someone up"];
        public string FindByName => words["Finn på navn", "Finn på namn", "Find by name"];
        public string PrintTheList => words[
            "Skriv ut denne siden, så får du en liste til å krysse av på.",
            "Skriv ut denne sida, så får du ei liste til å krysse av på.",
            "Print this page to get a list to tick off."];
        public string OpenInExcel => words[
            "Last ned lista til Excel", "Last ned lista til Excel", "Download the list for Excel"];
        public string ChangeTheSeats => words[
            "Slipp dem til dem som venter", "Slepp dei til dei som ventar", "Release them to those who are waiting"];
        public string SeatsAreHeld(int number) => number == 1 ? words[
            "1 ledig plass er holdt av til folk fra",
            "1 ledig plass er halden av til folk frå",
            "1 free seat is kept for people from"]
            : $"{number} {words["ledige plasser er holdt av til folk fra", "ledige plassar er haldne av til folk frå", "free seats are kept for people from"]}";

        /// <summary>What organisers read about somebody who signed up again.</summary>
        public string SignedUpAgain(RepeatedSignUp again, int party) => again switch
        {
            { IsCancelled: true } => words[
                "Meldte seg på en gang til, og av igjen. Spør om plassen skal bli ledig.",
                "Melde seg på ein gong til, og av igjen. Spør om plassen skal bli ledig.",
                "Signed up a second time, and cancelled that. Ask whether the seat should be freed."],
            _ when again.Party != party => words["Meldte seg på en gang til, da for", "Melde seg på ein gong til, då for", "Signed up a second time, then for"]
                + $" {words.PeopleCount(again.Party)}.",
            _ => words[
                "Meldte seg på en gang til, og har én plass.",
                "Melde seg på ein gong til, og har éin plass.",
                "Signed up a second time, and has one seat."],
        };

        public string IsNotHere => words["Angre", "Angre", "Undo"];
        public string HaveSignedOff => words["Kommer ikke likevel", "Kjem ikkje likevel", "Not coming after all"];
        public string CorrectPerson => words["Rett", "Rett", "Correct"];
        public string ErasePerson => words["Slett", "Slett", "Erase"];
        public string ErasingParticipantMeans => words[
            "Alt dere har om personen her, blir borte for godt. Er det dager igjen, går plassen til den neste på ventelista.",
            "Alt de har om personen her, blir borte for godt. Er det dagar att, går plassen til den neste på ventelista.",
            "Everything you have about this person here is erased for good. If days remain, the seat goes to the next on the waiting list."];
        public string FromBefore => words[
            "Meldte seg på før dere ble med og arrangerte. Dere ser navnet den dagen aktiviteten er.",
            "Melde seg på før de vart med og arrangerte. De ser namnet den dagen aktiviteten er.",
            "Signed up before you became an organiser. You see the name on the day of the activity."];

        public string MailReachedNot => words[
            "Disse har ikke fått e-post:", "Desse har ikkje fått e-post:", "These people have not had the e-mail:"];

        /// <summary>What the organisers do about an e-mail that a participant may not have.</summary>
        public string MailNotArrived(string address, MailTrouble trouble, bool hasPhone) => (trouble, hasPhone) switch
        {
            (MailTrouble.Delayed, true) => words[
                $"E-posten til {address} har ikke kommet fram ennå. Vi prøver igjen. Ring hvis det haster.",
                $"E-posten til {address} har ikkje kome fram enno. Vi prøver igjen. Ring om det hastar.",
                $"The e-mail to {address} has not arrived yet. We will try again. Ring if it is urgent."],
            (MailTrouble.Delayed, false) => words[
                $"E-posten til {address} har ikke kommet fram ennå. Vi prøver igjen.",
                $"E-posten til {address} har ikkje kome fram enno. Vi prøver igjen.",
                $"The e-mail to {address} has not arrived yet. We will try again."],
            (_, true) => words[
                $"E-posten til {address} kom ikke fram. Ring. Er adressen feil, så rett den her. Da sender vi e-posten på nytt.",
                $"E-posten til {address} kom ikkje fram. Ring. Er adressa feil, så rett ho her. Då sender vi e-posten på nytt.",
                $"The e-mail to {address} did not arrive. Ring them. If the address is wrong, correct it here and we will send it again."],
            _ => words[
                $"E-posten til {address} kom ikke fram, og dere har ikke noe telefonnummer. Er adressen feil, så rett den her. Da sender vi e-posten på nytt.",
                $"E-posten til {address} kom ikkje fram, og de har ikkje noko telefonnummer. Er adressa feil, så rett ho her. Då sender vi e-posten på nytt.",
                $"The e-mail to {address} did not arrive, and you have no phone number. If the address is wrong, correct it here and we will send it again."],
        };

        public string OwnerSeesDetailsNotice(string owner) => words[
            $"{owner} ser også navnet og kontaktopplysningene. Si det til den du melder på.",
            $"{owner} ser òg namnet og kontaktopplysningane. Sei det til den du melder på.",
            $"{owner} also sees the name and the contact details. Tell the person you sign up."];
    }
}
