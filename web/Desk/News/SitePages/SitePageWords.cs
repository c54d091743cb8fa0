using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.SitePages;

/// <summary>The texts about static pages.</summary>
internal static class SitePageWords
{
    extension(DeskWords words)
    {
        public string PagesOfTheSite => words["Sider på nettstedet", "Sider på nettstaden", "Site pages"];
        public string PagesLead => words[
            "Sentrene som koordinerer nettverket, skriver de felles sidene.",
            "Sentera som koordinerer nettverket, skriv dei felles sidene.",
            "These pages are edited by the network’s coordinators."];
        public string PagesOfAll => words["Felles for nettverket", "Felles for nettverket", "Shared by the network"];
        public string EraseOldOfPage => words[
            "Da blir alle tidligere versjoner av teksten og filene borte, også for dere, og ingen kan hente dem fram igjen.",
            "Då blir alle tidlegare versjonar av teksten og filene borte, òg for dykk, og ingen kan hente dei fram att.",
            "This erases all earlier versions of the text and files. They cannot be restored."];
        public string WritesThisLanguage => words[
            "Her skriver du teksten på bokmål. Bytt språk for å endre de andre.",
            "Her skriv du teksten på nynorsk. Byt språk for å endre dei andre.",
            "You are editing the English version. To edit the Norwegian version, switch the desk’s language."];
        public string FrontPageOfSite => words[
            "Forsiden: logo, navn og innledning",
            "Framsida: logo, namn og innleiing",
            "Front page: logo, name and introduction"];
        public string Introduction => words[
            "Innledning på forsiden: hva er nettverket til for?",
            "Innleiing på framsida: kva er nettverket til for?",
            "Front page introduction: what is the network for?"];
        public string OwnPagesLead => words[
            "Dere kan lage egne sider, for eksempel om brukerstyret og mandatet. Folk finner dem fra senterets side og i søket.",
            "De kan lage eigne sider, til dømes om brukarstyret og mandatet. Folk finn dei frå sida til senteret og i søket.",
            "Add your own pages, such as one about your service user council and its role. Visitors can find them on your centre’s page or by searching."];
        public string HiddenPages => words["Skjulte sider", "Skjulte sider", "Hidden pages"];
        public string PageIsHidden => words[
            "Siden er skjult fordi den ikke lenger er offentlig i WordPress. Noen kan ha bedt om det. Publiserer du den, kan alle se den igjen.",
            "Sida er skjult fordi ho ikkje lenger er offentleg i WordPress. Nokon kan ha bede om det. Publiserer du henne, kan alle sjå henne att.",
            "This page is hidden because it is no longer public in WordPress, perhaps at someone’s request. If you publish it, everyone can see it again."];
        public string WhosePage => words["Hvem sin side er det?", "Kven si side er det?", "Who is this page for?"];
        public string RemovePage => words["Fjern siden", "Fjern sida", "Remove page"];
        public string NewPage => words["Ny side", "Ny side", "New page"];
    }
}
