using NetworkBackend.Formats.Prose;
using NetworkBackend.StaffTasks;

namespace NetworkBackend.Notifications;

/// <summary>Who gets an e-mail about an organisation's tasks.</summary>
/// <param name="IsPublicAddress">
/// True for a centre's public address. It gets no titles, because people without a role may read it.
/// </param>
internal sealed record TaskMailRecipient(
    OrganisationId Organisation,
    string Address,
    string Language,
    bool IsPublicAddress = false
);

/// <summary>Creates the e-mail about an organisation's new tasks, with a link to each.</summary>
/// <param name="names">The names of the organisation, and of those that ask.</param>
/// <param name="telephones">The public telephone numbers of those that ask; null if one has none.</param>
/// <param name="site">The public URL of this installation.</param>
internal sealed class MailText(
    TaskMailRecipient recipient,
    Func<OrganisationId, string> names,
    Func<OrganisationId, string?> telephones,
    string site,
    DateTimeOffset now
)
{
    private readonly PhraseSelector _say = new(recipient.Language);
    private readonly TaskPhrases _phrases = new(recipient.Language);

    private string DeskUrl => $"{site}/desk/{recipient.Organisation}";

    private string DoNotReplyNotice =>
        _say[
            "Svar på denne e-posten kommer ikke fram til noe senter, så bruk lenken over.",
            "Svar på denne e-posten kjem ikkje fram til noko senter, så bruk lenka over.",
            "Replies to this e-mail do not reach any centre, so please use the link above instead."
        ];

    /// <param name="tasks">At least one task, earliest deadline first.</param>
    public (string Subject, string Text) Compose(IEnumerable<StaffTask> tasks)
    {
        var sorted = TaskOrder.Sort(tasks);
        var name = OrganisationNameOnOneLine(recipient.Organisation);
        var greeting = _say[$"Til {name}", $"To {name}"];
        var entries = sorted.Select(it => string.Join('\n', LinesOf(it)));
        var footer = $"{Footer()}\n{DeskUrl}/meg#varsler\n";
        var subject = SubjectOf(sorted[0]) + MoreTasksSuffix(sorted.Length - 1);
        return (subject, string.Join("\n\n", [greeting, .. entries, DoNotReplyNotice, footer]));
    }

    /// <summary>It has no title: a title can name somebody, and everybody near the telephone reads a subject.</summary>
    private string SubjectOf(StaffTask task)
    {
        var heading = _phrases.Heading(task);
        if (task.Senders() is not [var first, .. var others])
        {
            return heading;
        }

        var suffix = others.IsEmpty ? "" : _say[" med flere", " med fleire", " and others"];
        return $"{heading} – {_say["fra", "frå", "from"]} {OrganisationNameOnOneLine(first)}{suffix}";
    }

    private string MoreTasksSuffix(int count) =>
        count switch
        {
            0 => "",
            1 => _say[" (og 1 oppgave til)", " (og 1 oppgåve til)", " (and 1 more task)"],
            _ => _say[$" (og {count} oppgaver til)", $" (og {count} oppgåver til)", $" (and {count} more tasks)"],
        };

    private IEnumerable<string> LinesOf(StaffTask task)
    {
        yield return _phrases.Heading(task);

        // An update can be withdrawn because its title names somebody, and an e-mail cannot be erased.
        var isRemoval = task.Type is TaskTypes.Withdrawal or TaskTypes.Erasure or TaskTypes.OriginalChanged;
        var title = CollapseWhitespace(task.TitleIn(recipient.Language));
        if (!recipient.IsPublicAddress && !isRemoval && title.Length > 0)
        {
            yield return _say[$"«{title}»", $"‘{title}’"];
        }

        if (task.Senders() is { IsEmpty: false } organisations)
        {
            yield return SenderLine(task, string.Join(", ", organisations.Select(OrganisationNameOnOneLine)));
        }

        if (DeadlineLine(task) is { } when)
        {
            yield return when;
        }

        if (task.HasMessage)
        {
            yield return _say[
                "Det følger med en melding. Den står over teksten.",
                "Det følgjer med ei melding. Ho står over teksten.",
                "There is a message for you above the text."
            ];
        }

        if (isRemoval)
        {
            yield return _phrases.RemoveSharedCopies;
        }

        yield return LinkLabel(task);
        yield return site + task.MailedLinkFor(recipient.Organisation);

        // Whoever reads a public address may have no way to sign in.
        foreach (var sender in recipient.IsPublicAddress ? task.Senders() : [])
        {
            if (telephones(sender) is { Length: > 0 } telephone)
            {
                yield return TelephoneLine(OrganisationNameOnOneLine(sender), CollapseWhitespace(telephone));
            }
        }
    }

    private string TelephoneLine(string name, string telephone) =>
        _say[
            $"Spørsmål? Ring {name} på {telephone}.",
            $"Spørsmål? Ring {name} på {telephone}.",
            $"Questions? Call {name} on {telephone}."
        ];

    private string SenderLine(StaffTask task, string name) =>
        task.Type == TaskTypes.Signature && task.Deadline > now
            ? _phrases.LeadAsks(name)
            : _say[$"Fra {name}", $"Frå {name}", $"From {name}"];

    private string? DeadlineLine(StaffTask task) =>
        task.Deadline switch
        {
            null => null,
            { } time when task.Type == TaskTypes.HearingMoved =>
                $"{_phrases.HearingIsAt} {MailDates.FormatTime(time, _say)}",
            { } until when task.Type == TaskTypes.Call => _phrases.CallNow(MailDates.FormatDeadline(until, _say)),
            _ when TaskOrder.IsNotice(task) => null,
            _ when task.IsDueAtOnce(now) => $"{_say["Frist", "Due"]}: {_phrases.DueAtOnce}",
            { } deadline when task.TimesMovedEarlier > 0 =>
                $"{_say["Ny frist", "New due date"]}: {MailDates.FormatDeadline(deadline, _say)}",
            { } deadline => $"{_say["Frist", "Due"]}: {MailDates.FormatDeadline(deadline, _say)}",
        };

    private string LinkLabel(StaffTask task) =>
        task switch
        {
            { Type: TaskTypes.Consent or TaskTypes.Changed } => _say[
                "Les nyhetssaken, og svar på om navnet deres kan stå på den:",
                "Les nyheitssaka, og svar på om namnet dykkar kan stå på henne:",
                "Read the update and decide whether to co-publish it:"
            ],
            { Type: TaskTypes.Invitation } => _say[
                "Les om aktiviteten, og svar ja eller nei her:",
                "Read about the activity, then accept or decline:"
            ],
            { Type: TaskTypes.Application } => _say[
                "Se hvem som søker, og svar ja eller nei her:",
                "Sjå kven som søkjer, og svar ja eller nei her:",
                "Review the application:"
            ],
            { Type: TaskTypes.Signature, Origin: TaskOrigin.Reminder } => _say[
                "Dette er en automatisk påminnelse. Les teksten, og svar på om dere står bak den:",
                "Dette er ei automatisk påminning. Les teksten, og svar på om de står bak han:",
                "This is an automatic reminder. Read the text, then sign or decline:"
            ],
            { Type: TaskTypes.Signature } => _say[
                "Les teksten, og svar på om dere står bak den:",
                "Les teksten, og svar på om de står bak han:",
                "Read the text, then sign or decline:"
            ],
            _ when task.TellsOf(TaskEventKind.Objected) || task.TellsOf(TaskEventKind.Commented) => _say[
                "Les hva de skrev:",
                "Les kva dei skreiv:",
                "Read what they wrote:"
            ],
            { Type: not (TaskTypes.Parties or TaskTypes.RingFirst) } when task.TellsOf(TaskEventKind.Declined) => _say[
                "Se svaret her:",
                "Sjå svaret her:",
                "View their reply:"
            ],
            { Type: TaskTypes.Answered } => _say[
                "Se om de står bak nyhetssaken deres:",
                "Sjå om dei står bak nyheitssaka dykkar:",
                "See whether they will co-publish your update:"
            ],
            { Type: TaskTypes.Draft, Origin: TaskOrigin.Elsewhere } => _say[
                "Alle dere spurte, har svart. Åpne utkastet her:",
                "Alle de spurde, har svara. Opne utkastet her:",
                "Everyone you invited has replied. Open the draft:"
            ],
            _ when TaskOrder.IsRequest(task) => _say[
                "Les, og svar ja eller nei her:",
                "Read the request, then accept or decline:"
            ],
            _ when TaskOrder.IsNotice(task) => _say[
                "Til orientering. Les mer her:",
                "Til orientering. Les meir her:",
                "See the details:"
            ],
            { Type: TaskTypes.Call or TaskTypes.Unheard or TaskTypes.Untold } => _say[
                "Se hvilke deltakere dere må ringe:",
                "Sjå kva deltakarar de må ringje:",
                "See who to call:"
            ],
            { Type: TaskTypes.Unclear } => _say[
                "Se hvilke aktiviteter og tilbud som mangler dette:",
                "Sjå kva aktivitetar og tilbod som manglar dette:",
                "See which activities and offerings are affected:"
            ],
            _ when IsReminder(task) => _say[
                "Dette er en automatisk påminnelse. Åpne oppgaven her:",
                "Dette er ei automatisk påminning. Opne oppgåva her:",
                "This is an automatic reminder. Open the task:"
            ],
            _ => _say["Åpne oppgaven her:", "Opne oppgåva her:", "Open the task:"],
        };

    /// <summary>True if only time has caused the task.</summary>
    private static bool IsReminder(StaffTask task) =>
        task.Origin == TaskOrigin.Reminder || TaskKinds.For(task.Type).MailedTo == MailedTo.StaffAsReminder;

    private string Footer()
    {
        if (!recipient.IsPublicAddress)
        {
            return _say[
                "Vil du ikke ha disse e-postene? Endre det her:",
                "Vil du ikkje ha desse e-postane? Endre det her:",
                "To change or stop these e-mails, go to your notification settings:"
            ];
        }

        var reason = _say[
            "Vi skriver til senterets offentlige adresse fordi ingen hos dere får varsler på e-post.",
            "Vi skriv til den offentlege adressa til senteret fordi ingen hos dykk får varsel på e-post.",
            "We sent this to your centre’s public address because none of your staff have enabled e-mail notifications."
        ];
        var advice = _say[
            "Kan du ikke logge inn? Send e-posten videre til en leder på senteret.",
            "Kan du ikkje logge inn? Send e-posten vidare til ein leiar på senteret.",
            "If you cannot sign in, forward this e-mail to a leader at the centre."
        ];
        var remedy = _say[
            "Når en av dere slår på varsler, kommer de i stedet for disse e-postene:",
            "Når ein av dykk slår på varsel, kjem dei i staden for desse e-postane:",
            "These e-mails will stop as soon as one of you enables notifications:"
        ];
        return $"{advice}\n\n{reason}\n{remedy}";
    }

    private string OrganisationNameOnOneLine(OrganisationId organisation) => CollapseWhitespace(names(organisation));

    private static string CollapseWhitespace(string text) =>
        string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));
}
