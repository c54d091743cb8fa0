using System.Globalization;
using System.Text;
using NetworkBackend.Members;
using NetworkBackend.Shared.Texts;
using NetworkBackend.Waiting;

namespace NetworkBackend.Attention;

/// <summary>Creates the e-mail about an organisation's new tasks, with a link to each.</summary>
internal static class MailText
{
    /// <summary>Returns the subject and the text.</summary>
    /// <param name="organisation">The organisation that has the tasks.</param>
    /// <param name="name">The organisation's name.</param>
    /// <param name="tasks">The tasks that the recipient has not been notified of yet.</param>
    /// <param name="site">The public URL of this installation.</param>
    /// <param name="language">The language, <c>nb</c>, <c>nn</c> or <c>en</c>.</param>
    public static (string Subject, string Text) Of(OrganisationId organisation, string name, IReadOnlyList<WaitingTask> tasks, string site, string language)
    {
        Phrases say = new(language);
        StringBuilder text = new();
        text.AppendLine(say[$"Dette venter på {name}:", $"Dette ventar på {name}:", $"This is waiting for {name}:"]).AppendLine();
        foreach (var task in tasks)
        {
            var before = task.Type == WaitingTypes.HearingMoved ? "" : say["innen ", "innan ", "by "];
            var deadline = task.Deadline is { } at ? $" ({before}{MailDates.Deadline(at, say)})" : "";
            text.AppendLine(CultureInfo.InvariantCulture, $"{JointTextSteps.Of(task, say) ?? StepOf(task.Type, say)}{OnOneLine(task.TitleIn(language))}{deadline}").AppendLine(
                CultureInfo.InvariantCulture, $"{site}{AddressOf(organisation, task)}").AppendLine();
        }

        text.Append(say[
            "Vil du ikke ha disse e-postene? Endre det her: ",
            "Vil du ikkje ha desse e-postane? Endre det her: ",
            "Would you rather not get these e-mails? Change that here: "]);
        text.AppendLine(CultureInfo.InvariantCulture, $"{site}/desk/{organisation}/meg");

        // The title of a draft can name somebody, and everybody near the telephone reads a subject.
        var news = tasks.Count == 1 ? say["ny oppgave", "ny oppgåve", "new task"] : say["nye oppgaver", "nye oppgåver", "new tasks"];
        return ($"{name}: {tasks.Count} {news}", text.ToString());
    }

    /// <summary>What to do, where the title does not say it.</summary>
    private static string StepOf(string task, Phrases say) => task switch
    {
        WaitingTypes.Reshaped => say[
            "Se hva som er endret i aktiviteten: ",
            "Sjå kva som er endra i aktiviteten: ",
            "See what has changed in the activity: "],
        WaitingTypes.NamedPartner =>
            say["Dere står som partner: ", "De står som partnar: ", "You are named as a partner: "],
        WaitingTypes.NamedHost => say["Skal være hos dere: ", "Skal vere hos dykk: ", "Planned at your centre: "],
        WaitingTypes.HouseNotNeeded =>
            say["Blir ikke hos dere: ", "Blir ikkje hos dykk: ", "No longer planned at your centre: "],
        WaitingTypes.RingFirst => say["Velg et annet sted: ", "Vel ein annan stad: ", "Choose another place: "],
        _ => "",
    };

    /// <summary>Invitations and changes of activities are answered in the list of tasks itself.</summary>
    private static string AddressOf(OrganisationId organisation, WaitingTask task) =>
        task.Type is WaitingTypes.Invitation or WaitingTypes.Reshaped ? $"/desk/{organisation}" : task.AddressFor(organisation);

    private static string OnOneLine(string title) => string.Join(' ', title.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
