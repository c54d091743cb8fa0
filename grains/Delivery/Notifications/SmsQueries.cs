using NetworkBackend.Activities;
using NetworkBackend.Agendas;
using NetworkBackend.Formats.Prose;
using Orleans.Concurrency;

namespace NetworkBackend.Notifications;

/// <summary>Words the text messages that staff send from their own phones. The server sends none.</summary>
[GrainType("sms-queries"), StatelessWorker, Reentrant]
internal sealed class SmsQueries(Registrants registrants, TimeProvider clock) : Grain, ISmsQueries
{
    private const int ReadAtOnce = 500;

    public async Task<ImmutableArray<string>> ListTexts(SmsQuery query, CancellationToken cancellation)
    {
        var days = await GrainFactory.AgendaQueries.ListActivityOccurrences(query.Activity, cancellation);
        if (!days.Succeeded)
        {
            return [];
        }

        MailedSchedule schedule = new(days.Value, clock.GetUtcNow());
        List<string> texts = [];
        foreach (var recipients in query.Recipients.Chunk(ReadAtOnce))
        {
            var people = await registrants.Find([.. recipients.Select(it => it.Registration.Id)], cancellation);
            foreach (var recipient in recipients)
            {
                var language = people.GetValueOrDefault(recipient.Registration.Id)?.SignUpLanguage;
                texts.Add(
                    ComposeText(schedule, recipient, language ?? schedule.Activity.Profile.Language, query.Sender)
                );
            }
        }

        return [.. texts];
    }

    private static string ComposeText(MailedSchedule schedule, SmsRecipient recipient, string language, string? sender)
    {
        PhraseSelector say = new(language);
        string?[] parts =
        [
            ComposeNews(schedule, recipient, language),
            recipient.Registration.State == RegistrationState.Waitlisted ? WaitingListNotice(say) : null,
            recipient.HasMessage ? RequestToCall(say) : null,
            sender is null ? null : Signature(sender, say),
        ];
        return string.Join(' ', parts.OfType<string>());
    }

    private static string ComposeNews(MailedSchedule schedule, SmsRecipient recipient, string language)
    {
        if (recipient.Change is { } change)
        {
            ChangedDays days = new(change.Dates, change.NewStarts, change.AreAll)
            {
                AreRestored = change.IsRestoration,
            };
            schedule = schedule with { UnmailedChanges = new(change.Aspects, days) };
        }

        var (subject, _) = SignUpMail.Compose(
            MailTypeFor(recipient),
            schedule,
            recipient.Registration,
            code: "",
            site: "",
            language: language
        );
        PhraseSelector say = new(language);
        var news = $"{subject}.{CancelledDaysSentence(schedule, subject, say)}";
        var next = schedule.Occurrences.FirstOrDefault(it =>
            it.Starts > schedule.Now && it is { IsCancelled: false, Precision: TimePrecision.Exact }
        );
        if (next is null || news.Contains(MailDates.FormatTime(next.Starts, say), StringComparison.Ordinal))
        {
            return news;
        }

        var label = say["Neste gang", "Neste gong", "Next session"];
        var doubt = next.State == OccurrenceState.RingFirst ? say[" (ring først)", " (call first)"] : "";
        return $"{news} {label}: {MailDates.FormatSpan(next.Starts, next.Ends, say)}{doubt}.";
    }

    /// <summary>The subject about several changes does not say that one of them is a cancelled day.</summary>
    private static string? CancelledDaysSentence(MailedSchedule schedule, string subject, PhraseSelector say)
    {
        var label = say["Utgår", "Går ut", "Cancelled"];
        string[] days =
        [
            .. from date in schedule.Activity.History?.Dropped ?? []
            where date.Ends > schedule.Now && schedule.UnmailedChanges.Days.Dates.Contains(date.Day)
            select MailDates.FormatDay(date.Day, say),
        ];
        var isSaid = schedule.IsCancelledOrPostponed || subject.StartsWith(label, StringComparison.Ordinal);
        return days is [] || isSaid ? null : $" {label}: {string.Join(", ", days)}.";
    }

    private static string MailTypeFor(SmsRecipient recipient) =>
        recipient switch
        {
            { Change: not null } => ParticipantMail.Reshaped,
            { HasMessage: true } => ParticipantMail.MessageTypeFor(""),
            _ => ParticipantMail.SignedUp,
        };

    /// <summary>The next time alone would read as an invitation to come.</summary>
    private static string WaitingListNotice(PhraseSelector say) =>
        say[
            "Du står på venteliste, og har ikke plass.",
            "Du står på venteliste, og har ikkje plass.",
            "You are on the waiting list and do not have a place."
        ];

    /// <summary>The organisers' message is not in the text, so the recipient has to ask for it.</summary>
    private static string RequestToCall(PhraseSelector say) =>
        say[
            "Ring meg, så får du hele beskjeden.",
            "Ring meg, så får du heile beskjeden.",
            "Please call me for the full message."
        ];

    private static string Signature(string sender, PhraseSelector say) =>
        $"{say["Hilsen", "Helsing", "From"]} {sender}";
}
