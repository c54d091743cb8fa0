using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The texts about deleted and withdrawn updates.</summary>
internal static class RemovingWords
{
    extension(DeskWords words)
    {
        /// <summary>Above a deleted draft; the day follows.</summary>
        public string GoesForGood => words[
            "Utkastet er slettet. Det blir borte for godt",
            "Utkastet er sletta. Det blir borte for godt",
            "This draft has been deleted. It will be erased permanently on"];
        public string Restore => words["Hent tilbake", "Hent tilbake", "Restore"];
        public string EraseNow => words["Slett for godt", "Slett for godt", "Erase permanently"];

        /// <summary>The checkbox of the form that deletes a draft.</summary>
        public string EraseAtOnce => words[
            "Slett for godt med en gang", "Slett for godt med ein gong", "Erase permanently now"];
        public string ErasingDraftMeans => words[
            "Da kan ingen hente teksten eller bildet fram igjen, heller ikke dere.",
            "Då kan ingen hente teksten eller bildet fram att, heller ikkje de.",
            "No one, including you, will be able to recover the text or photos."];

        /// <summary>Above a withdrawn update; the day follows.</summary>
        public string TakenBackOn => words[
            "Saken ble trukket tilbake", "Saka vart trekt tilbake", "This update was withdrawn on"];
        public string SeeWhatRemains => words["Se hva som står igjen", "Sjå kva som står att", "See what remains"];
        public string WasPublishedBy(string owner, string day) => words[
            $"{owner} publiserte den {day}.", $"{owner} publiserte henne {day}.", $"{owner} published it on {day}."];
        public string ErasedUpdateHeading => words["Slettet sak", "Sletta sak", "Erased update"];
        public string AskWhichUpdateWasErased(string owner) => words[
            $"Teksten og bildene er slettet. Spør {owner} hvis dere ikke vet hvilken sak det gjelder.",
            $"Teksten og bilda er sletta. Spør {owner} om de ikkje veit kva sak det gjeld.",
            $"Its text and photos have been erased. Ask {owner} if you are not sure which update this was."];
        public string CoPublishersAreNotified => words[
            "De som står bak saken sammen med dere, får beskjed. Ring dem også hvis det haster.",
            "Dei som står bak saka saman med dykk, får melding. Ring dei òg om det hastar.",
            "Your co-publishers will be notified. If it is urgent, call them too."];
        public string CopyUpdate => words["Lag ny sak av denne", "Lag ny sak av denne", "Copy to a new update"];
        public string CopyingMeans => words[
            "Den nye saken blir et utkast med samme tekst og bilde.",
            "Den nye saka blir eit utkast med same tekst og bilde.",
            "This creates a draft with the same text and photos."];
        public string EraseWithdrawn => words[
            "Slett teksten og bildet for godt",
            "Slett teksten og bildet for godt",
            "Erase text and photos permanently"];
        public string DeletedAsDraft => words[
            "Slettet før den ble publisert.", "Sletta før ho vart publisert.", "Deleted before it was published."];
        public string TakingBackMeans => words[
            "Saken forsvinner fra nettstedet, og programmer som følger endringene, får beskjed. Dere kan lage en ny sak av den etterpå.",
            "Saka forsvinn frå nettstaden, og program som følgjer endringane, får melding. De kan lage ei ny sak av den etterpå.",
            "The update will be removed from the site, and programs that follow changes will be notified. You can copy it to a new update afterwards."];
        public string FeedReadersKeepCopies => words[
            "De fleste nyhetslesere beholder det de har hentet. Vet dere om noen som følger nyhetene, så be dem slette kopien.",
            "Dei fleste nyheitslesarar tek vare på det dei har henta. Veit de om nokon som følgjer nyheitene, så be dei slette kopien.",
            "Most feed readers keep what they have already fetched. Ask any subscribers you know of to delete their copy."];
        public string CorrectBeforeWithdrawing => words[
            "Må et navn eller bilde bort, så rett saken nå, og trekk den tilbake om noen dager. Mange nyhetslesere henter rettelser.",
            "Må eit namn eller bilde bort, så rett saka no, og trekk ho tilbake om nokre dagar. Mange nyheitslesarar hentar rettingar.",
            "To remove a name or photo, edit the update now and withdraw it in a few days. Many feed readers pick up corrections."];
        public string WhyTakenBack => words[
            "Hvorfor? Alle kan lese dette. Du kan la det stå tomt.",
            "Kvifor? Alle kan lese dette. Du kan la det stå tomt.",
            "Reason (optional, shown publicly)"];
        public string NeutralWithdrawalReason => words[
            "Saken er ikke lenger tilgjengelig.",
            "Saka er ikkje lenger tilgjengeleg.",
            "This update is no longer available."];
        public string EraseTextToo => words[
            "Slett også teksten og bildet for godt",
            "Slett òg teksten og bildet for godt",
            "Also erase the text and photos permanently"];
        public string ErasingTextMeans => words[
            "Velg dette hvis det står noe om noen som ikke skulle stått der. Ingen kan hente det fram igjen.",
            "Vel dette om det står noko om nokon som ikkje skulle stått der. Ingen kan hente det fram att.",
            "Choose this if the update contains personal details that should not have been published. This cannot be undone."];
        public string DeletingMeans => words[
            "Utkastet blir liggende under Slettet i 30 dager. Så lenge kan dere hente det tilbake.",
            "Utkastet blir liggjande under Sletta i 30 dagar. Så lenge kan de hente det tilbake.",
            "You can restore the draft from your list of updates for 30 days."];
    }
}
