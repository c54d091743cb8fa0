using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses;

/// <summary>The texts for erasing parts of a finished joint text.</summary>
internal static class TextErasureWords
{
    extension(DeskWords words)
    {
        public string SearchOurTexts => words["Søk i tekstene våre", "Søk i tekstane våre", "Search our texts"];
        public string NameOrWords => words["Navn eller ord", "Namn eller ord", "A name or words"];
        public string NoTextHasThat => words[
            "Ingen av tekstene deres har disse ordene.",
            "Ingen av tekstane dykkar har desse orda.",
            "None of your texts has these words."];
        public string MustSomethingGo => words[
            "Må noe i teksten bort?",
            "Må noko i teksten bort?",
            "Do you need to erase a part of the text?"];
        public string WhatToErase => words["Hva vil du slette?", "Kva vil du slette?", "What do you want to erase?"];
        public string ChooseWhatToErase => words[
            "Velg hva du vil slette.",
            "Vel kva du vil slette.",
            "Choose what to erase."];
        public string WholeSection(string title) => words[
            $"Hele teksten under {title}",
            $"Heile teksten under {title}",
            $"All the text under {title}"];
        public string StatementOf(string party) => words[
            $"Det {party} skrev i svaret sitt",
            $"Det {party} skreiv i svaret sitt",
            $"What {party} wrote in its answer"];
        public string ErasingPartMeans => words[
            "Det forsvinner for godt, også tidligere versjoner. Du kan ikke angre.",
            "Det forsvinn for godt, også tidlegare versjonar. Du kan ikkje angre.",
            "It goes for good, with its earlier versions. You cannot undo this."];
        public string FileGoesToo => words[
            "Den ferdige filen blir også slettet.",
            "Den ferdige fila blir òg sletta.",
            "The final file is erased too."];
        public string EraseChosenPart => words["Slett dette for godt", "Slett dette for godt", "Erase this for good"];
        public string SectionIsErased => words[
            "Denne delen er slettet.",
            "Denne delen er sletta.",
            "This section is erased."];
        public string FileIsErased => words[
            "Den ferdige filen er slettet her. Mottakeren har fortsatt det dere sendte.",
            "Den ferdige fila er sletta her. Mottakaren har framleis det de sende.",
            "The final file is erased here. The recipient still has what you sent."];
        public string SeeWhatIsPublic => words[
            "Se hva som er offentlig nå",
            "Sjå kva som er offentleg no",
            "See what is public now"];
    }
}
