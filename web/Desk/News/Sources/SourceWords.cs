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
        public string DeletedPostsStay => words[
            "En sak som blir slettet der, må dere også trekke tilbake her.",
            "Ei sak som blir sletta der, må de òg trekkje tilbake her.",
            "If a post is deleted from the original website, you need to withdraw it here too."];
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
        public string AddressIsAPage => words[
            "Adressen går til en vanlig nettside. Bruk adressen til nyhetsstrømmen (RSS), som ofte slutter på /feed.",
            "Adressa går til ei vanleg nettside. Bruk adressa til nyheitsstraumen (RSS), som ofte sluttar på /feed.",
            "This is an ordinary web page. Use the address of its news feed (RSS), which often ends in /feed."];
        public string RemoveSource => words["Fjern kilden", "Fjern kjelda", "Remove source"];
        public string RemovingSourceMeans => words[
            "Sakene fra kilden blir stående. Saker dere har slettet, kan komme tilbake med en ny kilde. Har nettsiden flyttet, endrer dere heller adressen.",
            "Sakene frå kjelda blir ståande. Saker de har sletta, kan kome tilbake med ei ny kjelde. Har nettsida flytta, endrar de heller adressa.",
            "Updates from this source will remain. If you add the source again, updates you erased may reappear. If the website has moved, change the address instead."];
        public string HoldUpdates => words[
            "La nye saker vente til noen på senteret publiserer dem",
            "Lat nye saker vente til nokon på senteret publiserer dei",
            "Hold new updates for review before publishing"];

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
