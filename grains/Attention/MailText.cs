using System.Globalization;
using System.Text;
using NetworkBackend.Members;
using NetworkBackend.Shared.Calendars;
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
    /// <param name="language">The language, <c>nb</c> or <c>nn</c>.</param>
    public static (string Subject, string Text) Of(OrganisationId organisation, string name, IReadOnlyList<WaitingTask> tasks, string site, string language)
    {
        var isNynorsk = language == "nn";
        StringBuilder text = new();
        text.AppendLine(isNynorsk ? $"Dette ventar på {name}:" : $"Dette venter på {name}:").AppendLine();
        foreach (var task in tasks)
        {
            var deadline = task.Deadline is { } at
                ? string.Create(CultureInfo.InvariantCulture, $" ({(isNynorsk ? "innan" : "innen")} {Oslo.DayOf(at):d.M.yyyy})") : "";
            text.AppendLine(CultureInfo.InvariantCulture, $"{StepOf(task.Type, isNynorsk)}{OnOneLine(task.Title)}{deadline}").AppendLine(
                CultureInfo.InvariantCulture, $"{site}{AddressOf(organisation, task)}").AppendLine();
        }

        text.Append(isNynorsk ? "Vil du ikkje ha desse e-postane? Endre det her: " : "Vil du ikke ha disse e-postene? Endre det her: ").Append(site).AppendLine(
            CultureInfo.InvariantCulture, $"/desk/{organisation}/meg");

        // The title of a draft can name somebody, and everybody near the telephone reads a subject.
        var news = (tasks.Count, isNynorsk) switch
        {
            (1, false) => "1 ny oppgave",
            (1, true) => "1 ny oppgåve",
            (var several, false) => string.Create(CultureInfo.InvariantCulture, $"{several} nye oppgaver"),
            (var several, true) => string.Create(CultureInfo.InvariantCulture, $"{several} nye oppgåver"),
        };
        return ($"{name}: {news}", text.ToString());
    }

    /// <summary>What to do, where the title does not say it: that of a hearing says only what the ministry asks.</summary>
    private static string StepOf(string task, bool isNynorsk) => (task, isNynorsk) switch
    {
        (WaitingTypes.Hearing, false) => "Vil dere svare på høringen? ",
        (WaitingTypes.Hearing, true) => "Vil de svare på høyringa? ",
        (WaitingTypes.Section, false) => "Skriv deres del av høringssvaret: ",
        (WaitingTypes.Section, true) => "Skriv dykkar del av høyringssvaret: ",
        (WaitingTypes.Discussion, false) => "Svar på forslag til høringssvaret: ",
        (WaitingTypes.Discussion, true) => "Svar på forslag til høyringssvaret: ",
        (WaitingTypes.Replaced, false) => "Se hva som ble endret i høringssvaret: ",
        (WaitingTypes.Replaced, true) => "Sjå kva som vart endra i høyringssvaret: ",
        (WaitingTypes.Signing, false) => "Be sentrene signere høringssvaret: ",
        (WaitingTypes.Signing, true) => "Be sentera signere høyringssvaret: ",
        (WaitingTypes.Signature, false) => "Les og signer høringssvaret: ",
        (WaitingTypes.Signature, true) => "Les og signer høyringssvaret: ",
        (WaitingTypes.Findings, false) => "Se etter personopplysninger i høringssvaret: ",
        (WaitingTypes.Findings, true) => "Sjå etter personopplysningar i høyringssvaret: ",
        (WaitingTypes.Sending, false) => "Send høringssvaret: ",
        (WaitingTypes.Sending, true) => "Send høyringssvaret: ",
        (WaitingTypes.Submission, false) => "Lag det ferdige høringssvaret: ",
        (WaitingTypes.Submission, true) => "Lag det ferdige høyringssvaret: ",
        (WaitingTypes.Reshaped, false) => "Se hva som er endret i aktiviteten: ",
        (WaitingTypes.Reshaped, true) => "Sjå kva som er endra i aktiviteten: ",
        _ => "",
    };

    /// <summary>Invitations and changes of activities are answered in the list of tasks itself.</summary>
    private static string AddressOf(OrganisationId organisation, WaitingTask task) =>
        task.Type is WaitingTypes.Invitation or WaitingTypes.Reshaped ? $"/desk/{organisation}" : task.AddressFor(organisation);

    private static string OnOneLine(string title) => string.Join(' ', title.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
