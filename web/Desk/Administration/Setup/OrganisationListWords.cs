using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Setup;

/// <summary>The texts about a pasted list of organisations.</summary>
internal static class OrganisationListWords
{
    extension(DeskWords words)
    {
        public string PasteOrganisations => words[
            "Lim inn en liste med organisasjoner",
            "Lim inn ei liste med organisasjonar",
            "Paste a list of organisations"];
        public string OrganisationLines => words[
            "Ett navn på hver linje",
            "Eitt namn på kvar linje",
            "One name per line"];
        public string OrganisationColumns => words[
            "Slag og organisasjonsnummer kan stå etter navnet, med semikolon mellom eller som kolonner fra et regneark.",
            "Slag og organisasjonsnummer kan stå etter namnet, med semikolon mellom eller som kolonnar frå eit rekneark.",
            "You can add the type and organisation number after each name, separated by semicolons or pasted as spreadsheet columns."];
        public string KindOfTheRest => words[
            "Slag, der linjen ikke sier noe",
            "Slag, der linja ikkje seier noko",
            "Default type"];
        public string CheckOrganisations => words["Se over listen", "Sjå over lista", "Check list"];
        public string AddOrganisations => words["Legg til de nye", "Legg til dei nye", "Add new organisations"];
        public string AddingIsPermanent => words[
            "Hver organisasjon får en offentlig side, og kan ikke slettes etterpå.",
            "Kvar organisasjon får ei offentleg side, og kan ikkje slettast etterpå.",
            "Each organisation gets a public page and cannot be deleted afterwards."];
        public string IsThereAlready => words["Er lagt til", "Er lagd til", "Added"];
        public string AddressIsTaken => words[
            "Navnet ligner for mye på et annet. Legg til denne for seg.",
            "Namnet liknar for mykje på eit anna. Legg til denne for seg.",
            "This name is too similar to another. Add it separately."];
        public string UnknownCellError(string cell) => words[
            $"«{cell}» er verken et slag eller et organisasjonsnummer.",
            $"«{cell}» er verken eit slag eller eit organisasjonsnummer.",
            $"‘{cell}’ is not a valid type or organisation number."];
        public string SomeLinesRemain => words[
            "Noen linjer er ikke lagt til. Rett dem, og prøv igjen.",
            "Nokre linjer er ikkje lagde til. Rett dei, og prøv igjen.",
            "Some lines were not added. Fix them and try again."];
    }
}
