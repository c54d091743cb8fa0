using NetworkBackend.StaffTasks;
using NetworkBackend.Web.Desk.Words;

namespace NetworkBackend.Web.Desk.Tasks;

/// <summary>The texts around the tasks on the first page.</summary>
internal static class FirstPageWords
{
    extension(DeskWords words)
    {
        public string FromSender(string sender) => words[$"Fra {sender}", $"Frå {sender}", $"From {sender}"];
        public string NoDeadline => words["Ingen frist", "Ingen frist", "No deadline"];
        public string ShortYes => words["Ja", "Ja", "Yes"];
        public string ShortNo => words["Nei", "Nei", "No"];
        public string DismissAll => words["Greit", "Greitt", "Dismiss all"];
        public string OpenTask => words["Åpne", "Opne", "Open"];

        /// <summary>What a task is about. It stands in place of the sender, if there is none.</summary>
        public string? SubjectKindOf(StaffTask task) => task switch
        {
            { Type: TaskTypes.Call } => words["Venteliste", "Venteliste", "Waiting list"],
            { Consultation: not null } => words["Felles tekst", "Felles tekst", "Joint text"],
            { Activity: not null } => words["Aktivitet", "Aktivitet", "Activity"],
            { Update: not null } => words["Sak", "Sak", "Update"],
            _ => null,
        };

        /// <summary>The button that leads to the page of a task.</summary>
        public string TaskButtonLabel(StaffTask task) => task.Type switch
        {
            TaskTypes.Call or TaskTypes.Unheard or TaskTypes.Untold => words["Åpne listen", "Opne lista", "Open list"],
            TaskTypes.Discussion or TaskTypes.Findings or TaskTypes.ReportFindings => words["Se gjennom", "Sjå gjennom", "Review"],
            TaskTypes.OriginalChanged or TaskTypes.TranslationOutdated or TaskTypes.SimilarUpdates => words["Se gjennom", "Sjå gjennom", "Review"],
            TaskTypes.Signature or TaskTypes.Application => words["Svar", "Svar", "Respond"],
            TaskTypes.Reading or TaskTypes.Joined => words["Les", "Les", "Read"],
            TaskTypes.Draft or TaskTypes.Section => words["Fortsett", "Hald fram", "Continue"],
            _ => words.OpenTask,
        };

        public string PlanAnActivity => words["Planlegg noe", "Planlegg noko", "Plan an activity"];

        public string UrgentTasksLabel => words["Haster", "Hastar", "Urgent"];

        public string FurtherTasksWait(int count, bool followsUrgent) => (count, followsUrgent) switch
        {
            (1, true) => words["1 annen oppgave venter", "1 anna oppgåve ventar", "1 more task is waiting"],
            (1, false) => words["1 oppgave venter", "1 oppgåve ventar", "1 task is waiting"],
            (_, true) => words[$"{count} andre oppgaver venter", $"{count} andre oppgåver ventar", $"{count} more tasks are waiting"],
            _ => words[$"{count} oppgaver venter", $"{count} oppgåver ventar", $"{count} tasks are waiting"],
        };
    }
}
