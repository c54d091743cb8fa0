using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Restores;

/// <summary>The texts about a restore.</summary>
internal static class RestoreWords
{
    extension(DeskWords words)
    {
        public string AfterRestore => words["Etter gjenopprettingen", "Etter gjenopprettinga", "After the restore"];
        public string RestoreLead => words[
            "Nettstedet er hentet fra en sikkerhetskopi. Det dere la inn eller endret i denne tiden, er borte.",
            "Nettstaden er henta frå ein tryggingskopi. Det de la inn eller endra i denne tida, er borte.",
            "The site was restored from a backup. What you entered or changed in this period is gone."];
        public string CheckTimesAfterRestore => words[
            "Sjekk åpningstidene, og tid og sted for tilbud og aktiviteter.",
            "Sjekk opningstidene, og tid og stad for tilbod og aktivitetar.",
            "Check the opening hours, and the time and place of offerings and activities."];
        public string CheckPeopleAfterRestore => words[
            "De som meldte seg på i denne tiden, står ikke på lista. De kan komme likevel.",
            "Dei som melde seg på i denne tida, står ikkje på lista. Dei kan kome likevel.",
            "People who signed up in this period are not on the list. They may still come."];
        public string CheckTextsAfterRestore => words[
            "Legg inn nye saker, svar og kolleger en gang til. Gjør om igjen det dere rettet i tekster og bilder.",
            "Legg inn nye saker, svar og kollegaer ein gong til. Gjer om att det de retta i tekstar og bilete.",
            "Enter new updates, answers and colleagues once more. Repeat your corrections of texts and pictures."];
        public string CheckRemovalsAfterRestore => words[
            "Se etter at det dere avlyste, trakk tilbake eller fjernet, fortsatt er borte.",
            "Sjå etter at det de avlyste, trekte tilbake eller fjerna, framleis er borte.",
            "Make sure that what you cancelled, withdrew or removed is still gone."];
        public string RemindersSayRingFirst => words[
            "Til dere har sjekket, står det «Ring først» i påminnelsene til deltakerne, i høyst en uke.",
            "Til de har sjekka, står det «Ring først» i påminningane til deltakarane, i høgst ei veke.",
            "Until you have checked, reminders ask participants to call first, for at most a week."];
        public string RestoreIsChecked => words["Vi har sjekket", "Vi har sjekka", "We have checked"];
        public string EmptiedFieldsLead => words[
            "Noen fjernet ord fra disse feltene etter at kopien ble tatt. Det kan ha vært et navn, så feltene er tømt.",
            "Nokon fjerna ord frå desse felta etter at kopien vart teken. Det kan ha vore eit namn, så felta er tømde.",
            "Somebody removed words from these fields after the backup. That may have been a name, so the fields were emptied."];
        public string UpdateIsEmptied => words[
            "Teksten er slettet, så nettstedet sier at saken er fjernet. Skriv den på nytt hvis den skal vises.",
            "Teksten er sletta, så nettstaden seier at saka er fjerna. Skriv ho på nytt om ho skal visast.",
            "The text has been erased, so the site shows this update as removed. Write it again to bring it back."];
        public string FieldsAreRewritten => words["Tekstene er i orden", "Tekstane er i orden", "The texts are fine"];
        public string RemovedContactsLead => words[
            "Disse fikk ny e-postadresse, nytt nummer eller ny lenke etter at kopien ble tatt. Det gamle er fjernet. Legg inn det som mangler, og gi dem en ny lenke.",
            "Desse fekk ny e-postadresse, nytt nummer eller ny lenke etter at kopien vart teken. Det gamle er fjerna. Legg inn det som manglar, og gi dei ei ny lenke.",
            "These people got a new e-mail address, number or link after the backup. The old one was removed. Enter what is missing, and give them a new link."];
        public string NamesNeedSignIn => words[
            "Logg inn på nytt for å se navnene.",
            "Logg inn på nytt for å sjå namna.",
            "Sign in again to see the names."];
        public string ContactsAreRenewed => words[
            "Deltakerne er fulgt opp",
            "Deltakarane er følgde opp",
            "We have followed them up"];
        public string SignUpIsNotFound => words["Vi finner ikke påmeldingen", "Vi finn ikkje påmeldinga", "We cannot find the sign-up"];
        public string SignUpMayBeLost => words[
            "Noen påmeldinger og lenker gikk tapt ved en teknisk feil hos oss. Ring dem som arrangerer, eller meld deg på en gang til.",
            "Nokre påmeldingar og lenker gjekk tapt ved ein teknisk feil hos oss. Ring dei som arrangerer, eller meld deg på ein gong til.",
            "Some sign-ups and links were lost in a technical fault here. Call the organisers, or sign up once more."];
        public string FindActivityAgain => words["Finn aktiviteten", "Finn aktiviteten", "Find the activity"];
        public string WhatWasRepeated => words[
            "Dette ble fjernet på nytt",
            "Dette vart fjerna på nytt",
            "What was taken away again"];
        public string RepeatedStepsLead => words[
            "Noen fjernet dette etter at sikkerhetskopien ble tatt. Serveren har gjort det en gang til.",
            "Nokon fjerna dette etter at tryggingskopien vart teken. Tenaren har gjort det ein gong til.",
            "Somebody took this away after the backup was made. The server has done so once more."];
        public string IfStepsAreMissing => words[
            "Mangler det noe? Stopp serveren, legg den nyeste erased.log i datamappa, og start én gang med --restored.",
            "Manglar det noko? Stopp tenaren, legg den nyaste erased.log i datamappa, og start éin gong med --restored.",
            "Is something missing? Stop the server, put the newest erased.log into the data folder, and start once with --restored."];
        public string NothingWasRepeated => words[
            "Ingenting er fjernet på nytt.",
            "Ingenting er fjerna på nytt.",
            "Nothing was taken away again."];
        public string LastRestoreLost(string from, string until) => words[
            $"Ved siste gjenoppretting forsvant endringene fra {from} til {until}.",
            $"Ved siste gjenoppretting forsvann endringane frå {from} til {until}.",
            $"The last restore lost the changes from {from} to {until}."];
    }
}
