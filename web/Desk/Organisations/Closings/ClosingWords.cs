using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Closings;

/// <summary>The texts about what a closed centre affects.</summary>
internal static class ClosingWords
{
    extension(DeskWords words)
    {
        public string WhatClosingAffects => words["Dette blir berørt", "Dette blir påverka", "What this affects"];
        public string ClosingLead => words[
            "Har dere stengt hele dagen, er det som er på senteret, avlyst. Ved det andre står det «Ring først». Si fra om noe går likevel.",
            "Har de stengt heile dagen, er det som er på senteret, avlyst. Ved det andre står det «Ring først». Sei frå om noko går likevel.",
            "If you close for the whole day, everything at the centre is cancelled. Everything else is marked ‘Call first’. You can choose what still goes ahead."];
        public string DateHasSeats => words[
            "Denne gangen har påmelding. Endre eller avlys den der.",
            "Denne gongen har påmelding. Endre eller avlys han der.",
            "People can sign up for this date. Open it to edit or cancel it."];
        public string AffectedDateCountText(int number) => words[$"{number} ganger", $"{number} gonger", $"{number} dates"];
        public string NothingAffected => words[
            "Ingenting er planlagt som dette endrer.",
            "Ingenting er planlagt som dette endrar.",
            "Nothing you have planned is affected."];
        public string GoesOnAnyway => words["Det går likevel", "Det går likevel", "Go ahead anyway"];
        public string GoesOnInClosedCentre => words[
            "Går likevel som planlagt.", "Går likevel som planlagt.", "Going ahead as planned."];
        public string ActivitiesStay => words[
            "Aktiviteter blir ikke avlyst av seg selv, for de påmeldte må få beskjed. Åpne aktiviteten for å avlyse, flytte eller holde den likevel.",
            "Aktivitetar blir ikkje avlyste av seg sjølv, for dei påmelde må få beskjed. Opne aktiviteten for å avlyse, flytte eller halde han likevel.",
            "Activities are not cancelled automatically, because participants need to be notified. Open each one to cancel it, reschedule it or confirm that it is going ahead."];
        public string SiteSays => words["Nettsiden sier", "Nettsida seier", "The site shows"];
        public string AsPlanned => words["Står som planlagt.", "Står som planlagt.", "Still shown as going ahead."];
        public string BackToHours => words[
            "Tilbake til åpningstidene", "Tilbake til opningstidene", "Back to opening hours"];
        public string OpenOnEasterSaturday => words[
            "Det er påskeaften. Er det åpent?",
            "Det er påskeaftan. Er det ope?",
            "Are you open on Easter Saturday?"];
    }
}
