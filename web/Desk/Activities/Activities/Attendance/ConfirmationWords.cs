using NetworkBackend.Activities;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Activities.Attendance;

/// <summary>What a step in the list of participants will do, and what it has done.</summary>
internal static class ConfirmationWords
{
    extension(DeskWords words)
    {
        public string ThisPerson => words["Personen", "Personen", "This person"];
        public string NextInLine => words[
            "Den neste på ventelista",
            "Den neste på ventelista",
            "The next person on the waiting list"];
        public string WasTold(string name) => words[
            $"{name} har fått beskjed.",
            $"{name} har fått beskjed.",
            $"{name} has been notified."];
        public string CancelSignUpQuestion(string name) => words[
            $"Vil du melde av {name}? Det kan ikke angres: en ny påmelding havner bakerst hvis det er venteliste.",
            $"Vil du melde av {name}? Det kan ikkje angrast: ei ny påmelding hamnar bakarst om det er venteliste.",
            $"Cancel the sign-up of {name}? You cannot undo this: if they sign up again, they go to the back of any waiting list."];
        public string CancellingErasesNeeds => words[
            "Det personen har oppgitt om behov, blir slettet med en gang. Ved en ny påmelding må dere spørre på nytt.",
            "Det personen har gitt opp om behov, blir sletta med ein gong. Ved ei ny påmelding må de spørje på nytt.",
            "Their note and answers about their needs are erased immediately. If they sign up again, you will need to ask again."];

        public string DescribeSeatOf(string name, RegistrationState state) => state switch
        {
            RegistrationState.Registered => words[$"{name} har plass.", $"{name} har plass.", $"{name} has a place."],
            RegistrationState.Attended => words[$"{name} er krysset av.", $"{name} er kryssa av.", $"{name} is checked in."],
            RegistrationState.Waitlisted => words[
                $"{name} står på venteliste, og har ikke plass ennå.",
                $"{name} står på venteliste, og har ikkje plass enno.",
                $"{name} is on the waiting list and does not have a place yet."],
            RegistrationState.Offered => words[
                $"{name} er tilbudt plass.", $"{name} er tilboden plass.", $"{name} has been offered a place."],
            _ => words[$"{name} er meldt av.", $"{name} er meld av.", $"{name} is no longer signed up."],
        };
    }
}
