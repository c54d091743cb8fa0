using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Forms;

/// <summary>The texts of the <see cref="OrganisationPicker"/>.</summary>
internal static class PickerWords
{
    extension(DeskWords words)
    {
        public string ChooseFromList => words["Velg fra listen", "Vel frå lista", "Choose from the list"];

        /// <summary>For the script, which puts a number or a name in place of <c>#</c>.</summary>
        public string PickerTexts => string.Join(
            '|',
            words["Søk etter andre", "Søk etter andre", "Find another organisation"],
            words["Fant ingen med det navnet.", "Fann ingen med det namnet.", "No matches."],
            words["# treff.", "# treff.", "# found."],
            words["Skriv mer for å finne resten.", "Skriv meir for å finne resten.", "Keep typing to see more."],
            words["# er valgt.", "# er vald.", "# selected."]);
    }
}
