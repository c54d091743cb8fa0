using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Changes;

/// <summary>The texts for moving, cancelling or digitising an activity.</summary>
internal static class FormatChangeWords
{
    extension(DeskWords words)
    {
        public string ChangeShape => words["Endre eller avlys", "Endre eller avlys", "Change or cancel"];
        public string CallItOff => words["Avlys", "Avlys", "Cancel activity"];
        public string PostponeIt => words["Utsett", "Utset", "Postpone"];
        public string UndoCancellation => words["Angre avlysningen", "Angre avlysinga", "Undo cancellation"];
        public string UndoPostponement => words["Angre utsettelsen", "Angre utsetjinga", "Undo postponement"];
        public string TakesPlaceAfterAll => words[
            "Den blir noe av likevel",
            "Han blir noko av likevel",
            "This activity has been reinstated"];
        public string OneDayOrAll => words[
            "Én dag, eller hele kurset?",
            "Éin dag, eller heile kurset?",
            "One day, or the whole course?"];
        public string WhatIsCancelled => words[
            "Hva vil du avlyse?",
            "Kva vil du avlyse?",
            "What do you want to cancel?"];
        public string WholeCourse => words["Hele kurset", "Heile kurset", "The whole course"];
        public string OnlyOneDayLabel(string day) => words[$"Bare {day}", $"Berre {day}", $"Only {day}"];
        public string CancelOneDayText(string day) => words[
            $"Én dag blir avlyst: {day}",
            $"Éin dag blir avlyst: {day}",
            $"Cancel one day: {day}"];
        public string ToTheNextStep => words["Gå videre", "Gå vidare", "Continue"];
        public string LastReason => words[
            "Grunnen til siste endring",
            "Grunnen til siste endring",
            "Reason for the last change"];
        public string NamesNeedSignIn => words[
            "Navnene ser du når du har logget inn på nytt. Du kan lagre nå.",
            "Namna ser du når du har logga inn på nytt. Du kan lagre no.",
            "Sign in again to see the names. You can still save now."];
        public string NobodyYet => words["Ingen er påmeldt ennå.", "Ingen er påmelde enno.", "No one has signed up yet."];
        public string StayAsTheyAre => words[
            "beholder plassen sin, eller plassen i køen",
            "beheld plassen sin, eller plassen i køen",
            "will keep their place, or their turn on the waiting list"];
        public string LoseTheirSeats => words[
            "mister plassen, og kommer på venteliste",
            "mistar plassen, og kjem på venteliste",
            "will lose their place and move to the waiting list"];
        public string NotCancelledYet => words[
            "Ingenting er avlyst ennå.",
            "Ingenting er avlyst enno.",
            "The activity has not been cancelled yet."];
        public string NotPostponedYet => words[
            "Ingenting er utsatt ennå.",
            "Ingenting er utsett enno.",
            "The activity has not been postponed yet."];
        public string NotResumedYet => words[
            "Du har ikke angret ennå.",
            "Du har ikkje angra enno.",
            "The activity has not been reinstated yet."];
        public string OnlySave => words["Bare lagre endringene", "Berre lagre endringane", "Just save my edits"];
        public string HaveToChoose => words["må velge på nytt innen", "må velje på nytt innan", "will need to confirm or change their choice by"];
        public string IsPostponed => words[
            "Den blir utsatt, uten ny dato ennå",
            "Han blir utsett, utan ny dato enno",
            "Postpone until further notice"];
        public string IsCancelled => words["Den blir avlyst", "Den blir avlyst", "Cancel this activity?"];
        public string WhyTold => words[
            "Hvorfor? Alle kan lese dette. Skriv ikke om noens helse",
            "Kvifor? Alle kan lese dette. Skriv ikkje om helsa til nokon",
            "Reason (shown publicly, so do not mention anyone’s health)"];
        public string DoIt => words["Gjør endringen", "Gjer endringa", "Confirm change"];
        public string CancelActivity => words["Avlys aktiviteten", "Avlys aktiviteten", "Confirm cancellation"];
        public string IsCancelledForAll => words[
            "Aktiviteten blir avlyst for alle som er påmeldt:",
            "Aktiviteten blir avlyst for alle som er påmelde:",
            "The following sign-ups will be cancelled:"];
        public string TellThese => words[
            "Dette nettstedet sender ikke e-post. Disse må dere gi beskjed selv:",
            "Denne nettstaden sender ikkje e-post. Desse må de gi beskjed sjølve:",
            "This site does not send e-mail, so please contact these people yourself:"];
        public string OtherwiseTheyKeep => words[
            "Uten svar beholder de plassen.",
            "Utan svar beheld dei plassen.",
            "If they do not reply, they will keep their place."];
        public string OtherwiseTheyKeepWaiting => words[
            "Uten svar blir de stående på ventelista.",
            "Utan svar blir dei ståande på ventelista.",
            "If they do not reply, they will stay on the waiting list."];
        public string HaveOffersThatLapse => words[
            "har bare tilbud om plass. Tilbudet har sin egen frist, og faller bort uten svar.",
            "har berre tilbod om plass. Tilbodet har sin eigen frist, og fell bort utan svar.",
            "will still need to accept the place they were offered. Each offer has its own deadline, and expires without a reply."];
        public string RingThese => words[
            "Disse får ikke e-post. Dem må dere gi beskjed selv:",
            "Desse får ikkje e-post. Dei må de gi beskjed sjølve:",
            "We cannot e-mail these people, so please contact them yourself:"];
        public string IsMoved => words["Den får nytt tidspunkt", "Den får nytt tidspunkt", "Reschedule this activity?"];

        /// <summary>
        /// Comes between a number of people and the name of the centre that has their telephone numbers.
        /// </summary>
        public string OwnerRings => words[
            "som meldte seg på før dere ble med. Telefonnumrene har",
            "som melde seg på før de vart med. Telefonnummera har",
            "who signed up before you joined. For their phone numbers, ask"];
    }
}
