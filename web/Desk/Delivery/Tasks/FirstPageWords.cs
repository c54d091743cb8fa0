using NetworkBackend.Waiting;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Tasks;

/// <summary>The texts around the tasks on the first page.</summary>
internal static class FirstPageWords
{
    extension(DeskWords words)
    {
        public string WaitingTaskCountText(int count, string organisation) => words[
            $"{count} {(count == 1 ? "oppgave" : "oppgaver")} venter på {organisation}.",
            $"{count} {(count == 1 ? "oppgåve" : "oppgåver")} ventar på {organisation}.",
            $"{count} {(count == 1 ? "task is" : "tasks are")} waiting for {organisation}."];
        public string FromSender(string sender) => words[$"Fra {sender}", $"Frå {sender}", $"From {sender}"];
        public string NoDeadline => words["Ingen frist", "Ingen frist", "No deadline"];
        public string StartSomething => words["Start noe nytt", "Start noko nytt", "Start something new"];
        public string AloneOrTogether => words[
            "Alene eller med andre", "Åleine eller med andre", "On your own or with others"];
        public string PlanAnActivity => words["Planlegg en aktivitet", "Planlegg ein aktivitet", "Plan an activity"];
        public string ActivityExamples => words[
            "Et kurs, en tur eller et møte", "Eit kurs, ein tur eller eit møte", "A course, trip or meeting"];
        public string StartAJointText => words["Felles tekster", "Felles tekstar", "Start a joint text"];
        public string JointTextExamples => words[
            "Et høringssvar eller en kronikk", "Eit høyringssvar eller ein kronikk", "A response or op-ed"];
        public string ShortYes => words["Ja", "Ja", "Yes"];
        public string ShortNo => words["Nei", "Nei", "No"];
        public string DismissAll => words["Greit", "Greitt", "Dismiss all"];
        public string OpenTask => words["Åpne", "Opne", "Open"];

        /// <summary>What a task is about. It stands in place of the sender, if there is none.</summary>
        public string? SubjectKindOf(WaitingTask task) => task switch
        {
            { Type: WaitingTypes.Call } => words["Venteliste", "Venteliste", "Waiting list"],
            { Consultation: not null } => words["Felles tekst", "Felles tekst", "Joint text"],
            { Activity: not null } => words["Aktivitet", "Aktivitet", "Activity"],
            { Update: not null } => words["Sak", "Sak", "Update"],
            _ => null,
        };

        /// <summary>The button that leads to the page of a task.</summary>
        public string TaskButtonLabel(WaitingTask task) => task.Type switch
        {
            WaitingTypes.Call or WaitingTypes.Unheard or WaitingTypes.Untold => words["Åpne listen", "Opne lista", "Open list"],
            WaitingTypes.Discussion or WaitingTypes.Findings => words["Se gjennom", "Sjå gjennom", "Review"],
            WaitingTypes.Signature or WaitingTypes.Application => words["Svar", "Svar", "Respond"],
            WaitingTypes.Reading or WaitingTypes.Joined => words["Les", "Les", "Read"],
            WaitingTypes.Draft or WaitingTypes.Section => words["Fortsett", "Hald fram", "Continue"],
            _ => words.OpenTask,
        };
    }
}
