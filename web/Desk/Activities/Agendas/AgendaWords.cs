using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Agendas;

/// <summary>The examples under the three ways to add something to what is on.</summary>
internal static class AgendaWords
{
    extension(DeskWords words)
    {
        public string OnceExamples => words["En tur eller et møte", "Ein tur eller eit møte", "A trip or meeting"];
        public string SeveralTimesExamples => words[
            "Et kurs over flere dager", "Eit kurs over fleire dagar", "A multi-day course"];
        public string EveryWeekExamples => words[
            "En kafé eller en fast gruppe", "Ein kafé eller ei fast gruppe", "A café or regular group"];
    }
}
