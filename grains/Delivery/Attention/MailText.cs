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
    /// <param name="names">The names of the organisation, and of those that ask.</param>
    /// <param name="tasks">The tasks that the recipient has not been notified of yet.</param>
    /// <param name="site">The public URL of this installation.</param>
    /// <param name="language">The language, <c>nb</c>, <c>nn</c> or <c>en</c>.</param>
    /// <param name="now">The time of writing.</param>
    public static (string Subject, string Text) Of(
        OrganisationId organisation,
        Func<OrganisationId, string> names,
        IReadOnlyList<WaitingTask> tasks,
        string site,
        string language,
        DateTimeOffset now
    )
    {
        var name = names(organisation);
        Phrases say = new(language);
        StringBuilder text = new();
        text.AppendLine(say[$"Dette venter på {name}:", $"Dette ventar på {name}:", $"This is waiting for {name}:"])
            .AppendLine();
        foreach (var task in tasks)
        {
            var step = JointTextSteps.Of(task, say) ?? StepOf(task.Type, say);
            text.AppendLine(
                CultureInfo.InvariantCulture,
                $"{step}{OnOneLine(task.TitleIn(language))}{When(task, now, say)}"
            );
            if (task is { Consultation: not null, AskedBy: { } sender })
            {
                text.AppendLine(JointTextSteps.Sender(task, OnOneLine(names(sender)), now, say));
            }

            text.AppendLine(CultureInfo.InvariantCulture, $"{site}{AddressOf(organisation, task)}").AppendLine();
        }

        text.Append(
            say[
                "Vil du ikke ha disse e-postene? Endre det her: ",
                "Vil du ikkje ha desse e-postane? Endre det her: ",
                "Would you rather not get these e-mails? Change that here: "
            ]
        );
        text.AppendLine(CultureInfo.InvariantCulture, $"{site}/desk/{organisation}/meg");

        // The title of a draft can name somebody, and everybody near the telephone reads a subject.
        var news =
            tasks.Count == 1
                ? say["ny oppgave", "ny oppgåve", "new task"]
                : say["nye oppgaver", "nye oppgåver", "new tasks"];
        return ($"{name}: {tasks.Count} {news}", text.ToString());
    }

    private static string When(WaitingTask task, DateTimeOffset now, Phrases say) =>
        task.Deadline switch
        {
            null => "",
            { } time when task.Type == WaitingTypes.HearingMoved => $" ({MailDates.Time(time, say)})",
            _ when task.IsDueAtOnce(now) => say[" (med en gang)", " (med ein gong)", " (at once)"],
            { } deadline => $" ({say["innen", "innan", "by"]} {MailDates.Deadline(deadline, say)})",
        };

    /// <summary>What to do, where the title does not say it.</summary>
    private static string StepOf(string task, Phrases say) =>
        task switch
        {
            WaitingTypes.Reshaped => say[
                "Se hva som er endret i aktiviteten: ",
                "Sjå kva som er endra i aktiviteten: ",
                "See what has changed in the activity: "
            ],
            WaitingTypes.NamedPartner => say[
                "Dere står som partner: ",
                "De står som partnar: ",
                "You are named as a partner: "
            ],
            WaitingTypes.NamedHost => say["Skal være hos dere: ", "Skal vere hos dykk: ", "Planned at your centre: "],
            WaitingTypes.HouseNotNeeded => say[
                "Blir ikke hos dere: ",
                "Blir ikkje hos dykk: ",
                "No longer planned at your centre: "
            ],
            WaitingTypes.RingFirst => say["Velg et annet sted: ", "Vel ein annan stad: ", "Choose another place: "],
            _ => "",
        };

    /// <summary>Invitations and changes of activities are answered in the list of tasks itself.</summary>
    private static string AddressOf(OrganisationId organisation, WaitingTask task) =>
        task.Type is WaitingTypes.Invitation or WaitingTypes.Reshaped
            ? $"/desk/{organisation}"
            : task.AddressFor(organisation);

    private static string OnOneLine(string title) =>
        string.Join(' ', title.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
