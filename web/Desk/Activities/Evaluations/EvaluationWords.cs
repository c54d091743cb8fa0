using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Evaluations;

/// <summary>The texts about evaluations.</summary>
internal static class EvaluationWords
{
    extension(DeskWords words)
    {
        public string EvaluationLead => words[
            "Lag lapper med en kode på hver, og del dem ut. Hver lapp gir ett svar, og ingen ser hvem som svarte hva.",
            "Lag lappar med ein kode på kvar, og del dei ut. Kvar lapp gir eitt svar, og ingen ser kven som svara kva.",
            "Make slips with a code on each, and hand them out. Each slip allows one reply, and nobody sees who said what."];
        public string Answered => words["Har svart:", "Har svara:", "Replies:"];
        public string HowManySlips => words["Hvor mange lapper?", "Kor mange lappar?", "How many slips?"];
        public string MakeSlips => words["Lag lapper", "Lag lappar", "Make slips"];
        public string CloseAndSee => words[
            "Avslutt, og se svarene", "Avslutt, og sjå svara", "Close it, and see the answers"];
        public string PrintThem => words[
            "Skriv ut denne siden, og klipp. Kodene vises bare nå. Uten skriver kan du skrive dem av, eller lage nye senere.",
            "Skriv ut denne sida, og klipp. Kodane er berre her no. Utan skrivar kan du skrive dei av, eller lage nye seinare.",
            "Print this page and cut it up. The codes are shown only now. Without a printer, copy them by hand or make new ones later."];
        public string RemoveWords => words["Fjern ord", "Fjern ord", "Remove words"];
        public string WordsToRemove => words[
            "Navn eller ord som skal bort, med komma mellom",
            "Namn eller ord som skal bort, med komma mellom",
            "Names or words to remove, separated by commas"];
        public string RemovedWordsShow => words[
            "Skriv hver form av et navn, også den med -s. Svaret viser […] der ordene sto.",
            "Skriv kvar form av eit namn, også den med -s. Svaret viser […] der orda stod.",
            "Write each form of a name, including the possessive. The answer shows […] where the words were."];
        public string RemoveWordsNow => words["Fjern ordene for godt", "Fjern orda for godt", "Remove the words for good"];
        public string HowWasIt => words["Hvordan var det?", "Korleis var det?", "How was it?"];
        public string TooFewAnswers => words[
            "For få har svart til at svarene kan vises.",
            "For få har svara til at svara kan visast.",
            "Too few have replied for the answers to be shown."];
        public string ShownFrom => words[
            "Svarene kan vises når det er minst",
            "Svara kan visast når det er minst",
            "The answers can be shown when there are at least"];
        public string NobodySeesWho => words[
            "Ingen ser hvem som svarer hva. Hopp over det du vil.",
            "Ingen ser kven som svarer kva. Hopp over det du vil.",
            "Nobody sees who says what. Skip anything you like."];
        public string CodeOnSlip => words["Koden på lappen", "Koden på lappen", "The code on the slip"];
        public string NotAtAll => words["(ikke i det hele tatt)", "(ikkje i det heile)", "(not at all)"];
        public string VeryMuch => words["(veldig)", "(veldig)", "(very much)"];
        public string SendAnswers => words["Send svarene", "Send svara", "Send the answers"];
        public string NothingIsAsked => words[
            "Det er ingen spørsmål å svare på nå.",
            "Det er ingen spørsmål å svare på no.",
            "There are no questions to answer just now."];
        public string Thanks => words["Takk!", "Takk!", "Thank you!"];
        public string ThanksLead => words[
            "Svarene hjelper oss å gjøre det bedre neste gang.",
            "Svara hjelper oss å gjere det betre neste gong.",
            "Your answers help us to do better next time."];
    }
}
