using NetworkBackend.Consultations;
using NetworkBackend.Web.Desk.Words;
using NetworkBackend.Web.Layout;

namespace NetworkBackend.Web.Desk.Responses.Erasures;

/// <summary>The texts for finding and erasing parts of a joint text.</summary>
internal static class TextErasureWords
{
    extension(DeskWords words)
    {
        public string SearchOurTexts => words["Søk i tekstene våre", "Søk i tekstane våre", "Search your joint texts"];
        public string NameOrWords => words["Navn eller ord", "Namn eller ord", "Name or keywords"];
        public string NoTextHasThat => words[
            "Ingen av tekstene deres har disse ordene.",
            "Ingen av tekstane dykkar har desse orda.",
            "No matches in your joint texts."];
        public string MustSomethingGo => words[
            "Må noe i teksten bort?",
            "Må noko i teksten bort?",
            "Erase part of the text"];
        public string WhatToErase => words["Hva vil du slette?", "Kva vil du slette?", "What do you want to erase?"];
        public string ChooseWhatToErase => words[
            "Velg hva du vil slette.",
            "Vel kva du vil slette.",
            "Choose what to erase."];
        public string FoundInParts => words["Ordene står her:", "Orda står her:", "Found in:"];
        public string ErasingPartMeans => words[
            "Det forsvinner for godt, med tidligere versjoner og endringsforslag. Du kan ikke angre.",
            "Det forsvinn for godt, med tidlegare versjonar og endringsforslag. Du kan ikkje angre.",
            "It will be erased permanently, along with its earlier versions and suggestions. This cannot be undone."];
        public string FileGoesToo => words[
            "Står det i den ferdige filen, blir filen også slettet.",
            "Står det i den ferdige fila, blir fila òg sletta.",
            "If it appears in the final file, the file will be erased too."];
        public string EraseChosenPart => words["Slett dette for godt", "Slett dette for godt", "Erase selected part"];
        public string SectionIsErased => words[
            "Denne delen er slettet.",
            "Denne delen er sletta.",
            "This section has been erased."];
        public string FileIsErased => words[
            "Den ferdige filen er slettet her. Mottakeren har fortsatt det dere sendte.",
            "Den ferdige fila er sletta her. Mottakaren har framleis det de sende.",
            "The final file has been erased from this site. The recipient still has the copy you sent."];
        public string SeeWhatIsPublic => words[
            "Se hva som er offentlig nå",
            "Sjå kva som er offentleg no",
            "View the public version"];

        public string NameOfPart(TextPart part, SiteContext site)
        {
            var excerpt = words.InQuotationMarks(part.Excerpt);
            var section = part.Excerpt.Length > 0 ? excerpt : $"{words["del", "del", "section"]} {part.Number}";
            var party = part.Party is { } id ? site.NameOf(id) : "";
            return part.Kind switch
            {
                TextPartKind.Section => words[
                    $"Hele teksten under {section}", $"Heile teksten under {section}", $"All the text under {section}"],
                TextPartKind.EarlierVersions => words[
                    $"Tidligere versjoner av {section}", $"Tidlegare versjonar av {section}", $"Earlier versions of {section}"],
                TextPartKind.Contact => words[
                    "Kontaktpersonen, med telefon og adresser",
                    "Kontaktpersonen, med telefon og adresser",
                    "The contact person’s name, phone number and addresses"],
                TextPartKind.Statement => words[
                    $"Det {party} skrev i svaret sitt", $"Det {party} skreiv i svaret sitt", $"The statement from {party}"],
                TextPartKind.EarlierStatements => words[
                    $"Det {party} skrev i tidligere svar",
                    $"Det {party} skreiv i tidlegare svar",
                    $"Earlier statements from {party}"],
                TextPartKind.Amendment => $"{words["Forslag", "Forslag", "Suggestion"]} {part.Number}: {excerpt}",
                TextPartKind.Comment => $"{words["Kommentar", "Kommentar", "Comment"]} {part.Number}: {excerpt}",
                TextPartKind.Reasons => words[
                    "Begrunnelsene for å gi opp eller åpne igjen",
                    "Grunngivingane for å gi opp eller opne igjen",
                    "Reasons for abandoning or reopening"],
                TextPartKind.Receipt => words[
                    "Kvitteringen eller resultatet", "Kvitteringa eller resultatet", "Receipt or outcome"],
                _ => words["Tittelen eller beskrivelsen", "Tittelen eller skildringa", "Title or description"],
            };
        }
    }
}
