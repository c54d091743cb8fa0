using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Organisers;

/// <summary>The texts about organisers that leave or are removed.</summary>
internal static class OrganiserWords
{
    extension(DeskWords words)
    {
        public string RemoveOrganiser => words[
            "Fjern som arrangør",
            "Fjern som arrangør",
            "Remove as organiser"];
        public string WasRemovedLabel => words["Fjernet", "Fjerna", "Removed"];
        public string RemoveOrganiserNow(string name) => words[
            $"Ja, fjern {name}",
            $"Ja, fjern {name}",
            $"Yes, remove {name}"];
        public string RemovingOrganiserMeans => words[
            "De får beskjed, og kan ikke lenger se deltakerne eller endre aktiviteten. Alle de har meldt på, står på lista som før.",
            "Dei får beskjed, og kan ikkje lenger sjå deltakarane eller endre aktiviteten. Alle dei har meldt på, står på lista som før.",
            "They will be notified, and can no longer see participants or change the activity. Everyone they signed up stays on the list."];
        public string DoorLinkEndsWithOrganiser => words[
            "Har dere en lenke til døra, slutter den å virke.",
            "Har de ei lenke til døra, sluttar ho å verke.",
            "Any door link will stop working."];
        public string TheirHouseStays => words[
            "Aktiviteten står fortsatt i huset deres til dere endrer stedet. Sier de nei til det, ber vi folk ringe først.",
            "Aktiviteten står framleis i huset deira til de endrar staden. Seier dei nei til det, ber vi folk ringje først.",
            "Their centre remains the venue until you change the location. If they decline to host, we will ask everyone to call first."];
        public string TheirSeatsStay(int seats) => words[
            $"Plassene som er holdt av til dem ({seats}), blir ikke sluppet nå. Dere kan endre dem under «{words.MoreChoices}».",
            $"Plassane som er haldne av til dei ({seats}), blir ikkje sleppte no. De kan endre dei under «{words.MoreChoices}».",
            $"This does not release the places reserved for them ({seats}). You can change those under ‘{words.MoreChoices}’."];
        public string RejoiningNeedsInvitation => words[
            "Dere kan ikke angre dette selv. Hovedarrangøren må spørre dere igjen.",
            "De kan ikkje angre dette sjølve. Hovudarrangøren må spørje dykk igjen.",
            "You cannot undo this yourselves. The lead organiser would have to invite you again."];
        public string BeingRemovedMeans => words[
            "Dere ser ikke deltakerne lenger. De dere har meldt på, står på lista som før.",
            "De ser ikkje deltakarane lenger. Dei de har meldt på, står på lista som før.",
            "You can no longer see the participants. Everyone you signed up stays on the list."];
    }
}
