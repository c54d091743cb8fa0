using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Responses.Paragraphs;

/// <summary>The texts for changing one paragraph of a joint text.</summary>
internal static class ParagraphWords
{
    extension(DeskWords words)
    {
        public string CorrectParagraph => words["Rett", "Rett", "Edit"];
        public string SendOneSuggestion => words["Send forslaget", "Send forslaget", "Send suggestion"];
        public string OptionalWhy => words["Hvorfor? (valgfritt)", "Kvifor? (valfritt)", "Why? (optional)"];
        public string LeadDecides(string lead) => words[$"{lead} avgjør.", $"{lead} avgjer.", $"{lead} will decide."];
        public string FootnoteMarksMean => words[
            "En fotnote står mellom ^[ og ].",
            "Ein fotnote står mellom ^[ og ].",
            "A footnote goes between ^[ and ]."];
        public string ParagraphIsErased => words[
            "Ingenting er sendt, for versjonen du endret, er slettet. Finn avsnittet i teksten, og endre det på nytt.",
            "Ingenting er sendt, for versjonen du endra, er sletta. Finn avsnittet i teksten, og endre det på nytt.",
            "Nothing was sent, because the version you edited has been erased. Find the paragraph in the text and edit it again."];
        public string ParagraphIsGone => words[
            "Avsnittet er nettopp fjernet eller skrevet om. Finn stedet i teksten på nytt.",
            "Avsnittet er nettopp fjerna eller skrive om. Finn staden i teksten på nytt.",
            "That paragraph has just been removed or rewritten. Please find the place in the text again."];
        public string BackToParagraph => words["Gå til avsnittet ditt", "Gå til avsnittet ditt", "Go to your paragraph"];

        public string WhyWordingIsNotSaved(WordingCollision collision) => collision switch
        {
            WordingCollision.WithOwnCorrection => words[
                "Ikke lagret ennå. Du har allerede rettet dette avsnittet.",
                "Ikkje lagra enno. Du har allereie retta dette avsnittet.",
                "Not saved yet. You have already edited this paragraph."],
            _ => words[
                "Ikke lagret ennå. Noen endret det samme stedet mens du skrev.",
                "Ikkje lagra enno. Nokon endra den same staden medan du skreiv.",
                "Not saved yet. Someone changed the same passage while you were writing."],
        };

        public string CollisionLabel(WordingCollision collision) => collision switch
        {
            WordingCollision.WithOwnCorrection => words["Dette har du lagret:", "Dette har du lagra:", "Your saved edit:"],
            _ => words["Endret mens du skrev:", "Endra medan du skreiv:", "Changed while you were writing:"],
        };

        public string WhatSavingDoes(WordingCollision collision) => collision switch
        {
            WordingCollision.WithOwnCorrection => words[
                "Lagrer du nå, erstatter teksten i feltet det du lagret før.",
                "Lagrar du no, erstattar teksten i feltet det du lagra før.",
                "If you save now, the text in the box will replace your saved edit."],
            _ => words[
                "Lagrer du nå, gjelder din ordlyd der dere har endret det samme.",
                "Lagrar du no, gjeld din ordlyd der de har endra det same.",
                "If you save now, your wording will replace theirs wherever you both made changes."],
        };

        public string WordingLabel(ParagraphKind kind) => kind switch
        {
            ParagraphKind.Heading => words[
                "Skriv overskriften slik du vil ha den",
                "Skriv overskrifta slik du vil ha henne",
                "Write the heading as you want it"],
            ParagraphKind.List => words[
                "Skriv listen slik du vil ha den",
                "Skriv lista slik du vil ha henne",
                "Write the list as you want it"],
            ParagraphKind.Table => words[
                "Skriv tabellen slik du vil ha den",
                "Skriv tabellen slik du vil ha han",
                "Write the table as you want it"],
            _ => words[
                "Skriv avsnittet slik du vil ha det",
                "Skriv avsnittet slik du vil ha det",
                "Write the paragraph as you want it"],
        };

        public string WordingHint(ParagraphKind kind) => kind switch
        {
            ParagraphKind.Heading => words[
                "Tøm feltet for å stryke overskriften. Avsnittene under blir stående.",
                "Tøm feltet for å stryke overskrifta. Avsnitta under blir ståande.",
                "Clear the box to delete the heading. The paragraphs below it will stay."],
            ParagraphKind.List => words[
                "Ny linje gir et nytt punkt.",
                "Ny linje gir eit nytt punkt.",
                "Start a new line to add an item."],
            ParagraphKind.Table => words["Én linje er én rad.", "Éi linje er éi rad.", "Each line is one row."],
            _ => words[
                "Ny linje gir et nytt avsnitt. Tøm feltet for å stryke avsnittet.",
                "Ny linje gir eit nytt avsnitt. Tøm feltet for å stryke avsnittet.",
                "Start a new line to add a paragraph. Clear the box to delete this one."],
        };
    }
}
