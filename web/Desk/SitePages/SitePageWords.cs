using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.SitePages;

/// <summary>The texts about static pages.</summary>
internal static class SitePageWords
{
    extension(DeskWords words)
    {
        public string PagesOfTheSite => words["Sider på nettstedet", "Sider på nettstaden", "Pages on the site"];
        public string PagesLead => words[
            "Sentrene som koordinerer nettverket, skriver de felles sidene.",
            "Sentera som koordinerer nettverket, skriv dei felles sidene.",
            "The centres that coordinate the network write the shared pages."];
        public string PagesOfAll => words["Felles for nettverket", "Felles for nettverket", "For the whole network"];
        public string EraseOldOfPage => words[
            "Da blir alle tidligere versjoner av teksten og filene borte, også for dere, og ingen kan hente dem fram igjen.",
            "Då blir alle tidlegare versjonar av teksten og filene borte, òg for dykk, og ingen kan hente dei fram att.",
            "All earlier versions of the text and the files are then gone, for you too, and nobody can bring them back."];
        public string WritesThisLanguage => words[
            "Her skriver du teksten på bokmål. Bytt språk for å endre de andre.",
            "Her skriv du teksten på nynorsk. Byt språk for å endre dei andre.",
            "You are writing the English text of this page. To change the Norwegian one, choose ‘Norsk’ at the top."];
        public string FrontPageOfSite => words[
            "Forsiden: logo, navn og innledning",
            "Framsida: logo, namn og innleiing",
            "The front page: logo, name and introduction"];
        public string Introduction => words[
            "Innledning på forsiden: hva er nettverket til for?",
            "Innleiing på framsida: kva er nettverket til for?",
            "Introduction on the front page: what is the network for?"];
        public string OwnPagesLead => words[
            "Dere kan lage egne sider, for eksempel om brukerstyret og mandatet. Folk finner dem fra senterets side og i søket.",
            "De kan lage eigne sider, til dømes om brukarstyret og mandatet. Folk finn dei frå sida til senteret og i søket.",
            "You can write pages of your own, for example about your user board and its mandate. People find them from the centre’s page and in the search."];
        public string WhosePage => words["Hvem sin side er det?", "Kven si side er det?", "Whose page is it?"];
        public string RemovePage => words["Fjern siden", "Fjern sida", "Remove the page"];
        public string NewPage => words["Ny side", "Ny side", "New page"];
    }
}
