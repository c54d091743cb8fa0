using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Updates;

/// <summary>The texts about an update's original, and about other updates with the same content.</summary>
internal static class OriginalWords
{
    extension(DeskWords words)
    {
        public string OriginalHasLost => words[
            "Saken er skjult, fordi ord eller et bilde som står her, er tatt bort på nettsiden deres. Noen kan ha bedt om det. Sammenlign, og ta bort det samme her.",
            "Saka er skjult, fordi ord eller eit bilde som står her, er tekne bort på nettsida dykkar. Nokon kan ha bede om det. Samanlikn, og ta bort det same her.",
            "This update is hidden because it has words or a photo that were removed from your website, perhaps at someone’s request. Compare the two and remove the same here."];
        public string OriginalMayHaveLost => words[
            "Saken er ikke skjult, men noe som står her, kan være tatt bort på nettsiden deres. Vi får bare et utdrag derfra, så det følger ikke etter. Sammenlign, og overta saken hvis noe må bort her.",
            "Saka er ikkje skjult, men noko som står her, kan vere teke bort på nettsida dykkar. Vi får berre eit utdrag derifrå, så det følgjer ikkje etter. Samanlikn, og ta over saka om noko må bort her.",
            "This update is not hidden, but something in it may have been removed from your website. We get only an excerpt from there, so the change does not follow. Compare the two, and take the update over if anything must go."];
        public string WordsNotInOriginal => words[
            "Ord som står her, men mangler i originalen:",
            "Ord som står her, men manglar i originalen:",
            "Words that are here but missing from the original:"];
        public string PicturesNotInOriginal => words[
            "Bilder som står her, men mangler i originalen:",
            "Bilde som står her, men manglar i originalen:",
            "Photos that are here but missing from the original:"];
        public string OriginalOnWebsite => words["Originalen nå", "Originalen no", "The original as it is now"];
        public string UpdateAsStoredHere => words["Saken her", "Saka her", "The update on this site"];
        public string OriginalIsPartial => words[
            "Dere har slettet noe fra saken. Derfor viser vi bare ordene som står begge steder.",
            "De har sletta noko frå saka. Difor viser vi berre orda som står begge stader.",
            "Because you have erased something from this update, only the words that both have are shown."];
        public string OriginalIsNotStored => words[
            "Vi har ikke teksten lagret. Les den på nettsiden deres.",
            "Vi har ikkje teksten lagra. Les han på nettsida dykkar.",
            "We do not have a copy of it. Read it on your website."];
        public string OpenOriginal => words["Åpne originalen", "Opne originalen", "Open the original"];
        public string SaveAndShowAgain => words[
            "Lagre og vis saken igjen", "Lagre og vis saka att", "Save and show it again"];
        public string SaveAndEndComparison => words[
            "Lagre og avslutt sammenligningen", "Lagre og avslutt samanlikninga", "Save and finish comparing"];
        public string SaveAsDraftAgain => words[
            "Lagre som utkast igjen", "Lagre som utkast att", "Save as a draft again"];

        public string CorrectOnWebsite => words["Rett saken på nettsiden", "Rett saka på nettsida", "Edit it on the website"];
        public string MirroredPostFollows => words[
            "Det dere retter eller fjerner der, følger etter her når nettsiden sender saken på nytt.",
            "Det de rettar eller fjernar der, følgjer etter her når nettsida sender saka på nytt.",
            "Whatever you correct or remove there follows here when the website next sends it."];
        public string PostIsTakenOver => words[
            "Dere har overtatt den, så rettelser må dere gjøre her. Tar dere bort ord på nettsiden, blir den skjult til dere har sammenlignet de to.",
            "De har teke over saka, så rettingar må de gjere her. Tek de bort ord på nettsida, blir ho skjult til de har samanlikna dei to.",
            "You have taken it over, so corrections must be made here. If you remove words on the website, it is hidden until you have compared the two."];
        public string TakePostOver => words[
            "Overta saken, og rett den her", "Ta over saka, og rett henne her", "Take this update over and edit it here"];
        public string TakingOverMeans => words[
            "Da følger den ikke lenger rettelser på nettsiden. Emneord, tema, nettverk og oversettelser kan dere endre uten å overta.",
            "Då følgjer ho ikkje lenger rettingar på nettsida. Emneord, tema, nettverk og omsetjingar kan de endre utan å ta over.",
            "It will no longer follow corrections on the website. You can change tags, topics, networks and translations without taking it over."];
        public string FollowWebsiteAgain => words[
            "La saken følge nettsiden igjen", "Lat saka følgje nettsida att", "Let it follow the website again"];
        public string FollowingAgainMeans => words[
            "Slik blir saken. Det dere har rettet her, blir borte. Se etter at ingen er med som har bedt om å slippe.",
            "Slik blir saka. Det de har retta her, blir borte. Sjå etter at ingen er med som har bede om å sleppe.",
            "This is how the update will look. Your edits here will be replaced. Check that it shows no one who asked to be left out."];
        public string UseWebsitesVersion => words["Bruk denne versjonen", "Bruk denne versjonen", "Use this version"];

        public string TranslationWaits(string title) => words[
            $"Oversettelsen «{title}» vises ikke, fordi teksten er endret på nettsiden. Rett den, eller forkast den.",
            $"Omsetjinga «{title}» blir ikkje vist, fordi teksten er endra på nettsida. Rett henne, eller forkast henne.",
            $"The translation ‘{title}’ is not shown because the text has changed on the website. Correct it or discard it."];
        public string CorrectTranslation => words["Rett oversettelsen", "Rett omsetjinga", "Correct the translation"];
        public string DiscardTranslations => words[
            "Forkast oversettelser som venter", "Forkast omsetjingar som ventar", "Discard waiting translations"];

        public string LinkIsErasedToo => words[
            "Lenken til originalen blir også slettet, fordi den kan ha navnet i seg.",
            "Lenka til originalen blir òg sletta, fordi ho kan ha namnet i seg.",
            "The link to the original is erased too, as it may contain the name."];
        public string OpenErasedUpdate => words[
            "Åpne saken dere tok det bort fra",
            "Opne saka de tok det bort frå",
            "Open the update you removed it from"];
        public string SimilarUpdatesHeading => words[
            "Saker som kan ha noe dere har tatt bort",
            "Saker som kan ha noko de har teke bort",
            "Updates that may have something you removed"];
        public string EraseSimilarToo => words[
            "Skal disse sakene også slettes for godt?",
            "Skal desse sakene òg slettast for godt?",
            "Permanently erase these updates too?"];
        public string SimilarUpdatesLead => words[
            "De har eller har hatt samme tekst eller bilde, eller er hentet senere og har lignende tekst eller dato. En av dem kan være en rettet kopi. Hele saken blir slettet hvis du krysser av.",
            "Dei har eller har hatt same tekst eller bilde, eller er henta seinare og har liknande tekst eller dato. Ei av dei kan vere ein retta kopi. Heile saka blir sletta om du kryssar av.",
            "They have, or once had, the same text or photo, or arrived later with a similar text or date. One may be a corrected copy. Ticking an update erases all of it."];
        public string OpenSimilarUpdate => words["Se saken", "Sjå saka", "View update"];
        public string EraseTickedAndKeepRest => words[
            "Slett de avkryssede, og behold resten",
            "Slett dei avkryssa, og behald resten",
            "Erase ticked updates and keep the rest"];
        public string ChooseAmongSimilar => words[
            "Ingenting er lagret ennå. Andre saker har samme tekst eller bilde. Velg om de også skal slettes, og lagre igjen.",
            "Ingenting er lagra enno. Andre saker har same tekst eller bilde. Vel om dei òg skal slettast, og lagre på nytt.",
            "Nothing has been saved yet. Other updates have the same text or photo. Choose whether to erase them too, then save again."];
        public string SimilarNeedErasure => words[
            "Du har krysset av for å slette andre saker. Kryss av for å slette i denne også, eller ta bort de andre kryssene.",
            "Du har kryssa av for å slette andre saker. Kryss av for å slette i denne òg, eller ta bort dei andre kryssa.",
            "You have ticked other updates to erase. Tick the box to erase from this one too, or untick the others."];
    }
}
