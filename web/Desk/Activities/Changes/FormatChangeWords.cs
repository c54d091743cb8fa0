using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Changes;

/// <summary>The texts for moving, cancelling or digitising an activity.</summary>
internal static class FormatChangeWords
{
    extension(DeskWords words)
    {
        public string ChangeShape => words["Endre eller avlys", "Endre eller avlys", "Change or cancel"];
        public string CallItOff => words["Avlys", "Avlys", "Call off"];
        public string PostponeIt => words["Utsett", "Utset", "Postpone"];
        public string UndoCancellation => words["Angre avlysningen", "Angre avlysinga", "Undo the cancellation"];
        public string UndoPostponement => words["Angre utsettelsen", "Angre utsetjinga", "Undo the postponement"];
        public string TakesPlaceAfterAll => words[
            "Den blir noe av likevel",
            "Han blir noko av likevel",
            "It takes place after all"];
        public string OneDayOrAll => words[
            "Én dag, eller hele kurset?",
            "Éin dag, eller heile kurset?",
            "One day, or the whole course?"];
        public string WhatIsCancelled => words[
            "Hva vil du avlyse?",
            "Kva vil du avlyse?",
            "What do you want to cancel?"];
        public string WholeCourse => words["Hele kurset", "Heile kurset", "The whole course"];
        public string OnlyTheDay(string day) => words[$"Bare {day}", $"Berre {day}", $"Only {day}"];
        public string DayIsCancelled(string day) => words[
            $"Én dag blir avlyst: {day}",
            $"Éin dag blir avlyst: {day}",
            $"One day is cancelled: {day}"];
        public string ToTheNextStep => words["Gå videre", "Gå vidare", "Continue"];
        public string LastReason => words[
            "Grunnen til siste endring",
            "Grunnen til siste endring",
            "The reason for the last change"];
        public string NamesNeedSignIn => words[
            "Navnene ser du når du har logget inn på nytt. Du kan lagre nå.",
            "Namna ser du når du har logga inn på nytt. Du kan lagre no.",
            "You see the names once you have signed in again. You can save now."];
        public string FormHasMoved => words[
            $"Ingenting er lagret. Gjør endringen under «{words.ChangeShape}» på denne siden.",
            $"Ingenting er lagra. Gjer endringa under «{words.ChangeShape}» på denne sida.",
            $"Nothing is saved. Make the change under ‘{words.ChangeShape}’ on this page."];
        public string NobodyYet => words["Ingen er påmeldt ennå.", "Ingen er påmelde enno.", "Nobody has signed up yet."];
        public string StayAsTheyAre => words[
            "beholder plassen som nå", "beheld plassen som no", "will keep their seat as it is"];
        public string LoseTheirSeats => words[
            "mister plassen, og kommer på venteliste",
            "mistar plassen, og kjem på venteliste",
            "will lose their seat, and go on the waiting list"];
        public string NotCancelledYet => words[
            "Ingenting er avlyst ennå.",
            "Ingenting er avlyst enno.",
            "Nothing is cancelled yet."];
        public string NotPostponedYet => words[
            "Ingenting er utsatt ennå.",
            "Ingenting er utsett enno.",
            "Nothing is postponed yet."];
        public string NotResumedYet => words[
            "Du har ikke angret ennå.",
            "Du har ikkje angra enno.",
            "Nothing is undone yet."];
        public string OnlySave => words["Bare lagre endringene", "Berre lagre endringane", "Only save the changes"];
        public string EarlierTextsAreErased => words[
            "Det som sto før, er slettet for godt.",
            "Det som stod før, er sletta for godt.",
            "The earlier texts are erased for good."];
        public string HaveToChoose => words["må velge på nytt innen", "må velje på nytt innan", "must choose again by"];
        public string IsPostponed => words[
            "Den blir utsatt, uten ny dato ennå",
            "Han blir utsett, utan ny dato enno",
            "It is postponed, with no new date yet"];
        public string IsCancelled => words["Den blir avlyst", "Den blir avlyst", "It is cancelled"];
        public string WhyTold => words[
            "Hvorfor? Alle kan lese dette. Skriv ikke om noens helse",
            "Kvifor? Alle kan lese dette. Skriv ikkje om helsa til nokon",
            "Why? Anyone can read this. Do not write about anyone’s health"];
        public string DoIt => words["Gjør endringen", "Gjer endringa", "Make the change"];
        public string CancelActivity => words["Avlys aktiviteten", "Avlys aktiviteten", "Cancel the activity"];
        public string IsCancelledForAll => words[
            "Aktiviteten blir avlyst for alle som er påmeldt:",
            "Aktiviteten blir avlyst for alle som er påmelde:",
            "The activity will be cancelled for everyone who has signed up:"];
        public string TellThese => words[
            "Dette nettstedet sender ikke e-post. Disse må dere gi beskjed selv:",
            "Denne nettstaden sender ikkje e-post. Desse må de gi beskjed sjølve:",
            "This site does not send e-mail. You need to tell these people yourselves:"];
        public string OtherwiseTheyKeep => words[
            "Uten svar beholder de plassen.",
            "Utan svar beheld dei plassen.",
            "If they do not reply, they keep their seat."];
        public string RingThese => words[
            "Disse får ikke e-post. Dem må dere ringe:",
            "Desse får ikkje e-post. Dei må de ringje:",
            "These people get no e-mail. You need to ring them:"];
        public string IsMoved => words["Den får nytt tidspunkt", "Den får nytt tidspunkt", "It gets a new time"];

        /// <summary>
        /// Comes between a number of people and the name of the centre that has their telephone numbers.
        /// </summary>
        public string OwnerRings => words[
            "som meldte seg på før dere ble med. Telefonnumrene har",
            "som melde seg på før de vart med. Telefonnummera har",
            "who signed up before you joined. For their phone numbers, ask"];
    }
}
