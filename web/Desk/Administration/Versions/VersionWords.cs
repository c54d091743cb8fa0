using NetworkBackend.Persons;
using NetworkBackend.Versions;
using NetworkBackend.Web.Desk.Layout;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Versions;

/// <summary>The texts about what several people write, and about earlier versions.</summary>
internal static class VersionWords
{
    extension(DeskWords words)
    {
        public string TwoVersions => words[
            "Det er to versjoner av dette", "Det er to versjonar av dette", "There are two versions of this text"];
        public string Yours => words["Det du skrev nå", "Det du skreiv no", "Your version"];
        public string Stored => words["Det som er lagret", "Det som er lagra", "Saved version"];
        public string KeepBoth => words[
            "Behold begge. De står etter hverandre i teksten under, så du kan rette dem sammen",
            "Behald begge. Dei står etter kvarandre i teksten under, så du kan rette dei saman",
            "Keep both, one below the other, so I can merge them"];
        public string KeepMine => words["Behold det du skrev nå", "Behald det du skreiv no", "Keep my version"];
        public string KeepStored => words["Behold det som er lagret", "Behald det som er lagra", "Keep the saved version"];
        public string RemovedNameWouldReturn => words[
            "Er et navn eller noe annet personlig tatt bort i det som er lagret? Da må du ikke ta det med igjen.",
            "Er eit namn eller noko anna personleg teke bort i det som er lagra? Då må du ikkje ta det med igjen.",
            "If the saved version leaves out a name or other personal details, do not put them back."];
        public string NothingSaved => words[
            "Velg, og lagre igjen. Det er ikke lagret ennå.",
            "Vel, og lagre igjen. Det er ikkje lagra enno.",
            "Your changes have not been saved yet. Choose a version, then save again."];
        public string EarlierVersions => words["Tidligere versjoner", "Tidlegare versjonar", "Earlier versions"];
        public string VersionsLead => words[
            "Her er alt som har vært lagret, det nyeste først.",
            "Her er alt som har vore lagra, det nyaste først.",
            "Every saved version is listed here, newest first."];
        public string IsNow => words["Gjelder nå", "Gjeld no", "Current"];
        public string IsErased => words["Slettet", "Sletta", "Erased"];
        public string TakeVersionBack => words["Ta tilbake", "Ta tilbake", "Restore"];
        public string TakingVersionBackMeans => words[
            "Tar du teksten tilbake, gjelder den igjen, uten det som du eller andre har endret siden. Den som gjelder nå, blir en tidligere versjon.",
            "Tek du teksten tilbake, gjeld han igjen, utan det som du eller andre har endra sidan. Den som gjeld no, blir ein tidlegare versjon.",
            "Restoring makes this the current version, without any later changes by you or others. The one it replaces is kept as an earlier version."];
        public string ChangedSinceYouLooked => words[
            "Teksten er endret siden du åpnet denne siden. Se på den, og ta så tilbake versjonen hvis du fortsatt vil.",
            "Teksten er endra sidan du opna denne sida. Sjå på han, og ta så tilbake versjonen om du framleis vil.",
            "The text has changed since you opened this page. Review it, then restore this version if you still want to."];
        public string Somebody => words["noen andre", "nokon andre", "someone else"];
        public string ReplacedMeans => words[
            "Dere skrev samtidig. Deres tekst ligger under tidligere versjoner, og dere kan ta den tilbake.",
            "De skreiv samstundes. Teksten dykkar ligg under tidlegare versjonar, og de kan ta han tilbake.",
            "You were both editing at the same time. You can restore your text from the earlier versions."];
        public string SeeOurText => words["Se teksten vår", "Sjå teksten vår", "View your version"];
        public string Fine => words["Det er greit", "Det er greitt", "Dismiss"];

        /// <summary>Says who replaced the organisation's text; null for somebody without an organisation.</summary>
        public string ReplacedByNotice(string? name) => (name ?? NorwegianDates.Capitalise(words.Somebody))
            + words[
                " valgte sin egen tekst i stedet for deres",
                " valde sin eigen tekst i staden for dykkar",
                " replaced your text with their own"];

        /// <summary>Says who changed what the caller has changed, too, and when.</summary>
        public string ConcurrentChangeNotice(Authorship? author, ImmutableDictionary<PersonId, string> colleagues, DeskContext at)
        {
            if (author is null)
            {
                return words.ChangedMeanwhile;
            }

            var time = NorwegianDates.ToLocal(author.At);
            var when = time.Date == NorwegianDates.ToLocal(at.Site.Now).Date
                ? words[$"kl. {time:HH.mm}", $"kl. {time:HH.mm}", $"at {NorwegianDates.FormatTime(time, words)}"]
                : NorwegianDates.FormatDateAndTime(author.At, at.Site.Words, at.Site.Now);
            return AuthorNameLookup.IsCaller(author, at) ? words[
                $"Du har selv lagret her {when}.",
                $"Du har sjølv lagra her {when}.",
                $"You saved another version {when}."]
                : (AuthorNameLookup.NameOf(author, colleagues, at) ?? NorwegianDates.Capitalise(words.Somebody))
                    + words[
                        $" lagret her mens du skrev, {when}.",
                        $" lagra her medan du skreiv, {when}.",
                        $" saved changes {when}, while you were editing."];
        }
    }
}
