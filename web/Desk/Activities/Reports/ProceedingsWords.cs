using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Reports;

/// <summary>The texts about minutes and group work.</summary>
internal static class ProceedingsWords
{
    extension(DeskWords words)
    {
        public string Table => words["Bord", "Bord", "Table"];
        public string Question => words["Spørsmål", "Spørsmål", "Question"];
        public string GroupWork => words["Gruppearbeid", "Gruppearbeid", "Group work"];
        public string GroupWorkLead => words[
            "Lag et spørsmål, og skriv ned hva hvert bord sier. Det virker på telefon.",
            "Lag eit spørsmål, og skriv ned kva kvart bord seier. Det verkar på telefon.",
            "Add a question, and write down what each table says. It works on a phone."];
        public string ParticipantsReadThis => words[
            "Når aktiviteten har begynt, kan alle som har plass, lese det dere lagrer her. Alle andre kan lese det når rapporten er publisert.",
            "Når aktiviteten har byrja, kan alle som har plass, lese det de lagrar her. Alle andre kan lese det når rapporten er publisert.",
            "Once the activity has started, everyone with a seat can read what you save here. Everyone else can when the report is published."];
        public string EverybodyReadsThis => words[
            "Rapporten er publisert. Alle kan lese det dere lagrer her.",
            "Rapporten er publisert. Alle kan lese det de lagrar her.",
            "The report is published. Anyone can read what you save here."];
        public string NoHealthDetails => words[
            "Skriv ikke hvem som sa noe om helsen sin eller livet sitt.",
            "Skriv ikkje kven som sa noko om helsa si eller livet sitt.",
            "Do not write who said something about their health or their life."];
        public string NewQuestion => words["Nytt spørsmål", "Nytt spørsmål", "New question"];
        public string NewTable => words["Nytt bord", "Nytt bord", "New table"];
        public string MakeUpdateOfIt => words[
            "Lag en sak av teksten", "Lag ei sak av teksten", "Make an update from the text"];
        public string GroupWorkFollows => words[
            "Saken blir et utkast med referatet og gruppearbeidet. Blir det for langt, får den bare referatet.",
            "Saka blir eit utkast med referatet og gruppearbeidet. Blir det for langt, får ho berre referatet.",
            "The update will be a draft with the minutes and the group work. If that is too long, it gets only the minutes."];
    }
}
