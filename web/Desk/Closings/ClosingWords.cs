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
            "If you are closed all day, everything at the centre is cancelled. The rest says ‘Ring first’. Tell us if something goes ahead anyway."];
        public string DateHasSeats => words[
            "Denne gangen har påmelding. Endre eller avlys den der.",
            "Denne gongen har påmelding. Endre eller avlys han der.",
            "This date has a sign-up. Change or cancel it there."];
        public string AffectedCountText(int number) => words[$"{number} ganger", $"{number} gonger", $"{number} times"];
        public string NothingAffected => words[
            "Ingenting er planlagt som dette endrer.",
            "Ingenting er planlagt som dette endrar.",
            "This changes nothing that is planned."];
        public string GoesOnAnyway => words["Det går likevel", "Det går likevel", "It goes ahead anyway"];
        public string GoesOnInClosedCentre => words[
            "Går likevel som planlagt.", "Går likevel som planlagt.", "Goes ahead as planned."];
        public string ActivitiesStay => words[
            "Aktiviteter blir ikke avlyst av seg selv, for de påmeldte må få beskjed. Åpne aktiviteten for å avlyse, flytte eller holde den likevel.",
            "Aktivitetar blir ikkje avlyste av seg sjølv, for dei påmelde må få beskjed. Opne aktiviteten for å avlyse, flytte eller halde han likevel.",
            "Activities are not cancelled automatically, because those who signed up must be told. Open the activity to cancel it, move it or go ahead."];
        public string SiteSays => words["Nettsiden sier", "Nettsida seier", "The site says"];
        public string AsPlanned => words["Står som planlagt.", "Står som planlagt.", "Shown as planned."];
        public string BackToHours => words[
            "Tilbake til åpningstidene", "Tilbake til opningstidene", "Back to the opening hours"];
        public string OpenOnEasterSaturday => words[
            "Det er påskeaften. Er det åpent?",
            "Det er påskeaftan. Er det ope?",
            "It is Easter Saturday. Are you open?"];
    }
}
