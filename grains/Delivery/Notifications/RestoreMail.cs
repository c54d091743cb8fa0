using NetworkBackend.Activities;
using NetworkBackend.Formats.Prose;
using NetworkBackend.Notifications.SignInByMail;
using NetworkBackend.Restores;
using NetworkBackend.Shared.Removals;

namespace NetworkBackend.Notifications;

/// <summary>What a restore changes in participants' e-mail.</summary>
internal sealed class RestoreMail(
    SignUpMailer mailer,
    IReadModel readModel,
    IEventStore store,
    LastRestore restore,
    TimeProvider clock
) : ISingleton
{
    /// <summary>
    /// Drops the messages that repeated steps have caused. An offered seat stays: unanswered, it would be lost.
    /// </summary>
    public async Task DropMailsCausedByRestore(DateTimeOffset restored, CancellationToken cancellation)
    {
        await mailer.QueueMails(cancellation);
        var repeated = Statement.Of($"DELETE FROM mail WHERE at >= {restored} AND type <> {SignUpMail.Offered}");
        await store.Write([repeated, .. SignInMailboxes.StatementsAfterRestore], restored, cancellation);
    }

    /// <summary>Adds "Ring først" to a reminder until the activity's owner has checked what the restore lost.</summary>
    public async Task<WrittenMail> AddRingFirstWarning(
        QueuedMail mail,
        WrittenMail writtenMail,
        CancellationToken cancellation
    )
    {
        var isRecent = clock.Now() - restore.PeriodLost?.Until < LastRestore.MaxDoubtPeriod;
        if (
            !isRecent
            || !mail.Type.StartsWith(ParticipantMail.Tomorrow, StringComparison.Ordinal)
            || writtenMail.Message is not { } message
        )
        {
            return writtenMail;
        }

        var languages = await readModel.Query(
            $"""
            SELECT r.language AS language, a.facts AS facts FROM registrant r JOIN activity_row a ON a.id = r.activity
              JOIN restore_task t ON t.organisation = a.owner AND t.type = {RestoreTaskTypes.Check}
            WHERE r.registration = {mail.RecipientKey}
            """,
            row => row.TextOrNull("language") ?? JournalJson.Read<ActivityFacts>(row.Text("facts")).Profile.Language,
            cancellation
        );
        if (languages is not [var language])
        {
            return writtenMail;
        }

        PhraseSelector say = new(language);
        var advice = say["Ring først", "Call first"];
        var cause = say[
            "Vi har hatt en teknisk feil, så tid og sted kan være endret.",
            "Vi har hatt ein teknisk feil, så tid og stad kan vere endra.",
            "Because of a technical problem, the time and location below may be out of date."
        ];
        var subject = message.Subject.Contains(advice, StringComparison.OrdinalIgnoreCase)
            ? message.Subject
            : $"{message.Subject}. {advice}";
        return writtenMail with
        {
            Message = message with { Subject = subject, Text = $"{advice}. {cause}\n{message.Text}" },
        };
    }
}
