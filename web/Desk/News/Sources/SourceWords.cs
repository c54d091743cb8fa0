using NetworkBackend.Sources;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Sources;

/// <summary>The texts about sources.</summary>
internal static class SourceWords
{
    extension(DeskWords words)
    {
        public string Sources => words["Kilder", "Kjelder", "Sources"];
        public string SourcesLead => words[
            "Nyheter fra disse stedene kommer av seg selv til nettstedet.",
            "Nyheiter frå desse stadene kjem av seg sjølve til nettstaden.",
            "News from these websites is imported automatically."];
        public string LastRead => words["Sist lest", "Sist lese", "Last checked"];
        public string ReadNow => words["Les nå", "Les no", "Check now"];
        public string ReadAgain => words["Les igjen", "Les att", "Resume"];
        public string Stop => words["Stopp", "Stopp", "Stop"];
        public string NewSource => words["Ny kilde", "Ny kjelde", "Add a source"];
        public string SourceAddress => words[
            "Lenke til nettsiden nyhetene skal hentes fra",
            "Lenke til nettsida nyheitene skal hentast frå",
            "Website address"];
        public string IsImportedPost => words[
            "Saken er hentet fra en annen nettside.", "Saka er henta frå ei anna nettside.", "This update was imported from another website."];
        public string MissingPostStays => words[
            "Vi finner den ikke der lenger. Den står her til dere trekker den tilbake, og rettelser må dere gjøre her.",
            "Vi finn henne ikkje der lenger. Ho står her til de trekkjer henne tilbake, og rettingar må de gjere her.",
            "We can no longer find it there. It stays here until you withdraw it, and any corrections must be made here."];
        public string OnlyOwnPostsFollow => words[
            "Dette gjelder bare saker som denne kilden har hentet, eller funnet igjen etter en import. Saker dere har skrevet her, overtatt eller fått fra en tidligere kilde, må dere rette her.",
            "Dette gjeld berre saker som denne kjelda har henta, eller funne att etter ein import. Saker de har skrive her, teke over eller fått frå ei tidlegare kjelde, må de rette her.",
            "This applies only to updates that this source has imported, or found again after an export. Those written here, taken over or brought in by an earlier source must be corrected here."];
        public string ReturnsWhenRepublished => words[
            "Saken kommer tilbake hvis den blir publisert på nettsiden igjen, med mindre dere sletter den eller retter grunnen her.",
            "Saka kjem tilbake om ho blir publisert på nettsida igjen, med mindre de slettar henne eller rettar grunnen her.",
            "The update will return if the post is published on the website again, unless you erase it or edit the reason here."];
        public string ReturnsWithoutPassword => words[
            "Saken kommer tilbake når passordet blir fjernet, med mindre dere sletter den eller retter grunnen her.",
            "Saka kjem tilbake når passordet blir fjerna, med mindre de slettar henne eller rettar grunnen her.",
            "The update will return when the password is removed, unless you erase it or edit the reason here."];
        public string UpdatesFromSource => words["Saker fra kilden", "Saker frå kjelda", "Updates from this source"];
        public string ChangeSourceAddress => words["Endre adressen", "Endre adressa", "Change address"];
        public string SaveSourceAddress => words["Lagre adressen", "Lagre adressa", "Save address"];
        public string ChangingAddressMeans => words[
            "Har nettsiden flyttet? Skriv den nye adressen her. Da husker kilden hvilke saker dere har trukket tilbake eller slettet. "
                + "En slik sak kan likevel komme tilbake hvis den også har fått ny dato eller nytt klokkeslett. "
                + "En sak dere har rettet, kan bli hentet på nytt, med navn eller annet dere slettet fra den. Se over sakene etterpå.",
            "Har nettsida flytta? Skriv den nye adressa her. Då hugsar kjelda kva saker de har trekt tilbake eller sletta. "
                + "Ei slik sak kan likevel kome tilbake om ho òg har fått ny dato eller nytt klokkeslett. "
                + "Ei sak de har retta, kan bli henta på nytt, med namn eller anna de sletta frå henne. Sjå over sakene etterpå.",
            "If the website has moved, enter its new address here so that we can keep track of which updates you withdrew or erased. They may still reappear if their date or time has also changed. An update you edited may be imported again, including any names or other details you erased. Check your updates afterwards."];
        public string LastReadingFailed => words[
            "Kilden kunne ikke leses sist vi prøvde", "Kjelda kunne ikkje lesast sist vi prøvde", "The last check failed"];
        public string SourceCannotBeRead => words[
            "Nettsiden svarer ikke slik den skal. Prøv å lagre adressen på nytt under «Endre adressen».",
            "Nettsida svarar ikkje slik ho skal. Prøv å lagre adressa på nytt under «Endre adressa».",
            "The website is not responding as it should. Try saving its address again under ‘Change address’."];
        public string AreTheseYourNews => words[
            "Er dette nyhetene deres?", "Er dette nyheitene dykkar?", "Is this your news?"];
        public string FeedIsEmpty => words[
            "Vi finner ingen saker på denne adressen.", "Vi finn ingen saker på denne adressa.", "We found no posts at this address."];
        public string UsePageOfNews => words[
            "Har nettsiden nyheter? Bruk heller adressen til siden der de står, for eksempel «Aktuelt».",
            "Har nettsida nyheiter? Bruk heller adressa til sida der dei står, til dømes «Aktuelt».",
            "If the website has news, use the address of the page that lists it instead, such as ‘News’."];
        public string UseThisAddress => words["Bruk denne adressen", "Bruk denne adressa", "Use this address"];
        public string OrUseACategory => words[
            "Alle nye saker derfra kommer i deres navn. Er bare noen av dem deres, limer dere heller inn adressen til kategorien.",
            "Alle nye saker derifrå kjem i dykkar namn. Er berre nokre av dei dykkar, limer de heller inn adressa til kategorien.",
            "Every new post there will appear in your name. If only some are yours, paste the address of their category instead."];
        public string ImportThese => words["Ja, hent disse sakene", "Ja, hent desse sakene", "Yes, import these posts"];
        public string FeedHasSummaries => words[
            "Nettsiden deler bare et sammendrag av sakene. Det kan være med vilje.",
            "Nettsida deler berre eit samandrag av sakene. Det kan vere med vilje.",
            "The website shares only a summary of its posts, which may be deliberate."];
        public string TakeWholePosts => words[
            "Hent hele sakene, med bilder", "Hent heile sakene, med bilete", "Import whole posts, with their photos"];
        public string SaveChoiceOfExtent => words["Lagre valget", "Lagre valet", "Save choice"];
        public string ThesePostsAreMissing => words[
            "Disse sakene finner vi ikke på nettsiden lenger, men de står her ennå",
            "Desse sakene finn vi ikkje på nettsida lenger, men dei står her enno",
            "These posts are no longer on the website, but are still here"];
        public string TheseAreComments => words[
            "Disse kommentarene er hentet inn som nyheter", "Desse kommentarane er henta inn som nyheiter", "These comments were imported as news"];
        public string WithdrawPosts => words["Trekk tilbake", "Trekk tilbake", "Withdraw"];
        public string KeepPosts => words["Behold", "Behald", "Keep"];
        public string TickAPost => words["Kryss av for minst én sak.", "Kryss av for minst éi sak.", "Tick at least one post."];
        public string MorePostsFollow(int count) => words[
            $"{count} til vises når dere har svart på disse.",
            $"{count} til blir viste når de har svart på desse.",
            $"{count} more will be shown when you have dealt with these."];
        public string RemoveSource => words["Fjern kilden", "Fjern kjelda", "Remove source"];
        public string RemovingSourceMeans => words[
            "Sakene fra kilden blir stående. Saker dere har slettet, kan komme tilbake med en ny kilde. Har nettsiden flyttet, endrer dere heller adressen.",
            "Sakene frå kjelda blir ståande. Saker de har sletta, kan kome tilbake med ei ny kjelde. Har nettsida flytta, endrar de heller adressa.",
            "Updates from this source will remain. If you add the source again, updates you erased may reappear. If the website has moved, change the address instead."];
        public string HoldUpdates => words[
            "La nye saker vente til noen på senteret publiserer dem",
            "Lat nye saker vente til nokon på senteret publiserer dei",
            "Hold new updates for review before publishing"];

        /// <summary>What happens here when a post changes on its website.</summary>
        /// <param name="health">Null if the source was removed.</param>
        public string DescribeFollowing(SourceHealth? health) => health switch
        {
            null or { State: SourceState.Stopped or SourceState.Failing } => words[
                "Kilden blir ikke lest nå. Det dere retter eller fjerner der, må dere også rette eller fjerne her.",
                "Kjelda blir ikkje lesen no. Det de rettar eller fjernar der, må de òg rette eller fjerne her.",
                "The source is not being read. Whatever you correct or remove there must also be corrected or removed here."],
            { FollowsOlderPosts: true } => words[
                "Det dere retter eller fjerner på nettsiden, følger etter her innen et døgn eller to, og med en gang ved «Les nå». "
                    + "Vi merker ikke at dere bare sletter filen til et bilde, så ta det ut av saken. "
                    + "Har dere rettet et galleri i mediebiblioteket, må dere lagre saken på nytt der.",
                "Det de rettar eller fjernar på nettsida, følgjer etter her innan eit døgn eller to, og med ein gong ved «Les no». "
                    + "Vi merkar ikkje at de berre slettar fila til eit bilete, så ta det ut av saka. "
                    + "Har de retta eit galleri i mediebiblioteket, må de lagre saka på nytt der.",
                "Whatever you correct or remove on the website follows here within a day or two, or at once with ‘Check now’. "
                    + "Deleting only a photo’s file is not noticed, so take the photo out of the post. "
                    + "After editing a gallery in the media library, save the post again there."],
            _ => words[
                "Bare de nyeste sakene følger rettelser på nettsiden. Eldre saker må dere også rette her, og en sak som blir slettet eller skjult der, må dere trekke tilbake her. "
                    + "Vi merker ikke at dere bare sletter filen til et bilde.",
                "Berre dei nyaste sakene følgjer rettingar på nettsida. Eldre saker må de òg rette her, og ei sak som blir sletta eller skjult der, må de trekkje tilbake her. "
                    + "Vi merkar ikkje at de berre slettar fila til eit bilete.",
                "Only the newest posts follow corrections on the website. Correct older posts here too, and withdraw any post that is deleted or hidden there. "
                    + "Deleting only a photo’s file is not noticed."],
        };

        /// <summary>The label of the button that answers the question about a feed.</summary>
        public string ConfirmFeed(FoundFeed feed) => feed.NewestTitles.IsEmpty ? words.UseThisAddress : words.ImportThese;

        public string DescribeSourceState(SourceState state) => state switch
        {
            SourceState.Healthy => words["Virker", "Verkar", "Working"],
            SourceState.Failing => words["Kan ikke leses", "Kan ikkje lesast", "Not working"],
            SourceState.Silent => words[
                "Har ikke hatt noe nytt på lenge", "Har ikkje hatt noko nytt på lenge", "No recent posts"],
            SourceState.Stopped => words["Stoppet", "Stoppa", "Stopped"],
            SourceState.Unread => words["Ikke lest ennå", "Ikkje lese enno", "Not checked yet"],
            _ => "",
        };

        public string NoSources => words["Dere har ingen kilder ennå.", "De har ingen kjelder enno.", "You have no sources yet."];
    }
}
