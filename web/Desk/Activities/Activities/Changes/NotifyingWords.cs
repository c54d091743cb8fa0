using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Changes;

/// <summary>The texts about changes that participants are notified of.</summary>
internal static class NotifyingWords
{
    extension(DeskWords words)
    {
        public string ChangedSinceSignUp => words[
            "Endret etter påmeldingen:",
            "Endra etter påmeldinga:",
            "Changed since sign-up:"];
        public string LastChangedNotice(string day) => words[
            $"Sist endret {day}. Dette gjelder nå:",
            $"Sist endra {day}. Dette gjeld no:",
            $"Last changed on {day}. The current details are:"];
        public string ChangeTouchesPeople => words[
            "Endringen gjelder folk som er påmeldt",
            "Endringa gjeld folk som er påmelde",
            "This change affects participants"];
        public string NotSavedYetChanges => words[
            "Ingenting er lagret ennå. Dette blir endret for dem:",
            "Ingenting er lagra enno. Dette blir endra for dei:",
            "Nothing has been saved yet. You are about to change:"];
        public string TheseGetMail => words["Disse får e-post:", "Desse får e-post:", "We will e-mail:"];
        public string SaveAndTell => words["Lagre og gi beskjed", "Lagre og gi beskjed", "Save and notify"];
        public string OnlyNewSpelling => words[
            "Samme sted, bare rettet",
            "Same stad, berre retta",
            "Same location, just a correction"];
        public string BackToTheForm => words["Tilbake til skjemaet", "Tilbake til skjemaet", "Back to editing"];
        public string ContactThese => words["Ta kontakt med disse", "Ta kontakt med desse", "People to contact"];
        public string CannotBeCalled => words[
            "Har ikke oppgitt telefonnummer. Si fra på en annen måte.",
            "Har ikkje gitt opp telefonnummer. Sei frå på ein annan måte.",
            "Gave no phone number. Please reach them another way."];
        public string MayBeDuplicate => words[
            "Kan være påmeldt flere ganger. Snakk med personen før dere melder av noen: hvem som helst kan skrive et navn.",
            "Kan vere påmeld fleire gonger. Snakk med personen før de melder av nokon: kven som helst kan skrive eit namn.",
            "May have signed up more than once. Talk to them before you cancel either sign-up, as someone else may have used their name."];
        public string WasRepeatWithoutSeat => words[
            "Denne påmeldingen ble før regnet som en gjentakelse, og teller nå for seg. Si fra om personen har plass eller venter.",
            "Denne påmeldinga vart før rekna som ei gjentaking, og tel no for seg. Sei frå om personen har plass eller ventar.",
            "This sign-up was treated as a duplicate, but is now a separate sign-up. Let them know whether they have a place or are on the waiting list."];
        public string HasBeenTold => words["Har fått beskjed", "Har fått beskjed", "Mark as notified"];
        public string EntryStays => words["Avklart, den skal stå", "Avklart, ho skal stå", "Keep this sign-up"];
        public string ActivityOfOthers => words[
            "En aktivitet som andre arrangerer hos dere",
            "Ein aktivitet som andre arrangerer hos dykk",
            "Another organiser’s activity at your centre"];
        public string OrganiserRingsTheRest => words[
            "Arrangøren får i oppgave å ringe dem som ikke får e-post.",
            "Arrangøren får i oppgåve å ringje dei som ikkje får e-post.",
            "The organiser will be asked to call anyone we cannot e-mail."];
        public string ActivityIsNotCancelled => words[
            "På en stengt dag ber vi de påmeldte ringe først. Blir aktiviteten ikke noe av, må arrangøren avlyse den også.",
            "På ein stengd dag ber vi dei påmelde ringje først. Blir ikkje aktiviteten noko av, må arrangøren avlyse han òg.",
            "If the centre is closed, participants are asked to call first. If the activity is not going ahead, its organiser needs to cancel it too."];

        public string DatesWithSignUpFollow => words[
            "Datoer med påmelding blir flyttet eller avlyst sammen med tilbudet, og de påmeldte skal få beskjed.",
            "Datoar med påmelding blir flytta eller avlyste saman med tilbodet, og dei påmelde skal få beskjed.",
            "Dates with sign-up are moved or cancelled along with the offering, and their participants will be notified."];

        public string SignUpHasClosed => words["Påmeldingen er stengt", "Påmeldinga er stengd", "Sign-up has closed"];
        public string SignUpDayHasPassed => words[
            "Siste dag for påmelding har vært. Se på årstallet, og velg i dag eller senere.",
            "Siste dag for påmelding har vore. Sjå på årstalet, og vel i dag eller seinare.",
            "That sign-up deadline has passed. Check the year, and choose today or a later date."];
        public string EnterScheduleAgain => words[
            "Legg inn tid og sted på nytt",
            "Legg inn tid og stad på nytt",
            "Re-enter time and location"];
        public string ScheduleWasLost => words[
            "En endring gikk tapt ved en teknisk feil. Skriv både tid og sted, også det som er som før.",
            "Ei endring gjekk tapt ved ein teknisk feil. Skriv både tid og stad, også det som er som før.",
            "A recent change was lost because of a technical problem. Enter both the time and the location, even if only one has changed."];

        /// <summary>For example "4 får e-post. 2 må få beskjed på annen måte."; empty for nobody.</summary>
        public string MailAndCallCountsText(int mails, int calls)
        {
            var byMail = words[$"{mails} får e-post.", $"{mails} får e-post.", $"{mails} will be notified by e-mail."];
            var byStaff = words[
                $"{calls} må få beskjed på annen måte.",
                $"{calls} må få beskjed på annan måte.",
                $"{calls} must be told another way."];
            return $"{(mails > 0 ? byMail : "")} {(calls > 0 ? byStaff : "")}".Trim();
        }

        /// <summary>Null unless a participant's last change was that the activity is on again.</summary>
        public string? ResumedNotice(ActivityView activity, ParticipantChanges? changes) =>
            activity.LastShapeChange is { Resumes: true } last && last.IsLastOf(changes)
                ? $"{words.TakesPlaceAfterAll}."
                : null;

        /// <summary>What has changed, e.g. "tid, sted".</summary>
        public string DescribeAspects(ScheduleAspects aspects) => ScheduleAspectWords.Of(aspects, words.Language);
    }
}
