using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities;

/// <summary>The texts for moving, cancelling or digitising an activity.</summary>
internal static class FormatChangeWords
{
    extension(DeskWords words)
    {
        public string NobodyYet => words["Ingen er påmeldt ennå.", "Ingen er påmelde enno.", "Nobody has signed up yet."];
        public string StayAsTheyAre => words[
            "beholder plassen som nå", "beheld plassen som no", "will keep their seat as it is"];
        public string LoseTheirSeats => words[
            "Mister plassen, og kommer på venteliste:",
            "Mistar plassen, og kjem på venteliste:",
            "These lose their seat, and go on the waiting list:"];
        public string HasOtherSeats => words[
            "Den får et annet antall plasser",
            "Han får eit anna tal på plassar",
            "It gets a different number of seats"];
        public string SeatsInTheRoom => words["Plasser i lokalet", "Plassar i lokalet", "Seats in the room"];
        public string SeatsOnTheNet => words[
            "Plasser på nett. La stå tomt hvis det er plass til alle",
            "Plassar på nett. La stå tomt om det er plass til alle",
            "Seats online. Leave empty if there is room for everyone"];
        public string HaveToChoose => words["må velge på nytt innen", "må velje på nytt innan", "must choose again by"];
        public string WhatBecomesOfIt => words["Hva skal skje?", "Kva skal skje?", "What should happen?"];
        public string BecomesDigital => words["Den blir på nett", "Den blir på nett", "It will be online"];
        public string BecomesBoth => words[
            "Den blir både i lokalet og på nett",
            "Den blir både i lokalet og på nett",
            "It will be both in person and online"];
        public string BecomesPhysical => words["Den blir i lokalet", "Han blir i lokalet", "It will be in person"];
        public string IsPostponed => words[
            "Den blir utsatt, uten ny dato ennå",
            "Han blir utsett, utan ny dato enno",
            "It is postponed, with no new date yet"];
        public string IsCancelled => words["Den blir avlyst", "Den blir avlyst", "It is cancelled"];
        public string NewTime => words[
            "Nytt tidspunkt, hvis det endres", "Nytt tidspunkt, om det blir endra", "The new time, if it changes"];
        public string WhyTold => words[
            "Hvorfor? Alle kan lese dette. Skriv ikke om noens helse",
            "Kvifor? Alle kan lese dette. Skriv ikkje om helsa til nokon",
            "Why? Anyone can read this. Do not write about anyone’s health"];
        public string SeeWhomFirst => words[
            "Du ser hvem det gjelder før noe skjer.",
            "Du ser kven det gjeld før noko skjer.",
            "You see who is affected before anything happens."];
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

        /// <summary>Comes between a number of people and the name of the centre that has their telephone numbers.</summary>
        public string OwnerRings => words[
            "som meldte seg på før dere ble med. Telefonnumrene har",
            "som melde seg på før de vart med. Telefonnummera har",
            "who signed up before you joined. For their phone numbers, ask"];
    }
}
