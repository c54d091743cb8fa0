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
            "The site was restored from a backup. Anything you added or changed during this period has been lost."];
        public string CheckTimesAfterRestore => words[
            "Sjekk åpningstidene, og tid og sted for tilbud og aktiviteter.",
            "Sjekk opningstidene, og tid og stad for tilbod og aktivitetar.",
            "Check your opening hours, and the times and locations of offerings and activities."];
        public string CheckPeopleAfterRestore => words[
            "De som meldte seg på i denne tiden, står ikke på lista. De kan komme likevel.",
            "Dei som melde seg på i denne tida, står ikkje på lista. Dei kan kome likevel.",
            "People who signed up during this period are missing from the list, but may still turn up."];
        public string CheckTextsAfterRestore => words[
            "Legg inn nye saker, svar og kolleger en gang til. Gjør om igjen det dere rettet i tekster og bilder.",
            "Legg inn nye saker, svar og kollegaer ein gong til. Gjer om att det de retta i tekstar og bilete.",
            "Re-enter any new updates, answers and colleagues, and redo any edits to text or photos."];
        public string CheckRemovalsAfterRestore => words[
            "Se etter at det dere avlyste, trakk tilbake eller fjernet, fortsatt er borte.",
            "Sjå etter at det de avlyste, trekte tilbake eller fjerna, framleis er borte.",
            "Make sure anything you cancelled, withdrew or removed has not reappeared."];
        public string RemindersSayRingFirst => words[
            "Til dere har sjekket, står det «Ring først» i påminnelsene til deltakerne, i høyst en uke.",
            "Til de har sjekka, står det «Ring først» i påminningane til deltakarane, i høgst ei veke.",
            "Reminders will ask participants to call first until you have finished checking, for up to a week."];
        public string RestoreIsChecked => words["Vi har sjekket", "Vi har sjekka", "Mark as checked"];
        public string EmptiedFieldsLead => words[
            "Noen fjernet ord, bilder eller filer her etter at kopien ble tatt. Det kan ha vært noen som ba om det, så dette vises ikke nå. Det du setter inn igjen i noe som er publisert, kan alle se med en gang. Mangler knappen, så åpne lenken og skriv teksten på nytt.",
            "Nokon fjerna ord, bilete eller filer her etter at kopien vart teken. Det kan ha vore nokon som bad om det, så dette blir ikkje vist no. Det du set inn att i noko som er publisert, kan alle sjå med ein gong. Manglar knappen, så opne lenka og skriv teksten på nytt.",
            "Words, photos or files were removed here after the backup was made, perhaps at someone's request, so these are off the site for now. Anything you put back into a published item is public straight away. If there is no button, follow the link and re-enter the text."];
        public string HiddenText => words[
            "Skjult tekst. Ta bort det som ikke skal stå",
            "Skjult tekst. Ta bort det som ikkje skal stå",
            "Hidden text. Take out anything that should not be public"];
        public string HiddenTextIsNotEditable => words[
            "Dette kan du ikke rette her. Skal noe bort, så åpne lenken over og skriv det på nytt.",
            "Dette kan du ikkje rette her. Skal noko bort, så opne lenka over og skriv det på nytt.",
            "You cannot edit this here. If anything must go, follow the link above and re-enter it."];
        public string PutHiddenPartBack => words["Sett inn igjen", "Set inn att", "Put it back"];
        public string PutHiddenPartBackUnchanged => words[
            "Sett inn uendret",
            "Set inn uendra",
            "Put it back unchanged"];
        public string RestStaysHidden => words[
            "Det du ikke har satt inn igjen eller skrevet på nytt, blir borte fra nettstedet.",
            "Det du ikkje har sett inn att eller skrive på nytt, blir borte frå nettstaden.",
            "Anything you have not put back or re-entered stays off the site."];
        public string HiddenTextIsEmpty => words[
            "Teksten er tom, så den er fortsatt skjult. Skriv det som skal vises.",
            "Teksten er tom, så han er framleis skjult. Skriv det som skal visast.",
            "The text is empty, so it is still hidden. Enter what should be shown."];
        public string HiddenPartHasChanged => words[
            "Noen andre har endret dette i mellomtiden, så ingenting er lagret. Se hvordan det står nå.",
            "Nokon andre har endra dette i mellomtida, så ingenting er lagra. Sjå korleis det står no.",
            "Someone else has changed this in the meantime, so nothing was saved. Check how it looks now."];
        public string ErasedWordsLead => words[
            "Ord som dere slettet, kan ha kommet tilbake fra nettsiden deres ved en teknisk feil. Saken er tatt bort fra dette nettstedet, men teksten er fortsatt lagret her.",
            "Ord som de sletta, kan ha kome tilbake frå nettsida dykkar ved ein teknisk feil. Saka er teken bort frå denne nettstaden, men teksten er framleis lagra her.",
            "Words that you erased may have come back from your own website because of a technical problem. The update is no longer on this site, but its text is still stored here."];
        public string TextHasNoErasedWords => words[
            "Teksten har ikke noe som må slettes",
            "Teksten har ikkje noko som må slettast",
            "Nothing in the text needs erasing"];
        public string UpdateIsEmptied => words[
            "Teksten er slettet, så nettstedet sier at saken er fjernet. Skriv den på nytt hvis den skal vises.",
            "Teksten er sletta, så nettstaden seier at saka er fjerna. Skriv ho på nytt om ho skal visast.",
            "The text has been erased, so the site shows this update as removed. Re-enter the text to republish it."];
        public string SavingRepublishes => words[
            "Når du lagrer, ser alle saken på nettstedet igjen.",
            "Når du lagrar, ser alle saka på nettstaden att.",
            "When you save, the update will appear on the site again."];
        public string FieldsAreRewritten => words[
            "Vi har sett over alt",
            "Vi har sett over alt",
            "Mark all as checked"];
        public string RemovedContactsLead => words[
            "Disse fikk ny e-postadresse, nytt nummer eller ny lenke etter at kopien ble tatt. Det gamle er fjernet. Legg inn det som mangler, og gi dem en ny lenke.",
            "Desse fekk ny e-postadresse, nytt nummer eller ny lenke etter at kopien vart teken. Det gamle er fjerna. Legg inn det som manglar, og gi dei ei ny lenke.",
            "These people changed their e-mail address, phone number or link after the backup, so the old one has been removed. Enter the missing details and give them a new link."];
        public string NamesNeedSignIn => words[
            "Logg inn på nytt for å se navnene.",
            "Logg inn på nytt for å sjå namna.",
            "Sign in again to see the names."];
        public string ContactsAreRenewed => words[
            "Deltakerne er fulgt opp",
            "Deltakarane er følgde opp",
            "Mark as followed up"];
        public string SignUpIsNotFound => words["Vi finner ikke påmeldingen", "Vi finn ikkje påmeldinga", "We could not find your sign-up"];
        public string SignUpMayBeLost => words[
            "Påmeldingen kan være slettet, ha fått ny lenke, eller ha gått tapt ved en teknisk feil hos oss. Vil du være med, så ring dem som arrangerer, eller meld deg på en gang til.",
            "Påmeldinga kan vere sletta, ha fått ny lenke, eller ha gått tapt ved ein teknisk feil hos oss. Vil du vere med, så ring dei som arrangerer, eller meld deg på ein gong til.",
            "Your sign-up may have been erased, given a new link, or lost because of a technical problem. If you want to come, please call the organisers or sign up again."];
        public string FindActivityAgain => words["Finn aktiviteten", "Finn aktiviteten", "Find the activity"];
        public string WhatWasRepeated => words[
            "Dette ble fjernet på nytt",
            "Dette vart fjerna på nytt",
            "Items removed again after the restore"];
        public string RepeatedStepsLead => words[
            "Noen fjernet dette etter at sikkerhetskopien ble tatt. Serveren har gjort det en gang til.",
            "Nokon fjerna dette etter at tryggingskopien vart teken. Tenaren har gjort det ein gong til.",
            "These were removed after the backup was made, so the server has removed them again."];
        public string IfStepsAreMissing => words[
            "Mangler det noe? Stopp serveren, legg den nyeste erased.log i datamappa, og start én gang med NETWORK_RESTORED=true.",
            "Manglar det noko? Stopp tenaren, legg den nyaste erased.log i datamappa, og start éin gong med NETWORK_RESTORED=true.",
            "If anything is missing from this list, stop the server, copy the latest erased.log to the data folder and start the server once with NETWORK_RESTORED=true."];
        public string NothingWasRepeated => words[
            "Ingenting er fjernet på nytt.",
            "Ingenting er fjerna på nytt.",
            "Nothing needed to be removed again."];
        public string LastRestoreLost(string from, string until) => words[
            $"Ved en gjenoppretting forsvant endringene fra {from} til {until}.",
            $"Ved ei gjenoppretting forsvann endringane frå {from} til {until}.",
            $"Changes made between {from} and {until} were lost in a restore."];
    }
}
