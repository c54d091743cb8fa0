using NetworkBackend.Web.Desk.Help;
using NetworkBackend.Web.Desk.Updates;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Requests;

/// <summary>The help about requests from people about their data.</summary>
internal static class RequestHelp
{
    extension(DeskWords words)
    {
        public ImmutableArray<HelpTopic> HelpWithRequests =>
        [
            new(words[
                "Svare når noen spør hva dere har om dem",
                "Svare når nokon spør kva de har om dei",
                "Answer when someone asks what you hold about them"],
                words[
                    $"Søk etter navnet, og velg **{words.ShowEverything}**. Skriv ut siden, eller lagre den som PDF, og gi den til personen.",
                    $"Søk etter namnet, og vel **{words.ShowEverything}**. Skriv ut sida, eller lagre ho som PDF, og gi ho til personen.",
                    $"Search for the name, and choose **{words.ShowEverything}**. Print the page or save it as a PDF, and give it to them."],
                words[
                    "Vær sikker på at det er rett person. Flere kan hete det samme.",
                    "Ver sikker på at det er rett person. Fleire kan heite det same.",
                    "Make sure that it is the right person. Several people can have the same name."],
                words[
                    $"Søk også etter navnet under **{words.News}** og **{words.JointTexts}**, og på nettstedet. Gi personen det du finner.",
                    $"Søk òg etter namnet under **{words.News}** og **{words.JointTexts}**, og på nettstaden. Gi personen det du finn.",
                    $"Also search for the name under **{words.News}** and **{words.JointTexts}**, and on the site. Give them what you find."],
                words[
                    $"**{words.EraseAll}** sletter påmeldinger og tilgang for godt. Tekster og referater må dere rette selv. Slett også tidligere versjoner.",
                    $"**{words.EraseAll}** slettar påmeldingar og tilgang for godt. Tekstar og referat må de rette sjølve. Slett òg tidlegare versjonar.",
                    $"**{words.EraseAll}** erases sign-ups and access for good. Correct texts and minutes yourselves, and erase their earlier versions."]),
        ];
    }
}
